// What each process knows, in a row beside its line.
import { disc, h, show, tint, tokenChip } from "./dom.js";
import { keyOf } from "./history.js";
import { nodeOutput } from "./lab.js";
import { state } from "./story.js";

/** Of a longer queue only the first and the own one are shown. */
const MOST_TOKENS = 4;

export class Rows {
    /**
     * @param run What happened.
     * @param actions Gives the buttons for a process.
     */
    constructor(run, actions) {
        this.run = run;
        this.actions = actions;
        this.element = h("ol", { class: "now", "aria-label": "State of each process" });
    }

    /** Shows a moment. The rows stay, and only their words change: a button must not vanish under a finger. */
    tell(order, t) {
        if (order.join() !== this.element.dataset.order) {
            this.element.dataset.order = order.join();
            this.element.replaceChildren(...order.map(p => h("li", { "data-process": p }, disc(p),
                h("span", { class: "queue" }), h("p"), h("div", { class: "actions" }))));
            this.drawActions();
        }
        for (const row of this.element.children) {
            const p = Number(row.dataset.process);
            const { kind, text } = p === 0 ? this.#stateOfBank(t) : state(this.run, p, t);
            row.className = `${tint(p)} ${kind}`;
            show(row.querySelector(".queue"), p === 0 ? "" : this.#drawQueue(p, t));
            show(row.querySelector("p"), text);
        }
    }

    /** Draws the buttons anew: what can be done has changed. */
    drawActions() {
        for (const row of this.element.children) {
            row.querySelector(".actions").replaceChildren(...this.actions?.(Number(row.dataset.process)) ?? []);
        }
    }

    #stateOfBank(t) {
        const gap = this.run.gapOf(0, t);
        const last = this.run.lastBlockAt(t);
        return gap
            ? { kind: "bad", text: gap.isPaused ? "paused" : "not running" }
            : { kind: "idle", text: last === undefined ? "" : `last block: ${last}` };
    }

    #drawQueue(p, t) {
        if (this.run.gapOf(p, t)) {
            return "";
        }
        if (this.run.isLab) {
            const output = nodeOutput(this.run.stateOf(p, t)).join("\n");
            return h("samp", { title: output }, output);
        }
        if (this.run.isUnobserved(p, t)) {
            return h("span", { class: "soft" }, "only its own screen shows its queue");
        }
        const step = this.run.stateOf(p, t);
        const queue = step && !this.run.hasDied(p, step.t, t) ? step.queue ?? [] : [];
        const inside = this.run.insideAt(t).map(turn => turn.key);
        const shown = queue.length > MOST_TOKENS ? queue.filter((token, i) => i < MOST_TOKENS - 1 || token.p === p) : queue;
        const chips = shown.map(token =>
            tokenChip(token, inside.includes(keyOf(token)) ? "in" : token.p === p ? "own" : ""));
        const more = queue.length > shown.length ? h("span", { class: "soft" }, `+${queue.length - shown.length}`) : "";
        return chips.length ? [chips, more] : h("span", { class: "soft" }, "empty");
    }
}
