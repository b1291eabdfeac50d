// Searching a history. The client matches names, memos and amounts. Only the page knows its own words for an entry,
// and the months in the browser's language and calendar, so it matches those itself.
import { h } from "../dom.js";
import { fold, month, subject } from "./words.js";

/** @typedef {import("./history.js").Entry} Entry */

const KINDS = ["OPEN", "DEPOSIT", "WITHDRAWAL", "CORRECTION", "REFUND", "COLLECTION", "TRANSFER"];
const NOBODY = { name: "", reference: "", displayName: "", isManaged: false, isClosed: false };
const FORTNIGHT_MS = 14 * 86_400_000;

/** Three years, which include the leap month of a lunar calendar. */
const FORTNIGHTS = 80;

/** @param {Entry} entry */
const subjectText = entry => h("span", {}, subject(entry)).textContent;

function vocabulary() {
    const subjects = KINDS.flatMap(kind => ["1", "-1"].flatMap(amount => [NOBODY, null].map(other =>
        subjectText(/** @type {Entry} */ ({ kind, amount, other })))));
    const months = Array.from({ length: FORTNIGHTS }, (_, i) => month(Date.now() - i * FORTNIGHT_MS));
    return fold([...subjects, ...months, "Not paid"].join(" "));
}

/** @param {Entry} entry */
const textOf = entry => fold([
    subjectText(entry), entry.kind, entry.memo, entry.amount, entry.reason && "Not paid", month(entry.unixMs),
    entry.valueDate && month(Date.parse(`${entry.valueDate}T12:00`)),
].join(" "));

/** Splits a search into the words for the client, and a test for the entries that it returns. @param {string} text */
export function splitSearch(text) {
    const words = text.split(/\s+/).filter(Boolean);
    const known = words.length > 0 ? vocabulary() : "";

    // Any other number is an amount: 25 must not find all of 2025.
    const own = words.filter(word => /^\p{Nd}{4}$/u.test(word) || (/\p{L}/u.test(word) && known.includes(fold(word))));
    return {
        forClient: words.filter(word => !own.includes(word)).join(" "),
        matches: (/** @type {Entry} */ entry) => own.every(word => textOf(entry).includes(fold(word))),
    };
}
