// A twin is another payment of the same amount to the same account, wherever it was made.
import { address, get } from "./api.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Entry} Entry
 * @typedef {import("./drafts.js").Draft} Draft
 * @typedef {{ id: string | null, name: string | undefined, amount: string }} Original
 * `name` is that of the other account. A withdrawal has none.
 */

const DAY_MS = 86_400_000;
const RECENT_BLOCKS = 4096;

/** Searches the stored payments, and the ledger from shortly before the original was entered.
 * @param {Open} open @param {Original} original @param {number} enteredMs @param {number} verified The blocks then. */
async function findTwin({ account }, { id, name, amount }, enteredMs, verified) {
    /** @param {Entry} entry */
    const isTwin = entry => entry.id !== id && entry.amount === amount && !entry.reason
        && (name ? entry.other?.name === name : entry.kind === "WITHDRAWAL");
    /** @param {Entry} entry */
    const isRecent = entry => enteredMs - entry.unixMs < DAY_MS;

    const query = { search: `${name ?? ""} ${amount}`, from: Math.max(0, verified - RECENT_BLOCKS) };
    for (let before = /** @type {number | null | undefined} */ (undefined); before !== null;) {
        /** @type {import("./types.js").EntryPage} */
        const { entries, next } = await get(address("/page/entries", { ...query, before }));
        const paid = entries.filter(isRecent).find(isTwin);
        if (paid) {
            return paid;
        }
        before = entries.every(isRecent) ? next : null;
    }
    return [...account.pending, ...account.held.map(each => each.entry)].find(isTwin);
}

/** @param {Open} open @param {Draft} draft */
export const twinOfDraft = async (open, { route, payee, body }) => payee || route === "/withdrawals"
    ? findTwin(open, { id: null, name: payee, amount: `-${body.amount}` }, Date.now(), open.verified) : undefined;

/** @param {Open} open @param {Entry} entry @param {Draft} draft */
export const twinOfHeld = (open, { id, other, amount, unixMs }, { verified = 0 }) =>
    findTwin(open, { id, name: other?.name, amount }, unixMs, verified);
