// Choosing a CSV file, and saying what its columns mean.
import { h } from "../dom.js";
import { menu } from "../member/columns.js";
import { MAX_BYTES, csvFile } from "../member/csv-file.js";
import { field, form, hint, input } from "../member/parts.js";

/**
 * @typedef {import("./types.js").Sheet} Sheet
 * @typedef {import("./types.js").ColumnChoices} ColumnChoices
 */

const FILTERS = "\"Only\" keeps the rows with that value. \"Does not matter\" uses every row, whatever that "
    + "column says.";
const DIRECTIONS = " Use \"Only\" for booked payments among pending ones, and \"Money in if\" for a column that tells "
    + "credits from debits.";

/** The menus for a download's format, with the label of each value. An empty one leaves the choice to the file.
 * @type {Record<string, [string, Record<string, string>]>} */
const FORMAT = {
    dateOrder: ["Order of dates", { dmy: "Day, month, year", mdy: "Month, day, year", ymd: "Year, month, day" }],
    decimalMark: ["Decimal mark", { ".": "Point, as in 1,200.50", ",": "Comma, as in 1.200,50" }],
    outSign: ["Sign of money out", { "-": "Minus, as in -40.00", "+": "None, as in 40.00" }],
    delimiter: ["Between the cells", { ",": "Comma", ";": "Semicolon", "\t": "Tab", "|": "Vertical bar" }],
};

/** @type {ColumnChoices} */
const NO_CHOICES = { columns: [], where: [], ignore: [], dateOrder: null, outgoing: null, byPosition: false };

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
const roleIn = select => ({ column: read(select)[1].split("=")[0], credit: "credit" })[read(select)[0]] ?? null;

/** @param {import("./types.js").Column} column @param {ColumnChoices} choices @param {Record<string, string>} roles */
function menuOf({ heading, label, role, values }, { columns, where, ignore, outgoing, credit }, roles) {
    const kept = where.find(each => each.startsWith(`${heading}=`));
    const mark = credit?.heading === heading ? credit.value : undefined;
    const offered = [...new Set([...values, kept?.slice(heading.length + 1), mark].filter(each => each !== undefined))];
    const select = menu({ heading, label, role: null, values: offered }, Object.keys(roles), roles);
    const creditOf = (/** @type {string} */ value) => choice("credit", JSON.stringify({ heading, value }));
    select.append(...offered.filter(value => value && "date" in roles)
        .map(value => h("option", { value: creditOf(value) }, `Money in if: ${value}`)));

    // A column that was chosen for debts has the role of the balances.
    const chosen = Object.keys(roles).find(each => columns.includes(`${each}=${heading}`));
    const used = heading === outgoing ? "outgoing" : role && (chosen ?? role);
    select.value = used ? choice("column", `${used}=${heading}`)
        : mark ? creditOf(mark)
        : kept ? choice("where", kept)
        : ignore.includes(heading) ? choice("ignore", heading) : "";
    return select;
}

/** @param {Sheet} sheet */
function formatMenus({ choices, headingLine }) {
    const menus = Object.entries(FORMAT).map(([name, [label, values]]) => {
        const select = h("select", {}, h("option", { value: "" }, "As the file shows"),
            Object.entries(values).map(([value, text]) => h("option", { value }, text)));
        select.value = /** @type {Record<string, any>} */ (choices)[name] ?? "";
        return { name, label, select };
    });
    const line = input({ type: "number", min: 1, value: choices.headingLine, placeholder: headingLine || null });
    return {
        element: h("div", { class: "figures" }, menus.map(({ label, select }) => field(label, select)),
            field("Line of the headings", line)),

        /** @returns {Partial<ColumnChoices>} */
        choices: () => ({
            ...Object.fromEntries(menus.map(({ name, select }) => [name, select.value || null])),
            headingLine: line.valueAsNumber || null,
        }),
    };
}

/** @param {Sheet} sheet @param {Record<string, string>} roles The label of each. */
function columnMenus(sheet, roles) {
    const { columns, choices } = sheet;
    const menus = columns.map(column => menuOf(column, choices, roles));
    const format = "date" in roles ? formatMenus(sheet) : undefined;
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
        element: h("details", {}, h("summary", {}, "Columns"), h("div", { class: "stack" },
            hint(FILTERS + (format ? DIRECTIONS : "")),
            h("div", { class: "figures" }, columns.map((column, at) => field(column.label, menus[at]))),
            format && [hint("Change the format only if the file is misread."), format.element])),

        /** @returns {ColumnChoices} */
        choices() {
            const next = { ...NO_CHOICES, byPosition: choices.byPosition, ...format?.choices() };
            const hasOtherColumns = (next.delimiter ?? null) !== (choices.delimiter ?? null)
                || (next.headingLine ?? null) !== (choices.headingLine ?? null);
            const outgoing = valuesOf("column").find(isOutgoing)?.slice("outgoing=".length) ?? null;
            const credit = JSON.parse(valuesOf("credit")[0] ?? "null");

            // The sign that another column had says nothing about this one.
            const isOtherSign = next.outSign === choices.outSign && (outgoing !== choices.outgoing
                || credit?.heading !== choices.credit?.heading || credit?.value !== choices.credit?.value);
            return hasOtherColumns ? next : {
                ...next, outgoing, outSign: isOtherSign ? null : next.outSign,
                columns: valuesOf("column").filter(value => !isOutgoing(value)), where: valuesOf("where"),
                ignore: valuesOf("ignore"), credit,
            };
        },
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
            const choices = menus?.choices()
                ?? (isUntouched ? null : { ...NO_CHOICES, byPosition: byPosition.checked });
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
            menus = columnMenus(sheet, roles);
            byPosition.checked = sheet.choices.byPosition;
            columns.replaceChildren(menus.element);
            menus.element.open = needsAnswer;
        },
    };
}

/** What must be answered before the rows can be checked.
 * @param {Sheet} sheet @param {Record<string, string>} roles */
export const questionsOf = ({ missing, error, questions }, roles) =>
    [...missing.map(role => `Choose the column for "${roles[role]}".`), ...error ? [error] : [], ...questions];
