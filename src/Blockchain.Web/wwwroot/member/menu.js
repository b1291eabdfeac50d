// The navigation. A phone has room for four links, so the last of them leads to the rest.
import { $, h } from "../dom.js";
import { page } from "./parts.js";

/** @returns {import("./types.js").Screen} */
export const moreScreen = () => ({
    element: page("More", h("ul", { class: "items" }, [...document.querySelectorAll("nav .extra")].map(each =>
        h("li", {}, h("a", { href: each.getAttribute("href") }, each.textContent,
            h("span", { class: "soft", "aria-hidden": true }, "›")))))),
});

/** @param {boolean} isOpen Whether there is an account to navigate in. */
export function updateMenu(isOpen) {
    $("nav").hidden = !isOpen;
    for (const each of document.querySelectorAll("nav a")) {
        const isCurrent = each.getAttribute("href") === `#/${location.hash.split("/")[1] ?? ""}`;
        each.ariaCurrent = isCurrent ? "page" : null;
    }
}
