// The steps up to a moment as a table: the picture for those who cannot see it, and the details for all others.
import { h, show, who } from "./dom.js";
import { absenceOf, countUntil, keyOf } from "./history.js";
import { nodeOutput } from "./lab.js";

const SHOWN = 30;

/** Only a REQUEST carries its own timestamp. The others name the request that they are about. */
const nameOf = ({ m: kind, token }) => `${kind} ${kind === "REQUEST" ? "" : "for "}${keyOf(token)}`;

/** The step at exactly this moment, as a sentence. A live picture is at one only while somebody steps through it. */
export function stepCaption(run, t) {
    const step = [...run.processes.keys()].map(p => run.stateOf(p, t)).find(one => one?.t === t);
    if (step) {
        return !run.isLab && `${run.name(step.p)}${step.p ? `, at clock ${step.c}` : ""}: ${describe(run, step)}.`;
    }
    return [...run.processes.values()].flatMap(({ p, gaps }) => gaps.filter(gap => gap.from === t || gap.to === t)
        .map(gap => `${run.name(p)} is ${gap.from === t ? absenceOf(gap) : "back"}.`))[0];
}

/** What a process did in one step, in words. */
export function describe(run, step) {
    const party = p => run.name(p);
    if (step.node) {
        const sends = step.out.map(message => `sends ${message.m} to ${party(message.to)}`);
        return [step.node.input, ...sends, ...step.inside ? ["holds the lock"] : [], ...nodeOutput(step)].join("; ");
    }
    const named = message => `${nameOf(message)} from ${party(message.from)}`;
    const received = [
        ...step.in ? [`receives ${named(step.in)}${step.delivered?.length === 0 ? " without delivering it" : ""}`] : [],
        ...(step.delivered ?? []).map(message => `delivers ${named(message)}`),
    ];
    const told = step.tell.map(({ k: kind, token, epoch, members, index }) => ({
        requested: () => `requests the lock with ${keyOf(token)}`,
        entered: () => `enters with ${keyOf(token)}`,
        left: () => `leaves with ${keyOf(token)}`,
        settled: () => `block ${index} is final`,
        reordered: () => `inserts late block ${index} and rehashes the blocks after it`,
        ordered: () => `appends block ${index} for ${keyOf(token)}`,
        view: () => `view ${epoch} has ${members.length ? `members ${members.map(party).join(", ")}` : "no members"}`,
    }[kind]()));
    const sent = new Map();
    for (const message of step.out) {
        const name = nameOf(message);
        sent.set(name, [...sent.get(name) ?? [], party(message.to)]);
    }
    const kinds = step.tell.map(one => one.k);
    const isRaised = kinds.includes("view") && !step.in && step.c > step.c0 + Number(kinds.includes("requested"));
    told.splice(kinds.indexOf("view") + 1, 0, ...isRaised ? ["raises its clock to the view's"] : []);

    // A step that nothing has caused and that leaves the clock alone can only be a retry.
    const isRetry = step.p > 0 && !step.in && told.length === 0 && step.c === step.c0 && sent.size > 0;
    const sends = [...sent].map(([name, to]) => `${isRetry ? "resends" : "sends"} ${name} to ${to.join(", ")}`);
    return [...received, ...told, ...sends].join("; ") + (isRetry ? ", because no acknowledgment has arrived yet" : "")
        || (step.c === step.c0 ? "learns that its latest blocks are final" : "advances its clock without a message");
}

/** A part of the page that opens to the table. */
export function stepTable(run) {
    const body = h("tbody");
    const details = h("details", { class: "steps" }, h("summary", {}, "Steps as a table"),
        h("table", {}, h("thead", {}, h("tr", {}, ["Process", "Clock", "Event"].map(head => h("th", { scope: "col" }, head)))), body));
    const update = t => {
        if (details.open) {
            const steps = [...run.processes.values()].flatMap(one => one.steps.slice(0, countUntil(one.steps, t)).slice(-SHOWN))
                .sort((a, b) => b.t - a.t).slice(0, SHOWN);
            show(body, ...steps.map(step => h("tr", {}, h("td", {}, who(step.p, run.name(step.p))),
                h("td", {}, step.c === undefined ? "" : String(step.c)), h("td", {}, describe(run, step)))));
        }
    };
    return { details, update };
}
