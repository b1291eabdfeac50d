// The screen for a payment, which leads to its review.
import { get } from "./api.js";
import { find } from "./drafts.js";
import { knownParties } from "./last-known.js";
import { preview } from "./order.js";
import { payForm } from "./pay-form.js";
import { untilReady } from "./readiness.js";
import { review } from "./review.js";
import { amount, fold } from "./words.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Party} Party
 * @typedef {import("./types.js").Screen} Screen
 * @typedef {import("./pay-form.js").PayForm} PayForm
 */

/** All accounts but the member's own. @param {Open} open @returns {Promise<Party[]>} */
export const others = async open => (await get("/page/parties"))
    .filter((/** @type {Party} */ party) => party.name !== open.account.owner.name);

/** @param {Party} party @param {Party[]} parties @param {{ amount: string, memo: string, key?: string }} terms
 * @returns {import("./drafts.js").Order} */
export function paymentOrder(party, parties, terms) {
    const alike = parties.find(other => other !== party && party.displayName
        && [other.displayName, other.name].some(name => fold(name) === fold(party.displayName)));
    return {
        route: "/transfers",
        body: { to: party.reference, ...terms },
        title: "payment",
        payee: party.name,
        facts: [["To", [party]], ["Amount", amount(terms.amount)], ["Memo", terms.memo]],
        caution: alike && `Another account, ${alike.name}, goes by the same name. Make sure that you mean `
            + `${party.name}.`,
    };
}

/** @param {Open} open @param {PayForm} form */
async function submit(open, form) {
    // The review must never describe a payee from the stored list.
    form.offer(await others(open));
    const { party, parties, ...typed } = form.read();
    const checked = await preview("/transfers", { to: party.reference, ...typed });
    if (form.element.isConnected) {
        await review(open, paymentOrder(party, parties, { ...typed, amount: checked.amount }), "#/pay");
    }
}

/** Replaces a form's last known names. After a failure they stay until Review, which reports it.
 * @param {PayForm} form */
const refreshNames = form => untilReady().then(others).then(form.offer, () => {});

/** @param {Open} open @param {string} key A draft to start from. @returns {Promise<Screen>} */
export async function payScreen(open, key) {
    const draft = find(open.account, key);
    const start = draft && !draft.status ? { ...draft.body, payee: draft.payee } : {};
    const known = knownParties(open.account);
    /** @type {PayForm} */
    const form = payForm(known ?? await others(open), now => submit(now, form), start);
    if (known || !open.isCurrent) {
        refreshNames(form);
    }
    return form;
}

/** Takes over a form that was shown before the client ran. It stays in place, and so do its text and the keyboard.
 * @param {import("./glance.js").EarlyPayment} payment @returns {Screen} */
export function resumePayScreen({ form, connect }) {
    connect(open => submit(open, form));
    refreshNames(form);
    return form;
}
