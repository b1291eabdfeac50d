// The lists that the member has confirmed and that may be unfinished. Their rows have no drafts, so only this notices
// when the client has lost them.
import { Failure, address, get, ownerOf } from "./api.js";
import { storeIfRoom } from "./storage.js";

/** @typedef {{ name: string, sentMs: number, keys: string[], isMissing?: boolean }} SentList */
/** @typedef {import("./types.js").Account} Account */

/** Rows are paid in order, so a loss takes the last ones. */
const MAX_KEYS = 100;

/** @param {Account} account */
const slotOf = account => `sent-lists:${ownerOf(account)}`;

/** @param {Account} account @returns {SentList[]} */
const read = account => JSON.parse(localStorage.getItem(slotOf(account)) ?? "[]");

/** Replaces every list that shares a key with this one.
 * @param {Account} account @param {SentList} list @param {SentList[]} replacement */
const replace = (account, list, ...replacement) => storeIfRoom(slotOf(account), JSON.stringify(
    [...read(account).filter(each => !each.keys.some(key => list.keys.includes(key))), ...replacement]));

/** Call it before the rows are sent. @param {Account} account @param {string} name @param {string[]} keys */
export function watchList(account, name, keys) {
    const list = { name, sentMs: Date.now(), keys: keys.slice(-MAX_KEYS) };
    replace(account, list, list);
    return list;
}

/** @param {Account} account @param {SentList} list */
export const forgetList = (account, list) => replace(account, list);

/** @param {Account} account */
export const missingLists = account => read(account).filter(list => list.isMissing);

/** @param {string[]} keys @returns {Promise<"missing" | "open" | "settled">} */
async function stateOf(keys) {
    for (const key of keys.toReversed()) {
        try {
            if (["PENDING", "HELD"].includes((await get(address("/transfers", { key }))).status)) {
                return "open";
            }
        } catch (error) {
            if (error instanceof Failure && error.status === 404) {
                return "missing";
            }
            throw error;
        }
    }
    return "settled";
}

/** The client must be up to date. @param {Account} account */
export async function refreshLists(account) {
    for (const list of read(account)) {
        const state = await stateOf(list.keys);
        replace(account, list, ...state === "settled" ? [] : [{ ...list, isMissing: state === "missing" }]);
    }
}
