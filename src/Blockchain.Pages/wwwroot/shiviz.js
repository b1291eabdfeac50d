// The steps as a log for ShiViz (https://bestchai.bitbucket.io/shiviz), which draws logs with vector clocks.
import { describe } from "./steps.js";

/** ShiViz reads from the first line of a file how to read the others; the second one, for several runs, stays empty. */
const HEAD = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n";

const placeOf = (p, t) => `${p} ${t}`;

/** The log: two lines for each step, what happened and when by the vector clock of its process. */
export function toShiViz(run) {
    const hosts = hostsOf(run);
    const arrivals = arrivalsOf(run);
    const clocks = new Map();
    const queues = [...run.processes.values()].map(one => ({ p: one.p, steps: one.steps, next: 0, clock: {} }));
    const sendersOf = step => (step.in && arrivals.get(placeOf(step.p, step.t)) || [])
        .filter(message => message.kind === step.in.m).map(message => placeOf(message.from, message.sent));
    const lines = [];
    for (let queue = pick(queues, clocks, sendersOf); queue; queue = pick(queues, clocks, sendersOf)) {
        const step = queue.steps[queue.next++];
        const clock = merge([queue.clock, ...sendersOf(step).map(place => clocks.get(place) ?? {})]);
        clock[hosts.get(step.p)] = queue.next;
        queue.clock = clock;
        clocks.set(placeOf(step.p, step.t), clock);
        lines.push(describe(run, step), `${hosts.get(step.p)} ${JSON.stringify(clock)}`);
    }
    return `${HEAD}${lines.join("\n")}\n`;
}

/** Names without blanks, each once. */
function hostsOf(run) {
    const hosts = new Map();
    for (const { p, name } of run.processes.values()) {
        const host = name.replace(/\s+/g, "-");
        hosts.set(p, [...hosts.values()].includes(host) ? `${host}-${p}` : host);
    }
    return hosts;
}

/** The messages that arrived at a process at a moment. */
function arrivalsOf(run) {
    const arrivals = new Map();
    for (const message of run.messages.filter(one => one.sent !== undefined && one.received !== undefined)) {
        const place = placeOf(message.to, message.received);
        arrivals.set(place, [...arrivals.get(place) ?? [], message]);
    }
    return arrivals;
}

/** The process whose next step comes next: whoever has sent to it has done so already. Where the beginning is missing, no
 * process may be ready, and the earliest step goes first. */
function pick(queues, clocks, sendersOf) {
    const open = queues.filter(queue => queue.next < queue.steps.length).sort((a, b) => a.steps[a.next].t - b.steps[b.next].t);
    return open.find(queue => sendersOf(queue.steps[queue.next]).every(place => clocks.has(place))) ?? open[0];
}

function merge(clocks) {
    const merged = {};
    for (const [host, count] of clocks.flatMap(Object.entries)) {
        merged[host] = Math.max(merged[host] ?? 0, count);
    }
    return merged;
}
