// Chooses the steps of a lesson at which a clicker stops.
import { h } from "./dom.js";
import { state, story } from "./story.js";

/** @typedef {import("./history.js").History} History */

/**
 * The nearest step that changes the caption or the status of a process, or else the start or the end of the run.
 * @param {History} run
 * @param {number} from The moment shown.
 * @param {number} by The direction: 1 or -1.
 */
export function nextStop(run, from, by) {
    const moments = [...run.times.slice(0, -1), run.last];
    /** @param {number} t @param {number} i */
    const isStop = (t, i) => (t - from) * by > 0
        && (i === 0 || t === run.last || textAt(run, t) !== textAt(run, moments[i - 1]));
    return (by > 0 ? moments.find(isStop) : moments.findLast(isStop)) ?? from;
}

/** @param {History} run @param {number} t */
function textAt(run, t) {
    const { head, rest } = story(run, t);
    const statuses = run.clients.map(({ p }) => `|${state(run, p, t).text}`);
    return h("p", {}, head, rest, run.lastBlockAt(t), statuses).textContent;
}
