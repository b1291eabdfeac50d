// Chooses the clients that get a line in the diagram when there are too many, and lists all of them below it.
import { h, show, who } from "./dom.js";
import { countUntil } from "./history.js";

/** @typedef {import("./history.js").History} History */

const MIN_LANES = 5;
const MAX_LANES = 16;
const LANE_HEIGHT = 66;
/** The header, the caption, the bank's line and the first rows of the list. */
const OTHER_HEIGHT = 540;

export class Lanes {
    /** @type {Set<number>} */
    #pinned = new Set();
    /** @type {Map<number, HTMLElement>} Kept, so that a button does not vanish under a finger. */
    #buttons = new Map();

    /**
     * @param {History} run
     * @param {() => void} onPin
     * @param {() => number[]} [findStage] The clients that have a line instead of the busiest; empty for no such choice.
     */
    constructor(run, onPin, findStage = () => []) {
        this.findStage = findStage;
        this.run = run;
        this.onPin = onPin;
        this.heading = h("h2");
        this.list = h("div");
        this.element = h("section", { class: "roster", "aria-label": "All clients", hidden: true },
            this.heading, this.list);
    }

    /** Without the students whom the lecturer has removed. */
    get #clients() {
        return this.run.clients.filter(one => !one.isRemoved);
    }

    /** A class is shown on a projector, where nobody scrolls. Simulations show every client. */
    get #limit() {
        if (this.run.relayed.length === 0) {
            return this.run.verdict ? Infinity : MAX_LANES;
        }
        return Math.max(MIN_LANES, Math.min(MAX_LANES, Math.floor((innerHeight - OTHER_HEIGHT) / LANE_HEIGHT)));
    }

    /**
     * The processes that have a line at a moment, from top to bottom.
     * @param {number} t
     */
    at(t) {
        const { run } = this;
        const clients = this.#clients;
        const all = [...run.processes.values()].filter(one => !one.isRemoved).map(one => one.p);
        const stage = this.findStage();
        if (stage.length > 0) {
            return all.filter(p => p === 0 || stage.includes(p) || this.#pinned.has(p));
        }
        if (clients.length <= this.#limit) {
            return all;
        }
        const served = run.turns.slice(0, countUntil(run.turns, t))
            .flatMap(({ p, entered }) => entered !== undefined && entered <= t ? [{ p, entered }] : [])
            .sort((a, b) => b.entered - a.entered);
        const present = clients.filter(({ p }) => run.isPresent(p, t));
        const view = run.viewAt(t);
        const members = present.filter(({ p }) => view?.members.includes(p));
        // One member whose queue is known stays in sight.
        const witness = members.filter(one => !run.isUnobserved(one.p, t)).slice(0, 1);
        // So does the client that was stopped last, with the button that starts it again.
        const stopped = clients.filter(({ p }) => run.gapOf(p, t))
            .sort((a, b) => run.gapOf(b.p, t).from - run.gapOf(a.p, t).from).slice(0, 1);
        // An idle tab's line would be empty, and only take room from those with arrows.
        const idle = [...present, ...clients].filter(one => witness.length === 0 || !one.isRelayed);
        const ranked = [served.slice(0, 2), witness, stopped, run.waitingAt(t), served, members, idle].flat();
        const chosen = [...new Set([...this.#pinned, ...ranked.map(one => one.p)])].filter(p => all.includes(p))
            .slice(0, Math.max(this.#limit, this.#pinned.size + 1));
        return all.filter(p => p === 0 || chosen.includes(p));
    }

    /**
     * @param {number[]} order The processes that have a line.
     * @param {number} t
     */
    update(order, t) {
        const { run } = this;
        const clients = this.#clients;
        this.element.hidden = clients.every(({ p }) => order.includes(p) && !this.#pinned.has(p));
        if (this.element.hidden) {
            return;
        }
        show(this.heading, `The diagram shows ${order.filter(p => p > 0).length} of ${clients.length} clients `
            + "and the messages between them. Select a client to keep its line.");
        const buttons = clients.map(({ p, name }) => {
            const button = this.#buttonOf(p);
            button.setAttribute("aria-pressed", String(this.#pinned.has(p)));
            const detail = run.isPresent(p, t) ? run.balanceOf(p, t) : "away";
            show(button, who(p, name), h("span", { class: "soft" }, detail));
            return button;
        });
        if (buttons.length !== this.list.children.length) {
            this.list.replaceChildren(...buttons);
        }
    }

    /** @param {number} p */
    #buttonOf(p) {
        const button = this.#buttons.get(p) ?? h("button", { onclick: () => this.#toggle(p) });
        this.#buttons.set(p, button);
        return button;
    }

    /** @param {number} p */
    #toggle(p) {
        if (!this.#pinned.delete(p)) {
            this.#pinned.add(p);
        }
        this.onPin();
    }
}
