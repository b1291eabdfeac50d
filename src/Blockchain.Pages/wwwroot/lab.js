// A run of the lab shows what the student's node reported, and assumes nothing about its algorithm.
import { h, who } from "./dom.js";

/** @typedef {import("./history.js").History} History */

/**
 * A step's note and standard error.
 * @param {{ node?: { note: string | null, stderr: string[] } } | undefined} step
 * @returns {string[]}
 */
export const nodeOutput = step => [
    ...step?.node?.note ? step.node.note.split("\n").map(line => `note: ${line}`) : [],
    ...step?.node?.stderr.map(line => `stderr: ${line}`) ?? [],
];

/**
 * @param {History} run
 * @param {number} t
 */
export function labStory(run, t) {
    const step = run.stepAt(t);
    if (!step) {
        const crashed = run.clients.find(client => run.gapOf(client.p, t));
        return { head: crashed ? [who(crashed.p, crashed.name), " crashes."] : [], rest: [] };
    }
    const enters = step.tell.some((/** @type {{ k: string }} */ told) => told.k === "entered");
    return {
        head: [who(step.p, run.name(step.p)), ` ${step.node?.input ?? "takes a step"}${enters ? " and enters" : ""}.`],
        rest: nodeOutput(step).map(line => h("samp", {}, line)),
    };
}
