// Paying or collecting a CSV list. Each row has its own idempotency key, so repeating a list is always safe.
import { cents, money, sum } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { Failure, OTHER_ACCOUNT, address, get, upload } from "./api.js";
import { columnMenus, questionsOf } from "./columns.js";
import { csvFile } from "./csv-file.js";
import { lowPayersNote } from "./owed.js";
import { actions, field, form, hint, input, link, note, page, section } from "./parts.js";
import { forgetList, watchList } from "./sent-lists.js";
import { amount, named, quoted, reason, sentence, when } from "./words.js";

/** @typedef {import("./types.js").List & import("./columns.js").Sheet} List */

const MAX_ROWS_SHOWN = 500;
const RECORDING = "Each row is tried once, so one that can be paid by now is collected.";
const REPEAT = "Check the same file again to see where it stands. Keep the same columns and any name that you gave the "
    + "list, so that no row is paid twice.";

/** @type {Record<string, string>} */
const STATUSES = {
    Ready: "Ready", Pending: "Waiting", Success: "Paid", PaidBefore: "Paid earlier", Forgiven: "Forgiven", Held: "Held",
};

/** @param {import("./types.js").Row} row */
const isUnfinished = row => row.status === "Ready" || row.status === "Pending";

/** @param {import("./types.js").Row[]} rows */
function table(rows) {
    // Rows that need attention come first, so that the limit never hides them behind paid ones.
    const rank = (/** @type {import("./types.js").Row} */ row) => row.reason ? 0 : row.status === "PaidBefore" ? 2 : 1;
    const shown = rows.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_ROWS_SHOWN);
    return section("Rows", h("ol", { class: "items" }, shown.map(row => h("li", {}, h("div", {},
        h("span", { class: "what" }, h("b", {}, named(row.party)), row.memo && quoted(row.memo),
            h("span", { class: row.reason ? "bad" : "soft" },
                `Line ${row.line}: ${row.reason ? `Not paid: ${reason(row.reason)}` : STATUSES[row.status]}`,
                row.paidMs !== null && `, on ${when(row.paidMs)}`, row.note && ` (${row.note})`)),
        h("b", { class: "sum" }, amount(row.amount)))))),
    rows.length > shown.length && hint(`And ${count(rows.length - shown.length, "more row")}.`));
}

/** @param {List} list */
const owing = list => list.owing.length > 0 && section("Who still owes",
    hint(`${amount(money(sum(list.owing.map(each => cents(each.amount)))))} in all`), h("ul", { class: "items" },
    list.owing.map(({ party, amount: owed, reasons }) => h("li", {}, h("div", {},
        h("span", { class: "what" }, h("b", {}, named(party)), sentence((reasons ?? []).map(reason).join("; "))),
        h("b", { class: "sum" }, amount(owed)))))));

/** @param {"bad" | "warn" | "plain"} tone @param {string} title @param {string[]} lines */
const findings = (tone, title, lines) => lines.length > 0 && note(tone, h("b", {}, title),
    h("ul", { class: "points" }, lines.map(line => h("li", {}, line))));

/** @param {List} list */
function tally(list) {
    const states = list.rows.map(row => row.reason ? "not paid" : STATUSES[row.status].toLowerCase());
    const counts = [...new Set(states)].map(state => `${states.filter(each => each === state).length} ${state}`);
    return `${count(states.length, "row")}: ${counts.join(", ")}.`;
}

