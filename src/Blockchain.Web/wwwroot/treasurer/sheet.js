// Choosing a CSV file, and saying what its columns mean.
import { h } from "../dom.js";
import { menu } from "../member/columns.js";
import { MAX_BYTES, csvFile } from "../member/csv-file.js";
import { field, form, hint, input } from "../member/parts.js";

/**
 * @typedef {import("./types.js").Sheet} Sheet
 * @typedef {import("./types.js").ColumnChoices} ColumnChoices
 */

const FILTERS = "\"Only\" keeps the rows with that value. Use it for a column that tells credits from debits, or booked "
    + "payments from pending ones. \"Does not matter\" uses every row, whatever that column says.";
const DATE_ORDERS = {
    "": "As the dates show", "dmy": "Day, month, year", "mdy": "Month, day, year", "ymd": "Year, month, day",
};

/** @param {Blob} file @returns {Promise<string>} Its bytes in base64. */
export const encode = file => new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(file.size === 0 ? "" : String(reader.result).split(",").at(-1) ?? "");
    reader.onerror = () => reject(new Error("the file has changed or moved. Choose it again."));
    reader.readAsDataURL(file);
});

/** @param {string} kind @param {string} value */
const choice = (kind, value) => String(new URLSearchParams({ [kind]: value }));

/** @param {HTMLSelectElement} select @returns {[string, string]} The kind of its choice, and the value. */
const read = select => [...new URLSearchParams(select.value)][0] ?? ["", ""];

/** @param {HTMLSelectElement} select */
const roleIn = select => read(select)[0] === "column" ? read(select)[1].split("=")[0] : null;

/** @param {import("./types.js").Column} column @param {ColumnChoices} choices @param {Record<string, string>} roles */
function menuOf({ heading, label, role, values }, { where, ignore, outgoing }, roles) {
    const kept = where.find(each => each.startsWith(`${heading}=`));
    const offered = [...new Set(kept ? [...values, kept.slice(heading.length + 1)] : values)];
    const select = menu({ heading, label, role: null, values: offered }, Object.keys(roles), roles);
    const used = heading === outgoing ? "outgoing" : role;
    select.value = used ? choice("column", `${used}=${heading}`)
        : kept ? choice("where", kept)
        : ignore.includes(heading) ? choice("ignore", heading) : "";
    return select;
}

/** @param {Sheet} sheet @param {Record<string, string>} roles The label of each. */
function columnMenus({ columns, choices }, roles) {
    const menus = columns.map(column => menuOf(column, choices, roles));
    const order = h("select", {}, Object.entries(DATE_ORDERS).map(([value, text]) => h("option", { value }, text)));
    order.value = choices.dateOrder ?? "";
    const shorten = input({ type: "checkbox", checked: choices.shortensMemos });
    for (const select of menus) {
        select.addEventListener("change", () => menus
            .filter(other => other !== select && roleIn(other) !== null && roleIn(other) === roleIn(select))
            .forEach(other => other.value = ""));
    }

    // A heading such as "Memo" would give its column that role again.
    const chosen = () => menus.map((select, at) =>
        !select.value && columns[at].role ? ["ignore", columns[at].heading] : read(select));
    const valuesOf = (/** @type {string} */ kind) => chosen().filter(each => each[0] === kind).map(each => each[1]);
    const isOutgoing = (/** @type {string} */ value) => value.startsWith("outgoing=");
    return {
        /** @type {HTMLDetailsElement} */
        element: h("details", {}, h("summary", {}, "Columns"), h("div", { class: "stack" }, hint(FILTERS),
            h("div", { class: "figures" }, columns.map((column, at) => field(column.label, menus[at]))),
            "date" in roles && field("Order of dates", order),
            "memo" in roles && h("label", { class: "check" }, shorten, "Cut long memos at 70 characters"))),

        /** @returns {ColumnChoices} */
        choices: () => ({
            columns: valuesOf("column").filter(value => !isOutgoing(value)),
            outgoing: valuesOf("column").find(isOutgoing)?.slice("outgoing=".length) ?? null,
            where: valuesOf("where"), ignore: valuesOf("ignore"), dateOrder: order.value || null,
            byPosition: choices.byPosition, shortensMemos: shorten.checked,
        }),
    };
}

/**
 * @param {Record<string, string>} roles @param {string} help
 * @param {() => Promise<unknown>} check @param {(isNewFile: boolean) => void} onChange
 */
export function sheetForm(roles, help, check, onChange) {
    const { element: chooser, file, encoding, read: readFile } = csvFile(help);
    const byPosition = input({ type: "checkbox" });
    const columns = h("div", { class: "stack" });
    /** @type {ReturnType<typeof columnMenus> | undefined} */
    let menus;
    /** @type {ReturnType<typeof readFile> | undefined} */
    let copy;
    /** Whether remembered columns may say that there is no heading row. */
    let isUntouched = true;

    const element = form([
        chooser, h("label", { class: "check" }, byPosition, "The file has no heading row"), columns,
    ], "Check the file", check);
    element.addEventListener("input", ({ target }) => {
        if (target === file || target === encoding || target === byPosition) {
            menus = undefined;
            isUntouched = target === encoding ? isUntouched : target === file;
            copy = target === byPosition ? copy : undefined;
            byPosition.checked &&= target !== file;
            columns.replaceChildren();
        }
        element.querySelector("[role=alert]")?.replaceChildren();
        onChange(target === file);
    });
    return {
        element,

        /** @param {boolean} [withOriginal] Whether a converted file's own bytes go with it. */
        async request(withOriginal) {
            const none = { columns: [], where: [], ignore: [], dateOrder: null, outgoing: null };
            const choices = menus?.choices() ?? (isUntouched ? null : { ...none, byPosition: byPosition.checked });
            const { content, original } = await (copy ??= readFile());
            const body = { file: await encode(content), columns: choices };
            if (!withOriginal || !original) {
                return body;
            }
            // The server and its proxy have room for one list.
            if (content.size + original.size > MAX_BYTES) {
                throw new Error("the file is too large to convert. Download a shorter period.");
            }
            return { ...body, original: await encode(original) };
        },

        /** @param {Sheet} sheet @param {boolean} needsAnswer */
        offer(sheet, needsAnswer) {
            if (!menus) {
                menus = columnMenus(sheet, roles);
                byPosition.checked = sheet.choices.byPosition;
                columns.replaceChildren(menus.element);
            }
            menus.element.open = needsAnswer;
        },
    };
}

/** What must be answered before the rows can be checked.
 * @param {Sheet} sheet @param {import("./types.js").Findings | undefined} findings
 * @param {Record<string, string>} roles */
export const questionsOf = ({ missing, error }, findings, roles) => [
    ...missing.map(role => `Choose the column for "${roles[role]}".`), ...error ? [error] : [],
    ...findings?.conflicts ?? [],
];
