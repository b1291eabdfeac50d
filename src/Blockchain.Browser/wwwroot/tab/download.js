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

/** Retries with a growing, random delay, so that a class does not retry in step.
 * @param {string} url @param {Options} [options] @returns {Promise<ArrayBuffer>} */
export async function fetchFile(url, options = {}) {
    for (let failures = 0; ; failures++) {
        try {
            return await attempt(url, failures ? { ...options, cache: "reload" } : options);
        } catch (error) {
            if (failures + 1 === ATTEMPTS) {
                throw error;
            }
            options.onRetry?.(/** @type {DownloadError} */ (error).message);
            await new Promise(resolve => setTimeout(resolve, 2 ** failures * (500 + 1000 * Math.random())));
        }
    }
}
