// Who may collect from the account, and from whom it may collect.
import { cents, money } from "../amounts.js";
import { h, show } from "../dom.js";
import { get } from "./api.js";
import { loader, onNewBlocks } from "./ledger-watch.js";
import { preview } from "./order.js";
import { renewLink } from "./owed.js";
import { action, actions, amountIn, amountInput, field, form, hint, link, page, picker, section } from "./parts.js";
import { others } from "./pay.js";
import { review } from "./review.js";
import { amount, named, typedAmount } from "./words.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Party} Party
 * @typedef {import("./types.js").Mandate["allowances"][number]} Allowance
 */

/** @param {Open} open @param {Party} collector @param {string} limit */
async function allow(open, collector, limit) {
    const body = { collector: collector.reference, amount: limit };
    await preview("/allowances", body);
    const isStop = Number(limit) === 0;
    await review(open, {
        route: "/allowances",
        body,
        title: "allowance",
        facts: [
            ["Collector", [collector]],
            ["May collect", isStop ? "Nothing more" : `Up to ${typedAmount(limit)} in total`],
        ],
        caution: isStop ? undefined : "They can take this at any time without asking you, until you stop it. It "
            + "replaces what remains of their current allowance.",
    });
}

/** @param {Allowance} allowance */
const usage = ({ remaining, collected }) => `${amount(remaining)} left, ${amount(collected)} collected`;

/** Offers the amount that was last granted. @param {Open} open @param {string} name The collector's. */
async function renewal(open, name) {
    /** @type {[import("./types.js").Mandate, Party[]]} */
    const [{ allowances }, parties] = await Promise.all([get("/mandate"), others(open)]);
    const collector = parties.find(party => party.name === name);
    const allowance = allowances.find(each => each.collector === name);
    if (!collector || !allowance) {
        throw new Error("there is no such allowance.");
    }
    const limit = amountInput(money(cents(allowance.remaining) + cents(allowance.collected)));
    return page("Renew an allowance", h("p", {}, named(collector), `: ${usage(allowance)}.`),
        form([field("Up to, in total", limit, "This replaces what is left.")], "Review",
            async () => allow(open, collector, amountIn(limit)), link("#/allowances", "All allowances")));
}

/** The allowances that the account has given, and those that it has received.
 * @param {Open} open @param {[import("./types.js").Mandate, Party[], Party[]]} data */
function listsOf(open, [{ allowances }, parties, lowPayers]) {
    const byName = new Map(parties.map(party => [party.name, party]));
    const low = new Set(lowPayers.map(party => party.name));

    /** @param {"collector" | "payer"} side The other account's side.
     * @param {(party: Party, allowance: Allowance) => unknown} more */
    const rows = (side, more) => allowances
        .toSorted((a, b) => Number(low.has(b.payer)) - Number(low.has(a.payer)))
        .flatMap(each => {
            const party = byName.get(each[side]);
            return !party ? [] : h("li", {}, h("div", {}, h("div", { class: "what" }, h("b", {}, named(party)),
                h("span", { class: "soft" }, usage(each)), more(party, each))));
        });

    const given = rows("collector", (party, { remaining, collected }) => actions(
        cents(collected) > 0n && renewLink(party.name),
        cents(remaining) > 0n && action("Stop", () => allow(open, party, "0"))));
    const received = rows("payer", party =>
        low.has(party.name) && h("span", { class: "bad" }, "Too little for the last collection again"));
    return { given, received };
}

/** @param {Open} open @param {string} [renewed] A collector's name, as it is in the URL.
 * @returns {Promise<import("./types.js").Screen>} */
export async function allowancesScreen(open, renewed) {
    if (renewed) {
        return { element: await renewal(open, decodeURIComponent(renewed)) };
    }

    const [own, theirs] = [h("div"), h("div")];
    const load = loader(() => Promise.all([get("/mandate"), others(open), get("/page/low-payers")]), data => {
        const { given, received } = listsOf(open, data);
        show(own, given.length > 0 ? h("ul", { class: "items" }, given) : hint("Nobody."));
        show(theirs,
            received.length > 0 && section("You may collect from them", h("ul", { class: "items" }, received)));
    });

    const [, parties] = await load();
    const [collector, limit] = [picker("Who may collect?", "radio", parties), amountInput()];
    return {
        element: page("Allowances",
            hint("An allowance lets another account collect from yours, for example your group's dues."),
            section("They may collect from you", own),
            section("Give or change an allowance", form([collector.element, field("Up to, in total", limit)], "Review",
                async () => allow(open, collector.one(), amountIn(limit)))),
            theirs),
        update: onNewBlocks(open.verified, load),
    };
}
