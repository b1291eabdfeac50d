// Tying the deposits that were entered by hand to the rows of a download.
import { cents } from "../amounts.js";
import { count, h } from "../dom.js";
import { day } from "../member/history.js";
import { action, field, form, hint } from "../member/parts.js";
import { amount } from "../member/words.js";

/**
 * @typedef {import("./types.js").DownloadRow} Row
 * @typedef {import("./types.js").HandDeposit} HandDeposit
 */

const MAX_DEPOSITS = 50;
const MAX_ROWS = 300;
const MAX_LABEL = 120;

/** A pending row may come again with another date. @param {Row} row */
const mayBeTied = row => !row.amount?.startsWith("-") && !row.isFiltered;

/** Offers the rows of the same amount first, and the nearest dates. @param {HandDeposit} deposit @param {Row[]} rows */
function rowMenu({ share, date, proposal, isAnswered }, rows) {
    const nearest = rows.map(row => ({
        row,
        isOther: row.id !== proposal && (row.amount === null || cents(row.amount) !== cents(share.amount)),
        distance: row.id === proposal ? -1 : Math.abs(Date.parse(row.date ?? date) - Date.parse(date)),
    })).sort((a, b) => Number(a.isOther) - Number(b.isOther) || a.distance - b.distance).slice(0, MAX_ROWS);
    /** @type {HTMLSelectElement} */
    const select = h("select", {}, h("option", { value: "" }, "Choose…"),
        h("option", { value: "elsewhere" }, "Its row is not in this download"),
        h("option", { value: "rowless" }, "It has no row, because it was cash or a correction"),
        nearest.map(({ row }) => h("option", { value: row.id }, row.amount && `${amount(row.amount)}, `,
            row.date && `${day(row.date)}, `, `line ${row.line}: ${row.cells.slice(0, MAX_LABEL)}`)));
    select.value = isAnswered ? "" : proposal ?? "";
    return select;
}

/** @param {HandDeposit[]} deposits @param {Row[]} rows @param {import("./download.js").Run} run */
export function byHand(deposits, rows, run) {
    const offered = rows.filter(mayBeTied);
    const asked = deposits.slice(0, MAX_DEPOSITS).map(deposit => ({ deposit, select: rowMenu(deposit, offered) }));
    const idsFor = (/** @type {string} */ value) =>
        asked.filter(({ select }) => select.value === value).map(({ deposit }) => deposit.id);

    /** @param {HandDeposit[]} others Those that are not in this download, unless a menu says otherwise. */
    async function save(others) {
        const answered = asked.filter(({ select }) => select.value);
        const decisions = [
            ...offered.filter(row => idsFor(row.id).length > 0)
                .map(row => ({ id: row.id, ties: [...row.ties ?? [], ...idsFor(row.id)], seen: row.seen })),
            ...answered.flatMap(({ deposit, select }) => select.value === "rowless" ? [deposit.rowless]
                : select.value === "elsewhere" ? [deposit.elsewhere, { id: deposit.rowless.id }] : []),
            ...others.filter(each => !answered.some(({ deposit }) => deposit === each)).map(each => each.elsewhere),
        ];
        if (decisions.length === 0) {
            throw new Error("choose an answer for each deposit.");
        }
        await run({ decisions });
    }

    return [
        form([
            hint("These deposits were entered by hand. Choose the row of each, even if its amount or date differs, so "
                + "that the row is not deposited again. Several can have one row."),
            asked.map(({ deposit: { share, date, memo }, select }) =>
                field(`${amount(share.amount)} for ${share.account}, ${day(date)}`, select, memo || undefined)),
        ], "Continue", () => save([])),
        deposits.length > asked.length && [
            hint(`${count(deposits.length - asked.length, "more deposit")} will follow.`),
            action("None of the others is in this download", () => save(deposits)),
        ],
    ];
}
