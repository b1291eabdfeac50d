// Starts the client in a worker, and then the account page on top of it.
import { h, tellStatus } from "../dom.js";
import { endGlance, showGlance } from "../member/glance.js";
import { host } from "../member/host.js";
import { forget, recall } from "../member/last-known.js";
import { showTitle } from "../member/parts.js";
import { isStorageBlocked, storeIfRoom } from "../member/storage.js";
import { fetchFile } from "./download.js";
import { haltedScreen } from "./halted.js";

/**
 * @typedef {object} Loader What the start screen's script provides.
 * @property {<T>(scripts: Promise<T>) => Promise<T>} loadScripts
 * @property {() => Promise<void>} refreshScripts
 * @property {(text: string, fraction?: number) => void} tellLoading
 */

const INVITATION = "invitation";
const DEVICE_LINK = "device-link";
const DEVICE_ROUTE = /^#(\/|%2F)device.*/i;
const CLOSED = "closed";
const LAST_ACCOUNT = "last-account";
const PROGRESS_MS = 5000;

/** @type {Map<number, (response: Response) => void>} */
const waiting = new Map();
let calls = 0;
let heardMs = 0;
let isHalted = false;
/** The accounts whose key may exist only in this tab. @type {Set<string>} */
let unsaved = new Set();
/** @type {Worker} */
let worker;
/** @type {Loader["refreshScripts"]} */
let refreshScripts;
const startScreen = document.body;

/** Rejects once the worker has been silent since a request timed out. One that verifies a long chain only reports its
 * progress. @param {number} id @param {(error: Error) => void} reject */
function giveUpIfSilent(id, reject) {
    if (!waiting.has(id)) {
        return;
    }
    if (performance.now() - heardMs < PROGRESS_MS) {
        setTimeout(giveUpIfSilent, PROGRESS_MS, id, reject);
    } else {
        waiting.delete(id);
        reject(new Error("the worker does not answer"));
    }
}

/** @param {string} path @param {RequestInit} [options] @returns {Promise<Response>} */
async function call(path, { method = "GET", headers, body, signal } = {}) {
    const [id, url] = [++calls, new URL(path, location.origin)];
    worker.postMessage({
        id, method, path: url.pathname, query: [...url.searchParams].flat(), headers: [...new Headers(headers)].flat(),
        body: body instanceof Blob ? new Uint8Array(await body.arrayBuffer()) : new TextEncoder().encode(`${body ?? ""}`),
    });
    return new Promise((resolve, reject) => {
        waiting.set(id, resolve);
        signal?.addEventListener("abort", () => giveUpIfSilent(id, reject));
    });
}

/** Replaces the account page, whose requests then stay unanswered. @param {import("./worker.js").Halt} cause */
function halt(cause) {
    isHalted = true;
    waiting.clear();
    endGlance();
    if (cause.reason === "lost") {
        forget();
    }
    unsaved = new Set(cause.reason === "lost" ? cause.accounts : []);
    addEventListener("beforeunload", event => unsaved.size > 0 && event.preventDefault());
    document.body.replaceChildren(haltedScreen(cause, name => unsaved.delete(name), refreshScripts));
}

/** @type {typeof host.fetch} */
async function request(path, options) {
    if (isHalted && !path.startsWith("/page/export?")) {
        return new Promise(() => {});
    }
    if (/^\/page\/(close|join|claim|recover|restore|restore-text|rejoin)$/.test(path)) {
        forget();
    }
    if (path === "/page/close") {
        sessionStorage.setItem(CLOSED, "true");
    }
    if (path === "/page/claim") {
        // If it is interrupted, the next visit must list that account.
        localStorage.removeItem(LAST_ACCOUNT);
    }
    const response = await call(path, options);
    if (response.ok && path === "/page/state") {
        const { running } = await response.clone().json();
        if (running?.account) {
            storeIfRoom(LAST_ACCOUNT, running.name);

            // Otherwise a personal link would open its account again after "Use another account".
            if (host.invitation?.includes("#claim:") && sessionStorage.getItem(INVITATION) === host.invitation) {
                sessionStorage.removeItem(INVITATION);
            }
        }
    }
    if (response.ok && /^\/page\/(join|claim|recover|restore|restore-text|open)$/.test(path)) {
        sessionStorage.removeItem(CLOSED);
        if (path === "/page/claim") {
            sessionStorage.removeItem(INVITATION);
        }
        navigator.storage?.persist?.().then(isGranted => host.isPersistent = isGranted, () => {});
    }
    return response;
}

/** Moves an invitation or a device link out of the address bar, and keeps it for a reload.
 * @returns {boolean} Whether there was one. */
function takeLink() {
    const { origin, hash } = location;
    const isDeviceLink = DEVICE_ROUTE.test(hash);
    if (!isDeviceLink && !/^#[^/]/.test(hash)) {
        return false;
    }
    history.replaceState(null, "", "#/");
    sessionStorage.setItem(isDeviceLink ? DEVICE_LINK : INVITATION, `${origin}/${hash}`);
    return true;
}

