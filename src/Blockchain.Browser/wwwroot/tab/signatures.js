// Verifies batches of signatures with WebCrypto, for WebCrypto.cs.

import { release } from "./folder.js";

const KEY_BYTES = 65;
const SIGNATURE_BYTES = 64;
const LENGTH_BYTES = 4;
const MAX_KEYS = 4096;
const ECDSA = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };

/** With a whole page in flight, its promises would live long enough to grow the JavaScript heap. */
const MAX_IN_FLIGHT = 64;

/** Importing a key costs more than a verification. @type {Map<string, Promise<CryptoKey | null>>} */
const keys = new Map();

// The loader of the .NET runtime refuses to run unless this has the type "object", although it does not use it.
if (!crypto.subtle) {
    Object.defineProperty(crypto, "subtle", { value: null });
}

/** Plain HTTP has no WebCrypto. */
export const isAvailable = () => Boolean(crypto.subtle);

/** @param {Uint8Array<ArrayBuffer>} bytes */
function importKey(bytes) {
    // Spreading would allocate for every byte.
    const name = String.fromCharCode.apply(null, /** @type {any} */ (bytes));
    const key = keys.get(name) ?? crypto.subtle.importKey("raw", bytes, ECDSA, false, ["verify"]).catch(() => null);
    keys.set(name, key);
    return key;
}

/** @param {Uint8Array<ArrayBuffer>} batch For each signature: its key, itself, and the signed bytes after their length.
 * @returns {Promise<string>} For each, 1 if it is valid. The client checks the others again by itself. */
export async function verify(batch) {
    if (keys.size > MAX_KEYS) {
        keys.clear();
    }
    const view = new DataView(batch.buffer, batch.byteOffset);
    let offset = 0;
    const take = (/** @type {number} */ length) => batch.subarray(offset, offset += length);
    let results = "";
    while (offset < batch.length) {
        const checks = [];
        while (offset < batch.length && checks.length < MAX_IN_FLIGHT) {
            const [key, signature] = [await importKey(take(KEY_BYTES)), take(SIGNATURE_BYTES)];
            const message = take(LENGTH_BYTES + view.getUint32(offset)).subarray(LENGTH_BYTES);
            checks.push(key && crypto.subtle.verify(ECDSA, key, signature, message).catch(() => false));
        }
        results += (await Promise.all(checks)).map(Number).join("");
    }
    release(batch);
    return results;
}
