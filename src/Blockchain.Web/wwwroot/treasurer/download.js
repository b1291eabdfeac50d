// Booking a download from the group's real bank. The server checks the whole file again for every step.
import { cents, money, sum } from "../amounts.js";
import { count, h } from "../dom.js";
import { form, hint, note, page } from "../member/parts.js";
import { amount } from "../member/words.js";
import { call } from "./api.js";
import { newPayers, rowList, tally } from "./download-rows.js";
import { acknowledgment, askAboutColumns, sortFindings } from "./findings.js";
import { moneyOut } from "./money-out.js";
import { withProgress } from "./progress.js";
import { questionsOf, sheetForm } from "./sheet.js";

/**
 * @typedef {import("./types.js").DownloadAnswer} DownloadAnswer
 * @typedef {import("./types.js").DownloadReview} DownloadReview
 *
 * @typedef {object} Decisions What the treasurer has said about one file.
 * @property {Set<number>} accepted The held rows to deposit anyway.
 * @property {Map<number, boolean>} settled Whether an outgoing row needs no withdrawal.
 * @property {string} realMoney
 *
 * @typedef {object} Step
 * @property {[string, string][]} [payers] Those to remember, each with its member.
 * @property {(string | null)[][]} [rows] The same for single rows, by their IDs.
 * @property {string | null} [reviewed] The digest to confirm.
 * @property {string | null} [expectTotal]
 * @property {number} [line] The row to return to.
 */

const ROLES = { to: "Payer", amount: "Amount", date: "Date", memo: "Memo", outgoing: "Money out" };
const HELP = "You choose its columns once. The payer, such as an IBAN, stays private. Every member can read the memo, "
    + "which has at most 70 characters.";
const FINAL = "You cannot take a deposit back; only the member or their guardians can.";
const RETRY = "Check the same file again. It shows what is deposited, and no row is deposited twice.";

/** @returns {Decisions} */
const undecided = () => ({ accepted: new Set(), settled: new Map(), realMoney: "" });

/** @param {DownloadReview} review @param {string} status */
const totalOf = ({ rows }, status) =>
    sum(rows.filter(row => row.status === status).map(row => cents(row.deposit?.amount ?? "0")));

/** @param {import("./types.js").Books} books */
export function downloadScreen(books) {
    const [progress, result] = [h("div", { class: "stack" }), h("div", { class: "stack" })];
    let decisions = undecided();
    let version = 0;
    const chooser = sheetForm(ROLES, HELP, () => run({}), isNewFile => {
        version++;
        decisions = isNewFile ? undecided() : { ...decisions, accepted: new Set() };
        result.replaceChildren();
    });

    /** @param {Step} step */
    async function run({ payers = [], rows = [], reviewed = null, expectTotal = null, line }) {
        const own = ++version;

        // A download's keys come from its own bytes, whichever encoding it is read in.
        const body = {
            ...await chooser.request(true), accepted: [...decisions.accepted], expectTotal, reviewed,
            choices: { payers: Object.fromEntries(payers), rows: Object.fromEntries(rows) },
        };

        // Nothing may be pressed on a review that is about to be replaced, and nothing may discard a booking's result.
        [result.inert, chooser.element.inert] = [true, reviewed !== null];
        const answer = await withProgress(progress, call("download", body, reviewed ? RETRY : undefined))
            .finally(() => result.inert = chooser.element.inert = false);
        if (own === version) {
            present(answer, reviewed !== null, line);
        }
    }

    /** @param {DownloadAnswer} answer @param {DownloadReview} review @param {boolean} wasConfirmed
     * @param {number} [line] */
    function describe({ digest, isBooked }, review, wasConfirmed, line) {
        const found = sortFindings(review.findings, review.rows);
        const [ready, booked] = [totalOf(review, "READY"), totalOf(review, "SUCCESS")];
        const out = moneyOut(books, review, cents(review.balances) + ready + booked, decisions);
        const confirm = async () => run({ reviewed: digest, expectTotal: out.expectedTotal() });
        const faulty = review.findings.errors.length;
        return [
            isBooked ? note("good", `Deposited ${amount(money(booked))}.`) : wasConfirmed && note("warn",
                "The books have changed since your review, so this step deposited nothing. Here is how they stand."),
            h("p", {}, tally(review.rows)), found.general, found.remarks,
            faulty > 0 && hint(`Nothing can be deposited until ${count(faulty, "error is", "errors are")} corrected. `
                + "You can cut long memos under Columns, and leave a row out under Change."),
            rowList(books, review.rows, found, decisions, run, line), out.payouts, faulty === 0 && out.comparison,
            digest && form([acknowledgment(review.findings), hint(FINAL)], `Deposit ${amount(money(ready))}`, confirm),
            !digest && !isBooked && faulty === 0 && hint("There is nothing to deposit."),
        ];
    }

    /** @param {DownloadAnswer} answer @param {boolean} wasConfirmed @param {number} [line] The row to return to. */
    function present(answer, wasConfirmed, line) {
        const { sheet, review } = answer;
        const questions = questionsOf(sheet, review?.findings, ROLES);
        const unknown = review?.rows.filter(row => row.status === "NEW_PAYER") ?? [];
        const [title, content] = !review || questions.length > 0
            ? ["What do the columns mean?", askAboutColumns(questions)]
            : unknown.length > 0 ? ["Who paid?", newPayers(books, unknown, run)]
            : [answer.isBooked ? "Result" : "Review", describe(answer, review, wasConfirmed, line)];
        const isDoubtful = review?.findings.warnings.some(each => each.line === 0) ?? false;
        const isGuessed = unknown.length > 0 && sheet.choices.columns.length === 0;
        chooser.offer(sheet, questions.length > 0 || isDoubtful || isGuessed);
        const heading = h("h2", { tabindex: -1 }, title);
        result.replaceChildren(h("div", { class: "stack" }, heading, content));
        (result.querySelector(`[data-line="${line}"]`) ?? heading).focus();
    }

    return page("Book a download", chooser.element, progress, result);
}
