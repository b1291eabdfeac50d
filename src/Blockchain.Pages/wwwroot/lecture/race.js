// A race of students: the countdown, and then its result until it is dismissed. The stage's race is played like a
// lesson, with a question about its winner. A race of everyone has no diagram, because only the stage reports its steps.
import { control } from "./class.js";
import { count, h, list, ordinal, show, tokenChip, who } from "../dom.js";
import { keyOf } from "../history.js";
import { play, playbackLayout } from "../playback.js";
import { canAct, getLines } from "../server.js";
import { findRoom } from "./vote.js";

/**
 * @typedef {import("./class.js").Lecture} Lecture
 * @typedef {import("./class.js").Race} Race
 * @typedef {import("./class.js").Finisher & { name: string }} Finisher
 */

/** Payees come from the phones' reports, so they can be any number of accounts. */
const MAX_ACCOUNTS = 50;

const PIPELINING = "The lock is not passed around: a phone that has heard from its whole round knows its place, "
    + "so unless it is first in line, it pays without holding the lock, and the bank keeps the timestamp order.";

/** @param {Finisher} one */
const timestampOf = one => `(${one.clock},${one.id})`;

/** @param {Finisher} one */
const tapOf = one => one.tappedMs === null ? "typed" : `tapped at ${one.tappedMs} ms`;

/** @param {Finisher[]} finishers */
const byTap = finishers => [...finishers].sort((a, b) => (a.tappedMs ?? Infinity) - (b.tappedMs ?? Infinity));

/** @param {Finisher[]} finishers */
function tellFirstTap(finishers) {
    const [first] = byTap(finishers);
    return first.tappedMs === null ? "" : `${first.name} tapped first, and finished ${ordinal(finishers.indexOf(first) + 1)}.`;
}

/** Lets the stage's phones show their places. */
const announce = () => canAct() && control("race/reveal");

/**
 * A change of the lock group voids every open request, so an entrant can have several timestamps. The question is
 * about the view in which the winner paid.
 * @param {Finisher[]} finishers Two or more.
 * @param {{ e: number, token: import("../history.js").Token }[]} voided The entrants' requests that led to no block.
 * @returns {import("../quiz.js").Lesson}
 */
function questionOn(finishers, voided) {
    const asked = finishers.map(one => {
        const earlier = one.view > finishers[0].view && voided.find(({ e, token }) => token.p === one.id && e === finishers[0].view);
        return earlier ? { ...one, clock: earlier.token.c } : one;
    });
    const [winner, ...others] = asked;
    const choices = byTap(asked);
    const why = others.some(one => one.clock === winner.clock) ? "The clocks tie, so the lower client ID goes first." : "It has the lowest clock.";
    const isRepeated = voided.some(({ e }) => e < winner.view);
    const isVoided = isRepeated || asked.some((one, i) => one !== finishers[i]);
    return {
        question: `${isRepeated ? "The lock group changed, so they asked again. Who got the lock first then?" : "Who got the lock first?"} `
            + "A timestamp is (clock, client).",
        guesses: choices.map(one => `${one.name} ${timestampOf(one)}, ${tapOf(one)}`),
        // Without names, which the lecturer may yet remove.
        ballot: choices.map(one => `${timestampOf(one)}, ${tapOf(one)}`),
        requests: asked.map(timestampOf),
        correct: choices.indexOf(winner),
        answer: `${winner.name} wins with timestamp ${timestampOf(winner)}. ${why} Then came `
            + `${list(finishers.slice(1).map(one => `${one.name} ${timestampOf(one)}`))}. ${tellFirstTap(finishers)}`
            + (isVoided ? " A change of the lock group voided the open requests, which then got new timestamps." : ""),
        lookAt: "",
        try: "",
        onReveal: announce,
    };
}

/**
 * @param {any[]} steps @param {number[]} lanes @param {(id: number) => string} nameOf @param {Finisher[]} finishers
 * @returns {import("../playback.js").Content}
 */
