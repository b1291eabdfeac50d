// The screens of an order: its review, confirmation and result.
import { cents, money } from "../amounts.js";
import { h, show } from "../dom.js";
import { draftFor, find, findByTransfer, isDebit } from "./drafts.js";
import { draftOfHeld } from "./held.js";
import { entryAt } from "./history.js";
import { onNewBlocks } from "./ledger-watch.js";
import { followOrder } from "./order.js";
import { LOST, heldOutlook, outlook } from "./outlook.js";
import { action, actions, facts, failure, form, hint, link, note, page, replace } from "./parts.js";
import { amount, caveat, namedList, quoted, reason, sentence, when } from "./words.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Payment} Payment
 * @typedef {import("./types.js").Screen} Screen
 * @typedef {import("./drafts.js").Draft} Draft
 * @typedef {import("./order-state.js").View} View
 * @typedef {import("./order-state.js").OrderState} OrderState
 * @typedef {ReturnType<typeof followOrder>} Controls
 * @typedef {Screen & { revise?: (state: OrderState) => boolean }} OrderScreen
 * `revise` shows another view in place, if it can.
 */

/** Opens the review of an order.
 * @param {Open} open @param {import("./drafts.js").Order} order
 * @param {string} [back] The form that Back is to fill in from the draft. */
export async function review(open, order, back) {
    const { key } = await draftFor(open, order);
    if (back) {
        history.replaceState(null, "", `${back}/${key}`);
    }
    location.hash = `#/review/${key}`;
}

/** @param {Draft} draft */
const isPayment = draft => ["/transfers", "/refunds", "/withdrawals", "/owed/pay"].includes(draft.route);

/** @param {Draft} draft */
const isCollection = draft => draft.title === "collection";

/** The forms that can change an order, by its route. @type {Record<string, string>} */
const FORMS = { "/transfers": "#/pay", "/withdrawals": "#/withdraw" };

/** @param {Draft} draft */
const isRequest = draft => draft.body.key !== undefined;

/** @param {Draft} draft */
const summary = draft => h("div", { class: "card" }, facts(draft.facts.map(([label, value]) =>
    [label, typeof value === "string" ? value && quoted(value) : namedList(value)])));

/** @param {Payment} payment */
const remarks = payment => [...payment.warnings ?? [], payment.note];

/** All that there is to say, in one note.
 * @param {import("./parts.js").Tone} tone @param {(string | undefined)[]} texts */
const notice = (tone, texts) => texts.some(Boolean) && note(tone, texts.filter(Boolean).map(text => h("p", {}, text)));

const home = () => link("#/", "Back to overview");

/** @param {Draft} draft @param {Payment} payment @param {boolean} isEarlier
 * @param {Element} sequel Will show a refund of it, or the claim that it has made. */
function result(draft, payment, isEarlier, sequel) {
    const unconfirmed = caveat(payment);
    const verb = !isPayment(draft) ? "done"
        : draft.route === "/withdrawals" ? "withdrawn" : draft.title === "correction" ? "given back" : "paid";
    if (payment.status !== "SUCCESS") {
        const cause = { CANCELLED: "It was canceled.", LOST }[payment.status] ?? sentence(reason(payment.reason));
        return page(`Not ${verb}`, sequel, note(isCollection(draft) ? "plain" : "bad", cause, " No money has moved."),
            notice("plain", [unconfirmed]), summary(draft), actions(home()));
    }
    const earlier = isRequest(draft) || draft.route === "/owed/pay"
        ? `This ${draft.payee ? "request" : "payout"} was already ${verb} from your account. It `
            + `has not been ${verb} again.`
        : `This was already ${verb}. It has not been ${verb} again. You confirmed it on `
            + `${when(draft.sentMs ?? draft.createdMs)}. For a new ${draft.title}, enter it once more.`;
    const now = payment.kind === "CORRECTION" ? `${amount(payment.amount)} has been taken back from the account.`
        : "It is recorded in the ledger.";
    return page(verb[0].toUpperCase() + verb.slice(1),
        draft.shortfall && payment.kind !== "CORRECTION" ? note("bad", draft.shortfall)
        : note("good", isEarlier ? earlier : now), sequel,
        notice("plain", [...remarks(payment), unconfirmed]), summary(draft),
        actions(isPayment(draft) && link(`#/entry/${payment.block}`, "Details and receipt"), home()));
}

