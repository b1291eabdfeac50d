// Whose money a payer's rows are: asking about new payers, and the screen of the remembered ones.
import { count, h, show } from "../dom.js";
import { field, form, hint, input, link, note, page } from "../member/parts.js";
import { fold } from "../member/words.js";
import { accountOptions } from "./accounts.js";
import { call } from "./api.js";

/**
 * @typedef {import("./types.js").DownloadRow} Row
 * @typedef {import("./types.js").Books} Books
 */

const MAX_PAYERS = 50;

/** No account can have one of these names. */
export const NOT_A_DEPOSIT = "(none)";
const ASK = "*";

/** Also the doubt by which a row says that its shares are awaited. */
export const SPLIT = "(split)";
const FORGET = "(forget)";

/** @param {Books} books @param {Record<string, string>} others The labels of the choices that are not accounts.
 * @returns {HTMLSelectElement} */
export const memberMenu = ({ accounts }, others) => h("select", {}, h("option", { value: "" }, "Choose…"),
    accountOptions(accounts), Object.entries(others).map(([value, text]) => h("option", { value }, text)));

export const LEAVE_OUT = { [NOT_A_DEPOSIT]: "Not a deposit: leave it out" };
const ASK_ALWAYS = { [ASK]: "Ask every time" };
const SPLIT_IT = { [SPLIT]: "Several members: split it" };

/** Asks once for each new payer, and for each other row that has no member.
 * @param {Books} books @param {Row[]} rows @param {import("./download.js").Run} run */
export function newPayers(books, rows, run) {
    /** @type {Map<string, Row[]>} */
    const groups = new Map();
    for (const row of rows) {
        const key = row.payerForm ?? row.id;
        groups.set(key, groups.get(key) ?? []).get(key)?.push(row);
    }
    const asked = [...groups.values()].slice(0, MAX_PAYERS).map(group => ({
        group, row: group[0],
        select: memberMenu(books, { ...group[0].payerForm ? ASK_ALWAYS : SPLIT_IT, ...LEAVE_OUT }),
    }));

    // A payer whose rows are left out may bring a deposit next time, and is then asked about again.
    async function save() {
        const answered = asked.filter(({ select }) => select.value);
        if (answered.length === 0) {
            throw new Error("choose a member for each payer.");
        }
        const lasting = answered.filter(({ row, select }) => row.payerForm && select.value !== NOT_A_DEPOSIT);
        await run({
            payers: Object.fromEntries(lasting.map(({ row, select }) => [row.payer, select.value])),
            decisions: answered.filter(each => !lasting.includes(each)).flatMap(({ group, select }) => group.map(
                ({ id, seen = [], amount }) => select.value === SPLIT ? { id, seen: [...seen, SPLIT] } : {
                    id, seen,
                    shares: select.value === NOT_A_DEPOSIT ? [] : [{ account: select.value, amount: amount ?? "" }],
                })),
        });
    }

    return form([
        hint("Each payer is remembered. If several members pay through one, choose \"Ask every time\". For interest or "
            + "a donation, choose the group's own account. Leave out a row that only moves the group's cash into its "
            + "real-world account."),
        asked.map(({ group, row, select }) => field(
            row.payerForm ? row.payer : `${row.payer || "No payer"} (line ${row.line})`, select,
            `${row.cells}${group.length > 1 ? ` (and ${count(group.length - 1, "more row")})` : ""}`)),
        groups.size > asked.length && hint(`${count(groups.size - asked.length, "more payer")} will follow.`),
    ], "Continue", save);
}

/** @param {Books} books */
export async function payersScreen(books) {
    const [search, list, result] = [input({ type: "search" }), h("div"), h("div", { role: "status" })];
    /** @type {Map<string, string | null>} */
    const changes = new Map();
    /** @type {[string, string][]} */
    let known = Object.entries(await call("payers", {}));

    /** @param {[string, string]} entry */
    function render([payer, account]) {
        const select = memberMenu(books, { ...ASK_ALWAYS, [FORGET]: "Forget this payer" });
        select.value = changes.has(payer) ? changes.get(payer) ?? FORGET : account;
        select.addEventListener("change", () => {
            changes.set(payer, [FORGET, ""].includes(select.value) ? null : select.value);
            show(result);
        });
        return field(payer, select, account ? undefined : "Its rows are left out.");
    }

    function draw() {
        const found = known.filter(each => fold(each.join(" ")).includes(fold(search.value.trim())))
            .sort((a, b) => a[1].localeCompare(b[1]));
        list.replaceChildren(found.length === 0 ? hint("No such payer is remembered.") : form([
            found.slice(0, MAX_PAYERS).map(render),
            found.length > MAX_PAYERS && hint(`${found.length - MAX_PAYERS} more. Search to find them.`),
        ], "Save", save));
    }

    async function save() {
        known = Object.entries(await call("payers", { payers: Object.fromEntries(changes) }));
        changes.clear();
        draw();
        show(result, note("good", "Saved."));
    }

    search.addEventListener("input", draw);
    draw();
    return page("Remembered payers", hint("A change applies to the rows that are not deposited yet."),
        field("Search by payer or member", search), list, result, link("#/", "Back to Money in"));
}
