// Booking a download from the group's real bank. The server checks the whole file again for every step.
import { cents, money } from "../amounts.js";
import { count, h } from "../dom.js";
import { day } from "../member/history.js";
import { failure, field, form, hint, input, note, page } from "../member/parts.js";
import { amount } from "../member/words.js";
import { call } from "./api.js";
import { byHand } from "./by-hand.js";
import { rowLists, tally } from "./download-rows.js";
import { acknowledgment, askAboutColumns, points, remarks } from "./findings.js";
import { newPayers } from "./payers.js";
import { withProgress } from "./progress.js";
import { realMoney } from "./real-money.js";
import { questionsOf, sheetForm } from "./sheet.js";

/**
 * @typedef {import("./types.js").DownloadAnswer} DownloadAnswer
 * @typedef {import("./types.js").DownloadReview} DownloadReview
 * @typedef {{ payers?: Record<string, string>, decisions?: import("./types.js").Decision[],
 *     firstDay?: import("./types.js").FirstDay }} Changes What the server is to remember.
 * @typedef {(changes: Changes, row?: string) => Promise<void>} Run `row` is the ID of the row to return to.
 * @typedef {{ reviewed: string, realMoney: string | null, total: string }} Confirmation
 */

const ROLES = { to: "Payer", amount: "Amount", date: "Date", memo: "Memo", outgoing: "Money out" };
const HELP = "You choose its columns once. The payer, such as an IBAN, stays private. Every member can read the first "
    + "70 characters of the memo.";
const FINAL = "You cannot take a deposit back; only the member or their guardians can.";
const RETRY = "Check the same file again. It shows what is deposited, and no row is deposited twice.";
const OUTDATED = "Something was decided since this review, here or elsewhere. Check whether your answer is in it.";
const CHANGED = "The books have changed since your review, so the booking has stopped. Here is how they stand.";

/** @param {import("./types.js").FirstDay} firstDay @param {Run} run */
function firstDayForm({ imported, day: first }, run) {
    const date = input({ type: "date", class: "short", required: true, value: first, max: imported });
    return h("details", {}, h("summary", {}, `Rows from before ${day(first)} are in the opening balances`),
        form([field("First day of the books", date, `The balances were imported on ${day(imported)}. If they were `
            + "older, give the first day whose money they do not include.")],
        "Use this day", () => run({ firstDay: { imported, day: date.value } })));
}

/** @param {import("./types.js").Books} books */
export function downloadScreen(books) {
    const [progress, result] = [h("div", { class: "stack" }), h("div", { class: "stack" })];
    const real = realMoney();
    let [version, revision] = [0, 0];
    const chooser = sheetForm(ROLES, HELP, () => run({}), isNewFile => {
        version++;
        result.replaceChildren();
        if (isNewFile) {
            real.reset();
        }
    });

    /** @param {Changes} changes @param {string} [row] @param {Confirmation} [confirmed] */
    async function run(changes, row, confirmed) {
        const own = ++version;

        // A download's keys come from its own bytes, whichever encoding it is read in.
        const body = { ...await chooser.request(true), changes: { ...changes, revision }, ...confirmed };

        // Nothing may be pressed on a review that is about to be replaced, and nothing may discard a booking's result.
        [result.inert, chooser.element.inert] = [true, confirmed !== undefined];
        const answer = await withProgress(progress, call("download", body, confirmed && RETRY))
            .finally(() => result.inert = chooser.element.inert = false);
        if (own === version) {
            present(answer, row, confirmed);
        }
    }

    /** @param {Changes} changes @param {string} row */
    const recheck = (changes, row) => run(changes, row).catch(error => result.replaceChildren(failure(error)));

    /** A withdrawal is made on the account page, in another tab. @type {import("./download-rows.js").OnLeave} */
    function checkOnReturn(claim, row) {
        const claimed = recheck({ decisions: [claim] }, row);
        globalThis.onfocus = async () => {
            await claimed;
            if (result.isConnected && !result.inert && result.querySelector(`[data-payout="${CSS.escape(row)}"]`)) {
                recheck({}, row);
            }
        };
    }

    /** @param {DownloadAnswer} answer @param {DownloadReview} review @param {string} [row]
     * @param {Confirmation} [confirmed] */
    function describe({ digest, isBooked }, review, row, confirmed) {
        const { rows, totals, firstDay } = review;
        const total = amount(money(cents(totals.ready)));
        const open = rows.filter(each => each.status === "QUESTION").length;
        return [
            confirmed && (isBooked ? note("good", `Deposited ${confirmed.total}.`) : note("warn", CHANGED)),
            h("p", {}, tally(rows)), points("warn", "Is this what you meant?", review.warnings),
            points("plain", "Still open from other downloads", review.due), firstDay && firstDayForm(firstDay, run),
            review.byHand.length > 0 && h("details", {},
                h("summary", {}, `${count(review.byHand.length, "deposit")} entered by hand, without a row here`),
                h("div", { class: "stack" }, byHand(review.byHand, rows, run))),
            remarks(review.notes), rowLists(books, rows, run, checkOnReturn, row),
            open > 0 ? hint(`Decide on ${count(open, "row")} above, and you can deposit the others.`) : [
                real.section(totals),
                digest ? form([acknowledgment(review), hint(FINAL)], `Deposit ${total}`,
                    async () => run({}, undefined, { reviewed: digest, realMoney: real.read(), total }))
                    : !isBooked && hint("There is nothing to deposit."),
            ],
        ];
    }

    /** @param {DownloadAnswer} answer @param {string} [row] @param {Confirmation} [confirmed] */
    function present(answer, row, confirmed) {
        const { sheet, review } = answer;
        const unmatched = review?.byHand.filter(each => !each.isAnswered) ?? [];
        const unknown = review?.rows.filter(each => each.status === "NEW_PAYER") ?? [];
        const [title, content] = !review ? ["What do the columns mean?", askAboutColumns(questionsOf(sheet, ROLES))]
            : answer.isBooked ? ["Result", describe(answer, review, row, confirmed)]
            : unmatched.length > 0 ? ["Which rows are booked already?", byHand(unmatched, review.rows, run)]
            : unknown.length > 0 ? ["Who paid?", newPayers(books, unknown, run)]
            : ["Review", describe(answer, review, row, confirmed)];
        chooser.offer(sheet, !review || (unknown.length > 0 && sheet.choices.columns.length === 0));
        revision = review?.revision ?? revision;
        const heading = h("h2", { tabindex: -1 }, title);
        result.replaceChildren(h("div", { class: "stack" }, heading,
            answer.isOutdated && note("warn", OUTDATED), content));

        // After an answer, the next question comes first.
        const next = row && review?.rows.find(each => each.status === "QUESTION")?.id || row;
        (result.querySelector(`[data-row="${CSS.escape(next ?? "")}"]`) ?? heading).focus();
    }

    return page("Book a download", chooser.element, progress, result);
}