function stageRace(steps, lanes, nameOf, finishers) {
    // The recording opens with the bank's last view, whose step may be minutes old.
    const view = steps[0]?.tell?.findLast((/** @type {{ k: string }} */ told) => told.k === "view");
    if (view) {
        steps[0] = { event: "view", t: steps[0].t, epoch: view.epoch, members: view.members };
    }
    steps.sort((a, b) => a.t - b.t);
    const t = steps[0]?.t;

    // A late entry is not in the diagram, and must not change the question.
    const blocks = steps.filter(step => step.p === 0).flatMap(step => step.tell ?? []).filter(told => told.k === "ordered");
    const drawn = finishers.filter(one => blocks.some(({ token }) => token.p === one.id && token.c === one.clock));
    const voided = steps.flatMap(step => step.out ?? []).filter(({ m, token }) =>
        m === "REQUEST" && lanes.includes(token.p) && !blocks.some(block => keyOf(block.token) === keyOf(token)));
    const lesson = drawn.length > 1 ? questionOn(drawn, voided) : undefined;
    const payees = steps.flatMap(step => step.tell ?? []).flatMap(told => told.pays?.[0]?.to ?? []);
    const accounts = [...new Set([...lanes, ...payees])].slice(0, MAX_ACCOUNTS);
    const lines = [
        { format: "blockchain-steps", version: 1, command: "ui" }, { event: "hello", t, p: 0, name: "bank", c: 0 },
        { event: "relayed", t, accounts, names: accounts.map(nameOf), balances: accounts.map(() => "") }, ...steps,
    ];
    return { title: lesson?.question ?? `${finishers[0].name} wins with timestamp ${timestampOf(finishers[0])}.`, lines, lanes, lesson };
}

/** Each view in which students paid is a round. @param {Finisher[]} finishers */
const drawRounds = finishers => [...new Set(finishers.map(one => one.view))].map((view, i) => {
    const round = finishers.filter(one => one.view === view);
    return h("section", {}, h("h2", {}, `Round ${i + 1}`), h("ol", {}, round.map(one =>
        h("li", { title: `${one.name}, ${tapOf(one)}` }, h("span", { class: "soft" }, `${finishers.indexOf(one) + 1}.`),
            h("bdi", {}, one.name), tokenChip({ c: one.clock, p: one.id }),
            round.some(other => other !== one && other.clock === one.clock) && "tie", !one.isPaid && " ABORT"))));
});

/** @param {Race} race @param {Finisher[]} finishers @param {boolean} hasStarted @returns {[unknown, unknown]} */
function caption({ entrants, isRunning }, finishers, hasStarted) {
    const [winner] = finishers;
    if (!hasStarted) {
        return [`${entrants ? "The stage races" : "Everyone races"}. Get ready…`, "Tap Pay when the countdown ends."];
    }
    if (!winner) {
        return [isRunning ? "Go!" : "Nobody has paid.", ""];
    }
    if (entrants) {
        return ["Go!", `${finishers.length} of ${entrants.length} have paid.`];
    }
    return [[who(winner.id, winner.name), ` wins with timestamp ${timestampOf(winner)}.`],
        `${count(finishers.length, "student")} paid. ${tellFirstTap(finishers)} Phones enter rounds as they reach the bank. `
        + `In a round, the lowest clock goes first, and the client ID breaks a tie. ${PIPELINING}`];
}

export class RaceView {
    #story = h("div", { class: "hero", "aria-live": "polite" });
    #countdown = h("p", { class: "countdown" });
    #rounds = h("div", { class: "rounds" });
    #screen = h("div", {}, h("div", { class: "slide" }, this.#story, this.#countdown, this.#rounds));
    /** @type {{ close(): void } | undefined} */
    #player;
    /** How many names were hidden when the diagram was drawn. */
    #drawn = -1;

    element = h("div", { class: "race" },
        canAct() && h("button", { onclick: () => control("race/dismiss") }, "Dismiss"), this.#screen);

    /** @param {number} startMs Identifies the race. */
    constructor(startMs) {
        this.startMs = startMs;
    }

    /** @param {Lecture} lecture @param {Race} race @param {(id: number) => string} nameOfOther Of a built-in client. */
    update({ nowMs, students, removed }, race, nameOfOther) {
        const nameOf = (/** @type {number} */ id) => students.find(one => one.id === id)?.name ?? nameOfOther(id);
        const finishers = race.finishers.map(one => ({ ...one, name: nameOf(one.id) }));
        const [head, rest] = caption(race, finishers, nowMs >= race.startMs);
        const progress = race.entrants && `${finishers.length}/${race.entrants.length}`;
        show(this.#story, h("h1", {}, head), h("p", {}, rest));
        show(this.#countdown, nowMs < race.startMs ? Math.ceil((race.startMs - nowMs) / 1000) : progress);
        show(this.#rounds, !race.entrants && drawRounds(finishers));

        if (race.entrants && !race.isRunning && finishers.length > 0 && removed.length !== this.#drawn) {
            this.#drawn = removed.length;
            getLines("api/class/race").then(steps => this.#play(stageRace(steps, race.lanes, nameOf, finishers)), () => this.#drawn = -1);
        }
    }

    close() {
        this.#player?.close();
    }

    /** @param {import("../playback.js").Content} content */
    #play(content) {
        this.close();
        if (this.element.isConnected) {
            this.#screen.replaceChildren(playbackLayout());
            this.#player = play(content, findRoom());
            if (!content.lesson) {
                announce();
            }
        }
    }
}
