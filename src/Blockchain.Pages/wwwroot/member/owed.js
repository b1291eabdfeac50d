// Unpaid collections: what the member is asked for and is owed, and the notices about them.
import { cents, money, sum } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { get, post, send } from "./api.js";
import { loader, onNewBlocks } from "./ledger-watch.js";
import { action, actions, facts, form, hint, link, note, page, section } from "./parts.js";
import { others, paymentOrder } from "./pay.js";
import { untilReady } from "./readiness.js";
import { review } from "./review.js";
import { amount, caveat, quoted, reason, sentence, verbatim } from "./words.js";

/** @typedef {import("./types.js").OwedRow} OwedRow */

const MAX_ROWS_SHOWN = 500;
const CLAIM = "Anyone can ask for money. Pay only what you expected.";

/** By a part of the address: the button, the route, and what it does. @type {Map<string, string[]>} */
const DECISIONS = new Map(Object.entries({
    paid: ["It was paid", "/owed/paid", "The ledger records that it was paid in another way, and it can no longer be "
        + "collected. That cannot be undone. If only a part was paid, ask for the rest in a new split."],
    forgive: ["Forgive it", "/owed/forgive", "The ledger records that you forgave it, and it can no longer be paid or "
        + "collected. That cannot be undone."],
    collect: ["Collect it anyway", "/owed/collect", "It is taken from their allowance in full."],
}));

/** @param {{ amount: string }[]} rows */
const total = rows => amount(money(sum(rows.map(row => cents(row.amount)))));

const dismiss = () => action("Dismiss", () => send("/page/low-allowances", { method: "DELETE" }));

/** For the collector. @param {number} payers @param {...unknown} controls */
export const lowPayersNote = (payers, ...controls) => note("warn", h("div", { class: "stack" },
    h("p", {}, `${count(payers, "allowance")} would not cover your last collection again. Ask for a renewal before `
        + "you next collect."),
    actions(link("#/allowances", "See whose"), controls)));

/** @param {string} collector An account name. */
export const renewLink = collector => h("a", {
    class: "button", href: `#/allowances/${encodeURIComponent(collector)}`, "aria-label": `Renew for ${collector}`,
}, "Renew");

/** Opens the review of paying a claim. @param {OwedRow} claim */
async function pay({ collector, amount: due, memo, key, sent }) {
    const open = await untilReady();
    const parties = await others(open);
    const party = /** @type {import("./types.js").Party} */ (parties.find(each => each.name === collector));
    const order = paymentOrder(party, parties, { amount: due, memo });
    await review(open, {
        ...order,
        route: "/owed/pay",
        body: { collector: party.reference, row: key, amount: due, strict: !sent },
        facts: [["From", [open.account.owner]], ...order.facts],
        caution: [order.caution, CLAIM, sent && `You have sent ${collector} ${amount(sent)} since they asked. If that `
            + "paid it, ask them to mark it as paid instead."].filter(Boolean).join(" "),
    });
}

/** Sums up the claims by and against the member. @param {import("./types.js").OwedNotices | null} owed */
export function claimsLine(owed) {
    if (!owed || owed.claimCount + owed.owedCount === 0) {
        return null;
    }
    const { claim, claimCount, claimTotal, owedCount, owedTotal } = owed;

    // `show` compares markup, which must tell two claims apart.
    return note("plain", h("div", { class: "claims", "data-block": claim?.block }, h("a", { href: "#/owed" },
        claim && [verbatim(claim.collector), ` asks for ${amount(claim.amount)}`],
        claim?.memo && [": ", quoted(claim.memo)],
        claimCount > 1 && `You are asked for ${amount(claimTotal)} in ${claimCount} requests`,
        owedCount > 0 && `${claimCount > 0 ? ". " : ""}You are owed ${amount(owedTotal)}`),
    claim && !claim.sent && action("Pay", () => pay(claim))));
}

/** @param {import("./types.js").OwedNotices | null} owed */
export const allowanceNotices = owed => owed && [
    owed.lowPayerCount > 0 && lowPayersNote(owed.lowPayerCount, dismiss()),
    owed.lowAllowances.length > 0 && note("plain", h("div", { class: "stack" },
        owed.lowAllowances.map(low => [
            h("p", {}, `Your allowance for ${low.collector} is running low: ${amount(low.remaining)} is left, and the `
                + `last collection was ${amount(low.last)}.`),
            renewLink(low.collector),
        ]),
        actions(link("#/allowances", "Change an allowance"), dismiss()))),
];

/** @param {OwedRow[]} rows @param {"payer" | "collector"} side @param {(row: OwedRow) => unknown} controls */
const rowList = (rows, side, controls) => [
    h("ol", { class: "items" }, rows.slice(0, MAX_ROWS_SHOWN).map(row => h("li", { "data-key": row.key }, h("div", {},
        h("div", { class: "what" }, h("b", {}, verbatim(row[side])), quoted(row.memo || row.key),
            row.reason !== "ALLOWANCE_EXCEEDED" && h("span", { class: "soft" },
                sentence(`when it was asked for, ${reason(row.reason).replace(" is ", " was ")}`)),
            row.sent && h("span", {}, `${amount(row.sent)} was sent since`, row.sentIn === null ? "."
                : [", up to ", h("a", { href: `#/entry/${row.sentIn}` }, "this payment"), ", which may have paid it."]),
            controls(row)),
        h("b", { class: "sum" }, amount(row.amount)))))),
    rows.length > MAX_ROWS_SHOWN && hint(`And ${rows.length - MAX_ROWS_SHOWN} more.`),
];

