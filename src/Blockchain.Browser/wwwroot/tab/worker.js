// Runs the client in a Web Worker, where it neither blocks the page nor has its timers throttled.

// This one must run before the runtime's loader.
import { isAvailable, verify } from "./signatures.js";

import { BUNDLE, BUNDLED, WASM_BYTES } from "../_framework/bundle.js";
import { dotnet } from "../_framework/dotnet.js";
import { DownloadError, fetchFile } from "./download.js";
import { Folder, ROOT } from "./folder.js";
import { sha256 } from "./sha256.js";
import { Store, StoreError } from "./store.js";

// The store needs these. Naming them here saves a round trip.
import "./database.js";
import "./snapshots.js";

/**
 * @typedef {{ id: number, method: string, path: string, query: string[], headers: string[], body: Uint8Array }} Call
 * @typedef {{ reason: string, detail: string, accounts?: string[] }} Halt
 * @typedef {{ name: string, hash: string, buffer?: Promise<ArrayBuffer>, pendingDownload?: object }} Asset A file in
 * the runtime's manifest. Its hash is written as in an `integrity` attribute.
 */

/** @type {Store} */
let store;
/** @type {Folder} */
let folder;

/** The last commit. Once it has failed, so does every later one. */
let committed = Promise.resolve();

const commit = () => committed = committed.then(async () => {
    const changes = folder.takeChanges();
    if (changes.size > 0 || store.failure) {
        await store.write(changes);
    }
});

/** How many have been verified since the page was last told. */
let signatures = 0;

// Shows the page that the worker is alive during a long step, in which it answers no request.
function countSignature() {
    if (++signatures === 100) {
        postMessage({ signatures });
        signatures = 0;
    }
}

/** @param {number} verified @param {number} total */
const tellProgress = (verified, total) => postMessage({ progress: { verified, total } });

const tellCurrent = () => postMessage({ isCurrent: true });

/** @param {unknown} error @param {string[]} [accounts] */
const halt = (error, accounts) => postMessage({
    halt: error instanceof DownloadError
        ? { reason: "download", detail: error.message }
        : { reason: error instanceof StoreError ? error.reason : "failed", detail: String(error), accounts },
});

/** @param {StoreError} error */
async function stop(error) {
    const tab = await started;
    halt(error, tab.ListAccounts());
    await tab.StopAsync();
}

let loadedBytes = 0;
let shownPercent = 0;

/** @param {string} cause */
function onRetry(cause) {
    shownPercent = -1;
    postMessage({ loading: `${cause} Trying again…` });
}

/** @param {ArrayBuffer} file */
async function integrityOf(file) {
    const digest = new Uint8Array(32);
    if (crypto.subtle) {
        digest.set(new Uint8Array(await crypto.subtle.digest("SHA-256", file)));
    } else {
        sha256(new Uint8Array(file), 0, file.byteLength, 0, digest);
    }
    return `sha256-${btoa(String.fromCharCode(...digest))}`;
}

/** @param {number} bytes */
function countBytes(bytes) {
    loadedBytes += bytes;
    const percent = Math.min(Math.floor(100 * loadedBytes / WASM_BYTES), 99);
    if (percent !== shownPercent) {
        shownPercent = percent;
        postMessage({ loading: `Loading: ${percent}%`, fraction: percent / 100 });
    }
}

/** These names contain a hash. Without the site's version, a file that an upgrade does not change stays cached.
 * @param {string} name */
const assetUrl = name => `/_framework/${name}`;

/** Checks the hash itself, because `fetch` reports no progress if it is given one. @param {Asset} asset */
function fetchWasm({ name, hash }) {
    let counted = 0;
    return fetchFile(assetUrl(name), {
        cache: "force-cache",
        isIntact: async file => await integrityOf(file) === hash,
        onRetry,
        onProgress(bytes) {
            countBytes(Math.max(0, bytes - counted));
            counted = Math.max(counted, bytes);
        },
    });
}

/** Starts the downloads of the runtime's files, so that it fetches none itself.
 * @param {Record<string, Asset[]>} resources @param {(error: unknown) => Promise<never>} fail */
