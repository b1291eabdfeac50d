// What the page shows until its client has opened the account: the last known balance, the form for a payment, or a
// request.
import { $, count, h, show } from "../dom.js";
import { ownerOf } from "./api.js";
import { entryParts } from "./history.js";
import { payeesOf } from "./last-known.js";
import { actions, link, note, page, replace, section } from "./parts.js";
import { payForm } from "./pay-form.js";
import { readRequest } from "./request-link.js";
import { requestPreview } from "./request-parts.js";
import { amount, named, when } from "./words.js";

/**
 * @typedef {import("./last-known.js").LastKnown} LastKnown
 * @typedef {(open: import("./types.js").Open) => Promise<unknown>} Submit
 * @typedef {object} EarlyPayment
 * @property {import("./pay-form.js").PayForm} form
 * @property {(submit: Submit) => void} connect Gives Review its action. Until then, it waits.
 */

/** @type {{ owner: string, payment: EarlyPayment | null, draw: () => void } | null} */
let shown = null;

/** @param {LastKnown} known @param {Element} progress */
const overview = ({ party, balance, pendingCount, checkedMs, entries }, progress) => page("Opening your account…",
    note("plain", named(party), `, as of ${when(checkedMs)}. This is not checked yet, so newer payments may be `
        + "missing, including your own."),
    h("dl", { class: "card figures", id: "last-known" }, h("div", {},
        h("dt", {}, "Last known balance"), h("dd", { class: "figure" }, amount(balance)),
        pendingCount > 0 && h("dd", { class: "soft" }, `Not deducted: ${count(pendingCount, "pending payment")}.`))),
    actions(!party.isClosed && link("#/pay", "Pay someone", true)), progress,
    entries.length > 0 && section("Last known entries",
        h("ol", { class: "items" }, entries.map(entry => h("li", {}, h("div", {}, entryParts(entry)))))));

/** @param {LastKnown} known @returns {EarlyPayment} */
function earlyPayment(known) {
    /** @type {EarlyPayment["connect"]} */
    let connect = () => {};
    /** @type {Promise<Submit>} */
    const connected = new Promise(resolve => connect = resolve);
    const form = payForm(payeesOf(known), async open => (await connected)(open));
    show(form.available, "Review waits until your account is up to date.");
    return { form, connect };
}

/** A second call for the same account keeps the form.
 * @param {LastKnown} known @param {Element} progress Shows how far the client's start has come.
 * @param {() => HTMLElement} [home] The screen for every other address. */
export function showGlance(known, progress, home = () => overview(known, progress)) {
    const draw = () => {
        const request = readRequest(location.hash);
        if (shown && location.hash === "#/pay") {
            const { form } = shown.payment ??= earlyPayment(known);
            form.status.replaceChildren(progress);
            if (!form.element.isConnected) {
                replace($("main"), form.element);
            }
        } else if (request && known.owner.startsWith(request.ledger) && request.payee !== known.party.name) {
            replace($("main"), requestPreview(request, known.parties, progress));
        } else {
            replace($("main"), home());
        }
    };
    if (shown) {
        removeEventListener("hashchange", shown.draw);
    }
    shown = { owner: known.owner, payment: shown?.owner === known.owner ? shown.payment : null, draw };
    draw();
    addEventListener("hashchange", draw);
}

export const isGlanceShown = () => shown !== null;

/** Clears the screen, except for a payment form that the client can take over.
 * @param {import("./types.js").Open | null} [open] The account that the client has opened.
 * @returns {EarlyPayment | null} That form. */
export function endGlance(open) {
    if (!shown) {
        return null;
    }
    const { owner, payment, draw } = shown;
    shown = null;
    removeEventListener("hashchange", draw);
    if (open && ownerOf(open.account) === owner && location.hash === "#/pay" && payment?.form.element.isConnected) {
        payment.form.status.replaceChildren();
        return payment;
    }
    $("main").replaceChildren();
    return null;
}
