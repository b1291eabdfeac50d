// Every order that the member reviews is a draft with one idempotency key. Drafts are in local storage, so that the key
// survives a reload, another tab and a restart of the client.
import { Failure, address, get, ownerOf, post } from "./api.js";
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
 *     shortfall?: string, revision?: number }} Draft
 * `sentMs` is set before the order is sent. `status` is set once the member has seen it, and so is the `id`
 * of the correction that an approval has set off. `shortfall` says why that correction was refused. `revision` counts
 * the confirmations.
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

/** @param {Draft} draft */
const isFinal = draft => draft.status !== undefined && draft.status !== "PENDING";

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

/** The client's record of a draft; null if it has none. @param {Draft} draft
 * @returns {Promise<import("./types.js").Payment | null>} */
export function lookUp(draft) {
    const path = draft.id ? `/transfers/${draft.id}` : address("/transfers", { key: idempotencyKey(draft) });
    return get(path).catch(error => {
        if (error instanceof Failure && error.status === 404) {
            return null;
        }
        throw error;
    });
}

/**
 * The draft for an order. If the same order has no result yet, this is that draft: a member who goes back and enters it
 * again is retrying.
 * @param {import("./types.js").Account} account @param {Order} order
 */
export async function draftFor(account, order) {
    all(account).filter(draft => isExpired(draft) && !isUnanswered(draft))
        .forEach(draft => localStorage.removeItem(PREFIX + draft.key));
    const open = all(account).find(draft => !isFinal(draft) && isSame(draft, order));
    if (open?.status === "PENDING") {
        // Without a record it was canceled, or is among blocks that the client still lacks.
        const { running } = await get("/page/state");
        const status = (await lookUp(open))?.status ?? (running?.isCurrent ? "CANCELLED" : undefined);
        save(Object.assign(open, { status }));
    }
    if (open && !isFinal(open)) {
        return open;
    }
    const draft = { ...order, key: newKey(), owner: ownerOf(account), createdMs: Date.now() };
    save(draft);
    return draft;
}
