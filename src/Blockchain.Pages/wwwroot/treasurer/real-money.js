// Comparing the books with the real money.
import { cents, money, normalizeAmount } from "../amounts.js";
import { h, show } from "../dom.js";
import { field, hint, input, note, section } from "../member/parts.js";
import { amount } from "../member/words.js";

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
    : note("bad", excess > 0n
        ? `The books have ${shown(excess)} too much. Look for a repeated deposit, or an earlier payout or give-back `
            + "that is not booked."
        : `The books have ${shown(-excess)} too little. Look for a row that is wrongly left out, cash that is not `
            + "entered, or a repeated withdrawal.", " If you have booked something meanwhile, check the file again.");

/** The field keeps its text from one review of a file to the next. */
export function realMoney() {
    const real = input({ class: "short" });
    return {
        reset: () => real.value = "",

        /** @param {import("./types.js").DownloadTotals} totals */
        section({ balances, ready, owing, inTransit }) {
            const comparison = h("div", { class: "stack", role: "status" });
            const [after, open, awaited] = [cents(balances) + cents(ready), cents(owing), cents(inTransit)];
            real.oninput = () => {
                const given = parse(real.value);
                if (given === null) {
                    show(comparison, real.value.trim() && hint("Write an amount, such as 1250.00."));
                    return;
                }
                const sums = [
                    ["Real money", given], open !== 0n && ["Still to be withdrawn or given back", open],
                    awaited !== 0n && ["Transfers entered by hand, and in no download yet", awaited],
                    ["The balances should add up to", given + open + awaited],
                    ["With this download, they add up to", after],
                ].filter(each => each !== false);
                const lines = sums.map(([label, value]) => [h("dt", {}, label), h("dd", {}, shown(BigInt(value)))]);
                show(comparison, h("dl", { class: "sums" }, lines), verdict(after - given - open - awaited));
            };
            real.dispatchEvent(new Event("input"));
            return section("Compare with the real money", field("Real money (optional)", real,
                "The balance in your online banking at the end of this download, plus the group's cash."), comparison);
        },

        /** For the server to enforce; null if the treasurer gave none. */
        read() {
            const given = parse(real.value);
            if (given === null && real.value.trim()) {
                throw new Error("write the real money as an amount, or leave it empty.");
            }
            return given === null ? null : money(given);
        },
    };
}
