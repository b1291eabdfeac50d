// One deposit. Its order is stored before it is sent, so that a retry has the same idempotency key.
import { h } from "../dom.js";
import { Failure } from "../member/api.js";
import { day } from "../member/history.js";
import {
    action, actions, amountIn, amountInput, facts, failure, field, form, hint, input, link, note, page, picker, replace,
} from "../member/parts.js";
import { store } from "../member/storage.js";
import { amount, quoted, sentence, typedAmount } from "../member/words.js";
import { namer, partyOf } from "./accounts.js";
import { NOT_SIGNED_IN, call } from "./api.js";

/**
 * @typedef {{ id: string, account: string, amount: string, date: string, memo: string, kind?: string }} Order
 * @typedef {import("./types.js").OrderAnswer} OrderAnswer
 * @typedef {import("./types.js").Books} Books
 */

/** @type {Record<string, string>} */
const KINDS = { cash: "Cash", transfer: "A transfer to the group's real-world account" };
const PREFIX = "deposit:";
const RETRY = "Confirm again, or reload the page. This deposit is booked only once.";

/** Those that were confirmed in this browser, and whose result it has not seen. @returns {Order[]} */
export const unconfirmedDeposits = () => Object.keys(localStorage).filter(name => name.startsWith(PREFIX))
    .map(name => JSON.parse(localStorage.getItem(name) ?? ""));

/** @param {Order} order */
const forget = order => localStorage.removeItem(PREFIX + order.id);

/** @param {Order} order @returns {Promise<OrderAnswer>} */
const check = order => call("deposit", { ...order, reviewed: null });

/** @param {Order} order */
const discardButton = order => action("Discard it", async () => {
    forget(order);
    location.replace("#/");
});

/** @param {Books} books @param {Order} order */
const describe = ({ accounts }, order) => facts([
    ["Member", namer(accounts)(order.account)], ["Amount", typedAmount(order.amount)], ["Received", day(order.date)],
    ["Paid as", KINDS[order.kind ?? ""]], ["Memo", order.memo && quoted(order.memo)],
]);

/** @param {Books} books @param {HTMLElement} screen @param {Order} order @param {OrderAnswer} answer
 * @param {unknown} other What to offer beside Confirm. */
function present(books, screen, order, { booking, doubts, isDone }, other) {
    if (isDone) {
        forget(order);
        history.replaceState(null, "", "#/deposit");
        replace(screen, page("Deposited", describe(books, order),
            note("good", `The balance is now ${amount(booking.balance)}.`),
            booking.note && note("warn", sentence(booking.note)),
            booking.clockWarning && note("warn", "The bank's clock may be wrong. Tell your operator."),
            actions(link("#/deposit", "Enter another"), link("#/", "Back to Money in"))));
        return;
    }

    const others = h("div", { class: "stack" }, other);

    // Once it is sent, it cannot be changed or discarded before its result is known.
    async function confirm() {
        store(PREFIX + order.id, JSON.stringify(order));
        others.remove();
        history.replaceState(null, "", `#/deposit/${order.id}`);
        const answer = await call("deposit", { ...order, reviewed: doubts }, RETRY);
        if (screen.isConnected) {
            present(books, screen, order, answer, discardButton(order));
        }
    }

    replace(screen, page("Review this deposit", describe(books, order),
        doubts.map(doubt => note("warn", doubt, " Confirm only if this is a further payment.")),
        form([hint(`The balance will be ${amount(booking.balance)}. You cannot take a deposit back; only the member `
            + "or their guardians can.")], doubts.length > 0 ? "Deposit it anyway" : "Confirm", confirm),
        others));
}

/** @param {Books} books @param {HTMLElement} screen @param {Order} order */
async function resume(books, screen, order) {
    try {
        const other = [note("plain", "This has not been deposited."), discardButton(order)];
        present(books, screen, order, await check(order), other);
    } catch (error) {
        if (!(error instanceof Failure) || error.status === NOT_SIGNED_IN) {
            throw error;
        }
        screen.replaceChildren(page("This deposit is refused", describe(books, order), failure(error),
            hint("Check the member's history before you enter it again."), discardButton(order)));
    }
}

/** No new deposit can be entered while another has no result.
 * @param {Books} books @param {string} id That of an unconfirmed deposit; empty for a new one. */
export async function depositScreen(books, id) {
    const screen = h("div");
    const earlier = unconfirmedDeposits().find(order => order.id === id) ?? unconfirmedDeposits()[0];
    if (earlier) {
        await resume(books, screen, earlier);
        return screen;
    }
    const member = picker("Member", "radio", books.accounts.map(partyOf));
    const [sum, date, memo] = [amountInput(), input({ type: "date", class: "short", required: true }), input()];
    const kinds = Object.keys(KINDS).map(value => input({ type: "radio", name: "kind", required: true, value }));

    async function review() {
        const order = {
            id: crypto.randomUUID(), account: member.one().name, amount: amountIn(sum), date: date.value,
            memo: memo.value.trim(), kind: kinds.find(each => each.checked)?.value,
        };
        present(books, screen, order, await check(order), action("Change", async () => replace(screen, entry)));
    }

    /** @type {HTMLElement} */
    const entry = page("One deposit", form([
        member.element, field("Amount", sum, "For example, 7.50"),
        h("fieldset", { class: "field kinds" }, h("legend", {}, "Paid as"),
            kinds.map(each => h("label", { class: "check" }, each, KINDS[each.value]))),
        field("Day received", date),
        field("Memo (optional)", memo, "Every member can read it. Up to 70 characters."),
    ], "Review", review));
    screen.append(entry);
    return screen;
}
