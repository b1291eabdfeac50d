// Small helpers that every page uses. Text always becomes a text node: names and memos come from strangers.

function fill(element, attributes, children) {
    for (const [name, value] of Object.entries(attributes ?? {})) {
        if (name.startsWith("on")) {
            element.addEventListener(name.slice(2), value);
        } else if (name.startsWith("aria-") && value !== undefined && value !== null) {
            element.setAttribute(name, value);
        } else if (value !== undefined && value !== null && value !== false) {
            element.setAttribute(name, value === true ? "" : value);
        }
    }
    element.append(...children.flat(Infinity).filter(child => child !== undefined && child !== null && child !== false));
    return element;
}

/** An HTML element: h("p", { class: "soft" }, "text", child). */
export const h = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

/** An SVG element. */
export const s = (tag, attributes, ...children) =>
    fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

export const $ = selector => document.querySelector(selector);

/** The markup that `show` last gave each element. A page translator may have changed the element since. */
const shown = new WeakMap();

/** What a translator leaves alone. It changes text, and may wrap it in `font` elements. */
const outline = element => [element.hasChildNodes(),
    ...Array.from(element.querySelectorAll(":not(font)"), each => each.tagName + each.getAttribute("class"))].join();

/** Replaces what is in an element only when it changes, so that focus, selection and screen readers are left alone. */
export function show(element, ...children) {
    const next = h(element.tagName, {}, ...children);
    const markup = next.innerHTML;
    if (markup !== element.innerHTML && (markup !== shown.get(element) || outline(next) !== outline(element))) {
        element.replaceChildren(...next.childNodes);
    }
    shown.set(element, markup);
}

/** A word at the top of the page; `kind` is good, bad or nothing. */
export function tellStatus(text, kind = "") {
    show($("#status"), text);
    $("#status").className = kind;
}

/** Who pays whom how much. */
export const payment = (from, to, amount) => [disc(from, "small"),
    s("svg", { viewBox: "0 0 14 8", width: 14, height: 8, "aria-label": "pays" }, s("path", { d: "M0 4H12M9 1L12 4L9 7" })),
    disc(to, "small"), h("b", {}, amount)];

const COLOURS = 8;

/** The class that gives a process its colour. There are eight colours, then they begin again. */
export const tint = p => p === 0 ? "p0" : `p${(p - 1) % COLOURS + 1}`;

/** The number of a process on its colour. */
export const disc = (p, size = "") =>
    h("span", { class: `disc ${tint(p)} ${size}${p > 99 ? " long" : ""}`, "aria-hidden": "true" }, p ? String(p) : "B");

/** Number and name together. */
export const who = (p, name) => h("span", { class: `who ${tint(p)}` }, disc(p, "small"), h("span", {}, name));

export const tokenChip = ({ c, p }, kind = "") => h("span", { class: `token ${tint(p)} ${kind}` }, `${c},${p}`);

/** "a", "a and b", "a, b and c". */
export const list = words => words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} and ${words.at(-1)}`;

/** "1 block", "2 blocks"; for a noun with another plural, that too. */
export const count = (number, noun, nouns = `${noun}s`) => `${number} ${number === 1 ? noun : nouns}`;

const ORDINALS = new Intl.PluralRules("en", { type: "ordinal" });

/** "1st", "22nd". @param {number} place */
export const ordinal = place => `${place}${{ one: "st", two: "nd", few: "rd" }[ORDINALS.select(place)] ?? "th"}`;

export const isTyping = event =>
    event.target.matches?.("input:not([type=range]), select, textarea") || event.ctrlKey || event.metaKey || event.altKey;
