// The screen for a payment, which leads to its review.
import { get } from "./api.js";
import { find } from "./drafts.js";
import { preview } from "./order.js";
import { payForm } from "./pay-form.js";
import { review } from "./review.js";
import { amount, fold } from "./words.js";

/** All accounts but the member's own. @param {import("./types.js").Open} open
 * @returns {Promise<import("./types.js").Party[]>} */
export const others = async open => (await get("/page/parties"))
    .filter((/** @type {import("./types.js").Party} */ party) => party.name !== open.account.owner.name);

/** @param {import("./types.js").Open} open @param {import("./pay-form.js").Entered} entered */
async function submit(open, { party, parties, ...typed }) {
    const body = { to: party.reference, ...typed };
    body.amount = (await preview("/transfers", body)).amount;
    const alike = parties.filter(other => other !== party && party.displayName
        && [other.displayName, other.name].some(name => fold(name) === fold(party.displayName)));
    await review(open, {
        route: "/transfers",
        body,
        title: "payment",
        payee: party.name,
        facts: [["To", [party]], ["Amount", amount(body.amount)], ["Memo", body.memo]],
        caution: alike.length === 0 ? undefined
            : `Another account, ${alike[0].name}, goes by the same name. Make sure that you mean ${party.name}.`,
    }, "#/pay");
}

/** @param {import("./types.js").Open} open @param {string} key A draft to start from.
 * @returns {Promise<import("./types.js").Screen>} */
export async function payScreen(open, key) {
    const draft = find(open.account, key);
    const start = draft && !draft.status ? { ...draft.body, payee: draft.payee } : {};
    /** @type {import("./pay-form.js").PayForm} */
    const form = payForm(await others(open), async () => submit(open, form.read()), start);
    return form;
}

/** Takes over a form that was shown before the client ran. It stays in place, and so do its text and the keyboard.
 * @param {import("./types.js").Open} open @param {import("./glance.js").EarlyPayment} payment
 * @returns {import("./types.js").Screen} */
export function resumePayScreen(open, { form, connect }) {
    const offerCurrent = async () => form.offer(await others(open));
    const offered = offerCurrent().then(() => true, () => false);
    connect(async () => {
        // The review must never describe a payee from the stored list.
        if (!await offered) {
            await offerCurrent();
        }
        await submit(open, form.read());
    });
    return form;
}
