// The header and the banner: whose bank this is, and the page's status.
import { $, h, show, tellStatus } from "../dom.js";
import { Failure, explainOutage } from "./api.js";
import { addEvidence, healthOf } from "./health.js";
import { host } from "./host.js";
import { awaited, offlineOutlook } from "./outlook.js";
import { storeIfRoom } from "./storage.js";
import { bankOf, onHere, runner, sentence, when } from "./words.js";

/**
 * @typedef {import("./types.js").Running} Running
 * @typedef {[title: string, advice: string]} Banner
 */

const MINUTE_MS = 60_000;
const RECHECK_MS = 500;
/** A client of a busy ledger is often a few blocks behind, which is no news. */
const FAR_BEHIND = 256;

/** @type {import("./health.js").Evidence | null} */
let evidence = null;
/** Why the client did not answer. @type {unknown} */
let silence = null;
let hasOutage = false;
let hasBeenCurrent = false;

/** @param {Running} running */
const contactSlot = running => `reached:${running.account?.ledger}`;

/** @param {string | null} [cause] */
const details = cause => cause ? ` Details: ${sentence(cause)}` : "";

/** For a bank that answers but has stopped. @param {Running | null} [running] @returns {Banner | undefined} */
function outageBanner(running) {
    if (running?.isBankRestoring) {
        return ["The bank is being restored.", `Keep ${runner()} open: the bank may need the records ${onHere()}. `
            + "Open your account on every other device that you use, too. Until the bank serves again, your balance "
            + "may be out of date, and payments have to wait."];
    }
    return running?.isBankAlarmed ? ["ALARM: the bank has stopped.", "A member holds records that its ledger "
        + "contradicts. Your balance may be wrong, and payments have to wait. Tell your treasurer."] : undefined;
}

/** @param {Running} running @returns {Banner} */
function offlineBanner(running) {
    if (running.hasBankOtherLedger) {
        return ["Your bank is no longer here.", `This page may be out of date. ${sentence(running.trouble ?? "")}`];
    }

    // The whole advice would push a review's buttons off a phone's screen.
    if (/^#\/(review|request)\//.test(location.hash)) {
        return ["The bank cannot be reached.", "Wait until the bank is back to make payments."];
    }
    const contactMs = Number(localStorage.getItem(contactSlot(running)));
    const last = contactMs ? ` It last reached the bank on ${when(contactMs)}.` : "";
    return ["The bank cannot be reached.", `This page may be out of date.${last} Wait until the bank is back to make `
        + `payments. Check your internet connection, then tell your treasurer. ${offlineOutlook(running)}`.trimEnd()
        + details(running.trouble)];
}

/** @param {Running} running @returns {Banner | undefined} */
function onlineBanner({ hasInvalidBlocks, downloadFault, isBankReachable, trouble }) {
    if (hasInvalidBlocks) {
        return ["The bank keeps sending invalid records.", "They are not accepted, so your balance may be out of date. "
            + "The bank, or something between you and it, is faulty or dishonest. Tell your treasurer."];
    }
    if (downloadFault) {
        return ["New records cannot be downloaded.", "Your balance may be out of date. This page keeps trying. If this "
            + `lasts, tell your treasurer.${details(downloadFault)}`];
    }
    return isBankReachable && trouble ? ["The bank is not accepting payments.",
        `Pending ones are kept. If this lasts, tell your treasurer.${details(trouble)}`] : undefined;
}

/** A tab opens the account from its own records, which may be months old.
 * @param {Running} running @returns {Banner | undefined} */
function uncheckedBanner({ account, verified, total, downloaded = 0, isIncomplete }) {
    const isFarBehind = (total ?? 0) - verified > FAR_BEHIND;
    if (!account || isIncomplete || host.isClass || !(isFarBehind || (host.isTab && !hasBeenCurrent))) {
        return undefined;
    }
    const progress = isFarBehind
        ? ` Records downloaded: ${Math.max(verified, downloaded).toLocaleString()} of ${total?.toLocaleString()}.` : "";
    return ["Your balance is not checked yet.", `Newer payments may be missing, including your own.${progress}`];
}

