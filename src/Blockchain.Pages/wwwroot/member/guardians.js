// The account's own guardians, and the accounts that it is a guardian of.
import { h } from "../dom.js";
import { get } from "./api.js";
import { describeApproval, openApprovals } from "./approvals.js";
import { field, form, hint, input, note, page, picker, section } from "./parts.js";
import { others } from "./pay.js";
import { review } from "./review.js";
import { named, namedList } from "./words.js";

/** @typedef {import("./types.js").Party} Party */

export const LOST_GUARDIANS = "Too few of your guardians still have an account, so they cannot replace a lost key.";

/** @param {import("./types.js").Open} open @param {import("./types.js").Mandate} mandate @param {Party[]} parties */
function chooser(open, mandate, parties) {
    const guardians = picker("Guardians", "checkbox", parties, mandate.guardians);
    const needed = input({ type: "number", min: 1, required: true, class: "short", value: mandate.threshold || 2 });
    return form([guardians.element, field("How many of them must agree?", needed)], "Review", async () => {
        const chosen = guardians.selected();
        const threshold = chosen.length > 0 ? needed.valueAsNumber : 0;
        if (threshold > chosen.length) {
            throw new Error(`you have chosen fewer than the ${threshold} guardians who must agree.`);
        }
        await review(open, {
            route: "/guardians",
            body: { threshold, guardians: chosen.map(party => party.reference) },
            title: "change of guardians",
            facts: threshold > 0 ? [["Guardians", chosen], ["Must agree", `Any ${threshold}`]] : [["Guardians", "None"]],
            caution: threshold > 0
                ? "Together they could take over your account. Choose people whom you trust."
                : "Without guardians, only a backup can bring your account back if you lose your key.",
        });
    });
}

/** @param {import("./types.js").Open} open @returns {Promise<import("./types.js").Screen>} */
export async function guardiansScreen(open) {
    /** @type {[import("./types.js").Mandate, Party[]]} */
    const [mandate, parties] = await Promise.all([get("/mandate"), others(open)]);
    const among = (/** @type {string[]} */ names) => parties.filter(party => names.includes(party.name));
    const wards = among(mandate.guardianOf).filter(party => !party.isClosed);
    const own = mandate.approvals.filter(approval => approval.account === open.account.owner.name);
    return {
        element: page("Guardians",
            hint("Guardians can give an account a new key if its owner loses theirs, and correct a wrong deposit."),
            own.map(approval => note("bad", `For your account: ${describeApproval(approval)} If you did not expect `
                + "this, talk to them at once. Changing your guardians cancels it.")),
            (mandate.warnings ?? []).map(warning => note("plain", `Warning: ${warning}`)),
            await openApprovals(open, mandate.approvals, wards),
            open.account.hasLostGuardians && note("warn", LOST_GUARDIANS),
            section("Your guardians", mandate.threshold === 0 ? hint("You have none.")
                : [h("p", {}, `Any ${mandate.threshold} of these must agree:`), namedList(among(mandate.guardians))],
            h("details", {}, h("summary", {}, "Choose guardians"), chooser(open, mandate, parties))),
            wards.length > 0 && section("You are a guardian of", h("ul", { class: "items" }, wards.map(ward =>
                h("li", {}, h("a", { href: `#/ward/${ward.name}` }, named(ward), h("span", { class: "sum" }, "Help"))))))),
    };
}
