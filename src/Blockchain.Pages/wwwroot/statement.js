// The statement of one account, shown and downloaded on the Accounts page.
import { h } from "./dom.js";
import { download } from "./export.js";
import { get, getFile } from "./server.js";

/**
 * @typedef {{ time: string, date?: string, operation: string, counterparty: string | null, memo: string, amount: string,
 *     balance: string, valueDate?: string, correctsBlock?: number, counterpartyDisplayName?: string }} Entry
 * @typedef {{ name: string, from: string | null, to: string | null, openingBalance: string, closingBalance: string,
 *     entries: Entry[], note: string | null, timeZone?: string, displayName?: string }} Statement
 */

const FORMATS = [["csv", "CSV", "csv"], ["hledger", "hledger", "journal"], ["json", "JSON", "json"], ["text", "Text", "txt"]];

/** @param {string[]} cells @param {string} tag */
const row = (cells, tag = "td") => h("tr", {}, cells.map((cell, i) => h(tag, { class: i > 2 && "right" }, cell)));

/** @param {string | null} name @param {string | undefined} displayName */
const named = (name, displayName) => displayName ? `${name} (${displayName})` : name;

/** @param {Entry} entry */
const operation = entry => entry.operation.toLowerCase()
    + (entry.correctsBlock ? ` of deposit in block ${entry.correctsBlock}` : "");

/** @param {Statement} statement */
function table(statement) {
    return h("table", {}, h("caption", {}, `Statement of ${named(statement.name, statement.displayName)}`
        + (statement.note ? ` (${statement.note})` : "")),
        h("thead", {}, row([`Date (${statement.timeZone ?? "UTC"})`, "With", "Memo", "Amount", "Balance"], "th")),
        h("tbody", {},
            row([statement.from ?? "", "Opening balance", "", "", statement.openingBalance]),
            statement.entries.map(entry => row([
                (entry.date ?? entry.time.slice(0, 10)) + (entry.valueDate ? ` (value date ${entry.valueDate})` : ""),
                [named(entry.counterparty, entry.counterpartyDisplayName), entry.operation !== "TRANSFER" && operation(entry)]
                    .filter(Boolean).join(", "),
                entry.memo, entry.amount, entry.balance])),
            row([statement.to ?? "", "Closing balance", "", "", statement.closingBalance])));
}

/**
 * A collapsed panel with a period, the statement and its downloads.
 * @param {() => { id: number, name: string } | undefined} selected The selected account.
 * @returns {{ element: HTMLElement, refresh: () => Promise<void> }}
 */
export function statementPanel(selected) {
    const from = h("input", { type: "date", onchange: refresh });
    const to = h("input", { type: "date", onchange: refresh });
    const zone = h("input", { type: "text", placeholder: "UTC", list: "zones", onchange: refresh });
    const zones = h("datalist", { id: "zones" }, Intl.supportedValuesOf("timeZone").map(value => h("option", { value })));
    const result = h("div", { class: "table", tabindex: 0 });
    const element = h("details", { id: "statement", ontoggle: refresh }, h("summary", {}, "Statement"),
        h("div", { class: "period" },
            h("label", {}, h("span", {}, "From"), from), h("label", {}, h("span", {}, "To"), to),
            h("label", {}, h("span", {}, "Time zone"), zone), zones,
            h("div", {}, FORMATS.map(([format, label, extension]) =>
                h("button", { "aria-label": `Download ${label}`, onclick: () => save(format, extension) }, label)))),
        result);

    /** @param {string} format */
    function address(format) {
        const query = Object.entries({ account: `${selected()?.id}`, from: from.value, to: to.value, tz: zone.value.trim(), format });
        return `api/statement?${new URLSearchParams(query.filter(([, value]) => value))}`;
    }

    /** @param {Error} error */
    const failure = error => h("p", { class: "bad", role: "alert" }, error.message);

    async function refresh() {
        if (!element.open || !selected()) {
            return;
        }
        const asked = address("json");
        const content = await get(asked).then(table, failure);
        if (asked === address("json")) {
            result.replaceChildren(content);
        }
    }

    /** @param {string} format @param {string} extension */
    function save(format, extension) {
        const name = [selected()?.name, from.value, to.value].filter(Boolean).join("_");
        // Excel needs a byte order mark to recognize UTF-8.
        getFile(address(format)).then(
            file => download(`${name}.${extension}`, new Blob([format === "csv" ? "\ufeff" : "", file])),
            error => result.replaceChildren(failure(error)));
    }

    return { element, refresh };
}
