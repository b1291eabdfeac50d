// Requesting money: the form, and the link that it makes.
import { h } from "../dom.js";
import { address, send } from "./api.js";
import { keepLink, whoHasPaid } from "./asked.js";
import { host } from "./host.js";
import {
    actions, amountIn, amountInput, copyButton, field, form, hint, input, link, note, page,
} from "./parts.js";
import { isRequest, newRequest, readRequest } from "./request-link.js";
import { requestCard } from "./request-parts.js";
import { DAMAGED, payRequestScreen, refusal } from "./request-pay.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Screen} Screen
 */

/** @param {string} route @param {Record<string, string>} [query] */
const ask = async (route, query = {}) => (await send(address(`/page/request/${route}`, query))).text();

/** @param {Open} open */
function requestForm({ account }) {
    if (account.owner.isClosed) {
        return page("Request money", note("plain", "Your account is closed, so it cannot be paid."));
    }
    const [sum, memo] = [amountInput(), input()];
    async function submit() {
        const typed = { amount: amountIn(sum), memo: memo.value.trim() };
        const fragment = newRequest(account, await ask("check", typed), typed.memo);
        keepLink(account, fragment);
        location.hash = fragment;
    }
    return page("Request money", hint("Make a link and a QR code for one member or for the whole group."), form([
        field("Amount", sum, "For example, 7.50"),
        field("Memo (optional)", memo, "Every member can read it. Up to 70 characters."),
    ], "Make the link", submit), actions(link("#/asked", "Your requests"), link("#/split", "Split a bill")));
}

/** @param {Open} open @param {import("./request-link.js").Request} request @param {string} fragment
 * @returns {Promise<Screen>} */
async function share(open, request, fragment) {
    const site = host.isTab ? location.origin : await ask("site");
    const url = `${site || location.origin}/${fragment}`;
    const image = `data:image/svg+xml,${encodeURIComponent(await ask("qr", { link: url }))}`;
    const box = h("textarea", { readonly: true, rows: 4, spellcheck: "false", translate: "no" }, url);
    const paid = await whoHasPaid(open, request.key);
    const element = page("Your request", requestCard(request, [open.account.owner]),
        !site && note("warn", "Your bank has no public page, so this link does not open on other computers. Members "
            + "copy it, and choose \"Paste a request link\" under Pay."),
        h("img", { class: "qr", src: image, alt: "QR code of the link" }), field("Link", box), copyButton(box),
        hint("Each account can pay this link once. For a reminder, send the same link, because a new one can be paid "
            + "again."),
        paid.element, actions(link("#/", "Back to overview")));
    return { element, update: paid.update };
}

/** The form, or the request in the address. Its payee sees the link, and everyone else the review.
 * @param {Open} open @returns {Promise<Screen>} */
export async function requestScreen(open) {
    const fragment = location.hash;
    if (!isRequest(fragment)) {
        return { element: requestForm(open) };
    }
    const request = readRequest(fragment);
    if (!request) {
        return { element: refusal(DAMAGED) };
    }
    if (!open.account.ledger.startsWith(request.ledger)) {
        return {
            element: refusal("This request is for another ledger than your account's. Open it with your account in "
                + "that group, or ask its sender."),
        };
    }
    return request.payee === open.account.owner.name ? share(open, request, fragment) : payRequestScreen(open, request);
}
