// Downloads a file over a slow or unreliable network. The page and the worker both use it.

const ATTEMPTS = 6;
const STALL_MS = 20_000;

/** When any download last received data. One that waits for a free connection has not stalled. */
let lastReceived = 0;

/** Its message names the cause, for the member. */
export class DownloadError extends Error {
    name = "DownloadError";
}

/**
 * @typedef {object} Options
 * @property {RequestCache} [cache] For the first attempt. Later ones replace a cached error or damaged file.
 * @property {string} [integrity] A cached copy with this hash is used without any attempt.
 * @property {(body: ArrayBuffer) => Promise<boolean>} [isIntact]
 * @property {(bytes: number) => void} [onProgress] Counts this attempt's bytes, after decompression.
 * @property {(cause: string) => void} [onRetry]
 */

/** A Blob would send the bytes through another process. @param {Uint8Array[]} chunks */
function concatenate(chunks) {
    const whole = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
    let offset = 0;
    for (const chunk of chunks) {
        whole.set(chunk, offset);
        offset += chunk.length;
    }
    return whole.buffer;
}

/** @param {string} url @param {Options} options */
async function attempt(url, { cache, isIntact, onProgress }) {
    const [abort, started] = [new AbortController(), performance.now()];
    const watch = setInterval(
        () => performance.now() - Math.max(started, lastReceived) > STALL_MS && abort.abort(), 1000);
    try {
        const { ok, status, body } = await fetch(url, { cache, signal: abort.signal });
        if (!ok || !body) {
            const state = status === 429 ? "is busy" : status >= 500 ? "is not available" : "did not send a file";
            throw new DownloadError(`The server ${state} (status ${status}).`);
        }
        const [reader, chunks] = [body.getReader(), /** @type {Uint8Array[]} */ ([])];
        for (let bytes = 0, next = await reader.read(); !next.done; next = await reader.read()) {
            lastReceived = performance.now();
            chunks.push(next.value);
            bytes += next.value.length;
            onProgress?.(bytes);
        }
        const whole = concatenate(chunks);
        if (await isIntact?.(whole) === false) {
            throw new DownloadError("A file arrived damaged.");
        }
        return whole;
    } catch (error) {
        throw error instanceof DownloadError ? error : new DownloadError(
            abort.signal.aborted ? "The network stopped delivering data." : "The connection to the server failed.");
    } finally {
        clearInterval(watch);
    }
}

/** @param {string} url @param {string} [integrity] */
const fetchCached = (url, integrity) =>
    fetch(url, { cache: "only-if-cached", mode: "same-origin", integrity, signal: AbortSignal.timeout(STALL_MS) });

/** @type {Promise<boolean> | undefined} */
let probe;

/** WebKitGTK downloads what its cache lacks, which would show no progress and time out on a slow link. */
const honorsCacheOnly = () => probe ??= fetchCached(`/icon.svg?${Math.random()}`)
    .then(file => file.status === 504, error => error instanceof TypeError);

/** The browser checks the hash itself, which is faster than streaming the file through this script.
 * @param {string} url @param {Options} options @returns {Promise<ArrayBuffer | null>} Null if missing or damaged. */
async function readCached(url, { integrity, onProgress }) {
    if (!await honorsCacheOnly()) {
        return null;
    }
    const body = await fetchCached(url, integrity).then(file => file.ok ? file.arrayBuffer() : null).catch(() => null);
    onProgress?.(body?.byteLength ?? 0);
    return body;
}

/** Retries with a growing, random delay, so that a class does not retry in step.
 * @param {string} url @param {Options} [options] @returns {Promise<Response>} */
export async function fetchFile(url, options = {}) {
    const cached = options.integrity ? await readCached(url, options) : null;

    // Plain HTTP has no Web Crypto, so `isIntact` could accept the copy that the browser has just rejected.
    const isDamaged = options.integrity && !cached && !crypto.subtle && await readCached(url, {}) !== null;
    for (let failures = 0; ; failures++) {
        try {
            const cache = failures || isDamaged ? "reload" : options.cache;
            return new Response(cached ?? await attempt(url, { ...options, cache }),
                { headers: url.endsWith(".wasm") ? { "Content-Type": "application/wasm" } : {} });
        } catch (error) {
            if (failures + 1 === ATTEMPTS) {
                throw error;
            }
            options.onRetry?.(/** @type {DownloadError} */ (error).message);
            await new Promise(resolve => setTimeout(resolve, 2 ** failures * (500 + 1000 * Math.random())));
        }
    }
}
