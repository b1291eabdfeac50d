// Spaces the steps of a scenario so that its arrows are easy to follow.
import { countUntil } from "./history.js";

/** @typedef {import("./history.js").History} History */

/** In units of an ordinary step's width. */
const MINOR_STEP = 0.3;
const LATE_STEP = 3;
const CLEARANCE = 0.2;
const NUDGE = 0.5;
const MAX_NUDGES = 2;
const SHORT_STEP = 0.4;
/** How many of the latest messages are searched for a live arrival. */
const RECENT = 64;

/**
 * A step with no arrow and no clock value to show gets less room, and a late arrival gets more. An arrival also moves
 * right if its arrow would run through a third client's step, which would look like its sender.
 * @param {History} run
 * @param {number[]} order The processes that have a line.
 * @returns {Map<number, number>} Each moment's distance from the one before.
 */
export function spaceSteps(run, order) {
    const ends = new Set(run.messages.flatMap(message => [message.sent, message.received]));
    const minor = new Set([...run.processes.values()].flatMap(one => one.steps)
        .filter(step => !ends.has(step.t) && step.c === step.c0).map(step => step.t));
    const arrivals = new Map(run.messages.map(message => [message.received, message]));
    const [places, distances] = [new Map(), new Map()];
    let x = 0;
    for (const t of run.times) {
        const arrival = arrivals.get(t);
        let distance = arrival?.isLate ? LATE_STEP : minor.has(t) ? MINOR_STEP : 1;
        for (let i = 0; arrival && i < MAX_NUDGES && touchesStep(run, order, arrival, at => places.get(at) ?? NaN, x + distance); i++) {
            distance += NUDGE;
        }
        x += distance;
        places.set(t, x);
        distances.set(t, distance);
    }
    return distances;
}

/**
 * The same for one step of a live picture. It has no room to spare, so the arrival moves left.
 * @param {History} run
 * @param {number[]} order
 * @param {number} t
 * @param {(t: number) => number} placeOf The place of an earlier moment.
 */
export function spaceLiveStep(run, order, t, placeOf) {
    const sent = countUntil(run.messages, t);
    const arrival = run.messages.slice(Math.max(0, sent - RECENT), sent).find(message => message.received === t);
    return arrival && touchesStep(run, order, arrival, placeOf, placeOf(run.stepFrom(t, -1)) + 1) ? SHORT_STEP : 1;
}

/**
 * @param {History} run
 * @param {number[]} order
 * @param {import("./history.js").Message} message
 * @param {(t: number) => number} placeOf
 * @param {number} end Where the arrow would end.
 */
function touchesStep(run, order, { from, to, sent = NaN, received = NaN }, placeOf, end) {
    const [first, last] = [order.indexOf(from), order.indexOf(to)];
    const start = placeOf(sent);
    return first >= 0 && last >= 0 && order.some((p, lane) => {
        const [part, steps] = [(lane - first) / (last - first), run.processes.get(p)?.steps ?? []];
        return part > 0 && part < 1 && steps.slice(countUntil(steps, sent), countUntil(steps, received))
            .some(step => Math.abs(placeOf(step.t) - start - part * (end - start)) < CLEARANCE);
    });
}
