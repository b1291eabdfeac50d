// Requests to the page's client.
import { host } from "./host.js";
import { mask } from "./names.js";
import { explain } from "./words.js";

const KEY = "access-key";
const OWN_PROBLEM = "urn:blockchain:problem:";

/** The status of a request that was meant for an account that is not open. */
export const OTHER_ACCOUNT = 412;

/** The account that this tab shows. Every request names it, and only a reload changes it. @type {string | null} */
let owner = null;

/** Several accounts may use this origin in turn. @param {import("./types.js").Account} account */
export const ownerOf = account => `${account.ledger}/${account.owner.name}`;

/** Binds the tab to the first account that it is given.
 * @param {import("./types.js").Account} account @returns {boolean} Whether this is that account. */
export const bind = account => (owner ??= ownerOf(account)) === ownerOf(account);

export const isBound = () => owner !== null;

/** Why the bank is unavailable, if it has said so. @type {string | undefined} */
let outage;

/** @param {string} [cause] */
export function explainOutage(cause) {
    outage = cause;
}

/** A request that failed. */
export class Failure extends Error {
    /** @param {string} message @param {number} status 0 if there was no response. @param {string} [outcome] */
    constructor(message, status, outcome = "unknown") {
        super(message);
        this.status = status;
        this.outcome = outcome;
    }

    /** Whether the client or the bank could not be reached. */
    get isOutage() {
        return this.status === 0 || this.status === 503;
    }

    /** Whether this or an earlier request may have carried out the order. */
    get isUncertain() {
        return this.outcome !== "not-applied" || this.status === 401 || this.status === OTHER_ACCOUNT;
    }
}

/** The rule of WriteOutcomes.OfResponse. A status alone proves nothing, because a proxy can send any.
 * @param {number} status @param {{ type?: unknown, outcome?: string }} problem */
function outcomeOf(status, { type, outcome }) {
    if (!String(type).startsWith(OWN_PROBLEM)) {
        return "unknown";
    }
    return outcome ?? (status >= 400 && status < 500 && type !== `${OWN_PROBLEM}http` ? "not-applied" : "unknown");
}

/** @param {string} key */
const bearer = key => ({ Authorization: `Bearer ${key}` });

/** @param {string} key */
export const keepKey = key => localStorage.setItem(KEY, key);

export const keptKey = () => localStorage.getItem(KEY) ?? "";

/**
 * Takes the access key, or the ticket for it, out of the URL. The key is shared by all tabs, so one that was left open
 * works again after a restart. It is not a cookie, because cookies are also sent to the machine's other ports.
 */
export async function signIn() {
    const [, kind, secret] = /^#(key|ticket)=([\w-]+)$/.exec(location.hash) ?? [];
    if (!kind || host.isTab) {
        return;
    }
    history.replaceState(null, "", "#/");
    const response = await fetch(kind === "key" ? "/page/state" : "/page/key", { headers: bearer(secret) })
        .catch(() => null);
    if (response?.ok) {
        keepKey(kind === "key" ? secret : await response.text());
    }
}

/** @param {string} path @param {RequestInit} [options] @returns {Promise<Blob>} */
export async function send(path, options = {}) {
    const access = host.isTab ? {} : bearer(keptKey());
    const headers = { ...options.headers, ...access, ...owner ? { "Expected-Account": owner } : {} };
    let response, content;
    try {
        response = await host.fetch(path, { ...options, headers });
        content = await response.blob();
    } catch {
        throw new Failure(
            host.isTab ? "this page is not responding." : "the program that shows this page did not answer.", 0);
    }
    if (response.ok) {
        return content;
    }
    const problem = await new Response(content).json().catch(() => null) ?? {};
    throw new Failure(
        response.status === 503
            ? outage ?? "the bank is busy or cannot be reached. Check your internet connection, and try again."
            : explain(problem) || `the request failed with status ${response.status}.`,
        response.status, outcomeOf(response.status, problem));
}

/** @param {Blob} content @returns {Promise<any>} */
const parse = async content => content.size === 0 ? null : mask(JSON.parse(await content.text()));

/** @param {string} path @param {Record<string, string | number | boolean | null | undefined>} query */
export function address(path, query) {
    const given = Object.entries(query).filter(([, value]) => value != null && value !== "");
    return `${path}?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}`;
}

/** @param {string} path @param {AbortSignal} [signal] */
export const get = (path, signal) => send(path, { signal }).then(parse);

/** Waits only briefly for a transfer, so that the page can show what it is waiting for.
 * @param {string} path @param {object} [body] */
export const post = (path, body = {}) => send(path, {
    method: "POST",
    headers: { "Content-Type": "application/json", Prefer: "wait=2, cancelled=200" },
    body: JSON.stringify(body),
}).then(parse);

/** @param {string} path @param {Blob} body */
export const upload = (path, body) => send(path, { method: "POST", body }).then(parse);

/** A page that has shown an account then reloads, which a tab cannot do while its site is down. */
export async function closeAccount() {
    if (host.isTab && isBound() && !await fetch("/", { cache: "no-store" }).then(answer => answer.ok, () => false)) {
        throw new Error("this needs a reload, and the page's site does not answer. Keep the page open. If the bank has "
            + "moved, copy your recovery text, and open the new link in another tab.");
    }
    await post("/page/close");
}

/** @param {string} path */
export const remove = path => send(path, { method: "DELETE" }).then(parse);
