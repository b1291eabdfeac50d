// What the screens of a request share. It needs no client, so it also shows while the client starts.
import { h } from "../dom.js";
import { actions, facts, hint, link, page } from "./parts.js";
import { amount, named, quoted, verbatim } from "./words.js";

/**
 * @typedef {import("./request-link.js").Request} Request
 * @typedef {import("./types.js").Party} Party
 */

/** @param {Request} request @param {Party[]} parties */
export const payeeOf = (request, parties) => parties.find(party => party.name === request.payee);

/** @param {Request} request @param {Party[]} parties */
export function requestCard(request, parties) {
    const payee = payeeOf(request, parties);
    return h("div", { class: "card" }, facts([
        ["To", payee ? named(payee) : verbatim(request.payee)],
        ["Amount", amount(request.amount)],
        ["Memo", request.memo && quoted(request.memo)],
    ]));
}

/** Stands in for the review until the client is up to date.
 * @param {Request} request @param {Party[]} parties The last known. @param {Element} status */
export const requestPreview = (request, parties, status) => page("Request for a payment", requestCard(request, parties),
    hint("The review opens when your account is up to date. Nothing is paid until you confirm it there."), status,
    actions(link("#/", "Not now")));
