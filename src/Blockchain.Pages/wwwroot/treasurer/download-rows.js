// The rows of a download, with their questions, and choosing whose money a row is.
import { cents, money, normalizeAmount, sum } from "../amounts.js";
import { count, h } from "../dom.js";
import { action, actions, field, form, input, note, section } from "../member/parts.js";
import { amount, quoted, verbatim } from "../member/words.js";
import { namer } from "./accounts.js";
import { capital, paged } from "./findings.js";
import { LEAVE_OUT, NOT_A_DEPOSIT, SPLIT, memberMenu } from "./payers.js";

/**
 * @typedef {import("./types.js").DownloadRow} Row
 * @typedef {import("./types.js").Books} Books
 * @typedef {import("./download.js").Run} Run
 * @typedef {(claim: import("./types.js").Decision, row: string) => void} OnLeave A link opens the account page.
 */

/** Up to this position, a list is opened as far as the row that the treasurer has just changed. */
const MAX_REOPENED = 1000;

/** In the order in which the rows are shown. @type {Record<string, string>} */
const STATUSES = {
    QUESTION: "to decide", GIVE_BACK: "to give back", WITHDRAW: "to withdraw", READY: "ready", SUCCESS: "deposited",
    LEFT_OUT: "left out", DEPOSITED_BEFORE: "deposited before", WITHDRAWN: "withdrawn",
};
const ORDER = Object.keys(STATUSES);

/** @param {Row} row */
const isOutgoing = row => row.amount?.startsWith("-") ?? false;

/** @param {Row[]} rows */
export function tally(rows) {
    const counts = Object.entries(STATUSES)
        .map(([status, text]) => ({ text, number: rows.filter(row => row.status === status).length }))
        .filter(({ number }) => number > 0).map(({ text, number }) => `${number} ${text}`);
    return rows.length === 0 ? "The file has no rows." : `${count(rows.length, "row")}: ${counts.join(", ")}.`;
}

/** @param {Books} books @param {Row} row @param {Run} run */
function sharesForm(books, { id, line, payer, amount: whole, ties, seen }, run, isSplit = false) {
    const total = cents(whole ?? "0");
    const [list, always] = [h("div", { class: "stack" }), input({ type: "checkbox" })];
    const lasting = payer && h("label", { class: "check" }, always, "Also for this payer's future rows");
    /** @type {{ select: HTMLSelectElement, size: HTMLInputElement }[]} */
    const parts = [];

    function addPart() {
        parts.push({ select: memberMenu(books, LEAVE_OUT), size: input({ inputmode: "decimal", class: "short" }) });
        list.replaceChildren(...parts.flatMap(({ select, size }, at) => parts.length === 1
            ? [field(`Member for line ${line}`, select), lasting]
            : [field(`Member ${at + 1} of line ${line}`, select), field(`Amount ${at + 1} of line ${line}`, size)]));
    }

    async function save() {
        const chosen = parts.filter(({ select, size }) => select.value || size.value.trim());
        const sizes = parts.length === 1 ? [money(total)] : chosen.map(({ size }) => normalizeAmount(size.value));
        if (chosen.length === 0 || chosen.some(({ select }) => !select.value)) {
            throw new Error("choose a member.");
        }
        const areAmounts = sizes.every(each => /^\d+(\.\d\d?)?$/.test(each) && cents(each) > 0n);
        if (!areAmounts || sum(sizes.map(cents)) !== total) {
            throw new Error(`give each member an amount, so that they add up to ${amount(money(total))}.`);
        }
        const shares = chosen.map(({ select }, at) =>
            ({ account: select.value === NOT_A_DEPOSIT ? "" : select.value, amount: sizes[at] }));
        const [{ account }] = shares;
        await run({
            decisions: [{ id, ties, seen, shares: shares.some(each => each.account) ? shares : [] }],
            payers: parts.length === 1 && always.checked && account ? { [payer]: account } : {},
        }, id);
    }

    addPart();
    if (isSplit) {
        addPart();
    }
    return form([list], "Save", save, h("button", { type: "button", onclick: addPart },
        isSplit ? "Add a share" : "Split it"));
}

/** What it offers is made when it is opened, because a menu of all members for every row would be slow.
 * @param {Row} row @param {() => unknown[]} make */
function changer({ line }, make) {
    const details = h("details", {}, h("summary", { "aria-label": `Change line ${line}` }, "Change"));
    details.addEventListener("toggle", () => details.append(h("div", { class: "stack" }, make())), { once: true });
    return details;
}

/** @param {Books} books @param {Row} row @param {OnLeave} onLeave */
function withdrawLink({ site }, { id, line, payout }, onLeave) {
    const path = payout && `#/payout/${payout.key}/${encodeURIComponent(payout.memo)}`;
    return path && (site ? actions(h("a", {
        class: "button", href: new URL(path, site).href, target: "_blank", rel: "noreferrer", "data-payout": id,
        onclick: () => onLeave(payout.claim, id), "aria-label": `Withdraw line ${line}`,
    }, "Withdraw")) : h("p", { class: "soft" }, "Withdraw it with the key ", verbatim(payout.key), "."));
}

/**
 * @param {Books} books @param {Row[]} rows @param {Run} run @param {OnLeave} onLeave
 * @param {string} [changed] The ID of a row that must be on its list's first page.
 */
export function rowLists(books, rows, run, onLeave, changed) {
    const nameOf = namer(books.accounts);

    /** @param {Row} row */
    function render(row) {
        const { status, shares = [] } = row;
        const isOpen = status === "QUESTION" || status === "GIVE_BACK";
        const answers = () =>
            row.answers?.map(({ label, decisions }) => action(label, () => run({ decisions }, row.id)));
        const hasShares = !isOutgoing(row) && row.amount !== null && row.date !== null;
        const isSplit = status === "QUESTION" && !row.shares && !row.ties && row.seen?.includes(SPLIT);
        const more = () => [status !== "QUESTION" && answers(), hasShares && sharesForm(books, row, run)];
        return [
            h("div", { class: "line", tabindex: -1, "data-row": row.id, "data-line": row.line },
                h("span", { class: "what" },
                    shares.map(share => h("b", {}, share.account ? nameOf(share.account) : "Left out",
                        shares.length > 1 && `: ${amount(share.amount)}`)),
                    quoted(row.cells),
                    h("span", { class: isOpen ? "warn" : "soft" }, `Line ${row.line}: ${STATUSES[status]}`)),
                row.amount !== null && h("b", { class: "sum" }, amount(row.amount))),
            row.text && (isOpen ? note("warn", capital(row.text)) : h("p", { class: "soft" }, capital(row.text))),
            isSplit && sharesForm(books, row, run, true), status === "QUESTION" && answers(),
            withdrawLink(books, row, onLeave),
            !isSplit && (hasShares || (status !== "QUESTION" && row.answers)) && changer(row, more),
        ];
    }

    /** @param {string} title @param {(row: Row) => boolean} belongs */
    function list(title, belongs) {
        const own = rows.filter(belongs).sort((a, b) => ORDER.indexOf(a.status) - ORDER.indexOf(b.status));
        const at = own.findIndex(row => row.id === changed);
        return own.length > 0 && section(title, paged(own, render, at < MAX_REOPENED ? at + 1 : 0));
    }

    return [
        list("To decide", row => row.status === "QUESTION"),
        list("Money in", row => row.status !== "QUESTION" && !isOutgoing(row)),
        list("Money out", row => row.status !== "QUESTION" && isOutgoing(row)),
    ];
}
