// What happened in a scenario that has no answer of its own, read from its trace.
import { explain } from "./breach.js";
import { h, list } from "./dom.js";
import { keyOf } from "./history.js";

/** @typedef {import("./run.js").Run} Run */

/** @param {Run} run
 * @param {{ t: number, index: number, count: number, token: import("./history.js").Token, aborted: boolean }} block */
function tellBlock(run, { t, index, count, token, aborted }) {
    const turn = run.turns.findLast(one => one.key === keyOf(token));
    const paid = turn?.pays?.[0];
    const what = count > 1 ? `makes ${count} transfers` : paid ? `pays ${paid.amount} to ${run.name(paid.to)}` : "pays";
    const abort = count > 1 ? ", and the bank aborts at least one" : ", which the bank aborts";

    // A bank that restarts begins with a view, whose index shows how much of its chain was on disk.
    const restart = run.views.find(view => view.t > t && run.hasDied(0, t, view.t));
    if (restart?.index <= index) {
        return `The bank orders ${keyOf(token)} as block ${index}, but loses that block in its crash.`;
    }
    const isOpen = !restart && run.hasDied(0, t, Infinity) && turn?.status === undefined;
    return isOpen ? `The bank orders ${keyOf(token)} as block ${index}, and later crashes. Its payer never learns the result.`
        : `Block ${index}: ${run.name(token.p)} ${what}${aborted ? abort : ""}.`;
}

/** @param {Run} run */
function tellFaults(run) {
    const gaps = [...run.processes.values()].flatMap(({ p, gaps: own }) => own.map(gap => ({ p, ...gap })));
    return [
        ...gaps.sort((a, b) => a.from - b.from).map(({ p, from, to, isPaused }) =>
            `${Math.round(from)} ms: ${run.name(p)} ${isPaused ? "pauses" : "crashes"}, and `
                + (to === undefined ? "does not return." : `returns at ${Math.round(to)} ms.`)),
        ...run.messages.filter(one => one.isLost).map(one => `A ${one.kind} from ${run.name(one.from)} to ${run.name(one.to)} is lost.`),
    ];
}

/** @param {Run} run */
function tellClients(run) {
    const holders = run.turns.filter(turn => turn.entered !== undefined).sort((a, b) => Number(a.entered) - Number(b.entered))
        .map(turn => `${run.name(turn.p)} ${turn.key} at ${Math.round(Number(turn.entered))} ms`);
    const kinds = Object.entries(Object.groupBy(run.messages.filter(one => one.sent !== undefined), one => one.kind));
    const breach = run.verdict?.violation && explain(run);
    return [
        holders.length > 0 ? `The lock goes to ${holders.join(", then ")}.` : "Nobody gets the lock.",
        ...tellFaults(run),
        ...run.blocks.map(block => tellBlock(run, block)),
        ...run.notes.map(({ t, p, text }) => `${Math.round(t)} ms: ${run.name(p)} ${text}`),
        kinds.length > 0 && `Messages: ${list(kinds.map(([kind, all]) => `${all?.length} ${kind}`))}.`,
        breach && h("b", { class: "bad" }, breach.head, " ", breach.rest),
    ];
}

/** @param {any[]} lines */
function tellNodes(lines) {
    const events = lines.filter(line => ["cut", "sleeps", "down", "reorganization"].includes(line.event));
    return [
        ...events.map(({ t, n, text }) => `${t} ms: node ${n} ${text}`),
        !events.some(line => line.event === "reorganization") && "No node reorganizes.",
    ];
}

/** @param {any[]} lines The trace, which ends with the verdict. @param {Run} [run] Undefined for the open network. */
export function drawOutcome(lines, run) {
    const { violation } = lines.at(-1);
    const verdict = violation ? ["The simulator stops here: ", h("code", {}, violation)] : "Every invariant holds.";
    return h("div", { class: "outcome" }, h("h2", {}, "What happens"),
        h("ul", {}, [...run ? tellClients(run) : tellNodes(lines), verdict].filter(Boolean).map(fact => h("li", {}, fact))));
}