/** @param {Draft} draft @param {Payment} payment @param {boolean} isEarlier @returns {Screen} */
function finished(draft, payment, isEarlier) {
    const sequel = h("div", { role: "status" });
    async function findSequel() {
        const { block } = payment;
        const entry = (draft.payee || isCollection(draft)) && block !== null ? await entryAt(block) : null;
        show(sequel, entry?.isClaim && note("good", `${entry.other?.name} has been asked to pay this.`),
            draft.payee && entry?.refunded && note("warn",
                `${entry.other?.name} has since refunded ${amount(entry.refunded)}.`,
                isRequest(draft) && " If that is due again, ask for a new link."));
    }
    return { element: result(draft, payment, isEarlier, sequel), update: onNewBlocks(0, findSequel) };
}

/** @param {Draft} draft @param {boolean} isUnsure @param {boolean} hasTwin */
function doubt(draft, isUnsure, hasTwin) {
    if (draft.sentMs === undefined) {
        return isUnsure && !hasTwin && isDebit(draft)
            && "Your records may be out of date, so this page cannot tell whether you have already paid this.";
    }
    return isUnsure ? "Your earlier confirmation is not in your records, which may be out of date. Confirming again "
        + "cannot carry it out twice." : "Your earlier confirmation did not go through.";
}

/** @param {import("./twins.js").Twin} twin */
function describeTwin({ other, amount: sum, block, unixMs, isUnanswered }) {
    if (isUnanswered) {
        const order = other ? "a payment of this amount to this account" : "a withdrawal of this amount";
        return `You already confirmed ${order} on ${when(unixMs)}. That one may still go through.`;
    }
    const debit = other ? "sent this amount to this account" : "withdrew this amount";
    const done = sum.startsWith("-") ? debit : "received this amount from this account, or asked for it,";
    return `You already ${done} on ${when(unixMs)}.${block === null ? " That one is still pending or held." : ""}`;
}

/** @param {Draft} draft @param {View & { name: "review" }} view */
function reviewNotice(draft, { payment, twin, cause, isUnsure }) {
    const isReady = payment.status === "READY";
    const problems = [
        doubt(draft, isUnsure, Boolean(twin)),
        isReady ? cause && sentence(cause.message) : sentence(reason(payment.reason)),
        twin && describeTwin(twin),
        twin && isReady && `Confirm only if you want to ${twin.other ? "pay" : "withdraw"} again.`,
    ].filter(Boolean).join(" ");
    return notice(problems ? "bad" : "plain", [problems, ...remarks(payment), draft.caution]);
}

/** @param {Draft} draft @param {import("./types.js").Account} account */
function debtNotice(draft, { balance, pendingDebits }) {
    const debt = isDebit(draft) ? cents(String(draft.body.amount)) + cents(pendingDebits) - cents(balance) : 0n;
    return debt > 0n && note("warn", `Your balance is ${amount(balance)}, so `,
        cents(pendingDebits) > 0n && "with your pending payments ", `you will owe the group ${amount(money(debt))}.`);
}

/** @param {Draft} draft @param {View & { name: "review" }} view @param {Controls} order @returns {OrderScreen} */
function ask(draft, view, order) {
    const discard = h("button", { type: "button", onclick: order.discard }, "Cancel");
    const edit = FORMS[draft.route] && !isRequest(draft) && draft.sentMs === undefined
        && link(`${FORMS[draft.route]}/${draft.key}`, "Change");
    const notes = h("div", { role: "status" }, reviewNotice(draft, view));
    const debt = h("div", { role: "status" });
    const isReady = view.payment.status === "READY";
    return {
        element: page(`Review this ${draft.title}`, summary(draft), notes, debt, isReady
            ? form([hint("Nothing happens until you confirm.")], "Confirm", order.confirm, edit, discard)
            : actions(edit, discard)),
        update: now => show(debt, isReady && debtNotice(draft, now.account)),

        // The buttons keep the focus. A new twin replaces the screen, so that it is not confirmed unread.
        revise({ draft: now, view: next }) {
            const fits = next.name === "review" && next.payment.status === view.payment.status && !next.twin;
            if (fits) {
                show(notes, reviewNotice(now, next));
            }
            return fits;
        },
    };
}

