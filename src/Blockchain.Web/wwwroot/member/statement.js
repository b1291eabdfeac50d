// Downloading a statement.
import { h } from "../dom.js";
import { download } from "../export.js";
import { Failure, address, send } from "./api.js";
import { field, form, hint, input, page } from "./parts.js";

/** Falls back to UTC on a system whose database lacks the zone. Any other bad request fails again.
 * @param {Record<string, string>} query @param {string} tz */
const read = (query, tz) => send(address("/statement", { ...query, tz })).catch(error => {
    if (error instanceof Failure && error.status === 400) {
        return send(address("/statement", query));
    }
    throw error;
});

/** @param {import("./types.js").Open} open @returns {import("./types.js").Screen} */
export function statementScreen(open) {
    const [from, to] = [input({ type: "date", class: "short" }), input({ type: "date", class: "short" })];
    const format = h("select", {},
        h("option", { value: "csv" }, "Spreadsheet (CSV)"), h("option", { value: "text" }, "Plain text"));

    async function submit() {
        const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
        const file = await read({ from: from.value, to: to.value, format: format.value }, zone);
        const name = ["statement", open.name, from.value, to.value].filter(Boolean).join("_");
        // Excel needs a byte order mark to recognize UTF-8.
        const [extension, mark] = format.value === "csv" ? ["csv", "\ufeff"] : ["txt", ""];
        download(`${name}.${extension}`, new Blob([mark, file]));
    }

    return {
        element: page("Download a statement", hint("Leave the dates empty for the whole history."),
            form([field("First day", from), field("Last day", to), field("Format", format)], "Download", submit)),
    };
}