/** @param {OwedRow} row */
const decisions = row => h("details", {}, h("summary", {}, "Decide"), actions([...DECISIONS]
    .filter(([kind]) => kind !== "collect" || row.sent)
    .map(([kind, [label]]) => link(`#/owed/${kind}/${row.block}`, label))));

/** What the member has last done, for the screen that follows. */
let lastResult = "";

/** @param {{ status: string, transfers: import("./types.js").Payment[] }} batch */
function describeCollected({ status, transfers }) {
    const paid = transfers.filter(each => each.status === "SUCCESS");
    return status === "PENDING" ? "Sent. Each row leaves this list when the bank has collected it."
        : paid.length > 0 ? `Collected ${total(paid)}.` : "Nothing could be collected.";
}

/** @param {string[]} decision @param {OwedRow | undefined} row */
function decisionScreen([label, route, effect], row) {
    if (!row) {
        return page("This is no longer owed", link("#/owed", "Who owes what"));
    }
    async function confirm(/** @type {OwedRow} */ { key, payer, amount: due }) {
        const answer = await post(route, { row: key });
        const isPending = answer.owed?.some((/** @type {OwedRow} */ each) => each.key === key);
        lastResult = answer.transfers ? describeCollected(answer)
            : isPending ? "Sent. It leaves this list when the bank has recorded it."
            : `${payer} no longer owes ${amount(due)}.`;
        location.replace("#/owed");
    }
    return page("Review this decision", h("div", { class: "card" }, facts([
        ["Decision", label], ["Owed by", verbatim(row.payer)], ["Amount", amount(row.amount)],
        ["For", quoted(row.memo || row.key)], ["Sent since", row.sent && amount(row.sent)],
    ])), form([hint(effect)], "Confirm", () => confirm(row), link("#/owed", "Cancel")));
}

/** The review of forgiving all that is unpaid of a split. @param {OwedRow[]} rows */
function forgiveAllScreen(rows) {
    async function confirm() {
        // A share may have been paid since this screen was drawn.
        await Promise.all(rows.map(({ key }) => post("/owed/forgive", { row: key }).catch(async error => {
            if ((await get("/owed")).owed.some((/** @type {OwedRow} */ each) => each.key === key)) {
                throw error;
            }
        })));
        lastResult = "Each share leaves this list when the bank has recorded that you forgave it.";
        location.replace("#/owed");
    }
    return page("Review this decision", form([hint(`This forgives ${count(rows.length, "unpaid share")}, `
        + `${total(rows)} in all, and cannot be undone. What has been paid stays paid.`)], "Confirm", confirm,
    link("#/owed", "Cancel")), rowList(rows, "payer", () => null));
}

/** @param {import("./types.js").Open} open @param {string} [kind] A decision to review, or "all".
 * @param {string} [subject] The block of its row, or for all the name of a split.
 * @returns {Promise<import("./types.js").Screen>} */
export async function owedScreen(open, kind = "", subject = "") {
    const decision = DECISIONS.get(kind);
    if (decision || kind === "all") {
        /** @type {{ owed: OwedRow[] }} */
        const { owed } = await get("/owed");
        return {
            element: decision ? decisionScreen(decision, owed.find(row => String(row.block) === subject))
                : forgiveAllScreen(owed.filter(row => row.key.startsWith(`${subject}:`))),
        };
    }
    const outcome = h("div", { role: "status" }, lastResult && note("plain", lastResult));
    const content = h("div", { class: "stack" });
    const load = loader(() => get("/owed"), draw);
    lastResult = "";

    /** @param {string} result */
    async function report(result) {
        await load();
        show(outcome, note("plain", result));
    }

    /** @param {{ owed: OwedRow[], claims: OwedRow[], localCopy?: boolean, incomplete?: boolean }} answer */
    function draw({ owed, claims, ...copy }) {
        const due = owed.filter(row => !row.sent);
        show(content, copy.localCopy && note("plain", caveat(copy)),
            claims.length > 0 && section("Asked of you", hint(CLAIM),
                rowList(claims, "collector", row => action("Pay", () => pay(row))),
                action("Hide these from Overview", () => send("/owed/notices", { method: "DELETE" })
                    .then(() => report("They are hidden from Overview, and stay in this list.")))),
            section("Owed to you", owed.length === 0 ? hint("Nothing.") : rowList(owed, "payer", decisions)),
            due.length > 0 && form([hint("This tries the allowances again, and leaves out whoever has sent you money "
                + "since.")], `Collect up to ${total(due)}`,
            async () => report(describeCollected(await post("/owed/collect")))));
    }

    await load();
    return {
        element: page("Who owes what", outcome, content, actions(link("#/asked", "Your requests"))),
        update: onNewBlocks(open.verified, load),
    };
}
