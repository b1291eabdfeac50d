// What a member must know about keeping a key in a browser.
import { h } from "../dom.js";
import { host } from "./host.js";
import { note } from "./parts.js";

const DETAILS = [
    "Anyone who has your key can spend your money, so use this page only if you trust whoever runs it.",
    "A private window forgets your key when you close it.",
    "If this page has opened inside a mail or chat app, go back, copy the link, and open it in your usual browser. "
        + "A personal link works only once.",
    "An icon on an iPhone's Home Screen has its own storage too.",
    "A recovery text moves your key to another browser, and restores it if it is lost.",
];

/** The two risks of a tab, with the details one tap away. The program has neither. */
export const browserRisks = () => host.isTab && h("div", { class: "risks" }, note("plain",
    h("p", {}, `Whoever runs ${location.host} can change this page and take your key.`),
    h("p", {}, "Your key stays in this browser, so a private window or a mail or chat app can lose it."),
    h("details", {}, h("summary", {}, "More about these risks"),
        h("ul", { class: "points" }, DETAILS.map(detail => h("li", {}, detail))))));
