// An account's history as a table.
import { money, signed } from "./amounts.js";
import { disc, h, tint } from "./dom.js";
import { operationOf } from "./operations.js";

/**
 * @typedef {import("./ledger.js").Account} Account
 * @typedef {import("./ledger.js").Change} Change
 */

const DATE = new Intl.DateTimeFormat(undefined, { dateStyle: "medium" });
const TIME = new Intl.DateTimeFormat(undefined, { timeStyle: "short" });

/**
 * An account's number, name and display name.
 * @param {Account} account
 */
export const owner = ({ id, name, displayName }) => h("span", { class: `who ${tint(id)}` }, disc(id, "small"),
    h("span", {}, name, displayName && h("span", { class: "soft" }, " (", h("bdi", {}, displayName), ")")));

/**
 * @param {Change[]} changes
 * @param {Map<number, Account>} accounts
 */
export function historyTable(changes, accounts) {
    const heads = ["Date", "Details", "Amount", "Balance"]
        .map((head, i) => h("th", { scope: "col", class: i > 1 && "right" }, head));
    return h("table", {}, h("caption", {}, "History"),
        h("thead", {}, h("tr", {}, heads)), h("tbody", {}, changes.map(change => drawEntry(change, accounts))));
}

/**
 * @param {Change} change
 * @param {Map<number, Account>} accounts
 */
function drawEntry({ block, by, other, balance }, accounts) {
    const name = (/** @type {number} */ id) => accounts.get(id)?.name ?? `account ${id}`;
    const counterparty = accounts.get(other ?? 0);
    const isAborted = block.status === "ABORT";
    const amount = isAborted
        ? [h("em", {}, "ABORT "), !block.setting && h("s", {}, block.amount)]
        : by ? signed(by) : "";
    const details = [operationOf(block, name), block.memo].filter(Boolean).join(": ")
        + (block.valueDate ? ` (value date ${block.valueDate})` : "") + (block.reason ? ` (${block.reason})` : "");
    return h("tr", { class: isAborted && "aborted" },
        h("td", {}, localTime(block.booked ?? block.timestamp), " ",
            h("a", { href: `chain?block=${block.index}` }, `block ${block.index}`)),
        h("td", {}, counterparty ? owner(counterparty) : !block.setting && (other ? name(other) : "the bank"),
            h("p", { class: !block.setting && "soft" }, details)),
        h("td", { class: `right ${by > 0n ? "good" : ""}` }, amount),
        h("td", { class: "right soft" }, money(balance)));
}

/** @param {string} text ISO 8601, or a number of milliseconds for a time after the year 9999. */
function localTime(text) {
    const time = new Date(text);
    return Number.isNaN(time.getTime())
        ? text
        : h("time", { datetime: text, title: TIME.format(time) }, DATE.format(time));
}
