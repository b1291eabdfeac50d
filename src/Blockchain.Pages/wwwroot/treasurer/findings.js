// Shows what checking a list has found: beside its row, or else above the rows.
import { count, h } from "../dom.js";
import { input, note } from "../member/parts.js";

/**
 * @typedef {import("./types.js").Findings} Findings
 * @typedef {import("./types.js").LineText} LineText
 * @typedef {import("../member/parts.js").Tone} Tone
 */

const PAGE = 100;

/** A message may also start with an account's name, which keeps its case. */
const FIRST_WORD = /^(the|this|line|it|its|a|no|each|column|ignored|left|lines|all|check|you|only|most) /;

/** @param {string} text */
export const capital = text => text.replace(FIRST_WORD, word => word[0].toUpperCase() + word.slice(1));

/** @param {Tone} tone @param {string} title @param {string[]} lines */
export const points = (tone, title, lines) => lines.length > 0 && note(tone, h("b", {}, title),
    h("ul", { class: "points" }, lines.slice(0, PAGE).map(line => h("li", {}, capital(line)))),
    lines.length > PAGE && `And ${lines.length - PAGE} more.`);

/** @param {string[]} lines */
export const remarks = lines => lines.length > 0 && h("details", {}, h("summary", {}, "How the file was read"),
    h("ul", { class: "points" }, lines.map(text => h("li", {}, capital(text)))));

/** @param {string[]} questions */
export const askAboutColumns = questions =>
    points("plain", "Answer under Columns, and check the file again.", questions);

/** A list that shows its items a page at a time.
 * @template T @param {T[]} items @param {(item: T) => unknown} render @param {number} [first] How many at first. */
export function paged(items, render, first = PAGE) {
    const list = h("ol", { class: "rows" });
    const more = h("button", { type: "button", class: "button", onclick: () => add(PAGE) });

    /** @param {number} size */
    function add(size) {
        const from = list.children.length;
        list.append(...items.slice(from, from + size).map(item => h("li", {}, render(item))));
        more.textContent = `Show more (${count(items.length - list.children.length, "row")} left)`;
        more.hidden = list.children.length === items.length;
    }

    add(Math.max(first, PAGE));
    return [list, more];
}

/** @param {Findings} findings @param {{ line: number }[]} rows */
export function sortFindings({ errors, warnings, notes }, rows) {
    const lines = new Set(rows.map(row => row.line));
    /** @type {Map<number, { tone: Tone, text: string }[]>} */
    const byLine = new Map();

    /** @param {LineText[]} found @param {Tone} tone @returns {string[]} Those without a row. */
    function place(found, tone) {
        for (const { line, text } of found.filter(each => lines.has(each.line))) {
            byLine.set(line, [...byLine.get(line) ?? [], { tone, text }]);
        }
        return found.filter(each => !lines.has(each.line))
            .map(({ line, text }) => line ? `Line ${line}: ${text}` : text);
    }

    const [wrong, doubtful, other] = [place(errors, "bad"), place(warnings, "warn"), place(notes, "plain")];
    const tones = (/** @type {number} */ line) => byLine.get(line)?.map(each => each.tone) ?? [];
    return {
        general: [points("bad", "Correct this first.", wrong),
            points("warn", "Is this what you meant?", doubtful)],
        remarks: remarks(other),

        /** Lower for a row that needs more attention. @param {number} line */
        rank: line => [...["bad", "warn", "plain"].map(tone => tones(line).some(each => each === tone)), true]
            .indexOf(true),

        /** @param {number} line */
        beside: line => byLine.get(line)?.map(({ tone, text }) => note(tone, capital(text))),
    };
}

/** The browser does not submit a form until it is checked. @param {{ warnings: unknown[] }} findings */
export const acknowledgment = ({ warnings }) => warnings.length > 0
    && h("label", { class: "check" }, input({ type: "checkbox", required: true }),
        `I have checked the ${warnings.length === 1 ? "warning" : `${warnings.length} warnings`}`);
