// Caches the ledger snapshots of all banks at this address. No failure here reaches the caller. The client checks a
// snapshot against its chain, so this needs neither the store's transactions nor its owner.
//
// Each snapshot is one Blob, which a browser keeps as a file and can therefore free. Other values count against
// Chromium's quota until it compacts the database, and replacing or deleting them takes even more space at first.

import { completed, openDatabase } from "./database.js";

const NAME = "snapshots";
const PROBE = "probe";
const MEGABYTE = 1 << 20;

/** Room for the browser's own logs. In Chromium, even a commit that fails for lack of space adds to them. */
const RESERVE_BYTES = 16 * MEGABYTE;

/** A frozen tab can lock the database. Nobody waits for it longer than this. */
const TIMEOUT_MS = 5000;

/** @type {Promise<unknown>} */
let queue = Promise.resolve();
let hasRoom = true;

/** @param {IDBTransactionMode} mode @param {(snapshots: IDBObjectStore) => IDBRequest} work */
async function transact(mode, work) {
    const database = await openDatabase(NAME, 1, [NAME]);
    try {
        const transaction = database.transaction(NAME, mode);
        const request = work(transaction.objectStore(NAME));
        await completed(transaction);
        return request.result;
    } finally {
        database.close();
    }
}

const deleteProbe = () => transact("readwrite", snapshots => snapshots.delete(PROBE));

/** Fails unless this much more would fit. Plain HTTP has no `navigator.storage.estimate`. @param {number} bytes */
async function requireRoom(bytes) {
    const parts = Array(Math.ceil(bytes / MEGABYTE)).fill(new Blob([new Uint8Array(MEGABYTE)]));
    await transact("readwrite", snapshots => snapshots.put(new Blob(parts), PROBE));

    // Chromium would keep the file of a Blob that is deleted by the transaction that stores it.
    await deleteProbe();
}

/** A tab holds a copy of a new Blob until the browser has taken it over, so this passes one megabyte at a time. If the
 * bytes change meanwhile, the result fails its checksum, and a newer snapshot follows. @param {Uint8Array} bytes */
async function toBlob(bytes) {
    const parts = [];
    for (let offset = 0; offset < bytes.length; offset += MEGABYTE) {
        const part = new Blob([/** @type {BlobPart} */ (bytes.subarray(offset, offset + MEGABYTE))]);
        await part.slice(0, 1).arrayBuffer();
        parts.push(part);
    }
    return new Blob(parts);
}

/** @param {string} key @param {Uint8Array | null} bytes */
async function replace(key, bytes) {
    if (!bytes || !hasRoom) {
        return transact("readwrite", snapshots => snapshots.delete(key));
    }
    const blob = await toBlob(bytes);

    // The chain, which is larger than its snapshot, may double before the next one.
    await requireRoom(RESERVE_BYTES + 3 * blob.size);
    return transact("readwrite", snapshots => snapshots.put(blob, key));
}

const clear = () => transact("readwrite", snapshots => snapshots.clear()).catch(console.warn);

/** @template T @param {Promise<T>} work @returns {Promise<T | undefined>} */
const orGiveUp = work => Promise.race([work, new Promise(resolve => setTimeout(resolve, TIMEOUT_MS))]);

/** @param {string} key @returns {Promise<Uint8Array | undefined>} */
export function loadSnapshot(key) {
    const loading = transact("readonly", snapshots => snapshots.get(key))
        .then(async blob => blob && new Uint8Array(await blob.arrayBuffer())).catch(console.warn);

    // A tab that was closed at the wrong moment has left its probe.
    queue = Promise.all([queue, loading]).then(deleteProbe).catch(console.warn);
    return orGiveUp(loading);
}

/** Works in the background, and empties the cache if space is short.
 * @param {string} key @param {Uint8Array | null} bytes Null deletes the snapshot. */
export function saveSnapshot(key, bytes) {
    queue = queue.then(() => replace(key, bytes)).catch(clear);
}

/** Deletes all snapshots, and saves no more during this visit. */
export function evictSnapshots() {
    hasRoom = false;
    queue = queue.then(clear);
    return orGiveUp(queue);
}
