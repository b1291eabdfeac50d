// Keeps a snapshot of the data folder in IndexedDB. Each commit is one transaction, so what is stored is always a state
// that the folder once had, as after a killed process.
//
// The last tab to open the store owns it, and every commit checks that. This fences a frozen tab, and needs no Web
// Locks, which plain HTTP lacks.

/** @typedef {import("./folder.js").Chunks} Chunks */

const VERSION = 1;
const CHUNKS = "chunks";
const META = "meta";
const OWNER = "owner";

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

/** @param {IDBDatabase} database @returns {Promise<Chunks>} */
async function readAll(database) {
    const chunks = database.transaction(CHUNKS).objectStore(CHUNKS);
    const [keys, values] = [chunks.getAllKeys(), chunks.getAll()];
    await completed(chunks.transaction);
    return new Map(keys.result.map((key, index) => [String(key), values.result[index]]));
}

export class Store {
    #token = crypto.getRandomValues(new Uint32Array(4)).join("-");
    #database;
    #onFailure;
    #tabs;

    /** @type {StoreError | null} */
    failure = null;

    /** @param {IDBDatabase} database @param {(error: StoreError) => void} onFailure */
    constructor(database, onFailure) {
        this.#database = database;
        this.#onFailure = onFailure;
        this.#tabs = new BroadcastChannel(database.name);
        this.#tabs.onmessage = () => this.write(new Map()).catch(() => {});
        database.onclose = database.onversionchange = () => {
            database.close();
            this.#fail(new StoreError("lost"));
        };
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
     * @returns {Promise<Chunks>} */
    async take() {
        await this.#transact(transaction => transaction.objectStore(META).put(this.#token, OWNER)).catch(() => {});
        this.#tabs.postMessage(OWNER);
        return readAll(this.#database);
    }

    /** Reads the stores of the other banks that have had this address, without changing them.
     * @returns {AsyncGenerator<[string, Chunks]>} */
    async *readOthers() {
        for (const { name = "", version } of await indexedDB.databases?.() ?? []) {
            if (/^bank-[0-9a-f]{64}$/.test(name) && name !== this.#database.name && version === VERSION) {
                const chunks = await connect(name).then(database => readAll(database).finally(() => database.close()))
                    .catch(console.error);
                if (chunks) {
                    yield [name, chunks];
                }
            }
        }
    }

    /** @param {Map<string, Uint8Array | null>} changes Null deletes a chunk. */
    write(changes) {
        return this.#transact(transaction => {
            const owner = transaction.objectStore(META).get(OWNER);
            owner.onsuccess = () => {
                try {
                    if (owner.result !== this.#token) {
                        throw new StoreError(owner.result ? "elsewhere" : "lost");
                    }
                    const chunks = transaction.objectStore(CHUNKS);
                    changes.forEach((bytes, key) => bytes ? chunks.put(bytes, key) : chunks.delete(key));
                    transaction.commit();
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
            const transaction = this.#database.transaction([CHUNKS, META], "readwrite", { durability: "strict" });
            work(transaction);
            await completed(transaction);
        } catch (error) {
            throw this.#fail(new StoreError("lost", error));
        }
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
