// Forms and other parts that the screens share.
import { normalizeAmount } from "../amounts.js";
import { $, h, show } from "../dom.js";
import { Failure } from "./api.js";
import { host } from "./host.js";
import { fold, namedWithState, sentence, verbatim } from "./words.js";

/** @typedef {import("./types.js").Party} Party */
/** @typedef {"good" | "warn" | "bad" | "plain"} Tone */

const ICON_NAME = "apple-mobile-web-app-title";
const MAX_CHOICES = 200;
let lastId = 0;

/** @param {unknown} title @param {...unknown} children @returns {HTMLElement} */
export const page = (title, ...children) => h("div", { class: "screen" }, h("h1", { tabindex: -1 }, title), children);

/** @param {string} title @param {...unknown} children */
export const section = (title, ...children) => h("section", {}, h("h2", {}, title), children);

/** @param {Tone} tone @param {...unknown} children */
export const note = (tone, ...children) => h("div", { class: `note note-${tone}` }, children);

/** @param {string} text */
export const hint = text => h("p", { class: "soft" }, text);

/** @param {string} href @param {string} text */
export const link = (href, text, isMain = false) => h("a", { class: `button${isMain ? " main" : ""}`, href }, text);

/** @param {...unknown} children */
export const actions = (...children) => h("div", { class: "buttons" }, children);

/** A row whose value is empty is left out. @param {[string, unknown][]} rows */
export const facts = rows => h("dl", { class: "facts" },
    rows.filter(([, value]) => value).map(([label, value]) => [h("dt", {}, label), h("dd", {}, value)]));

/** status.js replaces the note of an outage when that ends. @param {unknown} error */
export function failure(error) {
    const element = note("bad", sentence(error instanceof Error ? error.message : String(error)));
    element.classList.toggle("outage", error instanceof Failure && error.isOutage);
    return element;
}

/** @param {string} label @param {HTMLElement} control @param {string} [help] */
export function field(label, control, help) {
    control.id = `field-${++lastId}`;
    if (help) {
        control.setAttribute("aria-describedby", `${control.id}-help`);
    }
    return h("div", { class: "field" }, h("label", { for: control.id }, label),
        help && h("p", { class: "soft", id: `${control.id}-help` }, help), control);
}

/** @param {object} [attributes] @returns {HTMLInputElement} */
export const input = attributes => h("input", { autocomplete: "off", ...attributes });

export const amountInput = (value = "") => input({ required: true, inputmode: "decimal", class: "short", value });

/** @param {HTMLInputElement} control */
export const amountIn = control => normalizeAmount(control.value);

/**
 * A form that runs one submission at a time and shows its error.
 * @param {unknown[]} children @param {string} label Its button.
 * @param {() => Promise<unknown>} submit @param {...unknown} more Beside the button.
 * @returns {HTMLFormElement}
 */
export function form(children, label, submit, ...more) {
    const error = h("div", { role: "alert" });
    const button = h("button", { class: children.length > 0 ? "main" : null }, label);
    let isBusy = false;
    /** @param {Event} event */
    const onsubmit = async event => {
        event.preventDefault();
        if (isBusy) {
            return;
        }
        // Not `disabled`, which would drop the keyboard focus.
        isBusy = true;
        button.setAttribute("aria-disabled", "true");
        show(error);
        await submit().catch(cause => {
            show(error, failure(cause));
            error.scrollIntoView({ block: "nearest" });
        });
        button.removeAttribute("aria-disabled");
        isBusy = false;
    };
    return h("form", { onsubmit }, children, actions(button, more), error);
}

/** A single button. @param {string} label @param {() => Promise<unknown>} run */
export const action = (label, run) => form([], label, run);

/** @param {HTMLTextAreaElement} box */
export function copyButton(box) {
    const result = h("span", { role: "status" });
    return actions(action("Copy", async () => {
        box.select();

        // Plain HTTP has only the older way, and a browser inside another app may refuse the newer one.
        const isCopied = document.execCommand("copy")
            || await navigator.clipboard?.writeText(box.value).then(() => true, () => false);
        show(result, isCopied ? "Copied." : "It is selected. Copy it with your browser's menu.");
    }), result);
}

/**
 * A searchable list of open accounts.
 * @param {string} legend @param {"radio" | "checkbox"} type @param {Party[]} parties @param {string[]} [initial]
 */
export function picker(legend, type, parties, initial = []) {
    const chosen = new Set(initial);
    const group = `choice-${++lastId}`;
    const search = input({ type: "search", "aria-label": "Search by name", placeholder: "Search by name" });
    const choices = h("div", { class: "options" });
    const summary = h("p", { class: "soft", role: "status" });
    const sorted = parties.filter(party => !party.isClosed || chosen.has(party.name))
        .sort((a, b) => (a.displayName || a.name).localeCompare(b.displayName || b.name, [], { numeric: true }));
    const selected = () => sorted.filter(party => chosen.has(party.name));
    const summarize = () => show(summary, chosen.size > 0 ? ["Chosen: ", verbatim([...chosen].join(", "))]
        : choices.scrollHeight > choices.clientHeight && "Scroll the list to see more.");

    /** @param {Party} party */
    function choice(party) {
        const box = input({ type, name: group, checked: chosen.has(party.name) });
        box.addEventListener("change", () => {
            if (type === "radio") {
                chosen.clear();
            }
            chosen[box.checked ? "add" : "delete"](party.name);
            summarize();
        });
        return h("label", {}, box, namedWithState(party));
    }

    function filter() {
        const words = fold(search.value).split(/\s+/);
        const found = sorted.filter(party =>
            words.every(word => fold(`${party.displayName} ${party.name}`).includes(word)));
        choices.replaceChildren(...found.slice(0, MAX_CHOICES).map(choice),
            found.length === 0 ? hint("No account matches.")
            : found.length > MAX_CHOICES ? hint(`${found.length - MAX_CHOICES} more. Search to find them.`) : "");
    }

    search.addEventListener("input", filter);
    search.addEventListener("keydown", event => {
        if (event.key === "Enter") {
            event.preventDefault();
            const [first, second] = choices.querySelectorAll("input");
            first?.focus();
            if (type === "radio" && !second) {
                first?.click();
            }
        }
    });
    filter();
    summarize();

    // A phone shows no scroll bar.
    new ResizeObserver(summarize).observe(choices);
    return {
        element: h("fieldset", { class: "field" }, h("legend", {}, legend), search, choices, summary),
        search,
        selected,
        one() {
            const [party] = selected();
            if (!party) {
                throw new Error("choose an account from the list.");
            }
            return party;
        },
    };
}

/** Replaces the screen's content, and moves the focus to its heading. @param {HTMLElement} screen @param {Node} next */
export function replace(screen, next) {
    screen.replaceChildren(next);
    screen.querySelector("h1")?.focus();
    showTitle();
}

/** Names the window, the header and an iPhone's home-screen icon after the group. */
export function showTitle() {
    const title = host.title ?? "My account";
    const heading = $("main h1")?.textContent;
    document.title = heading ? `${heading} · ${title}` : title;
    const iconName = $(`meta[name=${ICON_NAME}]`) ?? document.head.appendChild(h("meta", { name: ICON_NAME }));
    iconName.content = title;

    // A tab's start screen has no header.
    if ($("header")) {
        show($(".brand bdi"), host.isClass ? "Class" : title);

        // Any site can take any title, and a page on a home screen has no address bar.
        $("#group").dataset.site = host.isTab ? location.host : "";
    }
}
