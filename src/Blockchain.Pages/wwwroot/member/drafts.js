// Every order that the member reviews is a draft with one idempotency key. Drafts are in local storage, so that the key
// survives a reload, another tab and a restart of the client.
import { Failure, address, get, ownerOf, post } from "./api.js";
import { wasCanceled } from "./cancellations.js";
import { keepSent, visitSent } from "./sent-drafts.js";
import { store, storeIfRoom } from "./storage.js";

/**
 * @typedef {object} Order
 * @property {string} route Where it is posted.
 * @property {Record<string, unknown>} body With a `key` if the order brings its own idempotency key, as a request does.
 * @property {string} title What it is, as a noun.
 * @property {[string, string | import("./types.js").Party[]][]} facts What the member reviews.
 * @property {string} [caution]
 * @property {string} [payee] The name of the account that it pays.
 *
 * @typedef {Order & { key: string, owner: string, createdMs: number, sentMs?: number, status?: string, id?: string,
 *     transferId?: string, shortfall?: string, revision?: number, verified?: number, isDismissed?: boolean }} Draft
 * `sentMs` is set before the order is sent. `status` and `transferId` are set once the client has reported them. `id`
 * is for a transfer that the idempotency key does not find, such as the correction that an approval has set off.
 * `shortfall` says why that correction was refused. `revision` counts the confirmations. `verified` is how many blocks
 * the client had at the start. `isDismissed` ends the notice of a loss.
 */

const PREFIX = "draft:";
const KEEP_MS = 30 * 86_400_000;

/** The keys that this tab is sending. Plain HTTP has no Web Locks, but there an account runs in only one tab.
 * @type {Set<string>} */
const sending = new Set();

/** An idempotency key. Plain HTTP has no `crypto.randomUUID`. */
export const newKey = () => "web-"
    + Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, "0")).join("");

/** @param {Draft} draft */
export const idempotencyKey = draft => String(draft.body.key ?? draft.key);

/** Whether it pays an account or withdraws. @param {Order} order */
export const isDebit = ({ route, payee }) => Boolean(payee) || route === "/withdrawals";

/** Whether the client has accepted it, and it is neither settled nor canceled. @param {Draft} draft */
const isOpen = draft => ["PENDING", "HELD", "LOST"].includes(draft.status ?? "");

/** @param {Draft} draft */
const isFinal = draft => draft.status !== undefined && !isOpen(draft);

/** @param {Draft} draft */
const isUnanswered = draft => draft.sentMs !== undefined && draft.status === undefined;

/** @param {Draft} draft */
const isExpired = draft => Date.now() - draft.createdMs > KEEP_MS;

/** @param {import("./types.js").Account} account @returns {Draft[]} */
const all = account => Object.keys(localStorage).filter(name => name.startsWith(PREFIX))
    .map(name => JSON.parse(localStorage.getItem(name) ?? "{}")).filter(draft => draft.owner === ownerOf(account));

/** @param {Order} a @param {Order} b */
const isSame = (a, b) => a.route === b.route && JSON.stringify(a.body) === JSON.stringify(b.body);

/** @param {import("./types.js").Account} account @param {string} key */
export const find = (account, key) => all(account).find(draft => draft.key === key);

/** @param {import("./types.js").Account} account @param {string} id */
export const findByTransfer = (account, id) => all(account).find(draft => draft.transferId === id);

/** @param {Draft} draft */
export const save = draft => store(PREFIX + draft.key, JSON.stringify(draft));

/** Saves what became of a draft. Without room, it stays unanswered, so that its result is looked up again.
 * @param {Draft} draft */
export const record = draft => storeIfRoom(PREFIX + draft.key, JSON.stringify(draft));

/** Brings back the confirmations that local storage has lost. It may still have the draft as it was before. */
export const recoverDrafts = () => visitSent(sent => {
    /** @type {Draft | null} */
    const local = JSON.parse(localStorage.getItem(PREFIX + sent.key) ?? "null");
    if (!isExpired(sent) && (local?.revision ?? 0) < (sent.revision ?? 0)) {
        record(sent);
    }
    return !isExpired(sent);
});

