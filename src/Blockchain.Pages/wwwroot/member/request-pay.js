// Leads from a request link to its review. Nothing here pays.
import { h } from "../dom.js";
import { knownParties } from "./last-known.js";
import { action, actions, failure, field, form, link, note, page, replace } from "./parts.js";
import { others, paymentOrder } from "./pay.js";
import { untilReady } from "./readiness.js";
import { fragmentsIn, readRequest } from "./request-link.js";
import { payeeOf, requestPreview } from "./request-parts.js";
import { review } from "./review.js";

/**
 * @typedef {import("./request-link.js").Request} Request
 * @typedef {import("./types.js").Screen} Screen
 */

export const DAMAGED = "This link is damaged or incomplete. Copy all of it, or ask its sender to send it again.";

const CAUTION = "Anyone can make a request link. Confirm only if you expected this one.";

/** @param {string} text */
export const refusal = text => page("This request cannot be paid", note("bad", text), link("#/", "Back to overview"));

/** @param {import("./types.js").Open} open @param {Request} request @returns {Screen} */
export function payRequestScreen(open, request) {
    const [fragment, status] = [location.hash, h("div", { class: "stack" })];
    const element = h("div", {}, requestPreview(request, knownParties(open.account) ?? [], status));

    async function openReview() {
        const now = await untilReady();
        const parties = await others(now);
        const party = payeeOf(request, parties);
        if (!element.isConnected || location.hash !== fragment) {
            return;
        }
        if (!party) {
            replace(element, refusal(`It is for an account named ${request.payee}, which is not in your records. `
                + (now.isCurrent ? "Ask its sender." : "They may be out of date, so open the link again later.")));
            return;
        }
        const { amount, memo, key } = request;
        const order = paymentOrder(party, parties, { amount, memo, key });

        // Back leads to the overview, because the link would open the review again.
        await review(now, {
            ...order,
            facts: [["From", [now.account.owner]], ...order.facts],
            caution: [order.caution, CAUTION].filter(Boolean).join(" "),
        }, "#/");
    }

    openReview().catch(error => status.replaceChildren(h("div", { role: "alert" }, failure(error)),
        action("Try again", openReview)));
    return { element };
}

/** For a link that opens somewhere else than the member's account, as every link does under `client --web`.
 * @returns {Screen} */
export function pasteRequestScreen() {
    const pasted = h("textarea", { required: true, rows: 4, spellcheck: "false" });
    async function submit() {
        const found = fragmentsIn(pasted.value);
        const [fragment, another] = found.filter(readRequest);
        if (another) {
            throw new Error("This has several request links. Paste only one.");
        }
        if (!fragment) {
            throw new Error(found.length > 0 ? DAMAGED : "This is not a request link.");
        }
        location.hash = fragment;
    }
    return {
        element: page("Paste a request link",
            form([field("Link", pasted, "You review the payment before anything is paid.")], "Continue", submit),
            actions(link("#/pay", "Back"))),
    };
}
