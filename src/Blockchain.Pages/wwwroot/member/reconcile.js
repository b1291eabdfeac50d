// Comparing the total of all balances with the group's real money.
import { cents } from "../amounts.js";
import { h, show } from "../dom.js";
import { get } from "./api.js";
import { gapNote } from "./copy-gap.js";
import { day } from "./history.js";
import { amountIn, facts, field, form, hint, input, link, note, page, section } from "./parts.js";
import { readInZone } from "./period.js";
import { screenState } from "./screen-state.js";
import { amount, kind, quoted, verbatim } from "./words.js";

/**
 * @typedef {{ block: number, date: string, operation: string, name: string, amount: string, memo: string,
 *     matches: boolean }} CashEntry
 * @typedef {{ equal: boolean, total: string, amount: string, difference: string, opening: string, lastBlock: number,
 *     entries: CashEntry[] }} Reconciliation
 * @typedef {{ gap: import("./copy-gap.js").Gap, result: null } | { gap: null, result: Reconciliation }} Answer
 */

const MAX_ROWS_SHOWN = 500;
const IN_TRANSIT = "Allow for money in transit. From the real money, subtract withdrawals that are not paid out yet, "
    + "and money that has arrived but is not booked. Add deposits that are booked but have not arrived.";

/** @param {CashEntry} entry */
const row = entry => h("li", {}, h("div", {},
    h("span", { class: "what" }, h("b", {}, `${kind(entry.operation)}: `, verbatim(entry.name)),
        entry.memo && quoted(entry.memo),
        h("span", { class: "soft" }, `${day(entry.date)}, ledger record ${entry.block}`),
        entry.matches && h("span", { class: "bad" }, "Exactly the difference")),
    h("span", { class: "amounts" }, h("b", { class: "sum" }, amount(entry.amount)))));

/** @param {CashEntry[]} entries @param {string} size */
const suspects = (entries, size) => entries.length === 0
    ? hint("There are no deposits, corrections or withdrawals.")
    : section("Deposits, corrections and withdrawals",
        h("p", {}, entries.some(entry => entry.matches)
            ? `Each marked entry is exactly ${size}. Is such an entry wrong, repeated or still missing?`
            : `No entry is exactly ${size}. These are the latest.`),
        h("ol", { class: "items" }, entries.toReversed().slice(0, MAX_ROWS_SHOWN).map(row)),
        entries.length > MAX_ROWS_SHOWN && hint(`And ${entries.length - MAX_ROWS_SHOWN} more of exactly ${size}.`));

/** @param {Reconciliation} result */
function verdict({ equal, total, amount: real, difference, opening, lastBlock, entries }) {
    const size = amount(difference.replace("-", ""));
    const extent = hint(`This covers ${(lastBlock + 1).toLocaleString()} records of the ledger.`);
    if (equal) {
        return [note("good", `Equal: the balances add up to ${amount(total)}.`), extent,
            hint("A total cannot reveal a deposit to the wrong member, or two errors that cancel.")];
    }
    return [
        note("bad", `Different: the ledger has ${size} ${cents(difference) > 0n ? "more" : "less"} than the real `
            + `${amount(real)}.`),
        facts([["Total of all balances", amount(total)], ["Of that, opening balances", amount(opening)]]),
        extent, hint(IN_TRANSIT), suspects(entries, size),
    ];
}

/** @returns {import("./types.js").Screen} */
export function reconcileScreen() {
    const { saved, save } = screenState("reconcile", { typed: "" });

    // Not a number pad, which has no minus sign on some phones.
    const real = input({ required: true, class: "short", value: saved.typed });
    const outcome = h("div", { class: "stack", role: "status" });

    async function submit() {
        const typed = real.value;
        save({ typed });
        show(outcome);
        /** @type {Answer} */
        const { gap, result } = await readInZone(get, "/page/reconcile", { amount: amountIn(real) });
        if (real.value === typed) {
            show(outcome, gap ? gapNote("Nothing can be compared now.", gap) : verdict(result));
        }
    }

    real.addEventListener("input", () => show(outcome));
    return {
        element: page("Reconcile", hint("The balances of all accounts should add up to the group's real money."),
            form([field("Real money", real, "What the group has now, in its real-world account and in cash.")],
                "Compare", submit,
                link("#/accounts", "All accounts")),
            outcome),
    };
}
