import { $, h, isTyping } from "./dom.js";

/** Shows on "?" what the keyboard does on this page. */
export function listenForKeys(table) {
    const rows = [...table, ["?", "this list"]].map(([key, does]) => [h("dt", {}, h("kbd", {}, key)), h("dd", {}, does)]);
    const dialog = h("dialog", { class: "keys", "aria-label": "Keyboard shortcuts" },
        h("h2", {}, "Keyboard shortcuts"), h("dl", {}, rows), h("form", { method: "dialog" }, h("button", {}, "Close")));
    document.body.append(dialog);
    const toggle = () => dialog.open ? dialog.close() : dialog.showModal();
    $("#keys").addEventListener("click", toggle);
    addEventListener("keydown", event => {
        if (event.key === "?" && !isTyping(event)) {
            toggle();
        }
    });
}

/**
 * Has keys act on a page, but not while the reader types, moves a control or presses a button with them.
 * @param find Gives what a key does; undefined for nothing.
 * @param [signal] Ends it.
 */
export const onKeys = (find, signal) => addEventListener("keydown", event => {
    const act = find(event);
    // A clicker works whichever menu or slider was used last.
    const isClicker = event.key?.startsWith("Page") && event.target.matches?.("select, [type=range]");
    const isForElement = event.target.type === "range" || isTyping(event)
        || event.key === " " && event.target.matches?.("button, a, summary");
    if (act && !$("dialog[open]") && (isClicker || !isForElement)) {
        event.preventDefault();
        act();
    }
}, { signal });
