// Downloading a statement.
import { h } from "../dom.js";
import { get, send } from "./api.js";
import { field, form, hint, page } from "./parts.js";
import { downloadDocument, periodFields, readInZone } from "./period.js";

/** @param {import("./types.js").Open} open @returns {Promise<import("./types.js").Screen>} */
export async function statementScreen(open) {
    /** @type {{ id: string, ledger: string | null }[]} */
    const earlier = await get("/page/earlier");
    const source = h("select", {}, h("option", { value: "/statement" }, "Current ledger"), earlier.map(({ id, ledger }) =>
        h("option", { value: `/page/earlier/${encodeURIComponent(id)}` }, `Earlier ledger ${ledger ?? id}`)));
    const fields = periodFields();

    async function submit() {
        const [period, ledger] = [fields.submit(), earlier[source.selectedIndex - 1]?.ledger];
        downloadDocument(["statement", open.name, ledger], period, await readInZone(send, source.value, period));
    }

    return {
        element: page("Download a statement", hint("Leave the dates empty for the whole history."),
            form([earlier.length > 0 && field("Ledger", source), fields.elements], "Download", submit)),
    };
}