/** @param {import("./types.js").Open} open @returns {import("./types.js").Screen} */
export function listsScreen({ account }) {
    const mode = h("select", {},
        h("option", { value: "collect" }, "Collect from members"), h("option", { value: "pay" }, "Pay members"));
    const csv = csvFile("Its columns are from (to collect) or to (to pay), amount, key and, optionally, memo. "
        + "A key, such as ann-2027-01, is paid only once. If your sheet has other columns, you are asked.");
    const similar = input({ type: "checkbox" });
    const byPosition = input({ type: "checkbox" });
    const result = h("div", { class: "stack" });
    const columns = h("div", { class: "stack" });
    /** @type {ReturnType<typeof columnMenus> | undefined} */
    let menus;
    let version = 0;

    /** @param {string} title @param {List} list @param {unknown} next What to do about it. */
    function present(title, list, next) {
        const heading = h("h2", { tabindex: -1 }, list.errors.length > 0 ? "This list cannot be used" : title);
        result.replaceChildren(h("div", { class: "stack" }, heading,
            findings("bad", "Nothing new was paid. Correct this, and check the list again.", list.errors),
            findings("bad", "Answer under Columns above, and check the list again.", questionsOf(list)),
            findings("warn", "Is this what you meant?", list.doubts),
            findings("plain", "Check these",
                [...list.warnings.filter(line => !list.doubts.includes(line)), ...list.remarks]),
            list.rows.length > 0 && [h("p", {}, tally(list)), next, owing(list), table(list.rows)]));
        heading.focus();
    }

    async function check() {
        const [collect, chosen, own] = [mode.value === "collect", /** @type {File} */ (csv.file.files?.[0]), ++version];
        show(result);
        const { content } = await csv.read();
        const query = { collect, allowSimilar: similar.checked, byPosition: byPosition.checked, key: menus?.key() };
        const choices = menus?.parameters() ?? [];
        /** @type {(reviewed?: string) => Promise<List>} */
        const run = reviewed => upload([address("/page/lists", { ...query, reviewed }), ...choices].join("&"), content);
        const list = await run();
        const reminder = hint("The rows that are ready are paid only when you confirm.");

        async function confirm() {
            reminder.remove();
            const sent = watchList(account, chosen.name, list.rows.filter(isUnfinished).map(row => row.key));
            const done = await run(list.unpaid).catch(error => {
                const isLost = error instanceof Failure && error.isUncertain && error.status !== OTHER_ACCOUNT;
                throw isLost ? new Error(`there was no answer. ${REPEAT}`) : error;
            });
            if (done.errors.length === 0 && !done.rows.some(isUnfinished)) {
                forgetList(account, sent);
            }
            const allowances = h("div", { role: "status" });
            present("Result", done,
                [done.rows.some(row => row.status === "Pending") && note("plain", REPEAT), allowances]);

            // Allowances says the same, so a failure here must not look like one of the list.
            const low = collect ? await get("/page/low-payers").catch(() => []) : [];
            show(allowances, low.length > 0 && lowPayersNote(low.length));
        }

        if (own === version) {
            const isUnclear = questionsOf(list).length > 0;
            const isReady = list.rows.some(row => row.status === "Ready");
            const label = isReady ? `${collect ? "Collect" : "Pay"} ${amount(list.unpaid)}` : "Record as unpaid";
            menus ??= columnMenus(list.columns, collect);
            menus.element.open ||= isUnclear || list.remarks.length > 0;
            columns.replaceChildren(menus.element);
            present(isUnclear ? "What do the columns mean?" : "Review", list, list.rows.some(row => row.isSubmitted)
                ? form([isReady ? reminder : hint(RECORDING)], label, confirm)
                : hint(`There is nothing to ${collect ? "collect" : "pay"} now.`));
        }
    }

    const chooser = form([
        field("What do you want to do?", mode),
        csv.element,
        h("label", { class: "check" }, byPosition, "The file has no heading row"),
        columns,
        h("label", { class: "check" }, similar, "Allow keys that resemble earlier ones"),
    ], "Check the list", check);
    chooser.addEventListener("input", event => {
        version++;
        show(result);
        chooser.querySelector("[role=alert]")?.replaceChildren();
        if ([csv.file, csv.encoding, mode, byPosition].includes(event.target)) {
            menus = undefined;
            columns.replaceChildren();
        }
    });
    return {
        element: page("Lists", hint("Collect from or pay many members at once, from a file. Dues need no file."),
            actions(link("#/split", "Split a bill")), chooser, result),
    };
}
