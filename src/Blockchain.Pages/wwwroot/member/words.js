// Everyday words for what the ledger records.
import { cents, money, signed } from "../amounts.js";
import { h } from "../dom.js";
import { host } from "./host.js";

/** Where the key and the records are. */
export const here = () => host.isTab ? "this browser" : "this computer";
export const onHere = () => `${host.isTab ? "in" : "on"} ${here()}`;

/** What must stay open for the client to run. */
export const runner = () => host.isTab ? "this page" : "the program";

/** A ledger has no name, so a group is known by its bank's address. @param {import("./types.js").Account} account */
export const bankOf = account => host.isTab ? new URL(host.api ?? location.origin).host : account.bank;

/** @type {Record<string, string>} */
const REASONS = {
    INSUFFICIENT_FUNDS: "there is not enough money in the account",
    ACCOUNT_CLOSED: "the account is closed",
    ALLOWANCE_EXCEEDED: "the allowance is missing or too small",
    BATCH_ABORTED: "another payment in the same list failed",
    REFUND_EXCEEDED: "it is more than can still be refunded",
    NOT_REFUNDABLE: "this payment cannot be refunded",
    ALREADY_PAID: "it had already been paid",
    NOT_OWED: "it has already been paid or forgiven",
    PAYER_SUSPENDED: "the account is suspended",
    NOT_GUARDIAN: "you are not a guardian of this account",
    NOT_APPROVED: "too few guardians have approved it",
};

/** @type {Record<string, string>} */
const KINDS = {
    OPEN: "Opening balance",
    DEPOSIT: "Deposit",
    WITHDRAWAL: "Withdrawal",
    CORRECTION: "Correction of a deposit",
    REFUND: "Refund",
    COLLECTION: "Collected",
    TRANSFER: "Payment",
    CLAIM_PAYMENT: "Payment",
    ALLOW: "Change of an allowance",
    GUARDIANS: "Change of guardians",
    DISPLAY_NAME: "Change of display name",
    FORGIVE: "Forgiveness",
    MARK_PAID: "Mark as paid",
    APPROVE_KEY: "Approval of a recovery",
    APPROVE_CORRECTION: "Approval of a correction",
};

const DATE = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });
const MONTH = new Intl.DateTimeFormat(undefined, { year: "numeric", month: "long" });

/** The page's words for a problem's advice code. The other codes need none here. @type {Record<string, string>} */
const ADVICE = {
    "claim-again": "Try again on this device.",
    "copy-key-again": "Ask for the request again.",
    "recover-again": "Ask for a new request.",
    "start-client": "Choose \"Try again\", and keep your account open, so that the bank can recover what it lacks. "
        + "If it stops with an alarm, rejoin once the bank is serving.",
};

/** @param {{ summary?: string, advice?: string, detail?: string }} problem */
export const explain = ({ summary, advice = "", detail }) =>
    `${summary ?? detail ?? ""} ${ADVICE[advice] ?? ""}`.trim();

/** @param {string} message */
export const sentence = message => message.replace(/^[a-z](?=[a-z]*[ ,])/, first => first.toUpperCase())
    .replace(/[^.?]$/, "$&.");

/** @type {Record<string, string>} */
const LETTERS = { ł: "l", ø: "o", ß: "ss", ı: "i", đ: "d", æ: "ae", œ: "oe", "’": "'", ي: "ی", ك: "ک" };

/** Equal for names that people would type alike. @param {string} text */
export const fold = text => text.toLowerCase().normalize("NFD").replace(/[\p{M}\p{Cf}]/gu, "")
    .replace(/\P{ASCII}/gu, letter => LETTERS[letter] ?? letter);

/** @param {string | null} code */
export const reason = code => REASONS[code ?? ""] ?? (code ?? "").toLowerCase().replaceAll("_", " ");

/** @param {string} code */
export const kind = code => KINDS[code] ?? code;

/** In local time. A payer's clock can be beyond what a date holds. @param {number} unixMs */
export const when = (unixMs, style = DATE) =>
    Number.isNaN(new Date(unixMs).getTime()) ? "Unknown date" : style.format(unixMs);

/** @param {number} unixMs */
export const month = unixMs => when(unixMs, MONTH);

/** @param {string} text */
const group = text => text.replace(/\B(?=(\d{3})+\.)/g, "\u202f");

/** @param {string} text */
export const amount = text => group(money(cents(text))).replace("-", "−");

/** An amount that the client has accepted as typed. @param {string} text */
export const typedAmount = text => /^\d+(\.\d\d?)?$/.test(text) ? amount(text) : text;

/** Signed, unless a guardian's correction takes it from another account. @param {import("./types.js").Entry} entry */
export const effect = entry => entry.kind === "CORRECTION" && entry.other
    ? amount(entry.amount.replace("-", ""))
    : group(signed(cents(entry.amount)));

/** Text that someone else wrote, isolated so that right-to-left characters cannot reorder its surroundings.
 * @param {string} text */
export const quoted = text => h("bdi", {}, text);

/** A name that a page translator must leave alone. @param {string} text */
export const verbatim = text => h("span", { translate: "no" }, text);

/** Anybody can choose any display name, so the account name is always shown too.
 * @param {import("./types.js").Party} party */
export const named = party => h("span", { class: "party", translate: "no" },
    party.displayName && [quoted(party.displayName), " "],
    h("span", { class: party.displayName ? "handle" : null }, party.name));

/** @param {import("./types.js").Party} party */
export const namedWithState = party => h("span", {}, named(party), party.isClosed && " (closed)");

/** @param {import("./types.js").Party[]} parties */
export const namedList = parties => h("ul", {}, parties.map(party => h("li", {}, namedWithState(party))));

/** What an entry has asked for, forgiven or marked as paid. @param {import("./types.js").Entry} entry */
export const amountOwed = entry => amount((entry.ended ?? entry.amount).replace("-", ""));

/** What an entry is, with the other account. @param {import("./types.js").Entry} entry */
export function subject(entry) {
    const isDebit = cents(entry.ended ?? entry.amount) < 0n;
    if (!entry.other) {
        return kind(entry.kind);
    }
    const words = entry.kind === "CORRECTION" ? "Correction of a deposit to"
        : entry.kind === "FORGIVE" ? (isDebit ? "Forgiven by" : "Forgave")
        : entry.kind === "MARK_PAID" ? (isDebit ? "Marked as paid by" : "Marked as paid for")
        : entry.isClaim ? "Asked"
        : entry.kind === "COLLECTION" ? (isDebit ? "Collected by" : entry.block === null ? "Asking" : "Collected from")
        : entry.kind === "REFUND" ? (isDebit ? "Refund to" : "Refund from")
        : isDebit ? "To" : "From";
    return [`${words} `, named(entry.other)];
}

/** The end of a public key, to compare by phone. @param {string} key */
export const checkCode = key => `${key.slice(-16).replace(/(.{4})(?!$)/g, "$1 ").toUpperCase()}`;

/** For an answer that may be behind the bank. @param {{ localCopy?: boolean, incomplete?: boolean }} answer */
export function caveat({ localCopy, incomplete }) {
    if (incomplete) {
        return "This comes from your own records, which are incomplete.";
    }
    return localCopy ? "This comes from your own records. The bank could not be asked." : undefined;
}
