// The outgoing rows of a download, and comparing the books with the real money.
import { cents, money, normalizeAmount, sum } from "../amounts.js";
import { h, show } from "../dom.js";
import { field, hint, input, note, section } from "../member/parts.js";
import { amount, quoted } from "../member/words.js";
import { accountPage } from "./accounts.js";
import { paged } from "./findings.js";

/** @param {bigint} value */
const shown = value => amount(money(value));

/** @param {string} typed @returns {bigint | null} Null if it is not an amount. */
function parse(typed) {
    const [, sign, rest] = /^\s*([-−]?)(.*)$/.exec(typed) ?? [];
    const text = normalizeAmount(rest);
    return /^\d+(\.\d\d?)?$/.test(text) ? cents(text) * (sign ? -1n : 1n) : null;
}

/** @param {bigint} excess */
const verdict = excess => excess === 0n ? note("good", "The books agree with the real money.")
    : note("bad", `The books have ${excess > 0n ? `${shown(excess)} too much` : `${shown(-excess)} too little`}. Look `
        + "for a row that is wrongly skipped, repeated or left out, cash that is not entered, money out that is "
        + "marked wrongly, or an earlier payout that is not withdrawn.");

/**
 * @param {import("./types.js").Books} books @param {import("./types.js").DownloadReview} review
 * @param {bigint} balances Their sum once the download is booked. @param {import("./download.js").Decisions} decisions
 */
export function moneyOut({ site }, { leftOut }, balances, decisions) {
    const real = input({ class: "short", value: decisions.realMoney });
    const comparison = h("div", { class: "stack", role: "status" });
    /** @param {import("./types.js").LeftOutRow} row */
    const isSettled = row => decisions.settled.get(row.line) ?? row.isSettled;
    const owing = () => sum(leftOut.filter(row => !isSettled(row)).map(row => cents(row.amount ?? "0")));

    function compare() {
        decisions.realMoney = real.value;
        const given = parse(real.value);
        if (given === null) {
            show(comparison, real.value.trim() && hint("Write an amount, such as 1250.00."));
            return;
        }
        const excess = balances - given - owing();
        const sums = [
            ["Real money", given], ["Money out that is not withdrawn yet", owing()],
            ["The balances should add up to", given + owing()], ["With this download, they add up to", balances],
        ];
        show(comparison, h("dl", { class: "sums" },
            sums.map(([label, value]) => [h("dt", {}, label), h("dd", {}, shown(BigInt(value)))])),
        verdict(excess));
    }

    /** @param {import("./types.js").LeftOutRow} row */
    function render(row) {
        const { line, amount: size, cells } = row;
        const box = input({ type: "checkbox", checked: isSettled(row) });
        box.addEventListener("change", () => {
            decisions.settled.set(line, box.checked);
            compare();
        });
        return [
            h("div", { class: "line" }, h("span", { class: "what" }, quoted(cells)),
                size && h("b", { class: "sum" }, amount(size))),
            size ? h("label", { class: "check" }, box, `Line ${line} is withdrawn already, or is not a payout`)
                : hint(`Line ${line} has no amount. If another column has it, choose "Money out" for that column.`),
        ];
    }

    real.addEventListener("input", compare);
    compare();
    return {
        payouts: leftOut.length > 0 && section("Money out, and other rows that are not deposits",
            h("p", {}, "Nothing here is booked on this page. Enter each payout with ",
                accountPage(site, "withdraw", "Withdraw"), " on the group's account page. If a payment that is "
                + "deposited has been returned to its payer, the member gives that deposit back instead."),
            hint("Check the box of a row that needs neither: a payout that you or a member have withdrawn, cash "
                + "taken from the real-world account, or a payment that is still pending."),
            paged(leftOut, render)),
        comparison: section("Compare with the real money", field("Real money (optional)", real,
            "The balance in your online banking at the end of this download, plus the group's cash."), comparison),

        /** For the bank to enforce; null if the treasurer gave no real money. */
        expectedTotal() {
            const given = parse(real.value);
            if (real.value.trim() && (given === null || given + owing() !== balances)) {
                throw new Error("the books would not agree with the real money. Correct that, or leave it empty.");
            }
            return given === null ? null : money(given + owing());
        },
    };
}