/** Confirmed, but the member has not seen what became of them. @param {import("./types.js").Account} account */
export const unanswered = account => all(account).filter(isUnanswered);

/** Sends a draft under a lock that all tabs see.
 * @param {Draft} draft @returns {Promise<import("./types.js").Payment>} */
export async function submit(draft) {
    const { route, body, key } = draft;
    const send = () => keepSent(draft).then(() => post(route, { ...body, key: idempotencyKey(draft) }));
    sending.add(key);
    try {
        return await (navigator.locks?.request(key, { mode: "shared" }, send) ?? send());
    } finally {
        sending.delete(key);
    }
}

/** While it is, the client may not know the draft yet, and still accept it. @param {Draft} draft */
export const isSending = async ({ key }) =>
    sending.has(key) || (await navigator.locks?.query())?.held?.some(lock => lock.name === key);

/** The client's record of a draft. If an accepted one has none, its status is CANCELLED or LOST; but a missing record
 * proves nothing while blocks are missing too.
 * @param {Draft} draft @param {boolean} [isCurrent] Whether the client was up to date before this call.
 * @returns {Promise<import("./types.js").Payment | null>} Null if there is nothing to tell. */
export async function lookUp(draft, isCurrent = false) {
    try {
        return await get(draft.id ? `/transfers/${draft.id}` : address("/transfers", { key: idempotencyKey(draft) }));
    } catch (error) {
        if (!(error instanceof Failure && error.status === 404)) {
            throw error;
        }
    }
    const isGone = draft.status === "CANCELLED" || (isCurrent && isOpen(draft));
    const status = draft.status === "CANCELLED" || wasCanceled(draft.transferId) ? "CANCELLED" : "LOST";
    return isGone ? { id: draft.transferId ?? "", status, reason: null, amount: "", block: null } : null;
}

/** Finds out what has become of the accepted drafts. The client must be up to date.
 * @param {import("./types.js").Account} account */
export async function refreshOpen(account) {
    for (const draft of all(account).filter(isOpen)) {
        const found = await lookUp(draft, true);

        // The review of a recorded approval must still make its correction. Another tab may know more by now.
        const isApproved = found?.kind === "APPROVE_CORRECTION" && found.status === "SUCCESS";
        if (found && !isApproved && JSON.stringify(find(account, draft.key)) === JSON.stringify(draft)) {
            record({ ...draft, status: found.status, transferId: found.id });
        }
    }
}

/** Accepted, and then gone without a cancellation. @param {import("./types.js").Account} account */
export const lost = account => all(account).filter(draft => draft.status === "LOST" && !draft.isDismissed);

/**
 * The draft for an order. If the same order has no result yet, this is that draft: a member who goes back and enters it
 * again is retrying.
 * @param {import("./types.js").Open} open @param {Order} order @returns {Promise<Draft>}
 */
export async function draftFor({ account, verified }, order) {
    all(account).filter(draft => isExpired(draft) && !isUnanswered(draft) && (!isOpen(draft) || draft.isDismissed))
        .forEach(draft => localStorage.removeItem(PREFIX + draft.key));
    const earlier = all(account).find(draft => !isFinal(draft) && isSame(draft, order));
    if (earlier && isOpen(earlier)) {
        const { running } = await get("/page/state");
        const status = (await lookUp(earlier, running?.isCurrent))?.status;

        // A lost one is reviewed again under the same key, in case it comes back.
        save(Object.assign(earlier, { status: status === "LOST" ? undefined : status, isDismissed: undefined }));
    }
    if (earlier && !isFinal(earlier)) {
        return earlier;
    }
    const draft = { ...order, key: newKey(), owner: ownerOf(account), createdMs: Date.now(), verified };
    save(draft);
    return draft;
}
