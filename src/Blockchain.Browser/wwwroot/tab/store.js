// Keeps a snapshot of the data folder in IndexedDB. Each commit is one transaction, so what is stored is always a state
// that the folder once had, as after a killed process. Only the ledger's snapshot is stored separately: it has its own
// checksum, and the account must still work if there is no room for it.
//
// The last tab to open the store owns it, and every commit checks that. This fences a frozen tab, and needs no Web
// Locks, which plain HTTP lacks.

import { assemble, isSnapshot, release } from "./folder.js";

/** @typedef {import("./folder.js").Contents} Contents */

const VERSION = 1;
const CHUNKS = "chunks";
const META = "meta";
const OWNER = "owner";
const CHUNKS_PER_BATCH = 64;

/** The pause before each new connection. */
const RECONNECT_MS = [0, 500, 2000];

/** @param {IDBTransaction} transaction @param {[string, Uint8Array | null][]} changes */
function apply(transaction, changes) {
    const chunks = transaction.objectStore(CHUNKS);
    changes.forEach(([key, bytes]) => bytes ? chunks.put(bytes, key) : chunks.delete(key));
    transaction.commit();
}

/** Stores views of a large file, with only one batch of copies in memory at a time.
 * @param {IDBTransaction} transaction @param {[string, Uint8Array | null][]} changes */
function applyInBatches(transaction, changes) {
    try {
        const chunks = transaction.objectStore(CHUNKS);
        const requests = changes.slice(0, CHUNKS_PER_BATCH).map(([key, view]) => {
            if (!view) {
                return chunks.delete(key);
            }
            const copy = view.slice();
            const request = chunks.put(copy, key);
            release(copy);
            return request;
        });
        requests.pop()?.addEventListener("success", () => applyInBatches(transaction, changes.slice(CHUNKS_PER_BATCH)));
    } catch {
        transaction.abort();
    }
}

/** iOS closes the connections of a background tab. @param {unknown} error */
const isDisconnection = error =>
    error instanceof DOMException && ["InvalidStateError", "UnknownError", "AbortError"].includes(error.name);

/** The store cannot be used any longer. */
export class StoreError extends Error {
    /** @param {"elsewhere" | "full" | "lost" | "unavailable"} reason @param {unknown} [cause] */
    constructor(reason, cause) {
        super(String(cause ?? reason));
        this.reason = cause instanceof DOMException && cause.name === "QuotaExceededError" ? "full" : reason;
    }
}

/** @param {IDBTransaction} transaction */
const completed = transaction => new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(transaction.error);
});

/** @param {string} name @returns {Promise<IDBDatabase>} */
const connect = name => new Promise((resolve, reject) => {
    const request = indexedDB.open(name, VERSION);
    request.onupgradeneeded = () => [CHUNKS, META].forEach(each => request.result.createObjectStore(each));
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
});

/** @param {IDBDatabase} database @returns {Promise<Contents>} */
async function readAll(database) {
    const chunks = database.transaction(CHUNKS).objectStore(CHUNKS);
    const listing = chunks.getAllKeys();
    let folder = assemble([]);

    /** @param {string[]} keys @param {number} from */
    function read(keys, from) {
        if (from < keys.length) {
            const batch = chunks.getAll(IDBKeyRange.lowerBound(keys[from]), CHUNKS_PER_BATCH);
            batch.onsuccess = () => {
                read(keys, from + CHUNKS_PER_BATCH);
                batch.result.forEach((bytes, index) => folder.add(keys[from + index], bytes));
            };
        }
    }

    listing.onsuccess = () => {
        const keys = listing.result.map(String);
        folder = assemble(keys);
        read(keys, 0);
    };
    await completed(chunks.transaction);
    return folder.contents;
}

/** @param {IDBDatabase} database */
function deleteSnapshots(database) {
    const chunks = database.transaction(CHUNKS, "readwrite").objectStore(CHUNKS);
    const listing = chunks.getAllKeys();
    listing.onsuccess = () => listing.result.forEach(key => isSnapshot(String(key)) && chunks.delete(key));
    return completed(chunks.transaction);
}

export class Store {
    #token = crypto.getRandomValues(new Uint32Array(4)).join("-");
    #name;
    /** @type {Promise<IDBDatabase> | null} */
    #connection;
    #onFailure;
    #tabs;
    #hasRoom = true;

    /** @type {StoreError | null} */
    failure = null;

