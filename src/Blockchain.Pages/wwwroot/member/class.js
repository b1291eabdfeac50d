// What the lecturer wants of a tab in a class. Polling is what tells the projector that a phone is awake.
import { get } from "./api.js";
import { host } from "./host.js";
import { hideNames, mask } from "./names.js";

/** @typedef {import("./types.js").ClassState} ClassState */

const POLL_MS = 300;
const END_CHECK_MS = 5000;

export const lecture = {
    /** Whether another ledger has replaced this page's. */
    isOver: false,
    /** Whether new accounts were refused at the last check. */
    isLocked: false,
    /** Null until the account is open. @type {ClassState | null} */
    state: null,
};

let checkedMs = -Infinity;

/** Call it when the bank fails to answer: the lecturer may have started a new class. */
export async function checkForEnd() {
    if (!lecture.isOver && performance.now() - checkedMs > END_CHECK_MS) {
        checkedMs = performance.now();
        const config = await fetch("/client.json").then(response => response.json()).catch(() => ({}));
        lecture.isOver ||= (config.pin ?? host.pin) !== host.pin;
        lecture.isLocked = config.isLocked === true;
    }
}

/** @type {Promise<WakeLockSentinel | null> | undefined} */
let wakeLock;

/** Only HTTPS has wake locks, and a browser may refuse one. @param {boolean} isWanted */
function keepScreenOn(isWanted) {
    if (isWanted) {
        wakeLock ??= navigator.wakeLock?.request("screen").catch(() => null);
    } else {
        wakeLock?.then(held => held?.release());
        wakeLock = undefined;
    }
}

// A hidden page loses its lock, so the next poll asks again.
document.addEventListener("visibilitychange", () => keepScreenOn(false));

/** @type {Promise<void> | undefined} */
let first;

/** Starts to poll, unless it has. @param {() => void} onNamesHidden @returns {Promise<void>} The first poll. */
export function followClass(onNamesHidden) {
    async function poll() {
        /** @type {ClassState | null} */
        const state = document.hidden ? null : await get("/page/class").catch(() => null);
        if (state) {
            const hasChanged = hideNames(state.removed.map(({ id, hiddenName }) => ({ id, name: hiddenName })));
            lecture.state = { ...mask({ ...state, vote: null }), vote: state.vote };
            keepScreenOn(state.isOnStage);
            document.body.classList.toggle("asked", Boolean(state.vote));
            if (hasChanged) {
                onNamesHidden();
            }
        }
        setTimeout(poll, POLL_MS);
    }
    return first ??= poll();
}
