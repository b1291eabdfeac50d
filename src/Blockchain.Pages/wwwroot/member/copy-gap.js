// Why the member's copy of the ledger gives no total, or a doubtful one.
import { note } from "./parts.js";

/** @typedef {"stale" | "partial" | "forked" | "alarm"} Gap */

/** @type {Record<Gap, string>} */
const CAUSES = {
    stale: "The bank has not confirmed that your records are up to date. Try again when it is back.",
    partial: "Your records are incomplete. Try again when they have been downloaded.",
    forked: "Your records and the bank's have differed, so other members may see other balances. Tell your treasurer.",
    alarm: "Another member's records contradict the bank's, so the bank has stopped. Try again when that is resolved.",
};

/** @param {string} consequence @param {Gap} gap */
export const gapNote = (consequence, gap) =>
    note(gap === "forked" || gap === "alarm" ? "bad" : "warn", `${consequence} ${CAUSES[gap]}`);

/** Only a warning, because the other device may be the faulty one. @param {import("./types.js").Running} running */
export const disputeNote = ({ copy }) => copy?.disputed && note("bad",
    `The device of ${copy.disputed.by} reports other records than this one has. Either it or the bank is wrong. `
        + "Before you rely on a payment or a total, compare the ledger code on Overview with another member, and "
        + "tell your treasurer.");
