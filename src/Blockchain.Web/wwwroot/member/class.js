// Whether this tab is in a class, and what the lecturer wants of it. Polling is what keeps a student on the stage.
import { get } from "./api.js";
import { host } from "./host.js";
import { hideNames, mask } from "./names.js";

/** @typedef {import("./types.js").ClassState} ClassState */

const POLL_MS = 300;
const TIMEOUT_MS = 8000;
const RETRY_MS = 1000;
const ATTEMPTS = 5;
const END_CHECK_MS = 5000;

export const lecture = {
    /** Whether another ledger has replaced this page's. */
    isOver: false,
    /** Null until the account is open. @type {ClassState | null} */
    state: null,
};

let checkedMs = -Infinity;

/** @param {string} url @returns {Promise<any>} Null if there is nothing. */
async function fetchJson(url) {
    const response = await fetch(url, { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
    if (response.status === 429 || response.status >= 500) {
        throw new Error(`status ${response.status}`);
    }
    return response.status === 200 ? response.json() : null;
}

/** Sets `host.isClass`. The answer holds until a reload. */
export async function findClass() {
    for (let attempt = 1; host.isTab && attempt <= ATTEMPTS; attempt++) {
        try {
            host.isClass = await fetchJson(`${host.bank.api}/class`) !== null;
            return;
        } catch {
            // A page that is hosted elsewhere must also start while its bank is down.
            if (host.bank.api !== location.origin) {
                return;
            }
            await new Promise(resolve => setTimeout(resolve, attempt * RETRY_MS));
        }
    }
}

/** Call it when the bank fails to answer: the lecturer may have started a new class. */
export async function checkForEnd() {
    if (!lecture.isOver && performance.now() - checkedMs > END_CHECK_MS) {
        checkedMs = performance.now();
        const config = await fetchJson(`${host.bank.api}/client.json`).catch(() => null);
        lecture.isOver = config !== null && config.pin !== host.bank.pin;
    }
}

/** @type {Promise<void> | undefined} */
let first;

/** Starts to poll, unless it has. @param {() => void} onNamesHidden @returns {Promise<void>} The first poll. */
export function followClass(onNamesHidden) {
    async function poll() {
        /** @type {ClassState | null} */
        const state = document.hidden ? null : await get("/page/class").catch(() => null);
        if (state) {
            const hasChanged = hideNames(state.removed.map(({ id, hiddenName }) => ({ id, name: hiddenName })));
            lecture.state = mask(state);
            if (hasChanged) {
                onNamesHidden();
            }
        }
        setTimeout(poll, POLL_MS);
    }
    return first ??= poll();
}
