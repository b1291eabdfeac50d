// The latest splits that were entered in this browser. A split's name is stored before it is sent, and every share's
// idempotency key derives from that name, so sending it again asks nobody twice.
import { h } from "../dom.js";
import { ownerOf } from "./api.js";
import { newKey } from "./drafts.js";
import { note } from "./parts.js";
import { store } from "./storage.js";
import { quoted } from "./words.js";

/**
 * @typedef {import("./types.js").Account} Account
 * @typedef {{ memo: string, month: string, amount: string, isEach: boolean, people: [string, string][] }} SplitForm
 * `month` is empty unless it is dues. Each of the `people` is an account's name and any share that was typed for it.
 * @typedef {{ form: SplitForm, memo: string, shares: { payer: string, amount: string }[], own: string }} Split
 * @typedef {Split & { name: string, isSent?: boolean }} SplitDraft `isSent` lasts until its result is known.
 */

const MAX_KEPT = 10;

/** @param {Account} account */
const slotOf = account => `splits:${ownerOf(account)}`;

/** @param {Account} account @returns {SplitDraft[]} */
const all = account => JSON.parse(localStorage.getItem(slotOf(account)) ?? "[]");

/** @param {Account} account @param {string} name */
export const findSplit = (account, name) => all(account).find(draft => draft.name === name);

/** @param {Account} account @param {SplitDraft} draft */
export const saveSplit = (account, draft) => store(slotOf(account), JSON.stringify(
    [draft, ...all(account).filter(each => each.name !== draft.name)]
        .filter((each, i) => i < MAX_KEPT || each.isSent)));

/** Stores a split, and returns its name. Whoever enters one again that has no result yet is retrying it.
 * @param {Account} account @param {Split} split */
export function nameSplit(account, split) {
    const same = all(account).find(each => each.isSent && each.memo === split.memo
        && JSON.stringify(each.shares) === JSON.stringify(split.shares));
    const name = split.form.month ? `dues-${split.form.month}` : same?.name ?? `split-${newKey().slice(-16)}`;
    saveSplit(account, { ...split, name, isSent: findSplit(account, name)?.isSent });
    return name;
}

/** @param {Account} account @param {string} [except] A split's name. */
export const splitNotices = (account, except) => all(account).filter(draft => draft.isSent && draft.name !== except)
    .map(draft => note("bad", "You confirmed the split ", quoted(draft.memo), ", which may still go through. ",
        h("a", { href: `#/shares/${draft.name}` }, "See what happened")));
