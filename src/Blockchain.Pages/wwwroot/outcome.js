// What happened in a scenario that has no answer of its own, read from its trace.
import { explain } from "./breach.js";
import { h, list } from "./dom.js";
import { keyOf } from "./history.js";

/** @typedef {import("./run.js").Run} Run */

/** @param {Run} run @param {{ index: number, count: number, token: import("./history.js").Token, aborted: boolean }} block */
function tellBlock(run, { index, count, token, aborted }) {
    const paid = run.turns.findLast(turn => turn.key === keyOf(token))?.pays?.[0];
    const what = count > 1 ? `makes ${count} transfers` : paid ? `pays ${paid.amount} to ${run.name(paid.to)}` : "pays";
    const abort = count > 1 ? ", and the bank aborts at least one" : ", which the bank aborts";
    return `Block ${index}: ${run.name(token.p)} ${what}${aborted ? abort : ""}.`;
}

/** @param {Run} run */
function tellClients(run) {
    const holders = run.turns.filter(turn => turn.entered !== undefined).sort((a, b) => Number(a.entered) - Number(b.entered))
        .map(turn => `${run.name(turn.p)} ${turn.key} at ${Math.round(Number(turn.entered))} ms`);
    const kinds = Object.entries(Object.groupBy(run.messages.filter(one => one.sent !== undefined), one => one.kind));
    const breach = run.verdict?.violation && explain(run);
    return [
        holders.length > 0 ? `The lock goes to ${holders.join(", then ")}.` : "Nobody gets the lock.",
        ...run.blocks.map(block => tellBlock(run, block)),
        ...run.notes.map(({ t, p, text }) => `${Math.round(t)} ms: ${run.name(p)} ${text}`),
        kinds.length > 0 && `Messages: ${list(kinds.map(([kind, all]) => `${all?.length} ${kind}`))}.`,
        breach && h("b", { class: "bad" }, breach.head, " ", breach.rest),
    ];
}

/** @param {any[]} lines */
function tellNodes(lines) {
    const switches = lines.filter(line => line.event === "reorganization");
    return switches.length > 0 ? switches.map(({ t, n, text }) => `${t} ms: node ${n} ${text}`) : ["No node reorganizes."];
}

/** @param {any[]} lines The trace, which ends with the verdict. @param {Run} [run] Undefined for the open network. */
export function drawOutcome(lines, run) {
    const { violation } = lines.at(-1);
    const verdict = violation ? ["The simulator stops here: ", h("code", {}, violation)] : "Every invariant holds.";
    return h("div", { class: "outcome" }, h("h2", {}, "What happens"),
        h("ul", {}, [...run ? tellClients(run) : tellNodes(lines), verdict].filter(Boolean).map(fact => h("li", {}, fact))));
}
