// The header's title and navigation. A phone has room for four links, so the last of them leads to the rest.
import { $, h } from "../dom.js";
import { send } from "./api.js";
import { host } from "./host.js";
import { page, showTitle } from "./parts.js";

/** The request for the group's name; null before the first, and after one that failed. @type {Promise<void> | null} */
let titleRequest = null;

/** The program learns the group's name from the open account's bank. A tab has it from the start. */
async function fetchTitle() {
    host.title = await (await send("/page/title")).text() || null;
    showTitle();
}

/** @returns {import("./types.js").Screen} */
export const moreScreen = () => ({
    element: page("More", h("ul", { class: "items" }, [...document.querySelectorAll("nav .extra")].map(each =>
        h("li", {}, h("a", { href: each.getAttribute("href") }, each.textContent,
            h("span", { class: "soft", "aria-hidden": true }, "›")))))),
});

/** In a class, the home screen is the class screen, which has the only Pay button that a student needs. */
export function useClassMenu() {
    document.body.classList.add("in-class");
    $("nav a[href='#/']").textContent = "Class";
    for (const each of document.querySelectorAll("nav .group-only")) {
        each.remove();
    }
    $("nav a[href='#/pay']").classList.add("extra");
    $("nav a[href='#/algorithm']").classList.remove("extra");
    $("nav a[href='#/algorithm']").after(h("a", { href: "#/account" }, "Account"));
}

/** @param {boolean} isOpen Whether there is an account to navigate in. */
export function updateMenu(isOpen) {
    $("nav").hidden = !isOpen;
    if (isOpen && !host.isTab) {
        titleRequest ??= fetchTitle().catch(() => { titleRequest = null; });
    }
    for (const each of document.querySelectorAll("nav a")) {
        const isCurrent = each.getAttribute("href") === `#/${location.hash.split("/")[1] ?? ""}`;
        each.ariaCurrent = isCurrent ? "page" : null;
    }
}
