// Downloading a statement.
import { h } from "../dom.js";
import { download } from "../export.js";
import { Failure, address, get, send } from "./api.js";
import { field, form, hint, input, page } from "./parts.js";

/** Falls back to UTC on a system whose database lacks the zone. Any other bad request fails again.
 * @param {string} route @param {Record<string, string>} query @param {string} tz */
const read = (route, query, tz) => send(address(route, { ...query, tz })).catch(error => {
    if (error instanceof Failure && error.status === 400) {
        return send(address(route, query));
    }
    throw error;
});

/** @param {import("./types.js").Open} open @returns {Promise<import("./types.js").Screen>} */
export async function statementScreen(open) {
    /** @type {{ id: string, ledger: string | null }[]} */
    const earlier = await get("/page/earlier");
    const source = h("select", {}, h("option", { value: "/statement" }, "Current ledger"), earlier.map(({ id, ledger }) =>
        h("option", { value: `/page/earlier/${encodeURIComponent(id)}` }, `Earlier ledger ${ledger ?? id}`)));
    const [from, to] = [input({ type: "date", class: "short" }), input({ type: "date", class: "short" })];
    const format = h("select", {},
        h("option", { value: "csv" }, "Spreadsheet (CSV)"), h("option", { value: "text" }, "Plain text"));

    async function submit() {
        const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
        const file = await read(source.value, { from: from.value, to: to.value, format: format.value }, zone);
        const name = ["statement", open.name, earlier[source.selectedIndex - 1]?.ledger, from.value, to.value]
            .filter(Boolean).join("_");
        // Excel needs a byte order mark to recognize UTF-8.
        const [extension, mark] = format.value === "csv" ? ["csv", "\ufeff"] : ["txt", ""];
        download(`${name}.${extension}`, new Blob([mark, file]));
    }

    return {
        element: page("Download a statement", hint("Leave the dates empty for the whole history."),
            form([
                earlier.length > 0 && field("Ledger", source),
                field("First day", from), field("Last day", to), field("Format", format),
            ], "Download", submit)),
    };
}
