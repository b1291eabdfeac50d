// The tail of each client's chain at the current step, provisional blocks included.
import { count, h, show, tokenChip, who } from "./dom.js";
import { countUntil, keyOf } from "./history.js";

/**
 * @typedef {import("./history.js").History} History
 * @typedef {import("./history.js").Token} Token
 * @typedef {{ index: number, hash: string, token?: Token, provisional?: boolean }} Link
 * @typedef {{ token: Token, index: number, count: number, rehashed: { before: string, after: string }[] }} Reordered
 */

/** How many of a client's steps are searched for a block's timestamp and previous hash. */
const RECENT_STEPS = 60;
const SLIDE = { duration: 700, easing: "ease-in-out" };

/**
 * @param {{ tell: any[] } | undefined} step
 * @returns {Reordered | undefined}
 */
const reorderIn = step => step?.tell.find(told => told.k === "reordered");

/**
 * The messages that brought a late block.
 * @param {History} run
 */
export const lateMessages = run =>
    run.messages.filter(({ to, received }) => received !== undefined && reorderIn(run.stateOf(to, received)));

/**
 * The caption, if the current step inserted a late block.
 * @param {History} run
 * @param {number} t
 */
export function reorderStory(run, t) {
    const step = run.stepAt(t);
    const late = reorderIn(step);
    return late && {
        head: [who(step.p, run.name(step.p)), " re-sorts its chain."],
        rest: [`Block ${late.index} with timestamp ${keyOf(late.token)} arrived late. `
            + `Inserting it in order changes the hash of ${count(late.count, "later block")}.`],
    };
}

export class Replicas {
    /** @param {History} run */
    constructor(run) {
        this.run = run;
        /** @type {HTMLElement} */
        this.element = h("section", { class: "replicas", "aria-label": "Each client's chain" });
    }

    /**
     * @param {number[]} order The processes that have a line in the diagram.
     * @param {number} t
     */
    update(order, t) {
        const before = new Map(this.#cards().map(card => [card.dataset.block, card.offsetLeft]));
        const rows = this.run.clients.filter(client => order.includes(client.p) && !this.run.isUnobserved(client.p, t))
            .filter(client => (client.snapshots[0] ?? client.steps[0])?.chain)
            .map(client => drawChain(this.run, client, t));
        show(this.element, rows.length > 0 && h("h2", {}, "Each client's chain (dashed blocks are provisional)"), rows);
        if (matchMedia("(prefers-reduced-motion: reduce)").matches) {
            return;
        }
        // A late block appears at the end of its row and slides into place, pushing the later blocks along.
        const late = this.#cards().find(card => card.matches(".late") && !before.has(card.dataset.block));
        const row = this.#cards().filter(card => card.parentElement === late?.parentElement);
        for (const card of row) {
            const from = before.get(card.dataset.block) ?? row[row.length - 1].offsetLeft;
            card.animate({ translate: [`${from - card.offsetLeft}px`, "0"] }, SLIDE);
        }
    }

    #cards() {
        return [...this.element.querySelectorAll("li")];
    }
}

/**
 * @param {History} run
 * @param {{ p: number, name: string, steps: any[], snapshots: any[] }} client
 * @param {number} t
 */
function drawChain(run, { p, name, steps, snapshots }, t) {
    const end = countUntil(steps, t);
    const recent = steps.slice(Math.max(0, end - RECENT_STEPS), end);
    /** @type {Link[]} Before its first step, a client has the blocks that this step did not touch. */
    const links = run.snapshotOf(p, t)?.chain ?? (snapshots[0] ?? steps[0]).chain.filter((/** @type {Link} */ link) => !link.token);
    const tokens = new Map(recent.flatMap(step => step.chain ?? []).filter(link => link.token).map(link => [link.hash, link.token]));
    const late = recent.map(reorderIn).findLast(Boolean);
    const cards = links.map(({ index, hash, provisional }) => {
        const old = late?.rehashed.find(change => change.after === hash)?.before;
        const isLate = late?.index === index;
        const classes = [provisional && "provisional", isLate && "late", old && "rehashed"].filter(Boolean);
        return h("li", { class: classes.join(" "), "data-block": `${p}:${index}`, title: provisional ? "provisional" : "final" },
            h("b", {}, String(index)), tokens.has(hash) && tokenChip(tokens.get(hash)),
            old && h("del", {}, h("code", {}, old)), h("code", {}, hash), isLate && h("em", {}, "late"));
    });
    return h("div", { "data-client": p }, who(p, name), h("ol", {}, cards));
}