/** A partial copy's balance is from an arbitrary point in the past, so this is shown beside any other banner.
 * @param {Running} running @returns {Banner} */
function incompleteBanner({ verified, total }) {
    const progress = total ? ` Records checked: ${verified.toLocaleString()} of ${total.toLocaleString()}.` : "";
    return ["Your records are incomplete.",
        `Do not rely on this balance or history until the download has finished.${progress}`];
}

/** @returns {Banner} */
function silenceBanner() {
    const safe = "Payments that you have confirmed are never made twice.";
    if (host.isTab) {
        return ["This page is not responding.", `If this lasts, reload it. ${safe}`];
    }
    return silence instanceof Failure && silence.status === 401
        ? ["This page needs a new link.", "Start the program again, or open the address that its window shows."]
        : ["The program is not running.", `Start it again to continue. ${safe}`];
}

/** @param {import("./health.js").Health | null} health @param {Running | null} [running]
 * @returns {[text: string, tone?: string, banner?: Banner]} */
function describe(health, running) {
    if (!running) {
        return [health ? "Stopped." : "", "bad", silence ? silenceBanner() : undefined];
    }
    const verified = `${running.verified.toLocaleString()} records verified.`;
    switch (health) {
        case "stopped":
            return [`Stopped. ${verified} Waiting for the bank.`, "warn", outageBanner(running)];
        case "offline":
            return host.isClass ? ["No answer from the bank. Reconnecting…", "warn"]
                : [`Offline. ${verified}`, "warn", offlineBanner(running)];
        case "waiting":
            return [`Waiting for ${awaited(running)}. All ${verified}`, "", onlineBanner(running)];
        case "current":
            return [`Up to date. All ${verified}`, "good", onlineBanner(running)];
        default:
            return [`Catching up. ${verified}`, "", onlineBanner(running) ?? uncheckedBanner(running)];
    }
}

function render() {
    // A tab that has halted shows another page.
    if (!evidence || !$("#status")) {
        return;
    }
    const running = evidence.state?.running;
    const health = healthOf(evidence, Date.now());
    hasBeenCurrent ||= health === "current" || health === "waiting";
    const [text, tone, banner] = describe(health, running);
    tellStatus(text, tone);
    $("#lost").classList.toggle("urgent", Boolean(running?.isBankAlarmed));

    // A page on a phone's home screen has no reload button.
    const reload = silence && host.isTab && h("button", { type: "button", onclick: () => location.reload() }, "Reload");
    const incomplete = running?.account && running.isIncomplete && !host.isClass
        ? incompleteBanner(running) : undefined;
    show($("#lost"), [banner, incomplete].map(each =>
        each && h("div", {}, h("b", {}, each[0]), " ", each[1], reload && [" ", reload])));
    hasOutage ||= health === "offline" || health === "stopped";
    if (hasOutage && (health === "current" || health === "waiting")) {
        hasOutage = false;
        for (const note of document.querySelectorAll(".note.outage")) {
            note.className = "note note-plain";
            note.replaceChildren("The connection is back. You can try again.");
        }
    }
}

/** @param {import("./types.js").State} state @param {number} askedMs */
export function tellState(state, askedMs) {
    const { running } = state;
    [evidence, silence] = [addEvidence(evidence, state, askedMs), null];
    explainOutage(outageBanner(running)?.join(" "));
    show($("#group"), running?.account && `Bank: ${bankOf(running.account)}`);
    if (running?.account && running.isBankReachable) {
        storeIfRoom(contactSlot(running), String(Math.floor(askedMs / MINUTE_MS) * MINUTE_MS));
    }
    render();
}

/** @param {Error} error Why the client did not answer. */
export function tellLost(error) {
    [evidence, silence] = [addEvidence(evidence, null, Date.now()), error];
    render();
}

// "Up to date" expires without any answer, and before a page that has slept is painted.
setInterval(render, RECHECK_MS);
document.addEventListener("visibilitychange", render);
