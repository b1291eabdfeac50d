// The navigation. A phone has room for four links, so the last of them leads to the rest.
import { $, h } from "../dom.js";
import { page } from "./parts.js";

/** @returns {import("./types.js").Screen} */
export const moreScreen = () => ({
    element: page("More", h("ul", { class: "items" }, [...document.querySelectorAll("nav .extra")].map(each =>
        h("li", {}, h("a", { href: each.getAttribute("href") }, each.textContent,
            h("span", { class: "soft", "aria-hidden": true }, "›")))))),
});

/** In a class, the home screen is the class screen, which has the only Pay button that a student needs. */
export function useClassMenu() {
    document.body.classList.add("in-class");
    $(".brand bdi").textContent = $("nav a[href='#/']").textContent = "Class";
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
    for (const each of document.querySelectorAll("nav a")) {
        const isCurrent = each.getAttribute("href") === `#/${location.hash.split("/")[1] ?? ""}`;
        each.ariaCurrent = isCurrent ? "page" : null;
    }
}
