// The client's data folder in the runtime's in-memory file system, as chunks for the store.

/**
 * @typedef {Map<string, Uint8Array>} Chunks The key is OFFSET:PATH. An empty file has one empty chunk.
 * @typedef {Record<string, (...parameters: any[]) => any>} FileSystem Emscripten's FS.
 */

export const ROOT = "/data";

/** Where copies of other banks' stores appear. They stay in their own databases, so they are never committed. */
const MOUNTS = `${ROOT}/earlier/mounted-`;

const CHUNK_BYTES = 32 << 10;

/** Both start at the beginning of their buffers. @param {Uint8Array} a @param {Uint8Array} [b] */
function areEqual(a, b) {
    if (a.length !== b?.length) {
        return false;
    }
    const words = a.length >> 2;
    const [x, y] = [new Int32Array(a.buffer, 0, words), new Int32Array(b.buffer, 0, words)];
    for (let index = 0; index < words; index++) {
        if (x[index] !== y[index]) {
            return false;
        }
    }
    return a.subarray(4 * words).every((byte, index) => byte === b[4 * words + index]);
}

export class Folder {
    #buffer = new Uint8Array(CHUNK_BYTES);
    #files;
    #known;

    /** Writes the stored files. @param {FileSystem} files @param {Chunks} stored */
    constructor(files, stored) {
        this.#files = files;
        this.#known = stored;
        files.mkdirTree(ROOT);
        this.#write(ROOT, stored);
    }

    /** Adds another bank's data folder as an earlier ledger. @param {string} name @param {Chunks} stored */
    mount(name, stored) {
        this.#write(MOUNTS + name, stored);
    }

    /** @param {string} root @param {Chunks} stored */
    #write(root, stored) {
        const files = this.#files;
        for (const [key, bytes] of stored) {
            const path = root + key.slice(key.indexOf(":") + 1 + ROOT.length);
            files.mkdirTree(path.slice(0, path.lastIndexOf("/")));
            const stream = files.open(path, files.analyzePath(path).exists ? "r+" : "w");
            files.write(stream, bytes, 0, bytes.length, parseInt(key, 10));
            files.close(stream);
        }
    }

    /** The chunks that have changed since the last call, with null for those that are gone. */
    takeChanges() {
        /** @type {Map<string, Uint8Array | null>} */
        const changes = new Map(Array.from(this.#known.keys(), key => [key, null]));
        for (const [key, bytes] of this.#read(ROOT)) {
            if (areEqual(bytes, this.#known.get(key))) {
                changes.delete(key);
            } else {
                changes.set(key, bytes.slice());
            }
        }
        changes.forEach((bytes, key) => bytes ? this.#known.set(key, bytes) : this.#known.delete(key));
        return changes;
    }

    /** Each chunk is valid only until the next. @param {string} path @returns {Generator<[string, Uint8Array]>} */
    *#read(path) {
        if (path.startsWith(MOUNTS)) {
            return;
        }
        const { mode, size } = this.#files.stat(path);
        if (this.#files.isDir(mode)) {
            for (const name of this.#files.readdir(path)) {
                yield* name === "." || name === ".." ? [] : this.#read(`${path}/${name}`);
            }
            return;
        }
        const stream = this.#files.open(path, "r");
        for (let offset = 0; offset === 0 || offset < size; offset += CHUNK_BYTES) {
            const length = this.#files.read(stream, this.#buffer, 0, CHUNK_BYTES, offset);
            yield [`${offset}:${path}`, this.#buffer.subarray(0, length)];
        }
        this.#files.close(stream);
    }
}
