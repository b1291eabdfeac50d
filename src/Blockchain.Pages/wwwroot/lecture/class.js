// The class of `ui --join`, as the projector sees it, and the lecturer's requests.
import { hideNames, mask } from "../member/names.js";
import { about, get, post } from "../server.js";

/**
 * See Lecture.cs, Race.cs and Votes.cs.
 * @typedef {{ id: number, name: string, isAwake: boolean, isRemoved: boolean, delayMs: number }} Student
 * @typedef {{ id: number, clock: number, view: number, block: number, tappedMs: number | null, isPaid: boolean }} Finisher
 * @typedef {{ startMs: number, entrants: number[] | null, isRunning: boolean, lanes: number[], steps: number,
 *     finishers: Finisher[] }} Race
 * @typedef {{ text: string, choices: string[] }} Question
 * @typedef {{ question: Question, isOpen: boolean, answers: number, results: number[][] }} Vote
 * @typedef {{ nowMs: number, code: string, size: number, isOpen: boolean, canRestart: boolean, students: Student[],
 *     removed: { id: number, hiddenName: string }[], stage: number[], race: Race | null, vote: Vote | null }} Lecture
 */

/** The event that is dispatched on the window once a new class has started. */
export const NEW_CLASS = "new-class";

const POLL_MS = 500;

/** Null without a class. @type {Lecture | null} */
export let lecture = null;

/** @type {(() => void)[]} */
const listeners = [];
let polls = 0;

/** Calls a function now and after each poll, if there is a class. @param {(now: Lecture) => void} listener */
export function onLecture(listener) {
    listeners.push(() => lecture && listener(lecture));
    listeners.at(-1)?.();
}

async function refresh() {
    const own = ++polls;
    /** @type {Lecture | undefined} */
    const now = await get("api/class").catch(() => undefined);
    if (now && own === polls) {
        hideNames(now.removed.map(({ id, hiddenName }) => ({ id, name: hiddenName })));
        lecture = { ...mask({ ...now, vote: null }), vote: now.vote };
        listeners.forEach(listener => listener());
    }
}

/** Returns after the first poll, so that a page never shows a removed name. */
export async function followLecture() {
    if (/** @type {{ hasClass?: boolean }} */ (about).hasClass) {
        await refresh();
        setTimeout(followLecture, POLL_MS);
    }
}

/** @param {string} control Its route. @param {object} [body] @returns {Promise<string>} What to tell the lecturer; empty for nothing. */
export async function control(control, body) {
    const text = await post(`api/class/${control}`, body).then(answer => answer?.text ?? "", error => error.message);
    await refresh();
    return text;
}
