// The first screen of an account: balance, what needs attention, pending transfers and history.
import { cents } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { cancel, cancelAllHeld } from "./cancellations.js";
import { claimNotice } from "./claims.js";
import { disputeNote } from "./copy-gap.js";
import { isDebit, lookUp, lost, record, refreshOpen, unanswered } from "./drafts.js";
import { LOST_GUARDIANS } from "./guardians.js";
import { entryParts, historyList } from "./history.js";
import { host } from "./host.js";
import { onNewBlocks } from "./ledger-watch.js";
import { LOST, heldOutlook, outlook } from "./outlook.js";
import { allowanceNotices, claimsLine } from "./owed.js";
import { action, actions, hint, link, note, page, section } from "./parts.js";
import { forgetList, missingLists, refreshLists } from "./sent-lists.js";
import { findRecorded, splitNotices } from "./split-drafts.js";
import { amount, named, onHere, quoted, sentence, when } from "./words.js";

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
function describe(draft) {
    const { title, payee, body } = draft;
    const sum = isDebit(draft) ? ` of ${amount(String(body.amount))}` : "";
    return `${title}${sum}${payee ? ` to ${payee}` : ""}`;
}

/** @param {import("./drafts.js").Draft} draft */
const lossNotice = draft => note("bad", h("p", { "data-key": draft.key },
    `Your ${describe(draft)} of ${when(draft.sentMs ?? draft.createdMs)}`,
    draft.body.memo && [" (", quoted(String(draft.body.memo)), ")"], ` is missing. ${LOST}`),
action("Dismiss", async () => record({ ...draft, isDismissed: true })));

/** @param {import("./types.js").Account} account @param {import("./sent-lists.js").SentList} list */
const listNotice = (account, list) => note("bad",
    h("p", {}, "Some rows of your list ", quoted(list.name), ` of ${when(list.sentMs)} are neither paid nor pending `
        + "here. If they are still due, check the same file again under Lists, with the same keys or name. Then only "
        + "what is missing is paid."),
    action("Dismiss", async () => forgetList(account, list)));

/** @param {import("./types.js").Account} account */
function keyRisk({ isRecoverable }) {
    const place = `Your key is only ${onHere()}${host.isTab ? ", which can clear its storage" : ""}.`;
    return isRecoverable ? `${place} Without a backup, you would need your guardians to replace it.`
        : `${place} If you lose the key, nobody can get this account back.`;
}

/** The keys of the unanswered payments and splits that are in the ledger. They stay so until their result is opened, so
 * that entering one again shows that result. @param {import("./types.js").Account} account */
async function findPaid(account) {
    const drafts = unanswered(account).filter(isDebit);
    const results = await Promise.all(drafts.map(draft => lookUp(draft)));
    const paid = drafts.filter((_, i) => results[i]?.status === "SUCCESS").map(draft => draft.key);
    return new Set([...paid, ...await findRecorded(account)]);
}

/** @param {Open} open @param {Set<string>} paid As `findPaid` gives it. */
function notices(open, paid) {
    const { account, lacksBackup, hasPageMoved, owed } = open;
    /** @param {import("./parts.js").Tone} tone @param {string} text @param {string} href @param {string} label */
    const notice = (tone, text, href, label) => note(tone, text, " ", h("a", { href }, label));
    return [
        disputeNote(open),
        account.owner.isClosed && note("bad", "This account is closed. You can still read its history."),
        claimNotice(account.owner),
        hasPageMoved && note("bad", "This page has a new address. No payment is lost, but if you did not see the "
            + "result of your last one, look for it below. Entering it again would pay it twice."),
        unanswered(account).map(draft => paid.has(draft.key)
            ? notice("good", `Your ${describe(draft)} has gone through.`, `#/review/${draft.key}`, "See the result")
            : notice("bad", `Check whether your ${describe(draft)} went through.`, `#/review/${draft.key}`,
                "See what happened")),
        splitNotices(account, [...paid]),
        lost(account).map(lossNotice),
        missingLists(account).map(list => listNotice(account, list)),
        account.hasApprovals && notice("bad", "A guardian has approved a change to your account.", "#/guardians",
            "Check it"),
        account.hasLostGuardians && !account.owner.isClosed
            && notice("warn", LOST_GUARDIANS, "#/guardians", "Choose others"),
        account.approvalsDue > 0 && notice("plain",
            `You are asked to approve ${count(account.approvalsDue, "request")} as a guardian.`, "#/guardians",
            "Review"),
        allowanceNotices(owed),
        lacksBackup && !account.owner.isClosed && notice(host.isTab && !account.isRecoverable ? "warn" : "plain",
            keyRisk(account), "#/settings", "Save a backup"),
    ];
}

