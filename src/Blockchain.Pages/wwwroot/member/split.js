// The form that splits a bill or asks for a month's dues.
import { cents, money, normalizeAmount, sum } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { address, get, send } from "./api.js";
import { actions, amountIn, amountInput, field, form, hint, input, link, note, page } from "./parts.js";
import { others } from "./pay.js";
import { divide } from "./shares.js";
import { findSplit, nameSplit } from "./split-drafts.js";
import { amount, fold, month as monthName, named } from "./words.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Party} Party
 * @typedef {import("./split-drafts.js").SplitForm} SplitForm
 */

const SHORT_LIST = 8;

/** The middle of a month, which is that month in every time zone. @param {string} iso Such as 2027-01. */
const middleOf = (iso, later = 0) => Date.UTC(Number(iso.slice(0, 4)), Number(iso.slice(5)) - 1 + later, 15);

/** @param {string} iso @param {number} later */
const monthAfter = (iso, later) => new Date(middleOf(iso, later)).toISOString().slice(0, 7);

/** @param {string} typed @returns {bigint | null} */
const centsIn = typed => /^\d+(\.\d\d?)?$/.test(normalizeAmount(typed)) ? cents(normalizeAmount(typed)) : null;

/** @param {string} chosen Empty for this month. */
function monthMenu(chosen) {
    const now = monthAfter(`${new Date().getFullYear()}-01`, new Date().getMonth());
    const months = new Set([chosen || now, ...Array.from({ length: 16 }, (_, i) => monthAfter(now, 3 - i))]);
    return h("select", {}, [...months].sort().map(iso =>
        h("option", { value: iso, selected: iso === (chosen || now) }, monthName(middleOf(iso)))));
}

/** The accounts to tick, each with its share. @param {Party[]} parties The member's own comes first.
 * @param {Map<string, string>} chosen */
function peopleList(parties, chosen) {
    const rows = parties.map((party, i) => {
        const box = input({ type: "checkbox", checked: chosen.has(party.name) });
        const share = input({
            inputmode: "decimal", "aria-label": `Share of ${party.name}`, value: chosen.get(party.name),
        });
        const element = h("div", {}, h("label", { class: "check" }, box, i === 0 ? "You" : named(party)), share);
        return { party, box, share, element, text: fold(`${party.displayName} ${party.name}`) };
    });
    const everyone = input({ type: "checkbox" });
    everyone.addEventListener("input", () => rows.slice(1).forEach(row => row.box.checked = everyone.checked));
    const search = input({ type: "search", "aria-label": "Search by name", placeholder: "Search by name" });
    search.addEventListener("keydown", event => event.key === "Enter" && event.preventDefault());
    search.addEventListener("input", () => {
        const words = fold(search.value).split(/\s+/);
        rows.forEach(row => row.element.hidden = !words.every(word => row.text.includes(word)));
    });
    const isLong = parties.length > SHORT_LIST;
    const element = h("fieldset", { class: "field" }, h("legend", {}, "Who shares it?"),
        hint(`Type a share to change it.${isLong ? " Scroll the list to see more." : ""}`), isLong && search,
        h("div", { class: isLong ? "options shares long" : "options shares" }, rows[0].element,
            h("div", {}, h("label", { class: "check" }, everyone, "Everyone else")),
            rows.slice(1).map(row => row.element)));
    return { element, rows, everyone };
}

/** A second charge would be taken for the first.
 * @param {import("./types.js").Account} account @param {string} month @param {string} purpose */
async function checkDues(account, month, purpose) {
    const name = `dues-${month}`;
    if (findSplit(account, name)?.isUnseen) {
        throw new Error("you have confirmed this month's dues before. First see on Overview what happened to them.");
    }
    const [earlier] = await get(address("/page/asked", { name }));
    if (earlier && ![purpose, `${purpose} ${month}`].includes(earlier.memo)) {
        throw new Error(`you have already asked for this month's dues, as "${earlier.memo}". To add members, use the `
            + 'same words. For another charge, untick "These are monthly dues".');
    }
}

/** @param {Open} open @param {Party[]} parties @param {SplitForm} start
 * @param {string} edited The name of the split that it changes, if any. */
