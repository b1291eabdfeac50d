// What will happen to a payment that is stored here and not paid yet. Every screen takes its promise from here.
import { list } from "../dom.js";
import { awaitedMembers } from "./health.js";
import { host } from "./host.js";
import { runner } from "./words.js";

/** @typedef {import("./types.js").Running} Running */

const OTHER_LEDGER = "The new ledger will not take a pending payment. Ask your treasurer whether it was paid before "
    + "you pay it again.";
const NEW_KEY = "A pending payment cannot be sent with this key. If you restore or recover the account here, it is "
    + "held for you to send or cancel.";
const FORK = "No pending payment is sent now. It may be once the records agree again, so do not pay it another way.";

/** For the causes of a stop after which the account does not simply resume. @type {Record<string, string>} */
const STOPS = {
    "alarm": FORK,
    "damaged": "Once the records are repaired, a pending payment is sent or held for your review, so do not pay it "
        + "another way.",
    "forked": FORK,
    "invalid-key": NEW_KEY,
    "name-taken": NEW_KEY,
    "other-ledger": OTHER_LEDGER,
    "revoked": "A pending payment will never be sent. Ask your treasurer whether it was paid before your access ended.",
    "suspended": "A pending payment is sent when your account has been resumed and you open it here, so do not pay it "
        + "another way.",
};

/** What happens if the account is closed now. */
export const nextVisit = () => "A pending payment is sent the next time you open "
    + `${host.isTab ? "this page" : "this account"} here, so do not pay it another way. If your account pays from `
    + "another device first, you are asked before it is sent.";

/** Whom the pending payments wait for. @param {Running} running */
export function awaited(running) {
    const members = awaitedMembers(running);
    return list((running.waitingFor ?? ["the bank"]).map(name => members.includes(name) ? `${name}'s device` : name));
}

/** For the pending payments of an open account. @param {Running} running */
export function outlook(running) {
    if (running.hasBankOtherLedger) {
        return OTHER_LEDGER;
    }
    const turns = awaitedMembers(running).length > 0 ? " Devices take turns to pay; nobody has to approve." : "";
    return `Waiting for ${awaited(running)}.${turns} It goes through by itself while ${runner()} is open. `
        + nextVisit();
}

/** For the banner of a bank that cannot be reached, and may have moved. @param {Running} running */
export function offlineOutlook({ account }) {
    const isPending = Boolean(account?.pendingCount);
    return [
        isPending && "Pending payments are sent when the bank answers again, so do not pay them another way meanwhile.",
        host.isTab && "If the bank has moved, take your recovery text from Settings to its new link.",
        host.isTab && isPending
            && "Pending payments then stay behind: enter them again there if your history lacks them.",
    ].filter(Boolean).join(" ");
}

/** @param {import("./types.js").Stopped} stopped */
export const stoppedOutlook = ({ cause }) => STOPS[cause] ?? nextVisit();

/** @param {import("./types.js").HeldEntry} held */
export function heldOutlook({ entry, canSend, isPaid }) {
    if (isPaid) {
        return "You have already paid this from another device. Cancel this copy; that payment stays.";
    }
    if (canSend) {
        return "Since you entered this, your account has been used on another device or restored here, so it may not "
            + "be due anymore. It is sent only if you send it.";
    }
    return entry.canCancel
        ? "Entered before the bank's records changed, so this will not be sent. Cancel it, and enter it again if it is "
            + "still due."
        : "It is not sent by itself. You can decide once it has been checked with the bank.";
}

export const LOST = "It is not in the ledger and no longer pending here, so it will not be paid. If you did not cancel "
    + "it, it was lost: enter it again if it is still due.";
