// The screen for a withdrawal, which leads to its review.
import { cents } from "../amounts.js";
import { show } from "../dom.js";
import { find } from "./drafts.js";
import { preview } from "./order.js";
import { amountIn, amountInput, facts, field, form, hint, input, page } from "./parts.js";
import { review } from "./review.js";
import { amount } from "./words.js";

const CAUTION = "A withdrawal only takes the amount out of the ledger. It pays nothing out by itself, so arrange the "
    + "real money with your treasurer. It cannot be refunded.";
const PAYOUT = "Confirm only if this money has left the group's real-world account, and was this account's. A "
    + "withdrawal cannot be refunded.";
const MEMO_HELP = "Every member can read it. Up to 70 characters.";

/** @param {import("./types.js").Open} open @param {{ amount: string, memo: string, key?: string }} typed
 * @param {string} caution @param {string} back */
async function check(open, typed, caution, back) {
    const checked = await preview("/withdrawals", { amount: typed.amount, memo: typed.memo });
    const body = { ...typed, amount: checked.amount };
    await review(open, {
        route: "/withdrawals", body, title: "withdrawal", caution,
        facts: [["Amount", amount(body.amount)], ["Memo", body.memo]],
    }, back);
}

/** For a link from a download on the treasurer's page, which recognizes the withdrawal by its key.
 * @param {import("./types.js").Open} open @returns {import("./types.js").Screen} */
export function payoutScreen(open, key = "", text = "") {
    const [, sum] = /^payout-\d{4}-\d\d-\d\d-(\d+\.\d\d)-\d+$/.exec(key) ?? [];
    if (!sum) {
        throw new Error("this link is damaged. Open it again from the download's review.");
    }
    const memo = input({ value: decodeURIComponent(text) });
    return {
        element: page("Withdraw a payout", facts([["From", open.account.owner.name], ["Amount", amount(sum)]]),
            form([field("Memo (optional)", memo, MEMO_HELP)], "Review",
                () => check(open, { amount: sum, memo: memo.value.trim(), key }, PAYOUT, "#/"))),
    };
}

/** @param {import("./types.js").Open} open @param {string} key A draft to start from.
 * @returns {import("./types.js").Screen} */
export function withdrawScreen(open, key) {
    const draft = find(open.account, key);
    const start = draft && !draft.status ? draft.body : {};
    const [sum, memo] = [amountInput(String(start.amount ?? "")), input({ value: start.memo })];
    const available = hint("");
    const submit = () => check(open, { amount: amountIn(sum), memo: memo.value.trim() }, CAUTION, "#/withdraw");
    return {
        element: page("Withdraw", hint(CAUTION), available, form([
            field("Amount", sum, "For example, 7.50"),
            field("Memo (optional)", memo, MEMO_HELP),
        ], "Review", submit)),
        update: ({ account }) => show(available, cents(account.creditLimit) > 0n
            ? `Your balance is ${amount(account.balance)}. By going into debt, you can withdraw up to `
            : "You can withdraw ",
        amount(account.available), account.pendingCount > 0 ? ", less your pending payments." : "."),
    };
}
