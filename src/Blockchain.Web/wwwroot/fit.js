// Chooses the width of a step so that the latest activity fills the diagram.
import { countUntil } from "./history.js";

/** A longer pause ends a burst of activity. */
const IDLE_MS = 5000;
const MIN_WIDTH = 16;
const MAX_WIDTH = 96;
/** A request takes about one step per client for each of REQUEST, REPLY and RELEASE, and one for the commit. */
const STEPS_PER_CLIENT = 3;

/**
 * @param {import("./history.js").History} run
 * @param {number} room The available width in pixels.
 * @param {number} [until] For a real run, the time at the right edge. Without it, the whole run is fitted.
 * @returns {number} Pixels per step.
 */
export function stepWidth(run, room, until) {
    const steps = until === undefined ? run.times.length : latestBurst(run, until);
    return Math.max(MIN_WIDTH, Math.min(MAX_WIDTH, Math.floor(room / (steps + 1))));
}

/**
 * Includes the steps that pending requests will take, so that the scale holds steady during a race.
 * @param {import("./history.js").History} run
 * @param {number} until
 */
function latestBurst({ times, turns, clients }, until) {
    const end = countUntil(times, until, t => t);
    let start = Math.max(0, end - 1);
    while (start > 0 && times[start] - times[start - 1] < IDLE_MS) {
        start--;
    }
    const requests = turns.filter(turn => turn.t >= times[start] && turn.t <= until).length;
    return Math.max(end - start, Math.max(1, requests) * (STEPS_PER_CLIENT * clients.length + 1));
}