function supplyAssets({ jsModuleNative, jsModuleRuntime, wasmNative: [native], coreAssembly, assembly }, fail) {
    // It imports its two scripts without a retry, so it must wait until they are in the browser's cache.
    const scripts = [...jsModuleNative, ...jsModuleRuntime].map(({ name }) => fetchFile(assetUrl(name), { onRetry }));

    const response = fetchWasm(native)
        .then(file => new Response(file, { headers: { "Content-Type": "application/wasm" } }), fail);
    native.pendingDownload = { name: native.name, url: assetUrl(native.name), response };

    const bundle = fetchWasm(BUNDLE).then(file => WebAssembly.compile(file));
    const unpack = async (/** @type {Asset} */ { name }) => WebAssembly.Module.customSections(await bundle, name)[0];
    const assemblies = [...coreAssembly, ...assembly];
    for (const asset of assemblies) {
        asset.buffer = (BUNDLED.has(asset.name) ? unpack(asset) : fetchWasm(asset)).catch(fail);
    }
    Promise.all([response, ...assemblies.map(asset => asset.buffer)]).then(() => postMessage({ isDownloaded: true }));
    return Promise.all(scripts).catch(fail);
}

/** @returns {Promise<any>} */
const createRuntime = () => new Promise((resolve, reject) => {
    // The runtime would repeat a failed download and hide its cause, so it is left waiting.
    /** @param {unknown} error @returns {Promise<never>} */
    const fail = error => new Promise(() => reject(error));

    /** @param {{ resources: Record<string, Asset[]> }} config */
    const onConfigLoaded = ({ resources }) => supplyAssets(resources, fail);

    /** @param {string} _type @param {string} name */
    const locate = (_type, name) => assetUrl(name);
    dotnet.withModuleConfig({ onConfigLoaded }).withResourceLoader(locate).create().then(resolve, reject);
});

/** The page's first message has the contents of client.json.
 * @type {Promise<{ bank: string, pin: string, api: string | null }>} */
const configured = new Promise(resolve =>
    addEventListener("message", ({ data }) => resolve(data.config), { once: true }));

/** @returns {Promise<Record<string, (...parameters: unknown[]) => any>>} The exports of Tab.cs. */
async function start() {
    postMessage({ loading: "Loading: 0%", fraction: 0 });
    const { bank, pin, api } = await configured;
    store = await Store.open(`bank-${pin}`, stop);
    const [runtime, stored] = await Promise.all([createRuntime(), store.take()]);
    folder = new Folder(runtime.Module.FS, stored);
    runtime.setModuleImports("store", { commit });
    runtime.setModuleImports("progress", { countSignature, tellProgress, tellCurrent });
    runtime.setModuleImports("signatures", { isAvailable, verify });
    runtime.setModuleImports("sha256", {
        /** @param {number} source @param {number} length @param {number} target */
        compute: (source, length, target) => sha256(runtime.localHeapViewU8(), source, length, target),
    });
    await runtime.runMain(undefined, [ROOT, api ?? location.origin, bank, pin]);
    return (await runtime.getAssemblyExports("Blockchain.Browser")).Blockchain.Browser.Tab;
}

/** @type {Promise<void> | undefined} */
let mounted;

async function mountEarlier() {
    for await (const [name, chunks] of store.readOthers()) {
        folder.mount(name, chunks);
    }
}

/** @param {Call} call */
async function answer({ id, method, path, query, headers, body }) {
    const response = {};
    const tab = await started;
    if (/^\/page\/(invitation|earlier)/.test(path)) {
        // Old chains take memory, so they are read on demand. An unreadable one must not stop this bank's accounts.
        await (mounted ??= mountEarlier().catch(console.error));
    }
    await tab.HandleAsync(method, path, query, headers, body, response);

    // The member is told of a change only once it is stored. The page's polling stores new blocks.
    const stored = commit().then(() => true, error => void (store.failure || halt(error)));
    if (method === "GET" || await stored) {
        postMessage({ id, response });
    }
}

const started = start();
started.catch(halt);
addEventListener("message", ({ data }) => data.config || answer(data).catch(halt));
