// Adding one member, as a sheet with one row.
import { h } from "../dom.js";
import { amountIn, field, form, input, page, picker } from "../member/parts.js";
import { accountOptions, partyOf } from "./accounts.js";
import { importer } from "./import.js";
import { encode } from "./sheet.js";

/** @param {string[]} cells */
const csvRow = cells => `${cells.map(cell => `"${cell.replaceAll("\"", "\"\"")}"`).join(",")}\n`;

/** @param {import("./types.js").Books} books */
export function addScreen({ accounts }) {
    const open = accounts.filter(account => !account.closed);
    const [name, displayName] = [input({ required: true, autocapitalize: "none" }), input()];
    const [balance, limit, allowance] = [0, 0, 0].map(() => input({ class: "short" }));
    const collector = h("select", {}, h("option", { value: "" }, "Nobody"), accountOptions(open));
    const guardians = picker("Guardians (optional)", "checkbox", open.map(partyOf));
    const threshold = input({ type: "number", class: "short", min: 1, value: 2 });

    async function request() {
        const names = guardians.selected().map(party => party.name);
        if (accounts.some(account => account.name.toLowerCase() === name.value.trim().toLowerCase())) {
            throw new Error("this account exists already. If you have just added it, that is done: see Members. Choose "
                + "another name only for a different person.");
        }
        if (!/^[\w.-]+$/.test(name.value.trim())) {
            throw new Error("an account name has no spaces or accents. Put the full name under \"Display name\".");
        }
        if (Boolean(collector.value) !== Boolean(allowance.value.trim())) {
            throw new Error("for dues, give both who may collect and how much.");
        }
        const row = {
            "name": name.value.trim(), "display name": displayName.value.trim(), "balance": amountIn(balance),
            "limit": amountIn(limit), "guardians": names.length > 0 ? [threshold.value, ...names].join(" ") : "",
            "allowance": collector.value && `${collector.value} ${amountIn(allowance)}`,
        };
        return { file: await encode(new Blob([csvRow(Object.keys(row)), csvRow(Object.values(row))])), columns: null };
    }

    const review = importer(request, () => entry);
    /** @type {HTMLElement} */
    const entry = form([
        field("Account name", name, "Letters without accents, digits and hyphens. It cannot be changed."),
        field("Display name (optional)", displayName),
        field("Opening balance (optional)", balance, "Only for money that the group already has. A debt is -12.50."),
        field("Credit limit (optional)", limit),
        field("Who may collect dues", collector, "Later, only the member can allow this."),
        field("How much in total", allowance),
        guardians.element,
        field("Guardians who must agree", threshold, "Together they can replace a lost key, or correct a deposit."),
    ], "Review", review.check);
    entry.addEventListener("input", review.reset);
    return page("Add a member", entry, review.element);
}
