// The picture and what it is drawn from, as files.
import { $, h, tellStatus } from "./dom.js";
import { download, toPng, toSvg } from "./export.js";
import { toShiViz } from "./shiviz.js";

const text = (words, type) => new Blob([words], { type });

/** Escapes "<", so that no string in the content can close its script element. */
async function toHtml(content) {
    const response = await fetch("api/player");
    if (!response.ok) {
        throw new Error(`the server responded with status ${response.status}.`);
    }
    const json = JSON.stringify(content).replaceAll("<", "\\u003c");
    return text((await response.text()).replace("{{content}}", () => json), "text/html");
}

/**
 * The list of what can be saved.
 * @param content Gives the title and trace, as playback.js takes them.
 * @param [diagram] Gives the space-time diagram, if the run has one.
 */
export function saveMenu(content, diagram) {
    const trace = async () => (await content()).lines.map(line => `${JSON.stringify(line)}\n`).join("");
    const isExported = $("#content") !== null;
    const kinds = {
        ...!isExported && { html: ["Playable page (HTML)", "blockchain.html", async () => toHtml(await content())] },
        ...diagram && {
            svg: ["Image (SVG)", "blockchain.svg", () => text(toSvg(diagram().svg), "image/svg+xml")],
            png: ["Image (PNG)", "blockchain.png", () => toPng(diagram().svg)],
            log: ["ShiViz log", "blockchain.log", () => text(toShiViz(diagram().run), "text/plain")],
            jsonl: ["Trace (JSON Lines)", "steps.jsonl", async () => text(await trace(), "application/jsonl")],
        },
    };
    const save = async () => {
        const [, name, make] = kinds[menu.value];
        menu.value = "";
        menu.blur(); // the arrow keys step again, instead of choosing another download
        try {
            download(name, await make());
        } catch (fault) {
            tellStatus(`Could not save: ${fault.message}`, "bad");
        }
    };
    const menu = h("select", { class: "save", "aria-label": "Save", onchange: save, hidden: Object.keys(kinds).length === 0 },
        h("option", { value: "" }, "Save…"),
        Object.entries(kinds).map(([value, [words]]) => h("option", { value }, words)));
    return menu;
}
