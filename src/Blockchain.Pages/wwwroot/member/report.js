// Downloading the report of all accounts.
import { h, show } from "../dom.js";
import { address, get } from "./api.js";
import { gapNote } from "./copy-gap.js";
import { facts, form, hint, link, note, page } from "./parts.js";
import { downloadDocument, periodFields, readInZone } from "./period.js";
import { amount, sentence } from "./words.js";

/**
 * @typedef {{ content: string, opening: string, closing: string, warnings: string[] }} ReportFile
 * @typedef {{ gap: import("./copy-gap.js").Gap, result: null } | { gap: null, result: ReportFile }} ReportAnswer
 */

/** @param {ReportFile} report */
const summary = ({ opening, closing, warnings }) => [
    warnings.map(warning => note("warn", sentence(warning))),
    h("p", {}, "The report has been downloaded."),
    facts([["Opening total", amount(opening)], ["Closing total", amount(closing)]]),
];

/** @param {{ done: number, total: number }} progress */
const bar = ({ done, total }) => [
    h("progress", { "aria-label": "Records read", max: total || null, value: total ? done : null }),
    total > 0 && h("p", {}, `Records read: ${done.toLocaleString()} of ${total.toLocaleString()}`),
];

/** @returns {import("./types.js").Screen} */
export function reportScreen() {
    const fields = periodFields();
    const [progress, outcome] = [h("div", { class: "stack" }), h("div", { class: "stack", role: "status" })];
    /** Names the report that is being read; empty if there is none. */
    let id = "";

    async function submit() {
        const period = fields.submit();
        id = crypto.getRandomValues(new Uint32Array(2)).join("-");
        show(outcome);
        show(progress, bar({ done: 0, total: 0 }));
        try {
            /** @type {ReportAnswer} */
            const { gap, result } = await readInZone(get, "/page/report", { ...period, id });
            if (result && outcome.isConnected) {
                downloadDocument(["report"], period, result.content);
            }
            show(outcome, gap ? gapNote("There is no report now.", gap) : summary(result));
            outcome.scrollIntoView({ block: "nearest" });
        } finally {
            id = "";
            show(progress);
        }
    }

    async function update() {
        const own = id;

        // The request for the report shows any failure.
        const now = own && await get(address("/page/report/progress", { id })).catch(() => null);
        if (now?.total > 0 && own === id) {
            show(progress, bar(now));
        }
    }

    return {
        element: page("Download the report",
            hint("It has every account's balances, money in and money out. Leave the dates empty for the whole "
                + "history."),
            form(fields.elements, "Download", submit, link("#/accounts", "All accounts")), progress, outcome),
        update,
    };
}
