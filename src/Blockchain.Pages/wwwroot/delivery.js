// You are the network: the script of a world, changed so that one message comes later, earlier or never. The world is then
// played again, so that its address is all that one needs to share it.
import { h } from "./dom.js";

/** The messages that a script can name. */
const KINDS = ["REQUEST", "REPLY", "RELEASE", "APPLY", "RECEIPT", "REFUSED"];
const USUAL = "20ms";
const MOST_MS = 60_000;

const place = p => p ? String(p) : "bank";
const wayOf = ({ kind, from, to }) => `${kind} ${place(from)} to ${place(to)}`;

/** What a line of a script says, without its comment. */
export const wordsOf = line => line.split("#")[0].trim().split(/\s+/);

/** The messages of a world that can be directed, in the order in which they were sent. */
const directed = run => run.messages
    .filter(one => KINDS.includes(one.kind) && one.sent !== undefined)
    .sort((a, b) => a.sent - b.sent);

/**
 * The script in which a message ends otherwise. A script names the messages of one kind and way by their order, so those
 * before get lines of their own.
 * @param end What stands behind the message: "takes 200ms" or "is lost".
 */
export function direct(text, run, message, end) {
    const way = wayOf(message);
    const number = directed(run).filter(one => wayOf(one) === way).indexOf(message);
    const lines = text.trimEnd().split("\n");
    const usual = lines.map(wordsOf).findLast(([name]) => name === "messages")?.[1] ?? USUAL;
    const places = lines.flatMap((line, i) => wordsOf(line).slice(0, 4).join(" ") === way ? [i] : []);
    while (places.length <= number) {
        places.push(lines.push(`${way} takes ${usual}`) - 1);
    }
    lines[places[number]] = `${way} ${end}`;
    return `${lines.join("\n")}\n`;
}

/** A trace shows a loss only by a later copy's arrival, and a violation can end the run before that. */
export function markLost(text, run) {
    const rules = Map.groupBy(text.split("\n").map(wordsOf), words => words.slice(0, 4).join(" "));
    for (const message of directed(run)) {
        if (rules.get(wayOf(message))?.shift()?.at(-1) === "lost" && message.received === undefined) {
            message.isLost = true;
        }
    }
}

/**
 * The protocol rules that a script disables.
 * @param {string} text
 * @returns {string[]}
 */
export const disabledRules = text =>
    text.split("\n").map(wordsOf).findLast(([name]) => name === "without")?.slice(1)
        .join("").toLowerCase().split(",").filter(Boolean) ?? [];

/** The script with or without FIFO links. Other rules that are taken out stay so. */
function setOrder(text, isKept) {
    const lines = text.trimEnd().split("\n");
    const place = lines.findLastIndex(line => wordsOf(line)[0] === "without");
    const rules = disabledRules(text).filter(rule => rule !== "fifo");
    const out = isKept ? rules : [...rules, "fifo"];
    const line = out.length > 0 ? [`without ${out.join(",")}`] : [];
    lines.splice(place < 0 ? 0 : place, place < 0 ? 0 : 1, ...line);
    return `${lines.join("\n")}\n`;
}

/**
 * The controls of the network.
 * @param onPlay Gets the changed script.
 * @returns The element, and `choose`, which takes the message to be directed.
 */
export function networkForm(text, run, onPlay) {
    const messages = directed(run);
    const time = h("input", { name: "ms", type: "number", min: 1, max: MOST_MS, required: true });
    const choice = h("select", { name: "message", onchange: () => choose(messages[choice.selectedIndex]) }, messages.map(one =>
        h("option", {}, `${Math.round(one.sent)} ms: ${one.kind} (${one.token.c},${one.token.p}) from ${place(one.from)} to ${place(one.to)}`)));
    const play = end => onPlay(direct(text, run, messages[choice.selectedIndex], end));
    function choose(message) {
        choice.selectedIndex = messages.indexOf(message);
        time.value = message.received === undefined ? "" : Math.max(1, Math.round(message.received - message.sent));
    }
    choose(messages[0]);
    const element = h("form", { class: "network", onsubmit: event => { event.preventDefault(); play(`takes ${time.value}ms`); } },
        h("h2", {}, "You are the network"),
        h("p", {}, "Click an arrow in the diagram or choose a message here, then decide when it arrives."),
        h("div", { class: "fields" },
            h("label", {}, h("span", {}, "Message"), choice),
            h("label", {}, h("span", {}, "Arrives after (ms)"), time)),
        h("div", { class: "buttons" }, h("button", { class: "main" }, "Set delay"),
            h("button", { type: "button", onclick: () => play("is lost") }, "Drop message")),
        h("label", { class: "rule" },
            h("input", { type: "checkbox", checked: disabledRules(text).includes("fifo"),
                onchange: event => onPlay(setOrder(text, !event.target.checked)) }),
            h("span", {}, "Allow out-of-order delivery (no FIFO links)")));
    return { element, choose };
}
