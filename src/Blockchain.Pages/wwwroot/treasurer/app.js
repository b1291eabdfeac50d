// The treasurer's page: reads the bank's state, and chooses the screen.
import { $ } from "../dom.js";
import { Failure, get, signIn } from "../member/api.js";
import { host } from "../member/host.js";
import { action, failure, page, replace } from "../member/parts.js";
import { isStorageBlocked } from "../member/storage.js";
import { addScreen } from "./add-member.js";
import { NOT_SIGNED_IN, TOO_MANY } from "./api.js";
import { depositScreen } from "./deposit.js";
import { downloadScreen } from "./download.js";
import { importScreen } from "./import.js";
import { generalLinkScreen } from "./links.js";
import { memberScreen } from "./member.js";
import { membersScreen } from "./members.js";
import { moneyInScreen } from "./money-in.js";
import { payersScreen } from "./payers.js";
import { invitation, isOwnLink, signInScreen, signedOutScreen } from "./sign-in.js";
import { statusScreen } from "./status.js";

/** @typedef {(books: import("./types.js").Books, parameter: string) => HTMLElement | Promise<HTMLElement>} Screen */

/** Each with the entry of the menu that it belongs to. @type {Map<string, [Screen, string]>} */
const SCREENS = new Map([
    ["deposit", [depositScreen, "#/"]], ["download", [downloadScreen, "#/"]], ["payers", [payersScreen, "#/"]],
    ["members", [membersScreen, "#/members"]], ["member", [memberScreen, "#/members"]],
    ["add", [addScreen, "#/members"]], ["import", [importScreen, "#/members"]],
    ["link", [generalLinkScreen, "#/members"]],
]);

let visits = 0;

/** @returns {Promise<[HTMLElement, string | null]>} The screen, and its entry of the menu. */
async function choose() {
    if (isStorageBlocked()) {
        throw new Error("this browser blocks the storage that the page needs. Allow cookies and site data for it.");
    }
    await signIn();

    /** @type {import("./types.js").State} */
    const state = await get("/page/state");
    const secret = invitation();
    if (secret && !isOwnLink(secret)) {
        return [signInScreen(secret, true), null];
    }
    if (secret) {
        history.replaceState(null, "", "#/");
    }
    const { status, accounts, site } = state;
    const [, name = "", parameter = ""] = location.hash.split("/");
    if (name === "status" || !status || !accounts) {
        return [statusScreen(state), "#/status"];
    }
    const [screen, entry] = SCREENS.get(name) ?? [moneyInScreen, "#/"];
    return [await screen({ status, accounts, site }, parameter), entry];
}

/** @param {unknown} error @returns {[HTMLElement, null]} */
function explain(error) {
    const secret = invitation();
    if (error instanceof Failure && [NOT_SIGNED_IN, TOO_MANY].includes(error.status)) {
        return [secret ? signInScreen(secret) : signedOutScreen(), null];
    }
    return [page("This cannot be shown", failure(error), action("Try again", draw)), null];
}

async function draw() {
    const [visit, main] = [++visits, $("main")];
    main.inert = true;
    const [screen, entry] = await choose().catch(explain);
    if (visit !== visits) {
        return;
    }
    $("nav").hidden = entry === null;
    for (const each of document.querySelectorAll("nav a")) {
        each.ariaCurrent = each.getAttribute("href") === entry ? "page" : null;
    }
    main.inert = false;
    replace(main, screen);
}

host.title = "Treasurer";
addEventListener("hashchange", draw);

// A link to the current address would do nothing, but a screen may have moved on since it was drawn.
addEventListener("click", event => {
    if (event.target instanceof Element && event.target.closest("a")?.getAttribute("href") === location.hash) {
        draw();
    }
});
draw();
