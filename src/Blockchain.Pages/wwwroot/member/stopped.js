// The screens of an account that cannot be used now: it is being recovered, or its client has stopped.
import { h, list, show } from "../dom.js";
import { closeAccount, post } from "./api.js";
import { backupSection, evidenceButton } from "./backup.js";
import { host } from "./host.js";
import { action, actions, copyButton, facts, field, failure, form, hint, link, note, page, section } from "./parts.js";
import { rejoinSection } from "./rejoin.js";
import { repairSection } from "./repair.js";
import { forgetCanceling, storedHistory, storedPayments } from "./stored.js";
import { amount, checkCode, here, onHere, runner } from "./words.js";

const CHECK_MS = 3000;
const RETRY_MS = 10_000;
const KEY_GONE = "If it is your account, choose \"Start over\". Then paste your invitation again, restore a backup, or "
    + "recover the account with your guardians.";

/** The causes that can last, and that leave the records intact. */
const READABLE = ["suspended", "revoked", "invalid-key", "other-ledger"];

/** A backup of such a key might be saved over the one that works. */
const DEAD_KEY = ["name-taken", "invalid-key"];

/** A title and what to do, by cause. @type {Record<string, [string, string]>} */
const CAUSES = {
    "alarm": ["ALARM: the records disagree", "You hold verified records that the bank's ledger contradicts. "
        + "Payments may be missing at the bank. Do not pay anyone, and do not delete anything. Tell your treasurer now."],
    "forked": ["ALARM: the records disagree", "You or another member hold verified records that the bank's ledger "
        + "contradicts. Do not delete anything. Tell your treasurer, and try again when they say so."],
    "damaged": [`The records ${onHere()} are damaged`,
        "Your money is not affected. Fetch the records again, and tell your treasurer if this happens often."],
    "unreachable": ["The bank cannot be reached", "Check your internet connection. Nothing is lost. This page keeps "
        + "trying, unless it shows your recovery text."],
    "suspended": ["Your account is suspended", "Ask your treasurer why. Try again when it has been resumed."],
    "revoked": ["Your account is closed, and its access has ended",
        `The records that you already have stay ${onHere()}. Ask your treasurer if you did not expect this.`],
    "invalid-key": [`The key ${onHere()} no longer works`,
        "It has been replaced, so a backup from before that does not work either. If you did not expect this, tell your "
        + "treasurer at once. To restore a newer backup or to recover the account, choose \"Start over\"."],
    "name-taken": [`The key of this account is not ${onHere()}`, KEY_GONE],
    "other-ledger": ["Your bank is no longer here", "Its address now serves another ledger. Ask your treasurer what "
        + "has happened. If your group has moved to a new ledger, you need a new personal invitation."],
    "key-unconfirmed": ["The bank has not confirmed your new key yet", `For now, ${here()} keeps the old key and the `
        + "new one, so do not delete anything. Your account opens by itself when the bank answers, even if you reopen "
        + `${runner()}. Then save a new backup.`],
    "admission-closed": ["The bank is not opening new accounts", "Ask your treasurer for a personal invitation."],
    "uninvited": ["The invitation is no longer valid", "Ask your treasurer for the current one, and start over."],
    "upgrade-required": host.isTab
        ? ["This page does not fit the bank's version", "Reload it. If that does not help, tell your treasurer."]
        : ["This program does not fit the bank's version", "Upgrade the older one. Your account is kept."],
    "elsewhere": ["This account is already open",
        `Another ${host.isTab ? "tab" : "window of the program"} is using it.`],
};

export const quitButton = () => !host.isTab && action("Quit the program", () => post("/page/quit"));

const startOver = (label = "Start over") => action(label, closeAccount);

/** @param {string} name */
function reopen(name) {
    forgetCanceling();
    return post("/page/open", { name });
}

/** It never reopens by itself, or two visible pages would take the account from each other.
 * @param {import("./types.js").Stopped} stopped */
const supersededScreen = stopped => page("Your account was opened somewhere else",
    stopped.balance && h("dl", { class: "card figures" },
        h("div", {}, h("dt", {}, "Last known balance"), h("dd", { class: "figure" }, amount(stopped.balance)))),
    form([h("p", {}, "It works in one place at a time.")], "Use it here", () => reopen(stopped.name)),
    hint("If that was not you, use it here, replace your key under Settings, and tell your treasurer at once."),
    storedPayments(stopped), actions(startOver("Use another account"), quitButton()));

/** @param {import("./types.js").Stopped} stopped @returns {HTMLElement} */
export function stoppedScreen(stopped) {
    const { name, cause, detail, folder, page: other } = stopped;
    if (cause === "superseded") {
        return supersededScreen(stopped);
    }
    const [title, advice] = CAUSES[cause]
        ?? ["Your account could not be opened", "Try again, or show this page to your treasurer. If your key is lost, "
            + "choose \"Start over\" to restore or recover it."];
    const isAlarm = cause === "alarm" || cause === "forked";
    const isDamaged = cause === "damaged";

    // The client's own words may name commands and files, which a tab does not have.
    const own = isDamaged ? detail.replace(/ Move .*/, "") : detail;
    const message = host.isTab ? h("details", {}, h("summary", {}, "Technical details"), own) : own;
    const evidence = host.isTab ? "The records in this browser. Do not clear its site data."
        : `The files chain.log and checkpoint in ${folder}. The other files there are secret.`;
    const element = page(title, h("div", { role: "alert" }, note(cause === "unreachable" ? "warn" : "bad", advice)),
        actions(other ? link(other, "Go to it", true) : action("Try again", () => reopen(name)),
            startOver(isAlarm ? "Use another account" : undefined), quitButton()),
        storedPayments(stopped), isAlarm && rejoinSection(name), isDamaged && repairSection(name),
        READABLE.includes(cause) && storedHistory(name),
        !other && section("For your treasurer", facts([
            ["Account", name], ["Message", message],
            isAlarm ? ["Evidence", evidence] : ["Folder", !host.isTab && folder],
        ]), evidenceButton({ name })),
        !other && !DEAD_KEY.includes(cause) && backupSection(name));
    if (cause === "unreachable") {
        // An attempt redraws the screen, so none is made while the member copies a recovery text.
        const timer = setInterval(() => element.isConnected
            ? element.querySelector("textarea") || reopen(name).catch(() => {}) : clearInterval(timer), RETRY_MS);
    }
    element.classList.toggle("alarm", isAlarm);
    return element;
}

/** @param {import("./types.js").Recovery} recovery @returns {HTMLElement} */
export function recoveryScreen({ name, publicKey, threshold, guardians, approvers }) {
    const request = h("textarea", { readonly: true, rows: 4 }, `approve key ${name} ${publicKey}`);
    const trouble = h("div", { role: "status" });
    const element = page("Waiting for your guardians",
        note("plain", `${approvers.length} of ${threshold} have approved${approvers.length > 0 ? `: ${list(approvers)}` : ""}.`
            + ` Your account opens here by itself. You can close ${runner()} and come back later.`), trouble,
        section("1. Send them this request", field("Recovery request", request, `Your guardians: ${list(guardians)}`),
            copyButton(request),
            hint("They paste it on their own page, under Guardians.")),
        section("2. Read them your check code", h("p", { class: "figure code" }, checkCode(publicKey)),
            hint("Do this in person or by phone, so that they know the request is yours.")),
        startOver(), backupSection(name));

    async function check() {
        if (element.isConnected) {
            await post("/page/recovery").then(() => show(trouble), error => show(trouble, failure(error)));
            setTimeout(check, CHECK_MS);
        }
    }

    setTimeout(check, CHECK_MS);
    return element;
}
