// Showing an invitation. It is never a hyperlink, because a treasurer who opens a personal one may claim the account.
import { h } from "../dom.js";
import { action, copyButton, field, form, hint, link, note, page, section } from "../member/parts.js";
import { amount } from "../member/words.js";
import { call } from "./api.js";

/** @typedef {import("./types.js").Link} Link */

/** @param {Link} invitation */
function display({ link: text, isForBrowser, qr }) {
    const box = h("textarea", { readonly: true, rows: 4, spellcheck: "false", translate: "no" }, text);
    return [
        !isForBrowser && note("plain", "This bank has no page for browsers. Members paste this into the installed "
            + "program's account page."),
        h("img", { class: "qr", src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: "QR code of the link" }),
        field("Link", box), copyButton(box),
    ];
}

/** @param {string} account */
export function personalLink(account) {
    const place = h("div", { class: "stack" });

    /** @param {Link} invitation @param {boolean} isNew */
    function present(invitation, isNew) {
        const renew = async () => present(await call("reinvite", { account, shown: invitation.fingerprint },
            "Press the button again. It makes only one new link."), true);
        place.replaceChildren(h("div", { class: "stack", tabindex: -1 },
            isNew && note("good", "This is the new link. The earlier one no longer works."),
            isNew && invitation.wasUsed && note("warn", "Someone has acted as this account with an earlier link. "
                + "If that was not your group, check its history, guardians and allowances, and tell your operator."),
            display(invitation),
            h("details", {}, h("summary", {}, "The link was lost, or went to the wrong person"),
                form([hint("A new link makes this one void.")], "Make a new link", renew))));
        place.firstElementChild.focus();
    }

    place.append(action("Show the link", async () => present(await call("link", { account }), false)));
    return section("Personal link",
        hint("Send it privately: whoever accepts it owns the account. Open only the link of the group's own account "
            + "yourself."), place);
}

/** @param {import("./types.js").Books} books */
export const generalLinkScreen = async ({ status }) => page("General link",
    hint("Whoever has it can read the ledger. Members need it to recover a lost key."),
    status.admissionOpen
        ? note("warn", `It also lets anyone open an account, which starts with ${amount(status.deposit)}.`)
        : note("plain", "It opens no new account, because your operator has closed admission."),
    display(await call("link", { account: null })), link("#/members", "All members"));
