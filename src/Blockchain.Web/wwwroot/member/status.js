// The header and the banner: whose bank this is, and whether the page is in touch with it and with its client.
import { $, h, show, tellStatus } from "../dom.js";
import { Failure, explainOutage } from "./api.js";
import { host } from "./host.js";
import { storeIfRoom } from "./storage.js";
import { bankOf, onHere, runner, sentence, when } from "./words.js";

/** @typedef {import("./types.js").Running} Running */

/** A link to the bank that is down for less than this is just connecting. */
const CONNECTING_MS = 3000;
const MINUTE_MS = 60_000;

let reachableMs = performance.now();

/** @param {string} [title] @param {string} [advice] */
function banner(title, advice, isAlarm = false) {
    $("#lost").classList.toggle("urgent", isAlarm);
    show($("#lost"), title && [h("b", {}, title), " ", advice]);
}

/** The banner for a bank that answers but has stopped. @param {Running} running */
function outageOf(running) {
    if (running.isBankRestoring) {
        return ["The bank is being restored.", `Keep ${runner()} open: the bank may need the records ${onHere()}. `
            + "Until it has finished, your balance may be out of date, and payments have to wait."];
    }

    return running.isBankAlarmed ? ["ALARM: the bank has stopped.", "A member holds records that its ledger "
        + "contradicts. Your balance may be wrong, and payments have to wait. Tell your treasurer."] : null;
}

/** Keeps the minute in which the page last reached the bank. @param {Running} running @returns {number} 0 for never. */
function trackContact({ account, isBankReachable }) {
    const slot = `reached:${account?.ledger}`;
    if (account && isBankReachable) {
        storeIfRoom(slot, String(Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS));
    }
    return Number(localStorage.getItem(slot));
}

/** @param {Running | null} running */
export function tellBank(running) {
    const outage = running && outageOf(running);
    explainOutage(outage?.join(" "));
    show($("#group"), running?.account && `Bank: ${bankOf(running.account)}`);
    if (!running || outage || running.isBankReachable) {
        reachableMs = performance.now();
    }
    if (!running) {
        banner();
        return tellStatus("");
    }

    const contactMs = trackContact(running);
    const verified = `${running.verified.toLocaleString()} records verified.`;
    const cause = running.trouble ? ` Details: ${sentence(running.trouble)}` : "";
    if (outage) {
        banner(outage[0], outage[1], !running.isBankRestoring);
        return tellStatus(`${verified} Waiting for the bank.`, "warn");
    }
    if (running.hasBankOtherLedger && !host.isClass) {
        banner("Your bank is no longer here.", `This page may be out of date. ${sentence(running.trouble ?? "")}`);
        return tellStatus(`Offline. ${verified}`, "warn");
    }
    if (host.isClass && performance.now() - reachableMs > CONNECTING_MS) {
        banner();
        return tellStatus("No answer from the bank. Reconnecting…", "warn");
    }
    if (performance.now() - reachableMs > CONNECTING_MS) {
        const last = contactMs ? ` It last reached the bank on ${when(contactMs)}.` : "";
        const pending = running.account?.pendingCount
            ? " Your pending payments are saved, so do not pay them another way." : "";
        banner("The bank cannot be reached.", `This page may be out of date.${last} Wait until the bank is back to `
            + `make payments.${pending} Check your internet connection, then tell your treasurer.${cause}`);
        return tellStatus(`Offline. ${verified}`, "warn");
    }

    if (running.isBankReachable && cause) {
        banner("The bank is not accepting payments.",
            `Pending ones are kept. If this lasts, tell your treasurer.${cause}`);
    } else {
        banner();
    }
    return running.isCurrent && running.isBankReachable ? tellStatus(`Up to date. All ${verified}`, "good")
        : tellStatus(`${verified} Looking for newer ones.`);
}

/** @param {unknown} error Why the client did not answer. */
export function tellLost(error) {
    const safe = "Payments that you have confirmed are never made twice.";
    if (host.isTab) {
        banner("This page is not responding.", `If this lasts, reload it. ${safe}`);
    } else if (error instanceof Failure && error.status === 401) {
        banner("This page needs a new link.", "Start the program again, or open the address that its window shows.");
    } else {
        banner("The program is not running.", `Start it again to continue. ${safe}`);
    }
    tellStatus("");
    reachableMs = performance.now();
}
