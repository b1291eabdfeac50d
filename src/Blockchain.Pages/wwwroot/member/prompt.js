// The Algorithm screen's prompt. A line keeps its idempotency key until the client has answered, even over a reload.
import { h, show } from "../dom.js";
import { ownerOf, post } from "./api.js";
import { newKey } from "./drafts.js";
import { form, input, note } from "./parts.js";
import { store } from "./storage.js";

/** @param {import("./types.js").Account} account */
export function commandPrompt(account) {
    const prefix = `command:${ownerOf(account)}:`;
    const unanswered = () => Object.keys(localStorage).filter(name => name.startsWith(prefix))
        .map(name => name.slice(prefix.length));
    const typed = input({
        "aria-label": "Command", required: true, spellcheck: "false", autocapitalize: "none", autocorrect: "off",
        enterkeyhint: "send", placeholder: "transfer bob 5", value: unanswered()[0],
    });
    const doubts = h("div", { role: "status", class: "stack" });
    /** @type {() => void} */
    const tellDoubts = () => show(doubts, unanswered().map(line => note("warn", "There was no answer to ",
        h("code", {}, line), ". Run exactly that again: it will not be paid twice. ",
        h("button", { type: "button", onclick: () => finish(line) }, "Dismiss"))));

    /** From now on, the same line is a new command. @param {string} line */
    function finish(line) {
        localStorage.removeItem(prefix + line);
        if (typed.value.trim() === line) {
            typed.value = "";
        }
        tellDoubts();
    }

    async function run() {
        const line = typed.value.trim();
        const key = localStorage.getItem(prefix + line) ?? newKey();
        store(prefix + line, key);
        await post("/page/algorithm", { line, key }).then(() => finish(line), error => {
            // Only this status says that the line can never have run.
            if (error.status === 400) {
                localStorage.removeItem(prefix + line);
            }
            tellDoubts();
            if (error.status !== 0) {
                throw error;
            }
        });
    }

    tellDoubts();
    return h("div", { class: "command stack" }, form([typed], "Run", run), doubts);
}
