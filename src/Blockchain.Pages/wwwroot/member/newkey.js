// Replacing the account's key. The client restarts meanwhile, so the result comes from its state, not a response.
import { h, show } from "../dom.js";
import { address, ownerOf, post } from "./api.js";
import { backup, backupIfStuck } from "./backup.js";
import { action, failure, form, hint, link, note, page, section } from "./parts.js";
import { store } from "./storage.js";
import { named, runner } from "./words.js";

/** @typedef {import("./types.js").Open} Open */

/** Why the last attempt failed. It outlives the screen that made the attempt. @type {unknown} */
let cause = null;

/** Where the key that the member has asked to replace is stored, for reloads and other tabs. @param {Open} open */
const slot = open => `replaced-key:${ownerOf(open.account)}`;

/** The button that leads here. @param {Open} open */
export const replaceKeyButton = open => action("Replace my key", async () => {
    localStorage.removeItem(slot(open));
    cause = null;
    location.hash = "#/new-key";
});

/** @param {Open} open @returns {import("./types.js").Screen} */
function ask(open) {
    const outcome = h("div", { role: "alert" });

    async function confirm() {
        store(slot(open), open.publicKey);
        cause = null;
        show(outcome);
        await post(address("/page/new-key", { publicKey: open.publicKey })).catch(error => cause = error);
    }

    return {
        element: page("Replace your key?",
            h("p", {}, "You get a new key for ", named(open.account.owner), ", and the ledger records the change."),
            h("ul", { class: "points" },
                h("li", {}, "The old key stops working, on every device that has a copy."),
                h("li", {}, h("b", {}, "Your earlier backups stop working."), " You will need to save a new one."),
                h("li", {}, "Your balance, history, guardians and allowances stay as they are."),
                h("li", {}, "If you have approved a request as a guardian and it is still open, approve it again.")),
            outcome,
            form([hint("Nothing happens until you confirm.")], "Confirm", confirm, link("#/settings", "Cancel"))),
        update(now) {
            cause = now.isBankReachable && !open.isBankReachable ? null : cause;
            open = now;
            show(outcome, cause && failure(cause));
        },
    };
}

/** @param {Open} open */
const done = open => page("Your key has been replaced",
    note("good", "The old key can no longer use this account."),
    note("bad", "Your earlier backups no longer work. Save a new one now."),
    section("Key backup", backup(open, link("#/", "Back to overview"))),
    section("If someone else had your key", h("p", {}, "Anything that they did still stands. Check your ",
        h("a", { href: "#/" }, "history"), ", ", h("a", { href: "#/guardians" }, "guardians"), " and ",
        h("a", { href: "#/allowances" }, "allowances"), ".")));

/** @param {Open} open @returns {import("./types.js").Screen} */
export function newKeyScreen(open) {
    if ((localStorage.getItem(slot(open)) ?? open.publicKey) === open.publicKey) {
        return ask(open);
    }
    // Only the verified ledger shows that the old key is void.
    return { element: open.account.publicKey === open.publicKey ? done(open) : replacingScreen(open.name) };
}

/** @param {string} name */
export const replacingScreen = name => page("Replacing your key…",
    note("plain", `Keep ${runner()} open. This can take half a minute if the bank is busy.`), backupIfStuck(name));
