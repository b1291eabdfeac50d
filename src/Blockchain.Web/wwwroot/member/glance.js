// What a tab shows until its client has opened the account: the last known balance, and the form for a payment.
import { $, count, h, show, tellStatus } from "../dom.js";
import { ownerOf } from "./api.js";
import { entryParts } from "./history.js";
import { actions, link, note, page, replace, section } from "./parts.js";
import { payForm } from "./pay-form.js";
import { amount, named, when } from "./words.js";

/**
 * @typedef {import("./last-known.js").LastKnown} LastKnown
 * @typedef {object} EarlyPayment
 * @property {import("./pay-form.js").PayForm} form
 * @property {(submit: () => Promise<unknown>) => void} connect Gives Review its action. Until then, it waits.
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
function earlyPayment({ party, parties }) {
    /** @type {EarlyPayment["connect"]} */
    let connect = () => {};
    /** @type {Promise<() => Promise<unknown>>} */
    const connected = new Promise(resolve => connect = resolve);
    const form = payForm(parties.filter(each => each.name !== party.name), async () => (await connected)());
    show(form.available, "Review waits until your account is open.");
    return { form, connect };
}

/** @param {LastKnown} known @param {Element} progress Shows how far the client's start has come. */
export function showGlance(known, progress) {
    const draw = () => {
        if (shown && location.hash === "#/pay") {
            const { form } = shown.payment ??= earlyPayment(known);
            form.status.replaceChildren(progress);
            replace($("main"), form.element);
        } else {
            replace($("main"), overview(known, progress));
        }
    };
    shown = { owner: known.owner, payment: null, draw };
    tellStatus("Not checked yet.");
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
