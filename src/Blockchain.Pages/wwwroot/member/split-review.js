// The review of a split. It shows where each share stands, so it also tells what became of a confirmation.
import { cents, money, sum } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { Failure, post } from "./api.js";
import { shareList } from "./asked.js";
import { loader, onNewBlocks } from "./ledger-watch.js";
import { actions, facts, form, hint, link, note, page } from "./parts.js";
import { findRecorded, findSplit, saveSplit, splitNotices } from "./split-drafts.js";
import { amount, quoted, sentence, when } from "./words.js";

/** @typedef {import("./types.js").List} List */

/** @type {Record<string, string>} */
const OUTLOOKS = {
    Ready: "Pays now, from their allowance", Pending: "Waiting for the bank", PaidBefore: "Has already paid",
    Forgiven: "No longer owes this",
};

/** @param {import("./types.js").Row} row */
const outlook = row => OUTLOOKS[row.status] ?? (row.isSubmitted ? "Will be asked to pay" : "Has already been asked");

/** @param {import("./types.js").Open} open @param {string} name @returns {Promise<import("./types.js").Screen>} */
export async function splitReviewScreen({ account, verified }, name) {
    const draft = findSplit(account, name);
    if (!draft) {
        return { element: page("This review is no longer available", link("#/asked", "Your requests")) };
    }
    const { memo, shares, own } = draft;
    const content = h("div", { class: "stack" });

    /** @type {(dryRun: boolean) => Promise<List>} */
    const run = dryRun => post("/page/split", { name, memo, shares, dryRun });
    const stored = () => findSplit(account, name) ?? draft;
    const load = loader(() => run(true), draw);
    const recorded = await findRecorded(account);
    let hasConfirmed = false;

    function finish(next = `#/asked/${name}`) {
        saveSplit(account, { ...stored(), isUnseen: false });
        if (location.hash === `#/shares/${name}`) {
            location.replace(next);
        }
    }

    const confirm = async () => {
        const before = findSplit(account, name);
        if (before?.memo !== memo || JSON.stringify(before.shares) !== JSON.stringify(shares)) {
            throw new Error("this split was changed in another tab. Reload the page.");
        }
        saveSplit(account, { ...draft, sentMs: before.sentMs ?? Date.now(), isUnseen: true });
        hasConfirmed = true;
        const done = await run(false).catch(error => {
            if (error instanceof Failure && error.isUncertain) {
                throw new Error("there was no answer, so this may or may not have gone through. Confirming it again "
                    + "here is safe: nobody is asked twice.");
            }

            // After an outage, or once this screen is left, Overview keeps the reminder.
            if (content.isConnected && !error.isOutage) {
                saveSplit(account, before);
            }
            throw error;
        });
        const isOpen = done.rows.some(row => ["Pending", "Refused", "Cancelled"].includes(row.status));
        await (isOpen || done.errors.length > 0 ? load() : content.isConnected && finish());
    };

    /** @param {List} list */
    function draw({ errors, warnings, rows }) {
        const [isDue, isPending] = [rows.some(row => row.isSubmitted), rows.some(row => row.status === "Pending")];
        const { sentMs, isUnseen } = stored();
        const isRepeat = sentMs !== undefined && name.startsWith("split-");
        const isDone = errors.length === 0 && !isDue && !isPending;
        if (isDone && hasConfirmed && content.isConnected) {
            finish();
        } else if (isDone && isUnseen && location.hash === `#/shares/${name}`) {
            saveSplit(account, { ...stored(), isUnseen: false });
        }
        const change = !isUnseen ? !isRepeat && link(`#/split/${name}`, "Change")
            : !isDone && !isPending && (!hasConfirmed || errors.length > 0)
                && h("button", { type: "button", onclick: () => finish("#/") }, "Drop it");
        const changed = rows.filter(row => row.amount !== shares[row.line - 1].amount).length;
        const twins = name.startsWith("split-") ? rows.filter(row => row.isTwin).length : 0;
        const problems = [...errors, ...warnings];
        if (twins > 0) {
            problems.push(`In the last day, you already asked ${twins} of these members for the same amount. Confirm `
                + "only if this is another bill.");
        }
        if (changed > 0) {
            problems.push(`${count(changed, "member was", "members were")} already asked for another amount this `
                + "month, which stands.");
        }
        const asked = sum(rows.map(row => cents(row.amount)));

        show(content, h("div", { class: "card" }, facts([
            ["For", quoted(memo)], ["In all", asked > 0n && amount(money(asked + cents(own)))],
            ["Your share", cents(own) > 0n && amount(own)],
        ])), splitNotices(account, [], [name, ...recorded]),
        isRepeat && !hasConfirmed && note("warn", `You confirmed this split on ${when(sentMs)}. `,
            errors.length === 0 && twins === 0 && (isDue
                ? "Not all of it has gone through. Confirming again asks nobody twice."
                : "Nobody is asked for it twice. For a new bill, enter it once more.")),
        problems.length > 0 && note("bad", problems.map(text => h("p", {}, sentence(text)))),
        isDue ? form([hint("Nothing happens until you confirm.")], "Confirm", confirm, change)
            : [isPending ? note("plain", "It is sent. Keep this open until the bank has recorded it.")
                : errors.length === 0 && note("plain", "There is nobody left to ask."),
            actions(change, link(`#/asked/${name}`, "See who has paid"))],
        shareList(rows.map(row => ({ ...row, state: outlook(row) }))));
    }

    await load();
    return { element: page("Review this split", content), update: onNewBlocks(verified, load) };
}