/** @param {Draft} draft @param {Payment} payment @param {unknown} error Why it could not be canceled.
 * @param {Controls} order @returns {Screen} */
function pending(draft, payment, error, order) {
    const state = h("div", { role: "status" });
    const stop = action("Cancel it", order.cancel);
    return {
        element: page("Waiting", state, summary(draft), stop, error && failure(error), home()),
        update(now) {
            const own = now.account.pending.find(entry => entry.id === payment.id);
            const doubtful = now.account.held.find(each => each.entry.id === payment.id);
            stop.hidden = !own?.canCancel;
            show(state, note("plain", doubtful ? heldOutlook(doubtful) : outlook(now),
                own?.canCancel === false && " It is too late to cancel it."));
        },
    };
}

/** @param {Draft} draft @param {View & { name: "pending" | "held" | "finished" }} view @param {Controls} order */
function held(draft, { payment, check, error }, order) {
    return page("Held for review", summary(draft), !check ? hint("Checking your history…") : [
        notice(check.twin || !check.canSend ? "bad" : "warn", [
            heldOutlook(check), check.twin && `${describeTwin(check.twin)} Send it only if it is due again.`,
            payment.batch && "It is part of a list, which is sent or canceled as a whole. Only this row was compared "
                + "with your history, so first check the other held rows on Overview.",
        ]),
        actions(check.canSend && action("Send it", order.send), action("Cancel it", order.cancel)),
    ], error && failure(error), home());
}

/** @param {Draft} draft */
const unknown = draft => page("Checking what happened", note("bad", draft.status === "SUCCESS"
    ? "This went through, but it cannot be found in the ledger now. If that lasts, it may have been lost "
        + "when the bank was restored. Ask your treasurer before you enter it again."
    : "There was no answer, so this may or may not have gone through. Do not enter it again: this page will show "
        + "the result as soon as it can."), summary(draft));

/** @param {OrderState} state @param {Controls} order @returns {OrderScreen} */
function screenOf({ draft, view }, order) {
    switch (view.name) {
        case "review":
            return ask(draft, view, order);
        case "sending":
            return {
                element: page("Sending", note("plain", "This can take half a minute if the bank is busy."),
                    summary(draft)),
            };
        case "pending":
            return pending(draft, view.payment, view.error, order);
        case "held":
            return { element: held(draft, view, order) };
        case "finished":
            return finished(draft, view.payment, view.isEarlier);
        case "refused":
            return { element: page(`This ${draft.title} cannot be made`, failure(view.error), summary(draft), home()) };
        default:
            return { element: unknown(draft) };
    }
}

/** @param {Open} open @param {string} key That of a draft, or the ID of a held transfer. @returns {Promise<Screen>} */
export async function reviewScreen(open, key) {
    const draft = find(open.account, key) ?? findByTransfer(open.account, key) ?? await draftOfHeld(open, key);
    if (!draft) {
        const gone = page("This review is no longer available", hint("Your history shows what was paid."), home());
        return { element: gone };
    }

    const element = h("div");
    /** @type {OrderScreen | undefined} */
    let screen;
    return new Promise((resolve, reject) => {
        const order = followOrder(open, draft, onView, () => location.hash.startsWith(`#/review/${key}`));

        /** @param {OrderState} state */
        function onView(state) {
            if (state.view.name === "failed") {
                return reject(state.view.error);
            }
            if (state.view.name === "discarded") {
                return location.assign("#/");
            }
            if (screen?.revise?.(state)) {
                return;
            }
            screen = screenOf(state, order);
            screen.update?.(open);
            replace(element, screen.element);
            resolve({ element, update });
        }

        /** @param {Open} now */
        function update(now) {
            open = now;
            screen?.update?.(now);
            order.update(now);
        }
    });
}
