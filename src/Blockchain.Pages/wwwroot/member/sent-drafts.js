// A durable copy of each draft that is sent. Browsers write local storage some seconds late, so a browser that is
// killed would forget the idempotency key of a payment that goes through.

const NAME = "sent-drafts";

/** An order is not held up for longer than this, nor by a browser without IndexedDB. */
const TIMEOUT_MS = 2000;

/** Uses a connection of its own, because a phone closes idle ones. @param {(drafts: IDBObjectStore) => void} work */
const transact = work => new Promise(resolve => {
    setTimeout(resolve, TIMEOUT_MS);
    const request = indexedDB.open(NAME);
    request.onupgradeneeded = () => request.result.createObjectStore(NAME, { keyPath: "key" });
    request.onerror = resolve;
    request.onsuccess = () => {
        const transaction = request.result.transaction(NAME, "readwrite", { durability: "strict" });
        transaction.oncomplete = transaction.onabort = resolve;
        work(transaction.objectStore(NAME));
        request.result.close();
    };
}).catch(() => {});

/** @param {import("./drafts.js").Draft} draft */
export const keepSent = draft => transact(drafts => drafts.put(draft));

/** @param {(draft: import("./drafts.js").Draft) => boolean} visit Returns whether to keep the copy. */
export const visitSent = visit => transact(drafts => {
    const all = drafts.getAll();
    all.onsuccess = () => all.result.filter(draft => !visit(draft)).forEach(draft => drafts.delete(draft.key));
});
