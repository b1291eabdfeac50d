// A student's screen: everything that a lecture needs, on a small phone and without scrolling.
import { h, list, ordinal, show, tokenChip } from "../dom.js";
import { post } from "./api.js";
import { ballot } from "./class-vote.js";
import { lecture } from "./class.js";
import { newKey } from "./drafts.js";
import { failure } from "./parts.js";
import { amount } from "./words.js";

/** @typedef {import("./types.js").ClassState} ClassState */

const DRAW_MS = 100;
const MAX_QUEUED = 5;
const MAX_NAMES = 3;
const DELAYS_MS = [0, 500, 1000, 2000];

/** @param {string[]} all */
const names = all =>
    list(all.length > MAX_NAMES ? [...all.slice(0, MAX_NAMES), `${all.length - MAX_NAMES} more`] : all);

/** The head of the queue, and the own request wherever it is. @param {ClassState} state */
function queue({ isOnStage, lock: { id, queue: all, members } }) {
    if (all.length === 0) {
        return h("p", { class: "soft" }, members.length > 0 || isOnStage ? "Nobody is asking for the lock."
            : "You get a queue when you pay. Until then, you only verify the chain.");
    }
    const rows = all.map((request, place) => ({ ...request, place: place + 1 }));
    const last = rows.slice(MAX_QUEUED).find(row => row.client === id) ?? rows[MAX_QUEUED - 1];
    return h("ol", {}, [...rows.slice(0, MAX_QUEUED - 1), last].filter(Boolean).map(row => h("li", {},
        h("span", { class: "soft" }, row.place), tokenChip({ c: row.clock, p: row.client }, row.client === id ? "own" : ""),
        h("bdi", {}, row.first))));
}

/**
 * What the one button does now.
 * @param {ClassState} state
 * @returns {{ label: string, tap?: object, race?: string }} Without `tap`, it is disabled.
 */
function offer({ race, payee, lock }) {
    const pay = lock.pending > 0 ? { label: "Paying…" }
        : { label: payee ? `Pay 0.10 to ${payee}` : "Nobody to pay yet", tap: payee ? {} : undefined };
    if (!race) {
        return pay;
    }
    const { notice: { startMs, isEntrant, isRunning, place, finished }, localStartMs, hasEntered } = race;
    const sinceMs = Date.now() - localStartMs;
    if (!isEntrant) {
        return isRunning ? { label: "Watch the race", race: "The stage is racing." } : pay;
    }
    if (sinceMs < 0) {
        return { label: String(Math.ceil(-sinceMs / 1000)), race: "A race! Tap when the countdown ends." };
    }
    if (!hasEntered) {
        return { label: "Pay now!", tap: { race: startMs, tappedMs: sinceMs }, race: "Go!" };
    }
    // The order of the others must not depend on who keeps tapping.
    const next = isRunning ? { label: "You have tapped" } : pay;
    const news = place > 0 ? `You finished ${ordinal(place)} of ${finished}.` : "Your place is not announced yet.";
    return { ...next, race: news };
}

/** @param {import("./types.js").Open} open @returns {import("./types.js").Screen} */
export function classScreen(open) {
    const [role, balance, clock] = [h("span"), h("b", { id: "balance" }), h("b", { id: "clock" })];
    const [requests, waiting] = [h("div", { class: "requests" }), h("b", { id: "waiting" })];
    const [news, trouble] = [h("p", { id: "news", role: "status" }), h("div", { role: "alert" })];
    const button = h("button", { class: "main", onclick: tap });
    const delay = h("select", { "aria-label": "Delay of incoming messages", onchange: setDelay },
        DELAYS_MS.map(ms => h("option", { value: ms }, ms ? `Delay ${ms / 1000} s` : "No delay")));
    const question = ballot(answer => send("/page/answer", answer),
        () => show(trouble, h("p", { class: "warn" }, "The vote closed before your answer arrived.")));
    const element = h("div", { class: "screen class-screen" },
        h("div", { class: "student" }, h("h1", { tabindex: -1, translate: "no" }, open.name), role, delay), question.element,
        h("div", { class: "card numbers" }, h("p", {}, "Balance", balance), h("p", {}, "Lamport clock", clock)),
        h("section", {}, h("h2", {}, "Request queue (clock, client)"), requests),
        h("p", { class: "awaited" }, "Waiting for: ", waiting), news, trouble, button);

    /** The state in which the last request was made. The button waits for a later one. @type {ClassState | null} */
    let outdated = null;
    let isBusy = false;

    /** @param {string} path @param {object} body */
    async function send(path, body) {
        isBusy = true;
        show(trouble);
        await post(path, body).catch(error => show(trouble, failure(error)));
        [isBusy, outdated] = [false, lecture.state];
    }

    function tap() {
        const body = !isBusy && lecture.state !== outdated && lecture.state && offer(lecture.state).tap;
        return body && send("/page/class", body);
    }

    function setDelay() {
        return send("/page/algorithm", { line: `delay ${delay.value}ms`, key: newKey() });
    }

    /** @param {ClassState} state */
    function draw(state) {
        const { label, tap: body, race } = offer(state);
        const isSettled = !isBusy && state !== outdated;
        show(role, h("span", { class: state.isOnStage ? "badge" : "soft" }, state.isOnStage ? "On stage" : "Audience"));
        show(clock, state.lock.clock);
        show(requests, queue(state));
        show(waiting, names(state.waitingFor) || "nobody");
        // The block would give the place away.
        const result = state.race?.notice.place === 0 ? state.result?.replace(/, in block \d+/, "") : state.result;
        show(news, race && h("b", {}, race, " "), (!race || state.race?.hasEntered) && result);
        show(button, label);
        question.draw(state.vote);

        // A disabled button would lose the focus.
        body && isSettled ? button.removeAttribute("aria-disabled") : button.setAttribute("aria-disabled", "true");
        delay.hidden = !state.isOnStage;
        delay.value = isSettled ? state.delayMs : delay.value;
    }

    function frame() {
        if (element.isConnected) {
            lecture.state && draw(lecture.state);
            setTimeout(frame, DRAW_MS);
        }
    }

    setTimeout(frame);
    return { element, update: ({ account }) => show(balance, amount(account.balance)) };
}
