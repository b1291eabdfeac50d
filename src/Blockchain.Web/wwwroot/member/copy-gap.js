// Why the member's copy of the ledger gives no total.
import { note } from "./parts.js";

/** @typedef {"stale" | "partial" | "forked"} Gap */

/** @type {Record<Gap, string>} */
const CAUSES = {
    stale: "The bank has not confirmed that your records are up to date. Try again when it is back.",
    partial: "Your records are incomplete. Try again when they have been downloaded.",
    forked: "Your records and the bank's have differed, so other members may see other balances. Tell your treasurer.",
};

/** @param {string} consequence @param {Gap} gap */
export const gapNote = (consequence, gap) => note(gap === "forked" ? "bad" : "warn", `${consequence} ${CAUSES[gap]}`);
