// Decides the page's status from the evidence that it has. It is pure; status.js shows the result.

/** The page asks once a second, and an answer may take another. */
const EXPIRY_MS = 5000;

/** A link to the bank that is down for less than this is just connecting. */
const CONNECTING_MS = 3000;

/** What a payment can wait for, other than a member. See ClientQueries.cs. */
const NOT_MEMBERS = ["the bank", "a turn", "missing blocks"];

/**
 * @typedef {object} Evidence
 * @property {import("./types.js").State | null} state The client's last answer; null if the last request failed.
 * @property {number} askedMs When that answer was asked for.
 * @property {number | null} downSinceMs Since when the answers have shown no link to the bank.
 *
 * @typedef {"current" | "catching-up" | "waiting" | "offline" | "stopped"} Health
 */

/** @param {import("./types.js").Running} running */
export const awaitedMembers = running => (running.waitingFor ?? []).filter(name => !NOT_MEMBERS.includes(name));

/** @param {Evidence | null} last @param {import("./types.js").State | null} state @param {number} askedMs
 * @returns {Evidence} */
export const addEvidence = (last, state, askedMs) =>
    ({ state, askedMs, downSinceMs: state?.running?.isBankReachable === false ? last?.downSinceMs ?? askedMs : null });

/** @param {Evidence} evidence @param {number} nowMs @returns {Health | null} Null while no account is chosen. */
export function healthOf({ state, askedMs, downSinceMs }, nowMs) {
    if (!state || state.stopped) {
        return "stopped";
    }
    const { running } = state;
    if (!running) {
        return null;
    }
    if (running.isBankRestoring || running.isBankAlarmed) {
        return "stopped";
    }
    if (running.hasBankOtherLedger || askedMs - (downSinceMs ?? askedMs) > CONNECTING_MS) {
        return "offline";
    }
    if (!running.isCurrent || Math.abs(nowMs - askedMs) > EXPIRY_MS) {
        return "catching-up";
    }
    return awaitedMembers(running).length > 0 ? "waiting" : "current";
}
