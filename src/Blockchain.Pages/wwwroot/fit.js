// Chooses the width of a step so that the latest activity fills the diagram.
import { countUntil } from "./history.js";
import { spaceSteps } from "./spacing.js";

/** A longer pause ends a burst of activity. */
const IDLE_MS = 5000;
const MIN_WIDTH = 16;
/** Room for every clock value. The race of a large stage scrolls instead. */
const MIN_RACE_WIDTH = 24;
const MAX_WIDTH = 96;
/** A question may show as few as two steps. */
const MAX_QUESTION_WIDTH = 400;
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
    return limit(Math.floor(room / (steps + 1)));
}

/**
 * Fits the visible steps of a scenario.
 * @param {import("./history.js").History} run
 * @param {number} room The available width in pixels.
 * @param {number[]} order The processes that have a line.
 * @param {number} until Later steps are hidden; Infinity if none is.
 * @returns {{ width: number, weightOf: (t: number) => number }} Pixels per step, and each step's share of that.
 */
export function fitScenario(run, room, order, until) {
    const distances = spaceSteps(run, order);
    // A question can stand between two steps. It needs no room before the first.
    const end = run.times.find(t => t >= until) ?? Infinity;
    const [start, max] = end < Infinity ? [run.first, MAX_QUESTION_WIDTH] : [-Infinity, MAX_WIDTH];
    const total = [...distances].reduce((sum, [t, distance]) => t > start && t <= end ? sum + distance : sum, 0);
    const width = limit(Math.max(room / total, run.verdict ? 0 : MIN_RACE_WIDTH), max);
    return { width, weightOf: t => distances.get(t) ?? 1 };
}

/** @param {number} width */
const limit = (width, max = MAX_WIDTH) => Math.max(MIN_WIDTH, Math.min(max, width));

/**
 * When the latest burst of requests began. A pause does not end a burst while a request is pending.
 * @param {import("./history.js").History} run
 * @param {number} until
 * @returns {number} `until` if there has been no request.
 */
export function burstStart({ turns }, until) {
    let start = until;
    let end = -Infinity;
    for (const turn of turns.slice(0, countUntil(turns, until))) {
        start = turn.t - end < IDLE_MS ? start : turn.t;
        end = Math.max(end, turn.left ?? until);
    }
    return start;
}

/**
 * Includes the steps that pending requests will take, so that the scale holds steady during a race.
 * @param {import("./history.js").History} run
 * @param {number} until
 */
function latestBurst(run, until) {
    const start = burstStart(run, until);
    const steps = run.times.filter(t => t >= start && t <= until).length;
    const requests = run.turns.filter(turn => turn.t >= start && turn.t <= until).length;
    const followed = run.clients.filter(({ p }) => !run.isUnobserved(p, until) && run.isPresent(p, until)).length;
    return Math.max(steps, Math.max(1, requests) * (STEPS_PER_CLIENT * followed + 1));
}
