// What a guardian approves: a new key, or the correction of a deposit.
import { cents, money } from "../amounts.js";
import { h, list } from "../dom.js";
import { entryAt, historyList } from "./history.js";
import { preview } from "./order.js";
import { action, amountIn, amountInput, facts, field, form, hint, page, section } from "./parts.js";
import { others } from "./pay.js";
import { review } from "./review.js";
import { amount, checkCode, named, quoted, typedAmount, when } from "./words.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Party} Party
 * @typedef {import("./types.js").Approval} Approval
 */

/** @param {Open} open @param {Party} ward @param {string} publicKey */
async function approveKey(open, ward, publicKey) {
    const body = { account: ward.reference, publicKey };
    await preview("/approvals/key", body);
    await review(open, {
        route: "/approvals/key",
        body,
        title: "recovery",
        facts: [["New key for", [ward]], ["Check code", checkCode(publicKey)]],
        caution: "Whoever has this key gets the account. Confirm only after its owner has read you the same check code, "
            + "in person or by phone.",
    });
}

/** @param {Open} open @param {Party} ward @param {import("./types.js").Entry} deposit @param {string} total */
async function approveCorrection(open, ward, deposit, total) {
    const body = { original: deposit.id, amount: total };
    await preview("/approvals/correction", body);
    await review(open, {
        route: "/approvals/correction",
        body,
        title: "correction",
        facts: [
            ["Account", [ward]], ["Deposit", `${amount(deposit.amount)} on ${when(deposit.unixMs)}`],
            ["Take back", `${typedAmount(total)} in total`],
        ],
        caution: "The money leaves the account once enough guardians have approved the same amount.",
    });
}

/** @param {Approval} approval */
export const describeApproval = ({ approvers, threshold, publicKey, remaining }) =>
    `${list(approvers)} approved ${publicKey ? `a new key with the check code ${checkCode(publicKey)}`
        : `reducing a deposit to ${amount(remaining ?? "0")}`} (${approvers.length} of ${threshold} needed).`;

/** The approvals that other guardians have begun. @param {Open} open @param {Approval[]} approvals @param {Party[]} wards */
export async function openApprovals(open, approvals, wards) {
    const rows = await Promise.all(wards.flatMap(ward => approvals.filter(approval => approval.account === ward.name)
        .map(async approval => {
            const deposit = approval.deposit === null ? null : await entryAt(approval.deposit, ward.reference);
            const approve = () => deposit
                ? approveCorrection(open, ward, deposit, money(cents(deposit.amount) - cents(approval.remaining ?? "0")))
                : approveKey(open, ward, approval.publicKey ?? "");
            // A fully approved correction that is still open was interrupted. Approving it again completes it.
            const label = deposit && approval.approvers.length >= approval.threshold ? "Complete"
                : !approval.approvers.includes(open.account.owner.name) && "Review";
            return h("li", {}, h("div", {},
                h("span", { class: "what" }, h("b", {}, named(ward)), describeApproval(approval),
                    deposit && h("span", { class: "soft" }, `${amount(deposit.amount)} on ${when(deposit.unixMs)}`)),
                label && action(label, approve)));
        })));
    return rows.length > 0 && section("Open approvals", h("ul", { class: "items" }, rows));
}

/** @param {Open} open @param {string} name */
async function findWard(open, name) {
    const ward = (await others(open)).find(party => party.name === name);
    if (!ward) {
        throw new Error("there is no such account.");
    }
    return ward;
}

/** @param {Open} open @param {string} name @returns {Promise<import("./types.js").Screen>} */
export async function wardScreen(open, name) {
    const ward = await findWard(open, name);
    const request = h("textarea", { required: true, rows: 4, spellcheck: "false" });
    const deposits = historyList(entry => `#/correct/${name}/${entry.block}`, { account: ward.reference, kind: "DEPOSIT" });

    async function submit() {
        // Mail programs wrap long lines.
        const found = [...request.value.matchAll(/approve\s+key\s+(\S+)\s((?:\s*[\da-f]){130})(?![\da-f])/gi)];
        const [, account, key] = found.length === 1 ? found[0] : [];
        if (!key) {
            throw new Error("paste one whole recovery request. It starts with \"approve key\".");
        }
        if (account.toLowerCase() !== name.toLowerCase()) {
            throw new Error(`this request is for ${account}, not for ${name}.`);
        }
        await approveKey(open, ward, key.replace(/\s/g, "").toLowerCase());
    }

    return {
        element: page(["Help ", named(ward)],
            section("Approve a recovery",
                form([field("Recovery request", request, "Paste the text that they sent you.")], "Review", submit)),
            section("Correct a deposit", hint("Choose the deposit that was wrong."), deposits.element)),
        update: deposits.update,
    };
}

/** @param {Open} open @param {string} name @param {string} block @returns {Promise<import("./types.js").Screen>} */
export async function correctScreen(open, name, block) {
    const ward = await findWard(open, name);
    const deposit = await entryAt(Number(block), ward.reference);
    if (deposit?.kind !== "DEPOSIT") {
        throw new Error("there is no such deposit.");
    }
    const total = amountInput(deposit.amount);
    return {
        element: page("Correct a deposit",
            facts([
                ["Account", named(ward)], ["Deposit", amount(deposit.amount)], ["Date", when(deposit.unixMs)],
                ["Memo", deposit.memo && quoted(deposit.memo)],
                ["Left after corrections", deposit.refundable && amount(deposit.refundable)],
            ]),
            form([field("Amount to take back", total, "In total, including earlier corrections.")], "Review",
                () => approveCorrection(open, ward, deposit, amountIn(total)))),
    };
}
