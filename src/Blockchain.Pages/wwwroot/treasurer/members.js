// All accounts, with their balances.
import { cents, money, sum } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { actions, hint, input, link, page, section } from "../member/parts.js";
import { amount, fold, named } from "../member/words.js";
import { partyOf } from "./accounts.js";

/** @typedef {import("./types.js").Account} Account */

const MAX_ROWS_SHOWN = 500;

/** @param {Account} account */
const isUnclaimed = ({ managed, closed }) => managed && !closed;

/** @param {Account} account */
const row = account => h("li", {}, h("a", { href: `#/member/${account.name}` },
    h("span", { class: "what" }, h("b", {}, named(partyOf(account))),
        h("span", { class: "soft" }, account.closed ? "Closed" : isUnclaimed(account) && "Not claimed yet")),
    h("span", { class: "amounts" },
        h("b", { class: `sum${cents(account.balance) < 0n ? " bad" : ""}` }, amount(account.balance)))));

/** @param {import("./types.js").Books} books */
export function membersScreen({ accounts }) {
    const search = input({ type: "search", "aria-label": "Search by name", placeholder: "Search by name" });
    const onlyUnclaimed = input({ type: "checkbox" });
    const list = h("div", { class: "stack" });
    const unclaimed = accounts.filter(isUnclaimed);

    function filter() {
        const words = fold(search.value).split(/\s+/);
        const found = (onlyUnclaimed.checked ? unclaimed : accounts)
            .filter(({ name, displayName = "" }) => words.every(word => fold(`${displayName} ${name}`).includes(word)));
        show(list, found.length === 0 && hint(accounts.length === 0 ? "There are none yet." : "No account matches."),
            h("ul", { class: "items" }, found.slice(0, MAX_ROWS_SHOWN).map(row)),
            found.length > MAX_ROWS_SHOWN && hint(`${found.length - MAX_ROWS_SHOWN} more. Search to find them.`));
    }

    search.addEventListener("input", filter);
    onlyUnclaimed.addEventListener("change", filter);
    filter();
    return page("Members",
        h("dl", { class: "card figures" }, h("div", {}, h("dt", {}, "Total of all balances"),
            h("dd", { class: "figure" }, amount(money(sum(accounts.map(account => cents(account.balance)))))))),
        actions(link("#/add", "Add a member", true), link("#/import", "Import a sheet"),
            link("#/link", "General link")),
        section(count(accounts.length, "account"), search, unclaimed.length > 0
            && h("label", { class: "check" }, onlyUnclaimed, `Only the ${unclaimed.length} not claimed yet`), list));
}
