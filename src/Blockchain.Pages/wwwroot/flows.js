// Who paid whom, in total.
import { cents, money } from "./amounts.js";
import { disc, h, tint, who } from "./dom.js";
import { owner } from "./entries.js";

/**
 * @typedef {import("./ledger.js").Account} Account
 * @typedef {Map<string, { from: Account, to: Account, total: bigint }>} Totals
 */

/** A larger matrix is too wide and mostly empty, so its totals are listed instead. */
const MAX_MATRIX_ACCOUNTS = 5;

/**
 * @param {import("./operations.js").Block[]} blocks
 * @param {Map<number, Account>} accounts
 */
export function flowsTable(blocks, accounts) {
    /** @type {Totals} */
    const totals = new Map();
    for (const block of blocks.filter(one => one.status === "SUCCESS")) {
        const [from, to, key] = [accounts.get(block.from), accounts.get(block.to), `${block.from} ${block.to}`];
        if (from && to) {
            totals.set(key, { from, to, total: (totals.get(key)?.total ?? 0n) + cents(block.amount) });
        }
    }
    return h("table", { class: "flows" }, h("caption", {}, "Who paid whom"),
        accounts.size > MAX_MATRIX_ACCOUNTS ? drawList(totals) : drawMatrix(totals, [...accounts.values()]));
}

/** @param {Totals} totals */
const drawList = totals => [
    h("thead", {}, h("tr", {}, ["From", "To", "Total"].map((head, i) =>
        h("th", { scope: "col", class: i > 1 && "right" }, head)))),
    h("tbody", {}, [...totals.values()].sort((a, b) => Number(b.total - a.total)).map(({ from, to, total }) =>
        h("tr", {}, h("td", {}, owner(from)), h("td", {}, owner(to)), h("td", { class: "right" }, money(total))))),
];

/** @param {Totals} totals @param {Account[]} all */
function drawMatrix(totals, all) {
    const cell = (/** @type {Account} */ from, /** @type {Account} */ to) => {
        const paid = totals.get(`${from.id} ${to.id}`);
        return h("td", { class: `right ${tint(from.id)}` }, from === to ? "" : paid ? money(paid.total) : "–");
    };
    return [
        h("thead", {}, h("tr", {}, h("th", { scope: "col" }, "from"),
            all.map(one => h("th", { scope: "col", class: "right", "aria-label": one.name }, disc(one.id, "small"))))),
        h("tbody", {}, all.map(from =>
            h("tr", {}, h("th", { scope: "row" }, who(from.id, from.name)), all.map(to => cell(from, to))))),
    ];
}
