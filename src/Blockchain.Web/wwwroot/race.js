// A race of students: the countdown, then the leaders' diagram beside the finishing order, until it is dismissed.
import { control } from "./class.js";
import { count, h, ordinal, show, tokenChip, who } from "./dom.js";
import { Player } from "./player.js";
import { Run } from "./run.js";
import { canAct, getLines } from "./server.js";

/**
 * @typedef {import("./class.js").Lecture} Lecture
 * @typedef {import("./class.js").Race} Race
 * @typedef {import("./class.js").Finisher} Finisher
 */

/** More labels would cover the arrows. The legend still tells them apart. */
const MAX_LABELS = 26;

/** @param {Finisher} a @param {Finisher | undefined} b */
const isTie = (a, b) => a.clock === b?.clock;

/** @param {Finisher[]} finishers @returns {Finisher | undefined} */
const firstToTap = finishers => finishers.filter(one => one.tappedMs !== null)
    .sort((a, b) => Number(a.tappedMs) - Number(b.tappedMs))[0];

/**
 * The part of the bank's trace that concerns the lanes, as a run of its own.
 * @param {any[]} steps @param {Race} race @param {(id: number) => string} nameOf
 */
function raceTrace(steps, { lanes, startMs }, nameOf) {
    const isShown = (/** @type {{ from: number, to: number }} */ { from, to }) =>
        [from, to].every(p => p === 0 || lanes.includes(p));
    const isView = (/** @type {any} */ line) =>
        line.event === "view" || line.tell?.some((/** @type {{ k: string }} */ told) => told.k === "view");
    const own = steps.filter(line => line.event === "step" && line.t >= startMs && [line.in ?? [], line.out].flat().some(isShown))
        .map(line => ({ ...line, in: line.in && isShown(line.in) ? line.in : null, out: line.out.filter(isShown) }));
    const [from, to] = [own[0]?.t ?? Infinity, own.at(-1)?.t ?? Infinity];
    const views = steps.filter(isView);
    const earlier = views.filter(line => line.t < from).slice(-1);
    const later = views.filter(line => line.t >= from && line.t <= to && !own.some(step => step.t === line.t));
    const t = earlier[0]?.t ?? startMs;
    return [
        { event: "hello", t, p: 0, name: "bank", c: 0 },
        { event: "relayed", t, accounts: lanes, names: lanes.map(nameOf), balances: lanes.map(() => "") },
        ...[...earlier, ...later].map(line => line.event === "view" ? line : { ...line, in: null, out: [] }).concat(own)
            .sort((a, b) => a.t - b.t),
    ];
}

/** @param {Race} race @param {(id: number) => string} nameOf */
function table({ finishers }, nameOf) {
    const fastest = firstToTap(finishers);
    const headings = ["", "Student", "Tapped", "Timestamp", "View"];
    return h("table", {}, h("thead", {}, h("tr", {}, headings.map(each => h("th", {}, each)))),
        h("tbody", {}, finishers.map((one, i) => h("tr", { class: one === fastest && "fastest" },
            h("td", {}, i + 1), h("td", {}, who(one.id, nameOf(one.id))),
            h("td", {}, one.tappedMs === null ? "typed" : `${one.tappedMs} ms`),
            h("td", {}, tokenChip({ c: one.clock, p: one.id }),
                (isTie(one, finishers[i - 1]) || isTie(one, finishers[i + 1])) && " tie", !one.isPaid && " ABORT"),
            h("td", {}, one.view)))));
}

/** @param {Lecture} lecture @param {Race} race @param {(id: number) => string} nameOf @returns {[unknown, unknown]} */
function caption({ nowMs }, { startMs, entrants, finishers, isRunning }, nameOf) {
    const [winner, fastest] = [finishers[0], firstToTap(finishers)];
    if (nowMs < startMs) {
        return [`${entrants ? "The stage races" : "Everyone races"}. Get ready…`, "Tap Pay when the countdown ends."];
    }
    if (!winner) {
        return [isRunning ? "Go!" : "Nobody has paid.", ""];
    }
    const done = entrants ? `${finishers.length} of ${entrants.length} have paid.` : `${count(finishers.length, "student")} paid.`;
    const first = fastest && (fastest === winner ? `${nameOf(winner.id)} also tapped first.`
        : `${nameOf(fastest.id)} tapped first, at ${fastest.tappedMs} ms, and finished ${ordinal(finishers.indexOf(fastest) + 1)}`
            + ` with timestamp (${fastest.clock},${fastest.id}) in view ${fastest.view}.`);
    return [[who(winner.id, nameOf(winner.id)), ` wins with timestamp (${winner.clock},${winner.id}).`], [done, " ", first]];
}

export class RaceView {
    #story = h("div", { class: "hero", "aria-live": "polite" });
    #diagram = h("section", { class: "leaders", "aria-label": "Diagram of the race" });
    #countdown = h("p", { class: "countdown" });
    #order = h("section", { class: "order", "aria-label": "Finishing order", tabindex: 0 });
    /** @type {Player | undefined} */
    #player;
    /** What the diagram was drawn from. */
    #drawn = "";
    #isLoading = false;

    element = h("div", { class: "race slide" },
        h("div", { class: "top" }, this.#story,
            canAct() && h("button", { onclick: () => control("race/dismiss") }, "Dismiss")),
        this.#countdown, this.#diagram, this.#order);

    /** @param {Lecture} lecture @param {Race} race */
    update(lecture, race) {
        const names = new Map(lecture.students.map(({ id, name }) => [id, name]));
        const nameOf = (/** @type {number} */ id) => names.get(id) ?? `client ${id}`;
        const [head, rest] = caption(lecture, race, nameOf);
        show(this.#story, h("h1", {}, head), h("p", {}, rest));
        show(this.#order, race.finishers.length > 0 && [
            table(race, nameOf),
            race.entrants && h("p", { class: "soft" },
                "Arrows show when the bank passed a message on. A phone with a delay receives it later."),
        ]);
        show(this.#countdown, lecture.nowMs < race.startMs && Math.ceil((race.startMs - lecture.nowMs) / 1000));

        // The whole room's leaders are known only at the end.
        const subject = [race.steps, race.lanes.map(nameOf)].join();
        const isDue = race.entrants ? lecture.nowMs >= race.startMs : !race.isRunning && race.lanes.length > 0;
        if (isDue && subject !== this.#drawn && !this.#isLoading) {
            this.#isLoading = true;
            getLines("api/class/race").then(steps => {
                this.#draw(raceTrace(steps, race, nameOf), race.lanes);
                this.#drawn = subject;
            }, () => {}).finally(() => this.#isLoading = false);
        }
    }

    close() {
        this.#player?.close();
        this.element.remove();
    }

    /** @param {any[]} lines @param {number[]} lanes */
    #draw(lines, lanes) {
        this.#player?.close();
        if (this.element.isConnected) {
            const trace = [{ format: "blockchain-steps", version: 1, command: "ui" }, ...lines];
            const run = Run.of(lines);
            this.#diagram.classList.toggle("unlabeled", run.messages.length > MAX_LABELS);
            this.#player = new Player(this.#diagram, run, {
                isScenario: true, isSqueezed: true, lanes: () => lanes, content: () => ({ title: "Race", lines: trace }),
            });
        }
    }
}
