// Searching a history. The client matches names, memos and amounts. Only the page knows its own words for an entry,
// and the months in the browser's language and calendar, so it matches those itself.
import { h } from "../dom.js";
import { fold, month, subject, when } from "./words.js";

/** @typedef {import("./history.js").Entry} Entry */

const KINDS = ["OPEN", "DEPOSIT", "WITHDRAWAL", "CORRECTION", "REFUND", "COLLECTION", "TRANSFER", "FORGIVE",
    "MARK_PAID"];
const NOBODY = { name: "", reference: "", displayName: "", isManaged: false, isClosed: false };
const DAY = new Intl.DateTimeFormat(undefined, { day: "numeric" });
const FORTNIGHT_MS = 14 * 86_400_000;

/** Three years, which include the leap month of a lunar calendar. */
const FORTNIGHTS = 80;

/** @param {Entry} entry */
const subjectText = entry => h("span", {}, subject(entry)).textContent;

function vocabulary() {
    const subjects = KINDS.flatMap(kind => ["1", "-1"].flatMap(amount => [NOBODY, null].map(other =>
        subjectText(/** @type {Entry} */ ({ kind, amount, other })))));
    const months = Array.from({ length: FORTNIGHTS }, (_, i) => month(Date.now() - i * FORTNIGHT_MS));
    return [[...subjects, "Not paid", "Asked"], months].map(words => fold(words.join(" ")));
}

/** @param {Entry} entry */
const textOf = entry =>
    fold([subjectText(entry), entry.kind, entry.memo, entry.amount, entry.reason && "Not paid"].join(" "));

/** @param {Entry} entry */
const datesOf = ({ unixMs, valueDate }) => valueDate ? [unixMs, Date.parse(`${valueDate}T12:00`)] : [unixMs];

/** A part of "Jan 5, 2027" or "5. Jan." without its punctuation. @param {string} word */
const bare = word => fold(word).replace(/[.,]$/, "");

/** @param {string} word */
const isDay = word => /^\p{Nd}{1,2}$/u.test(bare(word));

/** @param {Entry} entry @param {string} word */
const has = (entry, word) => textOf(entry).includes(bare(word)) || datesOf(entry).some(unixMs => isDay(word)
    ? when(unixMs, DAY).match(/\p{Nd}+/u)?.[0] === bare(word).replace(/^0/, "")
    : fold(month(unixMs)).includes(bare(word)));

/** Splits a search into the words for the client, and a test for the entries that it returns. @param {string} text */
export function splitSearch(text) {
    const words = text.split(/\s+/).filter(Boolean);
    const [subjects, months] = words.length > 0 ? vocabulary() : ["", ""];
    const isIn = (/** @type {string} */ known, /** @type {string} */ word) =>
        /\p{L}/u.test(word) && known.includes(bare(word));

    // Beside a month, a short number may be a day. Any other is an amount: 25 must not find all of 2025.
    const hasMonth = words.some(word => isIn(months, word));
    const own = words.filter(word =>
        /^\p{Nd}{4}$/u.test(bare(word)) || isIn(`${subjects} ${months}`, word) || (hasMonth && isDay(word)));
    return {
        forClient: words.filter(word => !own.includes(word)).join(" "),
        matches: (/** @type {Entry} */ entry) => own.every(word => has(entry, word)),
    };
}
