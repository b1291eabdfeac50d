// Lamport's algorithm as this client sees it. Asking for that state is what keeps the client in the lock group.
import { count, h, list, show, tokenChip } from "../dom.js";
import { get } from "./api.js";
import { blockList } from "./blocks.js";
import { lecture } from "./class.js";
import { facts, failure, hint, page, section } from "./parts.js";
import { commandPrompt } from "./prompt.js";
import { verbatim } from "./words.js";

/** @typedef {import("./types.js").AlgorithmState} AlgorithmState */

const POLL_MS = 300;
const TIMEOUT_MS = 8000;
const MAX_NAMES = 8;

/** @param {string[]} all */
const names = all =>
    list(all.length > MAX_NAMES ? [...all.slice(0, MAX_NAMES), `${all.length - MAX_NAMES} more`] : all);

/** A class's audience joins the lock group only to pay. */
const isAudience = () => lecture.state?.isOnStage === false;

/** @param {AlgorithmState} state */
const summary = ({ lock: { clock, view, members, request, pending, missing }, delays }) => facts([
    ["Lamport clock", h("b", { id: "clock" }, clock)],
    ["Lock group", members.length > 0 ? `${names(members)} (view ${view})` : isAudience() ? "not a member" : "joining…"],
    ["Your request", pending > 0 ? `${request} (${count(pending, "transfer")} pending)` : request],
    ["Missing replies", h("span", { id: "missing", class: missing.length > 0 && "warn" }, names(missing) || "none")],
    ["Delay", delays ? h("span", { class: "warn" }, delays) : "none"],
]);

/** @param {AlgorithmState} state */
const requests = ({ lock: { id, queue } }) => queue.length === 0 ? hint("Nobody is asking for the lock.")
    : h("ol", { class: "requests" }, queue.map(each => h("li", {},
        tokenChip({ c: each.clock, p: each.client }, each.client === id ? "own" : ""), " ", h("bdi", {}, each.first),
        each.count > 1 && ` and ${each.count - 1} more`)));

/** Lines that follow their end, unless the reader has scrolled back. @param {string} label */
function logPane(label) {
    const shown = h("div");
    const element = h("div", { class: "pane", role: "log", "aria-label": label, tabindex: 0 }, shown);

    /** Keeps the lines that it already has, or a screen reader would repeat them. @param {string[]} lines */
    function update(lines) {
        while ([...shown.children].some((child, i) => child.textContent !== lines[i])) {
            shown.firstChild.remove();
        }
        shown.append(...lines.slice(shown.childElementCount).map(line => h("p", {}, line)));
    }

    return { element, update };
}

/** @param {import("./types.js").Open} open @returns {import("./types.js").Screen} */
export function algorithmScreen(open) {
    const [own, queue, trouble] = [h("div", { class: "card" }), h("div"), h("div", { role: "status" })];
    const [output, trace, chain] = [logPane("Results"), logPane("Trace"), blockList()];
    trace.element.ariaLive = "off";
    const element = page(["Algorithm ", h("span", { class: "soft" }, "at ", verbatim(open.name))], trouble,
        h("div", { class: "algorithm" },
            h("div", { class: "stack" }, own, section("Prompt", output.element, commandPrompt(open.account),
                hint("Type \"help\" for the commands. A transfer is real, and is paid without a review."))),
            h("div", { class: "stack" }, section("Request queue", queue), section("Chain", chain.element)),
            section("Trace", trace.element)),
        hint(lecture.state ? "Only students on the stage stay in the lock group, have a trace, and can set delays."
            : "While this screen is visible, every payment in the group waits for your reply."));

    async function refresh() {
        /** @type {AlgorithmState} */
        const state = await get("/page/algorithm", AbortSignal.timeout(TIMEOUT_MS));
        show(trouble);
        show(own, summary(state));
        show(queue, requests(state));
        chain.update(state.chain);
        output.update(state.output);
        trace.update(state.trace);
    }

    async function poll() {
        if (!element.isConnected) {
            return;
        }
        if (!document.hidden) {
            await refresh().catch(error => show(trouble, failure(error)));
        }
        setTimeout(poll, POLL_MS);
    }

    setTimeout(poll);
    return { element };
}
