// A claim that gets no answer is finished when the account next opens. The treasurer can change its terms until then.
import { h } from "../dom.js";
import { note } from "./parts.js";
import { store } from "./storage.js";

/** @typedef {import("./types.js").Party} Party */

/** @param {Party} owner */
const slot = owner => `claiming:${owner.name}`;

/** @param {Party} owner */
export const beginClaim = owner => store(slot(owner), "true");

/** @param {Party} owner */
export const endClaim = owner => localStorage.removeItem(slot(owner));

/** @param {Party} owner */
export const claimNotice = owner => localStorage.getItem(slot(owner)) !== null && note("warn",
    "Your claim was interrupted, and the treasurer could change this account until it finished. Check your balance, ",
    h("a", { href: "#/guardians" }, "guardians"), " and ", h("a", { href: "#/allowances" }, "allowances"), ". ",
    h("button", { type: "button", onclick: () => endClaim(owner) }, "I have checked"));
