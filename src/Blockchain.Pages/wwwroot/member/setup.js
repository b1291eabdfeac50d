// Getting an account onto this computer: claiming, opening, restoring or recovering it.
import { cents } from "../amounts.js";
import { $, h, show } from "../dom.js";
import { post } from "./api.js";
import { backup } from "./backup.js";
import { beginClaim, endClaim } from "./claims.js";
import { host } from "./host.js";
import { withProgress } from "./opening.js";
import { action, actions, facts, failure, field, form, hint, input, link, note, page, replace, section } from "./parts.js";
import { restoreForms } from "./restore.js";
import { browserRisks } from "./risks.js";
import { amount, here, named, namedList, onHere } from "./words.js";

/** @typedef {import("./types.js").Terms} Terms */

/** The terms of the claimed account, if they differ from those that the member accepted. @type {Terms | null} */
let changedTerms = null;

/** @param {Terms} terms */
const describe = terms => h("div", { class: "card" }, facts([
    ["Account", named(terms.owner)],
    ["Balance", amount(terms.balance) + (cents(terms.balance) < 0n ? ", which you owe" : "")],
    ["Credit limit", amount(terms.creditLimit)],
    ["Guardians", terms.threshold === 0 ? "None"
        : [`Any ${terms.threshold} of these can replace your key or correct a deposit:`, namedList(terms.guardians)]],
    ["Allowances", terms.allowances.length === 0 ? "None" : h("ul", {}, terms.allowances.map(each =>
        h("li", {}, named(each.party), ` may collect up to ${amount(each.amount)}`)))],
]));

/** @param {import("./types.js").Succession} succession */
const compare = ({ closingBalance, openingBalance, agrees, remarks, lost }) => [
    section("Your old account", hint(`You have an account of the same name in another ledger ${onHere()}. Its records `
        + "are kept, and you can still download its statements."),
    facts([
        ["Old closing balance", closingBalance ? amount(closingBalance) : "Unknown"],
        ["New opening balance", amount(openingBalance)],
    ]), note(agrees ? "good" : "bad", remarks.join(" "))),
    section("What does not carry over", h("ul", { class: "stack" }, lost.map(each => h("li", {}, each)))),
];

/** @param {string | null} [folder] Where the old account will move, if it is in the way. */
const confirmMove = folder => [
    folder && hint(`The old account moves to ${folder}. If this is another group, go back, and start the program `
        + "with another --data folder."),
    h("label", { class: "check" }, input({ type: "checkbox", required: true }),
        `My treasurer has confirmed ${folder ? "that this ledger replaces the old one" : "this invitation"}`),
];

/** Sets the screen that the account opens on, without a navigation that would redraw this one. @param {string} hash */
const openOn = hash => history.replaceState(null, "", hash);

/** @param {string} invitation @param {Terms} terms @param {unknown} back */
const claim = (invitation, terms, back) => page("Is this your account?", describe(terms),
    terms.warnings.map(warning => note("plain", `Warning: ${warning} You can choose other guardians afterward.`)),
    terms.succession && compare(terms.succession),
    browserRisks(),
    form([
        terms.succession && confirmMove(terms.succession.movesTo),
        hint(`Accepting makes a new key that only ${here()} has.`),
    ], "Accept and claim it", async () => {
        openOn("#/start");
        beginClaim(terms.owner);
        const isSuccessor = Boolean(terms.succession?.movesTo);
        const now = (await withProgress($("main form"), post("/page/claim", { invitation, isSuccessor }))).terms;
        changedTerms = now && describe(now).textContent !== describe(terms).textContent ? now : null;
        if (now) {
            endClaim(terms.owner);
        }
    }, back));

/** @param {string} invitation
 * @param {{ bank: string, accounts: string[], isAdmissionClosed: boolean }} answer Its accounts are on this computer.
 * @param {unknown} back */
function choose(invitation, { bank, accounts, isAdmissionClosed }, back) {
    /** @param {string} label @param {string} help @param {string} button @param {string} route */
    function nameForm(label, help, button, route) {
        const name = input({ required: true, spellcheck: "false", autocapitalize: "none" });
        return form([field(label, name, help)], button, () => {
            openOn("#/start");
            return post(route, { invitation, name: name.value });
        });
    }
    return page("Are you new here?", !host.isTab && hint(`This invitation is for the bank at ${bank}.`),
        accounts.length > 0 && section("I already use this bank here", actions(accounts.map(name =>
            action(`Continue as ${name}`, () => {
                openOn("#/");
                return post("/page/join", { invitation, name });
            })))),
        section("I am new", isAdmissionClosed
            ? note("plain", "The bank is not opening new accounts. Ask your treasurer for a personal invitation.")
            : nameForm("Choose an account name",
                "Up to 32 letters and digits, without spaces or accents, such as dana. It cannot be changed.",
                "Open my account", "/page/join"), browserRisks()),
        section("I have an account, but lost my key", nameForm("Your account name",
            "This works only if your account has guardians, who must approve your new key.",
            "Recover my account", "/page/recover")),
        section("I have a backup", restoreForms(invitation)),
        actions(back));
}

/** @param {import("./types.js").State} state
 * @param {boolean} isFirstScreen Only then is the link followed, or "Start over" would lead back to the same account.
 * @returns {HTMLElement} */
export function welcome(state, isFirstScreen) {
    const element = h("div");
    const pasted = h("textarea", { required: true, rows: 3, spellcheck: "false" }, host.invitation ?? state.invitation);
    const back = () => h("button", { type: "button", onclick: () => replace(element, first) }, "Back");
    const accounts = state.accounts ?? [];
    const refusal = h("div", { role: "alert" });

    async function submit() {
        const invitation = pasted.value;
        show(refusal);
        const answer =
            await withProgress(pasted.isConnected ? pasted.form : element, post("/page/invitation", { invitation }));
        const { isPersonal, terms } = answer;
        if (terms || !isPersonal) {
            replace(element, terms ? claim(invitation, terms, back()) : choose(invitation, answer, back()));
        }
    }

    const first = page("Welcome", refusal,
        accounts.length > 0 && section(`Accounts ${onHere()}`, actions(accounts.map(name =>
            action(`Open ${name}`, () => {
                openOn("#/");
                return post("/page/open", { name });
            })))),
        section("Start with an invitation", form([
            field("Invitation", pasted,
                `Paste the whole ${host.isTab ? "link" : "line"} that your treasurer sent you.`),
        ], "Continue", submit)),
        section(`Lost your key, or changed ${host.isTab ? "devices" : "computers"}?`, restoreForms(),
            hint("No backup? If your account has guardians, they can give you a new key: ask your treasurer for the "
                + "group's general invitation and paste it above. With neither a backup nor guardians, a lost key "
                + "cannot be replaced.")),
        browserRisks());
    const followsLink = isFirstScreen && host.invitation !== null;
    element.append(followsLink ? page("Checking your invitation…") : first);
    if (followsLink) {
        submit().catch(error => {
            show(refusal, failure(error));
            replace(element, first);
        });
    }
    return element;
}

/** The first screen of a new or recovered account.
 * @param {import("./types.js").Open} open @returns {import("./types.js").Screen} */
export function startScreen(open) {
    const changes = h("div", { class: "stack" });
    return {
        element: page("Your account is ready", changes,
            section("Keep your key safe", backup(open, link("#/", "Go to my account")))),
        update: () => show(changes, changedTerms
            && [note("bad", "The account changed while you were claiming it. It now has:"), describe(changedTerms)]),
    };
}