function splitForm({ account }, parties, start, edited) {
    const [memo, total] = [input({ required: true, maxlength: 60, value: start.memo }), amountInput(start.amount)];
    const [inAll, each] = [false, true].map(is => input({ type: "radio", name: "per", checked: is === start.isEach }));
    const [dues, month] = [input({ type: "checkbox", checked: start.month !== "" }), monthMenu(start.month)];
    const monthField = field("Month", month, "It is added to what the dues are for. You can have one charge of dues "
        + "a month, which asks each member once.");
    const { element: people, rows, everyone } = peopleList([account.owner, ...parties], new Map(start.people));
    const summary = h("p", { role: "status" });
    dues.addEventListener("input", () => {
        // An amount that is typed keeps its meaning.
        if (total.value === "") {
            rows[0].box.checked = !dues.checked;
            (dues.checked ? each : inAll).checked = true;
        }
    });

    /** Works out and shows the shares. */
    function update() {
        const ticked = rows.filter(row => row.box.checked);
        const [given, typed] = [centsIn(total.value) ?? 0n, ticked.map(row => centsIn(row.share.value))];
        const shares = each.checked ? typed.map(share => share ?? given) : divide(given, typed, rows[0].box.checked);
        rows.forEach(row => row.share.hidden = !row.box.checked);
        ticked.forEach((row, i) => row.share.placeholder = money(shares[i]));
        everyone.checked = rows.slice(1).every(row => row.box.checked);
        monthField.hidden = !dues.checked;
        const [all, unclear] = [sum(shares), ticked.find((row, i) => row.share.value.trim() && typed[i] === null)];
        const fault = unclear ? `The share of ${unclear.party.name} is not an amount, such as 7.50.`
            : !each.checked && ticked.length > 0 && given > 0n && all !== given
                && `The shares add up to ${amount(money(all))}, not ${amount(money(given))}.`;
        show(summary, fault || `${count(ticked.length, "person", "people")}, ${amount(money(all))} in all.`);
        return { ticked, shares, fault };
    }

    async function submit() {
        const [purpose, period] = [memo.value.trim(), dues.checked ? month.value : ""];
        const text = `${purpose} ${period}`.trim();
        await send(address("/page/request/check", { amount: amountIn(total), memo: text }));
        if (period) {
            await checkDues(account, period, purpose);
        }
        const { ticked, shares, fault } = update();
        const asked = ticked.map((row, i) => ({ payer: row.party.name, amount: money(shares[i]) }))
            .filter((share, i) => share.payer !== account.owner.name && shares[i] > 0n);
        if (fault || asked.length === 0) {
            throw new Error(fault || "tick someone to ask.");
        }
        const name = nameSplit(account, {
            memo: text, shares: asked, own: money(rows[0].box.checked ? shares[0] : 0n),
            form: {
                memo: purpose, month: period, amount: total.value, isEach: each.checked,
                people: ticked.map(row => [row.party.name, row.share.value]),
            },
        }, edited);
        history.replaceState(null, "", `#/split/${name}`);
        location.hash = `#/shares/${name}`;
    }

    /** @param {HTMLInputElement} control @param {string} label */
    const check = (control, label) => h("label", { class: "check" }, control, label);
    const element = form([
        field("What is it for?", memo, "Every member can read it."), check(dues, "These are monthly dues"), monthField,
        h("div", { class: "buttons bill" }, field("Amount", total), check(inAll, "in all"), check(each, "each")),
        people, summary,
    ], "Review", submit);
    element.addEventListener("input", () => {
        update();
        element.querySelector("[role=alert]")?.replaceChildren();
    });
    update();
    return element;
}

/** The form for doing a split again. Any device finds the others' shares in the ledger, which has no record of the
 * member's own. Dues go on to the next month. @param {Open} open @param {string} name @returns {Promise<SplitForm>} */
async function repeatOf({ account }, name) {
    const month = name.startsWith("dues-") ? name.slice(-7) : "";
    const entered = !month && findSplit(account, name)?.form;
    if (entered) {
        return entered;
    }
    /** @type {import("./types.js").Asked[]} */
    const [{ memo, shares }] = await get(address("/page/asked", { name }));
    const amounts = shares.map(share => cents(share.amount));
    const [[usual]] = [...Map.groupBy(amounts, each => each)].sort((a, b) => b[1].length - a[1].length);

    // A bill's odd cents were not typed.
    const isUsual = (/** @type {bigint} */ share) => month ? share === usual : (share - usual) ** 2n <= 1n;
    return {
        memo: memo.replace(month, "").trim(), month: month && monthAfter(month, 1),
        amount: money(month ? usual : sum(amounts)), isEach: month !== "",
        people: shares.map((share, i) => [share.party.name, isUsual(amounts[i]) ? "" : share.amount]),
    };
}

/** @param {Open} open @param {string} [name] A split to start from. @param {string} [again] Present to repeat it.
 * @returns {Promise<import("./types.js").Screen>} */
export async function splitScreen(open, name = "", again = "") {
    const { owner } = open.account;
    if (owner.isClosed) {
        return { element: page("Split a bill", note("plain", "Your account is closed, so it cannot be paid.")) };
    }
    const draft = findSplit(open.account, name);
    if (draft?.sentMs && !draft.form.month && !again) {
        return {
            element: page("This split is already confirmed", hint("To correct it, forgive what is unpaid, refund the "
                + "rest, and split the bill again."),
            actions(link(`#/shares/${name}`, "See where it stands"), link("#/split", "Split another bill"))),
        };
    }
    const parties = (await others(open)).filter(party => !party.isClosed)
        .sort((a, b) => (a.displayName || a.name).localeCompare(b.displayName || b.name, [], { numeric: true }));
    const start = (again ? await repeatOf(open, name) : draft?.form)
        ?? { memo: "", month: "", amount: "", isEach: false, people: [[owner.name, ""]] };
    return {
        element: page("Split a bill", h("a", { href: "#/asked" }, "See or repeat an earlier one"),
            Boolean(again) && !draft && !start.month && note("plain", "This was entered on another device, so the "
                + "amount has only the others' shares. Tick yourself if you share it."),
            splitForm(open, parties, start, again ? "" : name), actions(link("#/lists", "From a file"))),
    };
}