    /** @param {IDBDatabase} database @param {(error: StoreError) => void} onFailure */
    constructor(database, onFailure) {
        this.#name = database.name;
        this.#connection = Promise.resolve(this.#watch(database));
        this.#onFailure = onFailure;
        this.#tabs = new BroadcastChannel(database.name);
        this.#tabs.onmessage = () => this.#checkOwner();
    }

    /** @param {string} name @param {(error: StoreError) => void} onFailure Called once. */
    static async open(name, onFailure) {
        try {
            return new Store(await connect(name), onFailure);
        } catch (error) {
            throw new StoreError("unavailable", error);
        }
    }

    /** Becomes the owner, and then reads everything. A full store is still read, so that its keys can be saved.
     * @returns {Promise<Contents>} */
    async take() {
        await this.#transact(transaction => transaction.objectStore(META).put(this.#token, OWNER)).catch(() => {});
        this.#tabs.postMessage(OWNER);
        return this.#use(readAll);
    }

    /** Reads the stores of the other banks that have had this address, without changing them.
     * @returns {AsyncGenerator<[string, Contents]>} */
    async *readOthers() {
        for (const { name = "", version } of await indexedDB.databases?.() ?? []) {
            if (/^bank-[0-9a-f]{64}$/.test(name) && name !== this.#name && version === VERSION) {
                const chunks = await connect(name).then(database => readAll(database).finally(() => database.close()))
                    .catch(console.error);
                if (chunks) {
                    yield [name, chunks];
                }
            }
        }
    }

    /** @param {Map<string, Uint8Array | null>} changes Null deletes a chunk. */
    async write(changes) {
        await this.#writeDurably([...changes].filter(([key]) => !isSnapshot(key)));
        const snapshot = [...changes].filter(([key]) => isSnapshot(key));
        if (snapshot.length > 0 && this.#hasRoom) {
            this.#writeIfRoom(snapshot).catch(console.warn);
        }
    }

    /** @param {[string, Uint8Array | null][]} changes */
    async #writeIfRoom(changes) {
        const transaction = (await this.#connection)?.transaction([CHUNKS, META], "readwrite");
        if (transaction) {
            const owner = transaction.objectStore(META).get(OWNER);
            owner.onsuccess = () => applyInBatches(transaction, owner.result === this.#token ? changes : []);
            await completed(transaction);
        }
    }

    /** @param {[string, Uint8Array | null][]} changes */
    #writeDurably(changes) {
        return this.#transact(transaction => {
            const owner = transaction.objectStore(META).get(OWNER);
            owner.onsuccess = () => {
                try {
                    if (owner.result !== this.#token) {
                        throw new StoreError(owner.result ? "elsewhere" : "lost");
                    }
                    apply(transaction, changes);
                } catch (error) {
                    transaction.abort();
                    this.#fail(error instanceof StoreError ? error : new StoreError("lost", error));
                }
            };
        });
    }

    /** @param {(transaction: IDBTransaction) => unknown} work */
    async #transact(work) {
        if (this.failure) {
            throw this.failure;
        }
        try {
            await this.#use(database => {
                const transaction = database.transaction([CHUNKS, META], "readwrite", { durability: "strict" });
                work(transaction);
                return completed(transaction);
            });
        } catch (error) {
            const failure = new StoreError("lost", error);
            if (failure.reason !== "full" || !this.#hasRoom) {
                throw this.#fail(failure);
            }
            this.#hasRoom = false;
            await this.#use(deleteSnapshots).catch(console.warn);
            await this.#transact(work);
        }
    }

    /** Repeats work on a new connection if the browser has closed this one. The owner's token then shows whether the
     * data is still there. @template T @param {(database: IDBDatabase) => Promise<T>} work @returns {Promise<T>} */
    async #use(work) {
        for (let attempt = 0; ; attempt++) {
            const connection = this.#connection ??= connect(this.#name).then(database => this.#watch(database));
            try {
                return await work(await connection);
            } catch (error) {
                if (this.failure || attempt === RECONNECT_MS.length || !isDisconnection(error)) {
                    throw error;
                }
                this.#connection = this.#connection === connection ? null : this.#connection;
                connection.then(database => database.close(), () => {});
                await new Promise(resolve => setTimeout(resolve, RECONNECT_MS[attempt]));
            }
        }
    }

    /** @param {IDBDatabase} database */
    #watch(database) {
        database.onclose = database.onversionchange = () => {
            database.close();
            this.#checkOwner();
        };
        return database;
    }

    #checkOwner() {
        this.write(new Map()).catch(() => {});
    }

    /** @param {StoreError} error */
    #fail(error) {
        if (!this.failure) {
            this.failure = error;
            this.#onFailure(error);
        }
        return this.failure;
    }
}
