// The fields of a payment. They need no client, so they also show while the client starts.
import { h, show } from "../dom.js";
import { actions, amountIn, amountInput, field, form, hint, input, link, note, page, picker } from "./parts.js";
import { isReady, untilReady } from "./readiness.js";
import { amount } from "./words.js";

/**
 * @typedef {import("./types.js").Party} Party
 * @typedef {{ party: Party, parties: Party[], amount: string, memo: string }} Entered
 * @typedef {ReturnType<typeof payForm>} PayForm
 */

/** @param {Party[]} parties @param {(open: import("./types.js").Open) => Promise<unknown>} submit
 * @param {{ payee?: string, amount?: string, memo?: string }} [start] */
export function payForm(parties, submit, start = {}) {
    /** @param {string[]} chosen */
    const choices = chosen => picker("Who do you want to pay?", "radio", parties, chosen);
    let payee = choices(start.payee === undefined ? [] : [start.payee]);
    const [sum, memo] = [amountInput(start.amount), input({ value: start.memo })];
    const available = hint("");
    const status = h("div", {});
    const waiting = h("div", { role: "status" });

    /** @returns {Entered} */
    const read = () => ({ party: payee.one(), parties, amount: amountIn(sum), memo: memo.value.trim() });

    async function submitWhenReady() {
        // What is missing is reported before the wait.
        read();
        show(waiting, !isReady() && note("plain", "The review opens when your account is up to date."));
        const open = await untilReady();
        show(waiting);
        if (element.isConnected) {
            await submit(open);
        }
    }

    const element = page("Pay", available, form([
        payee.element,
        field("Amount", sum, "For example, 7.50"),
        field("Memo (optional)", memo, "Every member can read it. Up to 70 characters."),
        waiting,
    ], "Review", submitWhenReady), status, actions(link("#/paste-request", "Paste a request link")));
    return {
        element,
        read,
        available,
        status,

        /** @param {import("./types.js").Open} open */
        update: ({ account }) => show(available, `You can spend ${amount(account.available)}`
            + `${account.pendingCount > 0 ? ", less your pending payments" : ""}.`),

        /** Replaces the accounts to choose from, and keeps the choice and the search. @param {Party[]} next */
        offer(next) {
            if (JSON.stringify(next) === JSON.stringify(parties)) {
                return;
            }
            parties = next;
            const [old, hadFocus] = [payee, payee.element.contains(document.activeElement)];
            payee = choices(old.selected().map(party => party.name));
            old.element.replaceWith(payee.element);
            payee.search.value = old.search.value;
            payee.search.dispatchEvent(new Event("input"));
            if (hadFocus) {
                payee.search.focus();
            }
        },
    };
}
