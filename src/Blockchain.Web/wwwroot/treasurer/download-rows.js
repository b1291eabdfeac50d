// The incoming rows of a download, and choosing their members.
import { count, h } from "../dom.js";
import { day } from "../member/history.js";
import { action, field, form, hint, input, section } from "../member/parts.js";
import { amount, quoted } from "../member/words.js";
import { accountOptions, namer } from "./accounts.js";
import { paged } from "./findings.js";

/**
 * @typedef {import("./types.js").DownloadRow} Row
 * @typedef {import("./types.js").Books} Books
 * @typedef {import("./download.js").Decisions} Decisions
 * @typedef {(step: import("./download.js").Step) => Promise<void>} Run
 */

const MAX_PAYERS = 50;

/** Up to this position, the list is opened as far as the row that the treasurer has just changed. */
const MAX_REOPENED = 1000;

/** No account can have this name. */
const NOT_A_DEPOSIT = "(none)";

/** In the order in which rows without findings are shown. @type {Record<string, string>} */
const STATUSES = {
    INVALID: "with an error", DECLINED: "left out", READY: "ready", SUCCESS: "deposited", HELD: "skipped",
    TOTAL: "read as a total", DEPOSITED_BEFORE: "deposited before",
};

/** @param {Books} books @returns {HTMLSelectElement} */
const memberMenu = ({ accounts }) => h("select", {}, h("option", { value: "" }, "Choose…"), accountOptions(accounts),
    h("option", { value: NOT_A_DEPOSIT }, "Not a deposit: leave it out"));

/** @param {HTMLSelectElement} select */
const chosenIn = select => select.value === NOT_A_DEPOSIT ? "" : select.value;

/** @param {Row[]} rows */
export function tally(rows) {
    const counts = Object.entries(STATUSES)
        .map(([status, text]) => ({ text, number: rows.filter(row => row.status === status).length }))
        .filter(({ number }) => number > 0).map(({ text, number }) => `${number} ${text}`);
    return rows.length === 0 ? "No money came in." : `${count(rows.length, "row")}: ${counts.join(", ")}.`;
}

/** Asks once for each payer, and for each row that has none.
 * @param {Books} books @param {Row[]} rows @param {Run} run */
export function newPayers(books, rows, run) {
    /** @type {Map<string | number, Row[]>} */
    const groups = new Map();
    for (const row of rows) {
        const group = groups.get(row.payer || row.line) ?? [];
        group.push(row);
        groups.set(row.payer || row.line, group);
    }
    const asked = [...groups.values()].slice(0, MAX_PAYERS)
        .map(group => ({ group, row: group[0], size: group.length, select: memberMenu(books) }));

    // A payer whose rows are left out may bring a deposit next time, and is then asked about again.
    async function save() {
        const answered = asked.filter(({ select }) => select.value);
        if (answered.length === 0) {
            throw new Error("choose a member for each payer.");
        }
        const lasting = answered.filter(({ row, select }) => row.payer && chosenIn(select));
        await run({
            payers: lasting.map(({ row, select }) => [row.payer, chosenIn(select)]),
            rows: answered.filter(each => !lasting.includes(each))
                .flatMap(({ group, select }) => group.map(row => [row.id, chosenIn(select)])),
        });
    }

    return form([
        hint("Each payer is remembered. For interest or a donation, choose the group's own account. Leave out a row "
            + "that only moves the group's cash into its real-world account."),
        asked.map(({ row, size, select }) => field(row.payer || `No payer (line ${row.line})`, select,
            `${row.cells}${size > 1 ? ` (and ${count(size - 1, "more row")})` : ""}`)),
        groups.size > asked.length && hint(`${count(groups.size - asked.length, "more payer")} will follow.`),
    ], "Continue", save);
}

/** Its form is made when it is opened, because a menu of all members for every row would be slow.
 * @param {Books} books @param {Row} row @param {Row[]} rows @param {Decisions} decisions @param {Run} run */
function changer(books, { line, id, payer }, rows, decisions, run) {
    const details = h("details", {}, h("summary", { "aria-label": `Change the member of line ${line}` }, "Change"));
    details.addEventListener("toggle", () => {
        const [select, always] = [memberMenu(books), input({ type: "checkbox" })];
        select.required = true;

        async function change() {
            decisions.accepted.clear();
            const account = chosenIn(select);
            const changed = rows.filter(row => row.id && (always.checked ? row.payer === payer : row.id === id));
            await run({
                payers: always.checked ? [[payer, account]] : [], rows: changed.map(row => [row.id, account]), line,
            });
        }

        details.append(form([field(`Member for line ${line}`, select),
            payer && h("label", { class: "check" }, always, "Also for this payer's other and future rows")],
        "Use this member", change));
    }, { once: true });
    return details;
}

/** @param {Row} row @param {Decisions} decisions @param {Run} run */
function acceptButton({ line }, { accepted }, run) {
    const isAccepted = accepted.has(line);
    return action(isAccepted ? "Skip it after all" : "It is a further payment: include it", () => {
        accepted[isAccepted ? "delete" : "add"](line);
        return run({ line });
    });
}

/**
 * @param {Books} books @param {Row[]} rows @param {ReturnType<typeof import("./findings.js").sortFindings>} found
 * @param {Decisions} decisions @param {Run} run @param {number} [line] One that must be on the first page.
 */
export function rowList(books, rows, found, decisions, run, line) {
    const [nameOf, order] = [namer(books.accounts), Object.keys(STATUSES)];
    const sorted = rows.map(row => ({ row, rank: found.rank(row.line) * order.length + order.indexOf(row.status) }))
        .sort((a, b) => a.rank - b.rank).map(each => each.row);

    /** @param {Row} row */
    function render(row) {
        const { deposit, payer } = row;
        const origin = deposit && [deposit.date && day(deposit.date), payer && [", from ", quoted(payer)]];
        const state = `Line ${row.line}: ${STATUSES[row.status]}`;
        return [
            h("div", { class: "line", tabindex: -1, "data-line": row.line },
                h("span", { class: "what" }, deposit ? h("b", {}, nameOf(deposit.name)) : quoted(row.cells ?? ""),
                    deposit?.memo && quoted(deposit.memo),
                    h("span", { class: "soft" }, origin),
                    h("span", { class: ["HELD", "INVALID", "DECLINED"].includes(row.status) ? "warn" : "soft" }, state)),
                deposit && h("b", { class: "sum" }, amount(deposit.amount))),
            found.beside(row.line), row.canAccept && acceptButton(row, decisions, run),
            row.id && changer(books, row, rows, decisions, run),
        ];
    }

    const at = sorted.findIndex(row => row.line === line);
    return rows.length > 0 && section("Money in",
        rows.some(row => row.status === "HELD")
            && hint("A skipped row is not deposited. That is right if an earlier download or deposit already has it."),
        paged(sorted, render, at < MAX_REOPENED ? at + 1 : 0));
}
