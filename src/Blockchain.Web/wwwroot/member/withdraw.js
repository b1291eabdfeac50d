// The screen for a withdrawal, which leads to its review.
import { show } from "../dom.js";
import { find } from "./drafts.js";
import { preview } from "./order.js";
import { amountIn, amountInput, field, form, hint, input, page } from "./parts.js";
import { review } from "./review.js";
import { amount } from "./words.js";

const CAUTION = "A withdrawal only takes the amount out of the ledger. It pays nothing out by itself, so arrange the "
    + "real money with your treasurer. It cannot be refunded.";

/** @param {import("./types.js").Open} open @param {string} key A draft to start from.
 * @returns {import("./types.js").Screen} */
export function withdrawScreen(open, key) {
    const draft = find(open.account, key);
    const start = draft && !draft.status ? draft.body : {};
    const [sum, memo] = [amountInput(String(start.amount ?? "")), input({ value: start.memo })];
    const available = hint("");

    async function submit() {
        const body = { amount: amountIn(sum), memo: memo.value.trim() };
        body.amount = (await preview("/withdrawals", body)).amount;
        await review(open, {
            route: "/withdrawals",
            body,
            title: "withdrawal",
            facts: [["Amount", amount(body.amount)], ["Memo", body.memo]],
            caution: CAUTION,
        }, "#/withdraw");
    }

    return {
        element: page("Withdraw", hint(CAUTION), available, form([
            field("Amount", sum, "For example, 7.50"),
            field("Memo (optional)", memo, "Every member can read it. Up to 70 characters."),
        ], "Review", submit)),
        update: ({ account }) => show(available, `You can withdraw ${amount(account.available)}`
            + `${account.pendingCount > 0 ? ", less your pending payments" : ""}.`),
    };
}
