// Taking the bank's records after a fork: the comparison, and the member's confirmation.
import { $, h } from "../dom.js";
import { post } from "./api.js";
import { host } from "./host.js";
import { action, facts, field, form, hint, input, note, page, replace, section } from "./parts.js";
import { amount, here, onHere, quoted, sentence, when } from "./words.js";

/** @typedef {{ name: string, invitation?: string }} Request */

const back = () => h("button", { type: "button", onclick: () => location.reload() }, "Cancel");

/** @param {string} title @param {string} help @param {import("./types.js").RejoinEntry[]} entries */
const entryList = (title, help, entries) => section(title, entries.length === 0 ? hint("Nothing.") : [
    hint(help),
    h("ol", { class: "items" }, entries.map(entry => h("li", {}, h("div", {}, h("span", { class: "what" },
        h("b", {}, quoted(entry.text)), entry.memo && quoted(entry.memo),
        h("span", { class: "soft" }, when(entry.unixMs))))))),
]);

/** @param {Request} request */
function invitationScreen({ name, invitation }) {
    const pasted = h("textarea", { required: true, rows: 4 });
    return page("The bank does not know your key",
        note("plain", "It may have lost your account or your latest key, so you cannot read its records. "
            + "Nothing has been changed. Ask your treasurer for the group's general invitation."),
        invitation && note("bad", "The bank does not accept that invitation. Ask for the current general one."),
        form([field("Invitation", pasted)], "Compare", () => compare({ name, invitation: pasted.value }), back()));
}

/** @param {import("./types.js").RejoinPlan} plan @param {boolean} hasChanged @param {() => Promise<void>} confirm */
const planScreen = (plan, hasChanged, confirm) => page("Use the bank's records?",
    hasChanged && note("bad", "The bank's records have changed since you looked. Review them again."),
    note("bad", "A dishonest bank that wants to erase payments would ask for the same thing. Before you continue, "
        + "check with your treasurer and with other members that the bank was restored from a backup."),
    h("div", { class: "card" }, facts([
        ["Account", plan.name], ["Balance now", amount(plan.balanceBefore)],
        ["Balance after", plan.balanceAfter === null ? "No account" : amount(plan.balanceAfter)],
    ])),
    plan.warnings.map(warning => note("plain", sentence(warning))),
    entryList(`Only ${onHere()}`, "These will no longer count. Agree with your treasurer which to repeat.", plan.lost),
    entryList("Only at the bank", "These will be added to your history.", plan.gained),
    plan.held.length > 0 && entryList("Pending", "These will be held for you to review. They are not sent.", plan.held),
    section("Evidence", hint(`Your present records will be kept in ${host.isTab ? `${here()}.` : plan.evidence}`)),
    form([h("label", { class: "check" }, input({ type: "checkbox", required: true }),
        "I have checked with my treasurer and another member")], "Use the bank's records", confirm, back()));

/** @param {Request} request @param {string} [reviewed] The digest of the plan that the member has confirmed. */
async function compare(request, reviewed) {
    const shown = $("main").firstElementChild;
    const { plan, digest } = await post("/page/rejoin", { ...request, reviewed });
    if (digest === reviewed) {
        history.replaceState(null, "", "#/");
        location.reload();
    } else if (shown?.isConnected) {
        replace($("main"),
            plan ? planScreen(plan, reviewed !== undefined, () => compare(request, digest)) : invitationScreen(request));
    }
}

/** The part of the ALARM screen that leads here. @param {string} name */
export const rejoinSection = name => section("If the bank keeps its records",
    hint("Once your treasurer has decided that, see what it means for your account. Nothing changes until you confirm."),
    action("Compare and rejoin", () => compare({ name })));