/** Not if the member has closed the stored account, or is claiming or adding another. */
const mayOpenStored = () => !sessionStorage.getItem(CLOSED) && !sessionStorage.getItem(DEVICE_LINK)
    && !host.invitation?.includes("#claim:");

/** Opens the only or last account. */
async function openStored() {
    const { accounts } = await (await request("/page/state", {})).json();
    const name = accounts.length === 1 ? accounts[0] : localStorage.getItem(LAST_ACCOUNT);
    if (accounts.includes(name) && mayOpenStored()) {
        await request("/page/open", { method: "POST", body: JSON.stringify({ name }) });
    }
}

/** The last known state of the account that is about to open; null for none. */
function lastKnown() {
    const known = recall();
    const isSameBank = host.pin === known?.pin && !host.isClass;
    return isSameBank && known?.name === localStorage.getItem(LAST_ACCOUNT) && mayOpenStored() ? known : null;
}

/** Returns to the start screen. */
function dropGlance() {
    forget();
    endGlance();
    if (!isHalted && document.body !== startScreen) {
        document.body = startScreen;
        showTitle();
    }
}

/** @param {HTMLElement} body The account page's. */
function glance(body) {
    const known = lastKnown();
    if (!known) {
        return forget();
    }
    if (isHalted) {
        return;
    }
    try {
        document.body = body;
        tellStatus("Not checked yet.");
        showGlance(known, h("div", { id: "loading" }, h("progress", { "aria-label": "Starting" }),
            h("p", { class: "soft" })));
    } catch (error) {
        // Another release may have stored it.
        console.warn(error);
        dropGlance();
    }
}

/** Reads client.json, which says whose address this is now. @param {Loader["tellLoading"]} tellLoading */
async function identifyBank(tellLoading) {
    const file = await fetchFile(
        "/client.json", { cache: "no-cache", onRetry: cause => tellLoading(`${cause} Trying again…`) });
    const config = JSON.parse(new TextDecoder().decode(file));
    Object.assign(host, { pin: config.pin, api: config.api, isClass: Boolean(config.isClass) });
    host.title = config.title ?? null;
    showTitle();
    return config;
}

/** @param {any} data From the worker. @param {Loader["tellLoading"]} tellLoading */
function receive(data, tellLoading) {
    heardMs = performance.now();
    if (data.loading) {
        tellLoading(data.loading, data.fraction);
    } else if (data.halt) {
        halt(data.halt);
    } else if (data.isDownloaded) {
        // The page's scripts arrive while the runtime starts. A failure is handled where they are needed.
        import("../member/app.js").catch(() => {});
    } else if (data.isCurrent) {
        host.onCurrent();
    } else if (data.progress) {
        import("../member/opening.js").then(opening => opening.tellProgress(data.progress));
    } else if (data.response) {
        const { status, type, body } = data.response;
        waiting.get(data.id)?.(new Response(body, { status, headers: { "Content-Type": type } }));
        waiting.delete(data.id);
    }
}

/** @param {Loader} loader */
async function start(loader) {
    const { loadScripts, tellLoading } = loader;
    refreshScripts = loader.refreshScripts;
    if (isStorageBlocked()) {
        // An invitation stays for the next attempt, but a key must not.
        history.replaceState(null, "", location.hash.replace(DEVICE_ROUTE, "#/"));
        return halt({ reason: "unavailable", detail: "" });
    }
    takeLink();
    addEventListener("hashchange", () => takeLink() && location.reload());
    worker = new Worker(new URL("./worker.js", import.meta.url), { type: "module" });
    const workerScripts = new Promise((resolve, reject) => {
        worker.addEventListener("message", resolve, { once: true });

        // Only an error in a script has a message.
        worker.onerror = ({ message }) => message
            ? resolve(isHalted || halt({ reason: "failed", detail: message }))
            : reject(new TypeError("the worker's scripts did not arrive"));
    });
    worker.onmessage = ({ data }) => receive(data, tellLoading);
    Object.assign(host, {
        isTab: true, fetch: request, invitation: sessionStorage.getItem(INVITATION), isInsecure: !isSecureContext,
    });
    const markup = fetchFile(new URL("../member/index.html", import.meta.url).href)
        .then(file => new DOMParser().parseFromString(new TextDecoder().decode(file), "text/html").body);
    const config = identifyBank(tellLoading);
    Promise.all([markup, config]).then(([element]) => glance(element), () => {});
    await loadScripts(workerScripts);
    worker.postMessage({ config: await config });
    const [body] = await Promise.all([markup, openStored()]);
    const app = await loadScripts(import("../member/app.js"));
    if (!isHalted) {
        if (document.body !== body) {
            document.body = body;
        }
        app.start();
        history.replaceState(null, "");
    }
}

/** @param {Loader} loader */
export const run = loader => start(loader).catch(error => halt(error.name === "DownloadError"
    ? { reason: "download", detail: error.message }
    : { reason: "failed", detail: String(error) }));
