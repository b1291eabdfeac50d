// What statements, reports and reconciling share: a period, a file format and the browser's time zone.
import { h } from "../dom.js";
import { download } from "../export.js";
import { Failure, address } from "./api.js";
import { field, input } from "./parts.js";
import { screenState } from "./screen-state.js";

/** Falls back to UTC on a system whose database lacks the zone. Any other bad request fails again.
 * @template T @param {(path: string) => Promise<T>} read @param {string} route @param {Record<string, string>} query */
export function readInZone(read, route, query) {
    const tz = Intl.DateTimeFormat().resolvedOptions().timeZone;
    return read(address(route, { ...query, tz })).catch(error => {
        if (error instanceof Failure && error.status === 400) {
            return read(address(route, query));
        }
        throw error;
    });
}

/** @typedef {{ from: string, to: string, format: string }} Period */

export function periodFields() {
    const { saved, save } = screenState("period", { from: "", to: "", format: "csv" });
    const [from, to] = [saved.from, saved.to].map(value => input({ type: "date", class: "short", value }));
    const format = h("select", {},
        h("option", { value: "csv" }, "Spreadsheet (CSV)"), h("option", { value: "text" }, "Plain text"));
    format.value = saved.format;
    return {
        elements: [field("First day", from), field("Last day", to), field("Format", format)],

        /** Also keeps it for a reload. @returns {Period} */
        submit() {
            const period = { from: from.value, to: to.value, format: format.value };
            save(period);
            return period;
        },
    };
}

/** @param {(string | null | undefined)[]} title @param {Period} period @param {Blob | string} content */
export function downloadDocument(title, { from, to, format }, content) {
    // Excel needs a byte order mark to recognize UTF-8.
    const [extension, mark] = format === "csv" ? ["csv", "\ufeff"] : ["txt", ""];
    download(`${[...title, from, to].filter(Boolean).join("_")}.${extension}`, new Blob([mark, content]));
}
