// Importing a sheet of members. Adding one member uses the same review.
import { cents, money, sum } from "../amounts.js";
import { count, h } from "../dom.js";
import { Failure } from "../member/api.js";
import { form, hint, link, note, page } from "../member/parts.js";
import { amount, named } from "../member/words.js";
import { partyOf } from "./accounts.js";
import { call } from "./api.js";
import { acknowledgment, askAboutColumns, paged, sortFindings } from "./findings.js";
import { withProgress } from "./progress.js";
import { questionsOf, sheetForm } from "./sheet.js";

/**
 * @typedef {import("./types.js").MemberRow} Row
 * @typedef {import("./types.js").ImportAnswer} ImportAnswer
 */

const ROLES = {
    "name": "Account name", "full name": "Full name", "display name": "Display name", "balance": "Balance",
    "debt": "Debt", "limit": "Credit limit", "guardians": "Guardians", "allowance": "Allowance",
};
const HELP = "One row for each member, and one for the group itself. Its columns are name and, optionally, display "
    + "name, balance, limit, guardians (such as: 2 ann bob) and allowance (such as: club 300). Dues need an allowance.";
const RETRY = "Press the button again. An account is opened only once.";

/** @type {Record<string, string>} */
const STATUSES = { READY: "New", IMPORTED: "Opened", IMPORTED_BEFORE: "Opened before" };

/** @param {Row} row */
const termsOf = ({ creditLimit, threshold, guardians, collector, allowance }) => [
    cents(creditLimit) > 0n && `Credit limit ${amount(creditLimit)}`,
    threshold > 0 ? `Guardians: ${threshold} of ${guardians.join(", ")}` : "No guardians",
    collector ? `${collector} may collect ${amount(allowance ?? "")}` : "No allowance",
].filter(Boolean).join(" · ");

/** @param {import("./types.js").MemberReview} review @param {ImportAnswer} answer
 * @param {() => Promise<unknown>} confirm */
function describe({ rows, findings }, { digest, isBooked }, confirm) {
    const found = sortFindings(findings, rows);
    const added = rows.filter(row => row.status !== "IMPORTED_BEFORE");
    const total = amount(money(sum(added.map(row => cents(row.balance)))));
    const isDone = !digest && findings.errors.length === 0;

    /** @param {Row} row */
    const render = row => [
        h("div", { class: "line" }, h("span", { class: "what" }, h("b", {}, named(partyOf(row))),
            h("span", { class: "soft" }, termsOf(row)), h("span", { class: "soft" }, STATUSES[row.status])),
        h("b", { class: "sum" }, amount(row.balance))),
        found.beside(row.line),
    ];
    return [
        isDone && [
            note("good", isBooked ? `Opened ${count(added.length, "account")}.` : "Every account here is open already.",
                " Send each member their personal link."),
            link(rows.length === 1 ? `#/member/${rows[0].name}` : "#/members", "Go to the links", true),
        ],
        found.general, found.remarks, paged(rows.toSorted((a, b) => found.rank(a.line) - found.rank(b.line)), render),
        digest && form([
            acknowledgment(findings),
            hint(`The new balances add up to ${total}. An import cannot change these terms later.`),
        ], `Open ${count(added.length, "account")}`, confirm),
    ];
}

/** @param {() => Promise<object>} request The file and its columns.
 * @param {() => HTMLElement} entry The form that gives them.
 * @param {(sheet: import("./types.js").Sheet, needsAnswer: boolean) => void} [offer] Absent for a typed member. */
export function importer(request, entry, offer) {
    const [progress, result] = [h("div", { class: "stack" }), h("div", { class: "stack" })];
    let version = 0;

    /** @param {string | null} reviewed */
    async function run(reviewed) {
        const own = ++version;
        const body = { ...await request(), reviewed };
        const wasOpen = !entry().inert;

        // A form that was changed before the result is known would open a second account.
        entry().inert = reviewed !== null;
        /** @type {ImportAnswer} */
        const answer = await withProgress(progress, call("import", body, reviewed ? RETRY : undefined)).catch(error => {
            entry().inert &&= !(wasOpen && error instanceof Failure);
            throw error;
        });
        entry().inert = false;
        if (own !== version) {
            return;
        }
        const { sheet, review } = answer;
        const questions = [...questionsOf(sheet, ROLES), ...review?.findings.conflicts ?? []];
        offer?.(sheet, questions.length > 0 || Boolean(review?.findings.errors.length));
        for (const error of offer ? [] : review?.findings.errors ?? []) {
            error.line = 0;
        }
        const heading = h("h2", { tabindex: -1 }, answer.isBooked ? "Result" : "Review");
        result.replaceChildren(h("div", { class: "stack" }, heading, !review || questions.length > 0
            ? askAboutColumns(questions) : describe(review, answer, () => run(answer.digest))));
        heading.focus();
    }

    return {
        element: [progress, result],
        check: () => run(null),
        reset() {
            version++;
            result.replaceChildren();
        },
    };
}

export function importScreen() {
    const review = importer(() => chooser.request(), () => chooser.element,
        (sheet, needsAnswer) => chooser.offer(sheet, needsAnswer));
    /** @type {ReturnType<typeof sheetForm>} */
    const chooser = sheetForm(ROLES, HELP, review.check, review.reset);
    return page("Import a sheet", chooser.element, review.element);
}
