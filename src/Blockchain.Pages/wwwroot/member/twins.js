// A twin is another payment of the same amount to the same account, wherever it was made.
import { address, get } from "./api.js";
import { idempotencyKey, isDebit, lookUp, unanswered } from "./drafts.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Entry} Entry
 * @typedef {import("./drafts.js").Draft} Draft
 * @typedef {{ id: string | null, name: string | undefined, amount: string }} Original
 * `name` is that of the other account. A withdrawal has none.
 * @typedef {{ other: unknown, amount: string, block: number | null, unixMs: number, isUnanswered?: boolean }} Twin
 */

const DAY_MS = 86_400_000;
const RECENT_BLOCKS = 4096;

/** Searches the stored payments, and the ledger from shortly before the original was entered.
 * @param {Open} open @param {Original} original @param {number} enteredMs @param {number} verified The blocks then. */
async function findTwin({ account }, { id, name, amount }, enteredMs, verified) {
    /** @param {Entry} entry */
    const isTwin = entry => entry.id !== id && entry.amount === amount && (!entry.reason || entry.isClaim)
        && `-${entry.refunded}` !== amount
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

/** Searches the confirmations that have no result. The client stores none of them while it waits for the bank.
 * @param {Open} open @param {Draft} draft @returns {Promise<Twin | undefined>} */
async function findUnanswered({ account }, draft) {
    const { payee, body } = draft;
    for (const other of unanswered(account).filter(isDebit)) {
        if (idempotencyKey(other) !== idempotencyKey(draft)
            && other.payee === payee && other.body.amount === body.amount) {
            const found = await lookUp(other).catch(() => null);
            if (!found || found.status === "PENDING") {
                const unixMs = other.sentMs ?? other.createdMs;
                return { other: payee, amount: `-${body.amount}`, block: null, unixMs, isUnanswered: true };
            }
        }
    }
    return undefined;
}

/** @param {Open} open @param {Draft} draft @returns {Promise<Twin | undefined>} */
export async function twinOfDraft(open, draft) {
    if (!isDebit(draft)) {
        return undefined;
    }

    // In this order, one that is paid between the two searches is found by the second.
    const unknown = await findUnanswered(open, draft);
    const original = { id: null, name: draft.payee, amount: `-${draft.body.amount}` };
    return await findTwin(open, original, Date.now(), open.verified) ?? unknown;
}

/** @param {Open} open @param {Entry} entry @param {Draft} draft */
export const twinOfHeld = (open, { id, other, amount, unixMs }, { verified = 0 }) =>
    findTwin(open, { id, name: other?.name, amount }, unixMs, verified);
