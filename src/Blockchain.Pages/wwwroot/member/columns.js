// The menus with which a member says what the columns of a list mean.
import { h } from "../dom.js";
import { field, input } from "./parts.js";

/**
 * @typedef {{ heading: string, label: string, role: string | null, values: string[] }} Column
 * @typedef {{ columns: Column[], missing: string[], conflicts: string[], remarks: string[], doubts: string[] }} Sheet
 */

/** @type {Record<string, string>} */
const ROLES = { from: "Who pays", to: "Who is paid", amount: "Amount", key: "Key", memo: "Memo" };

/** Its value is a query parameter. @param {string} label @param {Record<string, string>} choice */
const option = (label, choice) => h("option", { value: String(new URLSearchParams(choice)) }, label);

/** @param {Column} column @param {string[]} roles @returns {HTMLSelectElement} */
export const menu = ({ heading, role, values }, roles, labels = ROLES) => h("select", {},
    h("option", { value: "" }, role ? labels[role] : "Not used"),
    roles.filter(each => each !== role).map(each => option(labels[each], { column: `${each}=${heading}` })),
    option("Does not matter", { ignore: heading }),
    values.map(value => option(value ? `Only: ${value}` : "Only if empty", { where: `${heading}=${value}` })));

/** @param {string | null} role */
const isParty = role => role === "from" || role === "to";

/** @param {Sheet} sheet */
const isReversed = sheet => sheet.missing.some(isParty) && sheet.columns.some(column => isParty(column.role));

/** What must be answered before the rows can be checked. @param {Sheet} sheet */
export const questionsOf = sheet => [
    ...isReversed(sheet) ? ["Is the right action chosen above? This list seems to be for the other one."] : [],
    ...sheet.missing.map(role => role === "key"
        ? "Choose the column for \"Key\", or enter a name for this list."
        : `Choose the column for "${ROLES[role]}".`),
    ...sheet.conflicts,
];

/** @param {Column[]} columns @param {boolean} collect */
export function columnMenus(columns, collect) {
    const menus = columns.map(column => menu(column, [collect ? "from" : "to", "amount", "key", "memo"]));
    const sign = h("select", {}, h("option", { value: "" }, "All"),
        option("Only positive amounts", { sign: "positive" }),
        option("Only negative amounts, without their sign", { sign: "negative" }));
    const prefix = input();
    return {
        /** @type {HTMLDetailsElement} */
        element: h("details", {}, h("summary", {}, "Columns"), h("div", { class: "stack" },
            h("div", { class: "figures" }, columns.map((column, at) => field(column.label, menus[at]))),
            field("Rows to use", sign),
            field("Name of this list", prefix, "Only for a list without keys, such as dues-2027-01. Under the same "
                + "name, no row is paid twice. Under a new name, every row is paid again."))),
        key: () => prefix.value.trim(),
        parameters: () => [...menus, sign].map(each => each.value).filter(Boolean),
    };
}
