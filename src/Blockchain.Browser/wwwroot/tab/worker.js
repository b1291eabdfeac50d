// Runs the client in a Web Worker, where it neither blocks the page nor has its timers throttled.
import { dotnet } from "../_framework/dotnet.js";
import { Folder, ROOT } from "./folder.js";
import { Store, StoreError } from "./store.js";

/**
 * @typedef {{ id: number, method: string, path: string, query: string[], headers: string[], body: Uint8Array }} Call
 * @typedef {{ reason: string, detail: string, accounts?: string[] }} Halt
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

// A long chain settles in one step, during which the page's requests are not answered.
function countSignature() {
    if (++signatures === 100) {
        postMessage({ signatures });
        signatures = 0;
    }
}

/** @param {unknown} error @param {string[]} [accounts] */
const halt = (error, accounts) => postMessage({
    halt: { reason: error instanceof StoreError ? error.reason : "failed", detail: String(error), accounts },
});

/** @param {StoreError} error */
async function stop(error) {
    const tab = await started;
    halt(error, tab.ListAccounts());
    await tab.StopAsync();
}

/** @returns {Promise<Record<string, (...parameters: unknown[]) => any>>} The exports of Tab.cs. */
async function start() {
    const config = await fetch("/client.json", { cache: "no-cache" });
    if (!config.ok) {
        throw new Error(`the server answered with status ${config.status}.`);
    }
    const { bank, pin, api } = await config.json();
    store = await Store.open(`bank-${pin}`, stop);
    const [runtime, stored] = await Promise.all([dotnet.create(), store.take()]);
    folder = new Folder(runtime.Module.FS, stored);
    runtime.setModuleImports("store", { commit });
    runtime.setModuleImports("progress", { countSignature });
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
addEventListener("message", event => answer(event.data).catch(halt));
