// The first screen: the two ways in which money comes in, and where the rest of the books are kept.
import { h } from "../dom.js";
import { actions, hint, link, note, page, section } from "../member/parts.js";
import { typedAmount, verbatim } from "../member/words.js";
import { accountPage } from "./accounts.js";
import { unconfirmedDeposits } from "./deposit.js";
import { warningsOf } from "./status.js";

/** @param {import("./types.js").Books} books */
export const moneyInScreen = ({ status, site }) => page("Money in",
    warningsOf(status).some(([tone]) => tone === "bad")
        && note("bad", "The bank needs attention. ", h("a", { href: "#/status" }, "See why")),
    unconfirmedDeposits().map(order => note("bad", `Check whether the deposit of ${typedAmount(order.amount)} for `,
        verbatim(order.account), " went through. ", h("a", { href: `#/deposit/${order.id}` }, "See what happened"))),
    section("Transfers to the group's real-world account",
        hint("Download the transactions from your online banking as a CSV file. Downloads may overlap."),
        actions(link("#/download", "Book a download", true), link("#/payers", "Remembered payers"))),
    section("Cash, or a single payment", link("#/deposit", "Enter one deposit")),
    section("Money out, dues and reports", h("p", {},
        "These need the group's own account, so they are on its account page: ",
        accountPage(site, "withdraw", "Withdraw"), " for what the group has paid in cash, ",
        accountPage(site, "lists", "Lists"), " for dues, and ", accountPage(site, "accounts", "Accounts"),
        " for reconciling and the report.")));
