// One account: its link, its credit limit, and closing it.
import { cents } from "../amounts.js";
import { h, show } from "../dom.js";
import { download } from "../export.js";
import { send } from "../member/api.js";
import {
    action, amountIn, amountInput, facts, field, form, hint, link, note, page, replace, section,
} from "../member/parts.js";
import { amount, named } from "../member/words.js";
import { accountPage, partyOf } from "./accounts.js";
import { call } from "./api.js";
import { personalLink } from "./links.js";

/** @typedef {import("./types.js").Account} Account */

const REPEAT = "It is safe to press the button again.";

/** @param {Account} account */
function limitSection({ name, creditLimit = "0.00" }) {
    const [limit, outcome] = [amountInput(creditLimit), h("div", { role: "status" })];
    let shown = creditLimit;

    async function submit() {
        show(outcome);
        const result = await call("limit", { account: name, amount: amountIn(limit), shown },
            "Reload the page to see the current limit.");
        shown = result.creditLimit;
        show(outcome, note("good", `The credit limit is now ${amount(shown)}.`));
    }

    return section("Credit", form([field("Credit limit", limit, "How far the balance may fall below zero.")],
        "Set the limit", submit), outcome);
}

/** @param {Account} account @param {() => void} onClosed */
function closeSection({ name, balance, managed }, onClosed) {
    const place = h("div", { class: "stack" });

    /** @param {string[] | null} reviewed */
    async function close(reviewed) {
        /** @type {import("./types.js").OrderAnswer} */
        const { doubts, isDone } = await call("close", { account: name, reviewed }, reviewed ? REPEAT : undefined);
        if (isDone) {
            onClosed();
            return;
        }
        place.replaceChildren(h("div", { class: "stack", tabindex: -1 }, doubts.map(doubt => note("warn", `${doubt}.`)),
            form([h("p", {}, "A closed account can never be opened again, and nothing can be collected from it. Its "
                + "member can no longer read the ledger, and the general link is replaced.")],
                "Close it for good", () => close(doubts))));
        place.firstElementChild.focus();
    }

    const remedy = cents(balance) < 0n ? "Deposit what the member pays back."
        : managed ? "Send the member their link, so that they can withdraw the balance, and pay it out to them."
        : "Have the member withdraw the balance on their account page, and pay it out to them.";
    place.append(cents(balance) === 0n ? action("Close the account", () => close(null))
        : hint(`Only an account with a balance of zero can be closed. ${remedy}`));
    return section("Leaving the group", place);
}

/** @param {string} account @param {boolean} isRevoked */
function leaverSection(account, isRevoked) {
    const place = h("div", { class: "stack", role: "status" });
    const done = () => note("plain", "This member's access has ended.");

    async function revoke() {
        /** @type {{ warnings: string[] }} */
        const { warnings } = await call("revoke", { account }, REPEAT);
        place.replaceChildren(done(), ...warnings.map(warning => note("warn", `Note that ${warning}`)));
    }

    async function saveStatement() {
        download(`statement-${account}.csv`, await send("/page/statement",
            { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ account }) }));
    }

    place.append(isRevoked ? done() : form([hint("The member can still read the whole ledger. Ending that is "
        + "permanent, and also replaces the general link.")], "End their access", revoke));
    return section("Access", place, action("Download their statement", saveStatement));
}

/** @param {import("./types.js").Books} books @param {string} name @returns {HTMLElement} */
export function memberScreen({ accounts, status, site }, name) {
    const found = accounts.find(each => each.name === name);
    const standing = status.accounts.find(each => each.name === name);
    if (!found) {
        return page("No such account", link("#/members", "All members"));
    }
    const screen = h("div");

    /** @param {Account} account @returns {HTMLElement} */
    const describe = account => page(named(partyOf(account)),
        standing?.suspended && !standing.revoked && note("warn", "Your operator has suspended this account."),
        facts([
            ["Balance", amount(account.balance)],
            ["State", account.closed ? "Closed" : account.managed ? "Not claimed yet" : "Claimed by its member"],
            ["History", site && accountPage(site, `accounts/history/${name}`, "On the account page")],
        ]),
        account.closed ? leaverSection(name, !found.closed || (standing?.revoked ?? false)) : [
            account.managed && personalLink(name), limitSection(account),
            closeSection(account, () => replace(screen, describe({ ...account, closed: true }))),
        ],
        link("#/members", "All members"));
    screen.append(describe(found));
    return screen;
}
