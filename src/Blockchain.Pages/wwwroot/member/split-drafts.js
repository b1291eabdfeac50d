// The latest splits that were entered in this browser. A split's name is stored before it is sent, and every share's
// idempotency key derives from that name, so sending it again asks nobody twice.
import { h } from "../dom.js";
import { address, get, ownerOf } from "./api.js";
import { newKey } from "./drafts.js";
import { note } from "./parts.js";
import { store } from "./storage.js";
import { quoted } from "./words.js";

/**
 * @typedef {import("./types.js").Account} Account
 * @typedef {{ memo: string, month: string, amount: string, isEach: boolean, people: [string, string][] }} SplitForm
 * `month` is empty unless it is dues. Each of the `people` is an account's name and any share that was typed for it.
 * @typedef {{ form: SplitForm, memo: string, shares: { payer: string, amount: string }[], own: string }} Split
 * @typedef {Split & { name: string, sentMs?: number, isUnseen?: boolean }} SplitDraft
 * `sentMs` is when it was first confirmed. It `isUnseen` from a confirmation until the member has seen the result.
 */

const MAX_KEPT = 10;

/** @param {Account} account */
const slotOf = account => `splits:${ownerOf(account)}`;

/** @param {Account} account @returns {SplitDraft[]} */
const all = account => JSON.parse(localStorage.getItem(slotOf(account)) ?? "[]");

/** @param {Account} account @param {string} name */
export const findSplit = (account, name) => all(account).find(draft => draft.name === name);

/** @param {Account} account @param {SplitDraft} draft @param {string} [replaced] The name of one to drop. */
export const saveSplit = (account, draft, replaced) => store(slotOf(account), JSON.stringify(
    [draft, ...all(account).filter(each => each.name !== draft.name && each.name !== replaced)]
        .filter((each, i) => i < MAX_KEPT || each.isUnseen)));

/** Stores a split, and returns its name. Whoever enters one again without having seen its result is retrying it.
 * @param {Account} account @param {Split} split
 * @param {string} edited The name of the split that the form began with. Unless that was confirmed, this replaces it,
 * so that Back and other tabs cannot confirm both. */
export function nameSplit(account, split, edited) {
    const same = all(account).find(each => each.isUnseen && each.memo === split.memo
        && JSON.stringify(each.shares) === JSON.stringify(split.shares));
    const replaced = all(account).find(each => each.name === edited && !each.sentMs)?.name;
    const name = split.form.month ? `dues-${split.form.month}`
        : same?.name ?? (replaced?.startsWith("split-") ? replaced : `split-${newKey().slice(-16)}`);
    saveSplit(account, { ...findSplit(account, name), ...split, name }, replaced);
    return name;
}

/** The names of the unseen splits whose shares are all in the ledger. @param {Account} account */
export async function findRecorded(account) {
    const names = await Promise.all(all(account).filter(draft => draft.isUnseen).map(async ({ name, shares }) => {
        /** @type {import("./types.js").Asked[]} */
        const [asked] = await get(address("/page/asked", { name }));
        const recorded = new Set(asked?.shares.map(share => share.party.name));
        return shares.every(share => recorded.has(share.payer)) ? [name] : [];
    }));
    return names.flat();
}

/** @param {Account} account @param {string[]} recorded As `findRecorded` gives them.
 * @param {string[]} [except] Names to leave out. */
export const splitNotices = (account, recorded, except = []) => all(account)
    .filter(draft => draft.isUnseen && !except.includes(draft.name))
    .map(({ name, memo }) => recorded.includes(name)
        ? note("good", "Your split ", quoted(memo), " has gone through. ",
            h("a", { href: `#/shares/${name}` }, "See the result"))
        : note("bad", "Check whether your split ", quoted(memo), " went through. ",
            h("a", { href: `#/shares/${name}` }, "See what happened")));
