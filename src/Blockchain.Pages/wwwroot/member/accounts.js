// The group's accounts: all balances, their total and each account's history.
import { cents } from "../amounts.js";
import { h, show } from "../dom.js";
import { get } from "./api.js";
import { disputeNote, gapNote } from "./copy-gap.js";
import { historyList } from "./history.js";
import { actions, failure, hint, input, link, page, section } from "./parts.js";
import { reconcileScreen } from "./reconcile.js";
import { reportScreen } from "./report.js";
import { screenState } from "./screen-state.js";
import { amount, fold, named } from "./words.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Screen} Screen
 * @typedef {import("./types.js").PartyAmount} Balance
 * @typedef {{ gap: import("./copy-gap.js").Gap | null, accounts: Balance[], total: string | null }} BalanceList
 */

const MAX_ROWS_SHOWN = 500;

/** @param {Balance} balance */
const row = ({ party, amount: balance }) => h("li", {},
    h("a", { href: `#/accounts/history/${encodeURIComponent(party.reference)}` },
        h("span", { class: "what" }, h("b", {}, named(party)),
            party.isClosed && h("span", { class: "soft" }, "Closed")),
        h("span", { class: "amounts" }, h("b", { class: `sum${cents(balance) < 0n ? " bad" : ""}` }, amount(balance)))));

/** @param {Balance[]} accounts @param {string} search */
function rows(accounts, search) {
    const words = fold(search).split(/\s+/);
    const found = accounts.filter(({ party }) =>
        words.every(word => fold(`${party.displayName} ${party.name}`).includes(word)));
    return [
        found.length === 0 ? hint("No account matches.")
            : h("ul", { class: "items" }, found.slice(0, MAX_ROWS_SHOWN).map(row)),
        found.length > MAX_ROWS_SHOWN && hint(`${found.length - MAX_ROWS_SHOWN} more. Search to find them.`),
    ];
}

/** @param {BalanceList} balances */
const summary = ({ gap, total }) => gap ? gapNote("These balances may be out of date, so there is no total.", gap)
    : h("dl", { class: "card figures" }, h("div", {},
        h("dt", {}, "Total of all balances"), h("dd", { class: "figure" }, amount(total ?? "")),
        h("dd", { class: "soft" }, "The group should have this much in its real-world account and in cash.")));

/** @returns {Screen} */
function balancesScreen() {
    const { saved, save } = screenState("accounts", { search: "" });
    const search = input({
        type: "search", "aria-label": "Search by name", placeholder: "Search by name", value: saved.search,
    });
    const [total, list] = [h("div", { role: "status" }, "Loading…"), h("div", { class: "stack" })];
    /** @type {Balance[] | undefined} */
    let accounts;
    /** The state of the copy for which the screen is right. */
    let shown = "";
    let isBusy = false;
    const filter = () => show(list, accounts && rows(accounts, search.value));

    /** @param {Open} open */
    async function update({ verified, isCurrent, isBankAlarmed }) {
        const state = `${verified} ${isCurrent} ${isBankAlarmed}`;
        if (isBusy || state === shown) {
            return;
        }
        isBusy = true;
        if (!isCurrent && total.querySelector(".figure")) {
            show(total, "Loading…");
        }
        try {
            /** @type {BalanceList} */
            const balances = await get("/page/balances");
            accounts = balances.accounts;
            shown = balances.gap && isCurrent ? "" : state;
            show(total, summary(balances));
            filter();
        } catch (error) {
            // The next update tries again.
            shown = "";
            show(total, failure(error));
        } finally {
            isBusy = false;
        }
    }

    search.addEventListener("input", filter);
    search.addEventListener("change", () => save({ search: search.value }));
    return {
        element: page("Accounts", hint("From your own copy of the ledger, which this device has checked."), total,
            actions(link("#/accounts/report", "Download the report"), link("#/accounts/reconcile", "Reconcile")),
            section("Balances", search, list)),
        update,
    };
}

/** @param {string} reference @returns {Promise<Screen>} */
async function historyScreen(reference) {
    /** @type {import("./types.js").Party[]} */
    const parties = await get("/page/parties");
    const party = parties.find(each => encodeURIComponent(each.reference) === reference);
    if (!party) {
        throw new Error("there is no such account.");
    }
    const history = historyList(entry => `#/entry/${entry.block}/${reference}`, { account: party.reference });
    return {
        element: page(["History of ", named(party)], link("#/accounts", "All accounts"),
            section("Entries", history.element)),
        update: history.update,
    };
}

/** @param {Screen} screen @returns {Screen} */
function withDispute({ element, update }) {
    const dispute = h("div");
    element.querySelector("h1")?.after(dispute);
    return {
        element,
        update(open) {
            show(dispute, disputeNote(open));
            update?.(open);
        },
    };
}

/** @param {Open} _open @param {string} [name] @param {string} [reference] @returns {Screen | Promise<Screen>} */
export function accountsScreen(_open, name, reference = "") {
    switch (name) {
        case "history":
            return historyScreen(reference);
        case "report":
            return withDispute(reportScreen());
        case "reconcile":
            return withDispute(reconcileScreen());
        default:
            return withDispute(balancesScreen());
    }
}
