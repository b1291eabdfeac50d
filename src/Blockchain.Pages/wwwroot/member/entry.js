// One entry of the history, with its receipt and refund.
import { cents } from "../amounts.js";
import { h } from "../dom.js";
import { download } from "../export.js";
import { send } from "./api.js";
import { day, entryAt } from "./history.js";
import { preview } from "./order.js";
import { action, amountIn, amountInput, facts, field, form, hint, input, link, note, page, section } from "./parts.js";
import { review } from "./review.js";
import { amount, amountOwed, effect, kind, quoted, reason, subject, verbatim, when } from "./words.js";

/** @param {import("./types.js").Entry} entry */
const describe = entry => `${entry.kind === "COLLECTION" ? "Collection" : kind(entry.kind)} of `
    + `${amount(entry.amount.replace("-", ""))} on ${when(entry.unixMs)}`;

/** @param {import("./types.js").Open} open @param {import("./types.js").Entry} entry @param {string} refundable */
function refund(open, entry, refundable) {
    const [sum, memo] = [amountInput(refundable), input()];
    async function submit() {
        const body = { original: entry.id, amount: amountIn(sum), memo: memo.value.trim() };
        body.amount = (await preview("/refunds", body)).amount;
        await review(open, {
            route: "/refunds",
            body,
            title: entry.other ? "refund" : "correction",
            payee: entry.other?.name,
            facts: [
                ["To", entry.other ? [entry.other] : ""], ["Amount", amount(body.amount)], ["Memo", body.memo],
                ["For", describe(entry)],
            ],
            caution: entry.kind === "CLAIM_PAYMENT" && body.amount === refundable
                ? "After a full refund, it is owed again. If it is not due, forgive it under Who owes what."
                : undefined,
        });
    }
    return section(entry.other ? "Refund" : "Give back a wrong deposit", cents(refundable) === 0n
        ? hint("All of it has been given back.")
        : form([field("Amount", sum, `Up to ${amount(refundable)}`), field("Memo (optional)", memo)], "Review",
            submit));
}

/** @param {import("./types.js").Open} open @param {string} block
 * @param {string} [reference] The account whose history has led here, as it is in the URL.
 * @returns {Promise<import("./types.js").Screen>} */
export async function entryScreen(open, block, reference) {
    const account = reference && decodeURIComponent(reference);
    const isOwn = !account || account === open.account.owner.reference;
    const entry = await entryAt(Number(block), account);
    if (!entry) {
        throw new Error(`${isOwn ? "your" : "this"} account has no such entry.`);
    }
    const original = entry.original === null ? null : await entryAt(entry.original, account);
    const receipt = async () => download(`receipt-${block}.json`, await send(`/page/receipts/${entry.id}`));
    return {
        element: page(subject(entry),
            entry.isClaim ? note("plain", "This asked for the money, and moved none. ",
                isOwn && h("a", { href: "#/owed" }, "See what is still owed"))
                : entry.reason && note("bad", `Not paid: ${reason(entry.reason)}. No money has moved.`),
            facts([
                ["Account", !isOwn && verbatim(account)],
                ["Amount", entry.ended || entry.isClaim ? amountOwed(entry) : effect(entry)],
                ["Balance after", entry.balance && amount(entry.balance)],
                ["Date", when(entry.unixMs)], ["Value date", entry.valueDate && day(entry.valueDate)],
                ["Memo", entry.memo && quoted(entry.memo)], ["Given back", entry.refunded && amount(entry.refunded)],
                ["For", original && h("a", { href: `#/entry/${original.block}${reference ? `/${reference}` : ""}` },
                    describe(original), original.memo && [": ", quoted(original.memo)])],
                ["Ledger record", block],
            ]),
            isOwn && entry.refundable !== null && refund(open, entry, entry.refundable),
            entry.id && !entry.reason && section("Receipt",
                hint("A signed file that proves this entry. Your treasurer or an auditor can verify it."),
                action("Download receipt", receipt)),
            reference ? link(`#/accounts/history/${reference}`, "Back to the history")
                : link("#/", "Back to overview")),
    };
}
