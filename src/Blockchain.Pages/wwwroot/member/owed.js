// Unpaid collections: the collector's screen, and the payer's notices.
import { cents, money, sum } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { get, post, send } from "./api.js";
import { loader, onNewBlocks } from "./ledger-watch.js";
import { action, actions, form, hint, link, note, page, section } from "./parts.js";
import { amount, caveat, quoted, reason, sentence } from "./words.js";

/** @typedef {import("./types.js").OwedRow} OwedRow */

const MAX_ROWS_SHOWN = 500;
const CLAIM = "That is the collector's claim, not a debt in the ledger. It may be collected later, or be settled "
    + "already, so ask the collector before you pay it yourself.";

/** @param {{ amount: string }[]} rows */
const total = rows => amount(money(sum(rows.map(row => cents(row.amount)))));

const dismiss = () => action("Dismiss", () => send("/owed/notices", { method: "DELETE" }));

/** For the collector. @param {number} payers @param {...unknown} controls */
export const lowPayersNote = (payers, ...controls) => note("warn", h("div", { class: "stack" },
    h("p", {}, `${count(payers, "allowance")} would not cover your last collection again. Ask for a renewal before `
        + "you next collect."),
    actions(link("#/allowances", "See whose"), controls)));

/** @param {string} collector An account name. */
export const renewLink = collector => h("a", {
    class: "button", href: `#/allowances/${encodeURIComponent(collector)}`, "aria-label": `Renew for ${collector}`,
}, "Renew");

/** @param {import("./types.js").OwedNotices | null} owed */
export const owedNotices = owed => owed && [
    owed.owedCount > 0 && note("plain", `You have ${count(owed.owedCount, "unpaid collection")}. `,
        h("a", { href: "#/owed" }, "See who owes")),
    owed.lowPayerCount > 0 && lowPayersNote(owed.lowPayerCount, dismiss()),
    owed.claimCount + owed.lowAllowances.length > 0 && note("plain", h("div", { class: "stack" },
        owed.claims.map(claim => h("p", {}, `${claim.collector} could not collect ${amount(claim.amount)}`,
            claim.memo && [" (", quoted(claim.memo), ")"], `: ${reason(claim.reason)}.`,
            claim.sent && ` You have sent ${amount(claim.sent)} since.`,
            claim.sentIn !== null && ` It is held for ${claim.collector} to decide.`)),
        owed.claimCount > owed.claims.length && h("a", { href: "#/owed" }, `See all ${owed.claimCount}`),
        owed.claimCount > 0 && hint(CLAIM),
        owed.lowAllowances.map(low => [
            h("p", {}, `Your allowance for ${low.collector} is running low: ${amount(low.remaining)} is left, and the `
                + `last collection was ${amount(low.last)}.`),
            renewLink(low.collector),
        ]),
        actions(link("#/allowances", "Change an allowance"), dismiss()))),
];

/** @param {OwedRow[]} rows @param {"payer" | "collector"} side @param {(row: OwedRow) => unknown} [controls] */
const rowList = (rows, side, controls) => [
    h("ol", { class: "items" }, rows.slice(0, MAX_ROWS_SHOWN).map(row => h("li", { "data-key": row.key }, h("div", {},
        h("div", { class: "what" }, h("b", {}, row[side]), quoted(row.memo || row.key),
            h("span", { class: "soft" }, sentence(reason(row.reason))),
            row.sent && h("span", {}, `${amount(row.sent)} was sent since`, row.sentIn === null ? "."
                : [", up to ", h("a", { href: `#/entry/${row.sentIn}` }, "this payment"), ", so it is held."]),
            controls?.(row)),
        h("b", { class: "sum" }, amount(row.amount)))))),
    rows.length > MAX_ROWS_SHOWN && hint(`And ${rows.length - MAX_ROWS_SHOWN} more.`),
];

/** @param {import("./types.js").Open} open @returns {Promise<import("./types.js").Screen>} */
export async function owedScreen(open) {
    const [outcome, content] = [h("div", { role: "status" }), h("div", { class: "stack" })];
    const load = loader(() => get("/owed"), draw);

    /** @param {string} [row] */
    async function collect(row) {
        /** @type {{ status: string, transfers: import("./types.js").Payment[] }} */
        const { status, transfers } = await post("/owed/collect", { row, strict: !row });
        const paid = transfers.filter(each => each.status === "SUCCESS");
        const result = paid.length > 0 ? `Collected ${total(paid)}.` : "Nothing could be collected.";
        await report(status === "PENDING" ? "Sent. Each row leaves this list when the bank has collected it." : result);
    }

    /** @param {OwedRow} row */
    async function forgive(row) {
        await post("/owed/forgive", { row: row.key });
        await report(`${amount(row.amount)} will not be collected from ${row.payer}. Save a new backup to keep that.`);
    }

    /** @param {OwedRow} row */
    const controls = row => h("details", {}, h("summary", {}, "Decide"),
        row.sent && hint("If a part was paid, choose \"It was paid\", and collect the rest in a list."),
        actions(action(row.sent ? "It was paid" : "Forgive it", () => forgive(row)),
            row.sent && action("Collect it anyway", () => collect(row.key))));

    /** @param {string} result */
    async function report(result) {
        await load();
        show(outcome, note("plain", result));
    }

    /** @param {{ owed: OwedRow[], claims: OwedRow[], localCopy?: boolean, incomplete?: boolean }} answer */
    function draw({ owed, claims, ...copy }) {
        const due = owed.filter(row => !row.sent);
        show(content, copy.localCopy && note("plain", caveat(copy)),
            section("Owed to you", owed.length === 0 ? hint("Nothing.") : rowList(owed, "payer", controls)),
            due.length > 0 && form([hint("A row is left out if its payer has sent you money since.")],
                `Collect up to ${total(due)}`, () => collect()),
            claims.length > 0 && section("Not collected from you", rowList(claims, "collector"), hint(CLAIM)));
    }

    await load();
    return { element: page("Unpaid collections", outcome, content), update: onNewBlocks(open.verified, load) };
}