/** @param {Open} open */
const confirmation = ({ copy }) => copy?.confirmed
    ? `Records last compared with ${copy.confirmed.by} on ${when(Date.parse(copy.confirmed.at))}`
    : "Records not yet compared with another member";

/** @param {Open} open */
const confirmationDetails = ({ copy, verified }) => copy && [
    hint(copy.confirmed
        ? "You both had the same records."
            + (verified > copy.confirmed.block + 1 ? " Newer ones are not compared yet." : "")
        : "Your records are compared with another member's when you are both online."),
    h("p", { class: "soft" }, "Ledger code ", h("code", {}, copy.code),
        ". If another member sees the same number before the colon but another code, tell your treasurer."),
];

/** @param {import("./types.js").Entry} entry
 * @param {HTMLElement} outcome Outlives the row of a payment, and says how its cancellation went. */
const cancelButton = ({ id }, outcome) => action("Cancel", () => cancel(id ?? "").then(
    ({ warnings = [] }) => show(outcome, note("good", "It was canceled. No money has moved."),
        warnings.map(warning => note("warn", sentence(warning)))),
    () => show(outcome, note("bad",
        "The cancellation was not confirmed. If it is no longer listed, see the history."))));

/** @param {[import("./types.js").Entry, unknown][]} rows The first of `total`, each with its controls.
 * @param {number} total */
const unsettled = (rows, total) => [
    h("ol", { class: "items" }, rows.map(([entry, controls]) =>
        h("li", { "data-id": entry.id }, h("div", {}, entryParts(entry, controls))))),
    total > rows.length && hint(`And ${total - rows.length} more.`),
];

/** @param {Open} open @param {HTMLElement} outcome */
function pending(open, outcome) {
    const { pending: entries, pendingCount, held, heldCount } = open.account;
    const tooLate = () => h("span", { class: "soft" }, "It is too late to cancel this.");
    return [
        heldCount > 0 && section("Held for review", unsettled(held.map(each => [each.entry, [
            h("span", { class: "bad" }, heldOutlook(each)),
            each.entry.canCancel && actions(
                each.canSend && link(`#/review/${each.entry.id}`, "Send"), cancelButton(each.entry, outcome)),
        ]]), heldCount), heldCount > 1 && h("details", {}, h("summary", {}, "Cancel all"),
            hint("This cancels every payment above, whether or not it is part of a list."),
            action(`Cancel ${heldCount} payments`, cancelAllHeld))),
        pendingCount > 0 && section("Pending", hint(outlook(open)), unsettled(
            entries.map(entry => [entry, entry.canCancel ? cancelButton(entry, outcome) : tooLate()]), pendingCount)),
    ];
}

/** Looks for lost payments when the client is first up to date, and whenever its stored payments change. */
function lossWatch() {
    let checked = "";
    return (/** @type {Open} */ { isCurrent, account }) => {
        const stored = isCurrent ? `${account.pendingCount} ${account.heldCount}` : "";
        if (stored && stored !== checked) {
            Promise.all([refreshOpen(account), refreshLists(account)]).catch(() => checked = "");
        }
        checked = stored;
    };
}

/** @returns {import("./types.js").Screen} */
export function overviewScreen(/** @type {Open} */ open) {
    const balance = h("dl", { class: "card figures", "aria-live": "polite" });
    const [claims, attention, waits] = [h("div"), h("div", { class: "stack" }), h("div", { class: "stack" })];
    const outcome = h("div", { role: "status" });
    const [summary, details] = [h("summary", { class: "soft" }), h("div")];
    const confirmed = h("details", { class: "confirmation" }, summary, details);
    const history = historyList(entry => `#/entry/${entry.block}`);
    const watchForLosses = lossWatch();
    /** @type {Set<string>} */
    let paid = new Set();
    const watchForResults = onNewBlocks(0, async now => paid = await findPaid(now.account));
    return {
        element: page(named(open.account.owner), balance, claims, attention,
            actions(!open.account.owner.isClosed
                && [link("#/pay", "Pay someone", true), link("#/split", "Split a bill")],
            link("#/statement", "Download a statement")),
            confirmed, outcome, waits, section("History", history.element)),
        update(now) {
            watchForLosses(now);
            watchForResults(now);
            show(balance, figures(now.account));
            show(claims, claimsLine(now.owed));
            show(attention, notices(now, paid));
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
