// Holds a review back while the client catches up.
import { addEvidence, healthOf } from "./health.js";

/** @typedef {import("./types.js").Open} Open */

/** @type {import("./health.js").Evidence | null} */
let evidence = null;
/** @type {Open | null} */
let open = null;
/** @type {((open: Open) => void)[]} */
const waiting = [];

/** A client that cannot catch up is ready too: the banner says why, and the review warns of old records. */
export const isReady = () => open !== null && evidence !== null
    && (healthOf(evidence, Date.now()) !== "catching-up" || open.hasInvalidBlocks || Boolean(open.downloadFault)
        || (open.isBankReachable && Boolean(open.trouble)));

/** @returns {Promise<Open>} */
export const untilReady = () => new Promise(resolve => open && isReady() ? resolve(open) : waiting.push(resolve));

/** @param {import("./types.js").State | null} state Null if the client did not answer.
 * @param {Open | null} account This tab's account, as it was last known. @param {number} askedMs */
export function tellReadiness(state, account, askedMs) {
    [evidence, open] = [addEvidence(evidence, state, askedMs), account];
    if (account && isReady()) {
        waiting.splice(0).forEach(resolve => resolve(account));
    }
}
