// The first screen of an account: balance, what needs attention, pending transfers and history.
import { cents } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { cancel } from "./api.js";
import { claimNotice } from "./claims.js";
import { unanswered } from "./drafts.js";
import { entryParts, historyList } from "./history.js";
import { host } from "./host.js";
import { owedNotices } from "./owed.js";
import { action, actions, hint, link, note, page, section } from "./parts.js";
import { HELD, amount, named, onHere, waiting, when } from "./words.js";

/** @typedef {import("./types.js").Open} Open */

/** @param {import("./types.js").Account} account */
const figures = ({ balance, creditLimit, available, pendingCount }) => [
    h("div", {}, h("dt", {}, "Balance"), h("dd", { class: "figure" }, amount(balance)),
        cents(balance) < 0n && h("dd", { class: "soft" }, "You owe this to the group.")),
    h("div", {}, h("dt", {}, "Available to spend"), h("dd", { class: "figure" }, amount(available)),
        h("dd", { class: "soft" }, cents(creditLimit) > 0n ? `Credit limit: ${amount(creditLimit)}` : "No credit"),
        pendingCount > 0 && h("dd", { class: "soft" }, "Pending payments are not deducted yet.")),
];

/** @param {import("./drafts.js").Draft} draft */
const describe = ({ title, payee, body }) => payee ? `${title} of ${amount(String(body.amount))} to ${payee}` : title;

/** @param {import("./types.js").Account} account */
function keyRisk({ isRecoverable }) {
    const place = `Your key is only ${onHere()}${host.isTab ? ", which can clear its storage" : ""}.`;
    return isRecoverable ? `${place} Without a backup, you would need your guardians to replace it.`
        : `${place} If you lose the key, nobody can get this account back.`;
}

/** @param {Open} open */
function notices({ account, lacksBackup, hasPageMoved, copy, owed }) {
    /** @param {import("./parts.js").Tone} tone @param {string} text @param {string} href @param {string} label */
    const notice = (tone, text, href, label) => note(tone, text, " ", h("a", { href }, label));
    return [
        copy?.disputed && note("bad", `The device of ${copy.disputed.by} reports other records than this one has. `
            + "Either it or the bank is wrong. Before you rely on a payment, compare the ledger code below with "
            + "another member, and tell your treasurer."),
        account.owner.isClosed && note("bad", "This account is closed. You can still read its history."),
        claimNotice(account.owner),
        hasPageMoved && note("bad", "This page has a new address. No payment is lost, but if you did not see the "
            + "result of your last one, look for it below. Entering it again would pay it twice."),
        unanswered(account).map(draft => notice("bad", `Check whether your ${describe(draft)} went through.`,
            `#/review/${draft.key}`, "See what happened")),
        account.hasApprovals && notice("bad", "A guardian has approved a change to your account.", "#/guardians",
            "Check it"),
        account.approvalsDue > 0 && notice("plain",
            `You are asked to approve ${count(account.approvalsDue, "request")} as a guardian.`, "#/guardians",
            "Review"),
        owedNotices(owed),
        lacksBackup && !account.owner.isClosed && notice(host.isTab && !account.isRecoverable ? "warn" : "plain",
            keyRisk(account), "#/settings", "Save a backup"),
    ];
}

/** @param {Open} open */
const confirmation = ({ copy }) => copy?.confirmed
    ? `Last confirmed by ${copy.confirmed.by} on ${when(Date.parse(copy.confirmed.at))}`
    : "Not yet confirmed by another member";

/** @param {Open} open */
const confirmationDetails = ({ copy, verified }) => copy && [
    hint(copy.confirmed
        ? "You both had the same records."
            + (verified > copy.confirmed.block + 1 ? " Newer ones are not confirmed yet." : "")
        : "Your records are compared with another member's when you are both online. You both and the bank need "
            + "version 0.6.0 or later."),
    h("p", { class: "soft" }, "Ledger code ", h("code", {}, copy.code),
        ". If another member sees the same number before the colon but another code, tell your treasurer."),
];

/** @param {import("./types.js").Entry[]} entries The first of `total`. @param {number} total
 * @param {HTMLElement} outcome Outlives the row of a payment, and says how its cancellation went. */
function unsettled(entries, total, outcome) {
    /** @param {string} id */
    const withdraw = id => cancel(id).then(
        () => show(outcome, note("good", "It was canceled. No money has moved.")),
        () => show(outcome, note("bad", "It could not be canceled. If it is no longer pending, see the history.")));
    return [
        h("ol", { class: "items" }, entries.map(entry => h("li", { "data-id": entry.id }, h("div", {},
            entryParts(entry, entry.canCancel
                ? action("Cancel", () => withdraw(entry.id ?? ""))
                : h("span", { class: "soft" }, "It is too late to cancel this.")))))),
        total > entries.length && hint(`And ${total - entries.length} more.`),
    ];
}

/** @param {Open} open @param {HTMLElement} outcome */
function pending(open, outcome) {
    const { pending: entries, pendingCount, held, heldCount } = open.account;
    return [
        heldCount > 0 && section("Held for review", note("bad", HELD), unsettled(held, heldCount, outcome)),
        pendingCount > 0 && section("Pending", hint(waiting(open)), unsettled(entries, pendingCount, outcome)),
    ];
}

/** @returns {import("./types.js").Screen} */
export function overviewScreen(/** @type {Open} */ open) {
    const balance = h("dl", { class: "card figures", "aria-live": "polite" });
    const [attention, waits] = [h("div", { class: "stack" }), h("div", { class: "stack" })];
    const outcome = h("div", { role: "status" });
    const [summary, details] = [h("summary", { class: "soft" }), h("div")];
    const confirmed = h("details", { class: "confirmation" }, summary, details);
    const history = historyList(entry => `#/entry/${entry.block}`);
    return {
        element: page(named(open.account.owner), attention, balance,
            actions(!open.account.owner.isClosed && link("#/pay", "Pay someone", true),
                link("#/statement", "Download a statement")),
            confirmed, outcome, waits, section("History", history.element)),
        update(now) {
            show(balance, figures(now.account));
            show(attention, notices(now));
            show(summary, confirmation(now));
            show(details, confirmationDetails(now));
            confirmed.hidden = !now.copy;
            // The notice of a dispute refers to the ledger code.
            confirmed.open ||= Boolean(now.copy?.disputed);
            show(waits, pending(now, outcome));
            history.update(now);
        },
    };
}
