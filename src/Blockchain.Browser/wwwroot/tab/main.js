// Starts the client in a worker, and then the account page on top of it.
import { host } from "../member/host.js";
import { isStorageBlocked, storeIfRoom } from "../member/storage.js";
import { fetchFile } from "./download.js";
import { haltedScreen } from "./halted.js";
import { loadScripts, tellLoading } from "./start.js";

const INVITATION = "invitation";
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
    unsaved = new Set(cause.reason === "lost" ? cause.accounts : []);
    addEventListener("beforeunload", event => unsaved.size > 0 && event.preventDefault());
    document.body.replaceChildren(haltedScreen(cause, name => unsaved.delete(name)));
}

/** @type {typeof host.fetch} */
async function request(path, options) {
    if (isHalted && !path.startsWith("/page/export?")) {
        return new Promise(() => {});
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
        navigator.storage?.persist?.().catch(() => {});
    }
    return response;
}

/** Moves the invitation out of the address bar, and keeps it for a reload. @returns {boolean} Whether there was one. */
function takeInvitation() {
    if (!/^#[^/]/.test(location.hash)) {
        return false;
    }
    sessionStorage.setItem(INVITATION, `${location.origin}/${location.hash}`);
    history.replaceState(null, "", "#/");
    return true;
}

/** Opens the only or last account, unless the member has closed it or is claiming another. */
async function openStored() {
    const { accounts } = await (await request("/page/state", {})).json();
    const name = accounts.length === 1 ? accounts[0] : localStorage.getItem(LAST_ACCOUNT);
    if (accounts.includes(name) && !sessionStorage.getItem(CLOSED) && !host.invitation?.includes("#claim:")) {
        await request("/page/open", { method: "POST", body: JSON.stringify({ name }) });
    }
}

async function start() {
    if (isStorageBlocked()) {
        return halt({ reason: "unavailable", detail: "" });
    }
    takeInvitation();
    addEventListener("hashchange", () => takeInvitation() && location.reload());
    worker = new Worker("/tab/worker.js", { type: "module" });
    const workerScripts = new Promise((resolve, reject) => {
        worker.addEventListener("message", resolve, { once: true });

        // Only an error in a script has a message.
        worker.onerror = ({ message }) => message
            ? resolve(isHalted || halt({ reason: "failed", detail: message }))
            : reject(new TypeError("the worker's scripts did not arrive"));
    });
    worker.onmessage = ({ data }) => {
        heardMs = performance.now();
        if (data.loading) {
            return tellLoading(data.loading, data.fraction);
        }
        if (data.halt) {
            return halt(data.halt);
        }
        if (data.bank) {
            return Object.assign(host, data.bank);
        }
        if (data.progress) {
            return import("../member/opening.js").then(opening => opening.tellProgress(data.progress));
        }
        if (data.signatures) {
            return;
        }
        const { status, type, body } = data.response;
        waiting.get(data.id)?.(new Response(body, { status, headers: { "Content-Type": type } }));
        waiting.delete(data.id);
    };
    Object.assign(host, {
        isTab: true, fetch: request, invitation: sessionStorage.getItem(INVITATION), isInsecure: !isSecureContext,
        warnings: [
            `Whoever runs ${location.host} can change this page and take your key.`,
            "A private window forgets your key when you close it.",
        ],
    });
    await loadScripts(workerScripts);
    const [markup] = await Promise.all([fetchFile("/member/index.html").then(file => file.text()), openStored()]);
    if (!isHalted) {
        document.body = new DOMParser().parseFromString(markup, "text/html").body;
        await loadScripts(import("../member/app.js"));
        history.replaceState(null, "");
    }
}

start().catch(error => halt(error.name === "DownloadError"
    ? { reason: "download", detail: error.message }
    : { reason: "failed", detail: String(error) }));
