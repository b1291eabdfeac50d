// The entry point of an exported HTML file (see Export/StandalonePage.cs).
import { $, h } from "./dom.js";
import { listenForKeys } from "./keys.js";
import { play, playbackLayout } from "./playback.js";
import { PLAYER_KEYS } from "./player.js";

/** @type {import("./playback.js").Content & { next?: string }} */
const content = JSON.parse($("#content").textContent);

document.title = `${content.title} · Blockchain`;
$("main").replaceChildren(playbackLayout());
if (content.next) {
    $("nav").append(h("a", { href: "index.html" }, "All lessons"), h("a", { href: `${content.next}.html` }, "Next lesson"));
}
listenForKeys(PLAYER_KEYS.filter(([key]) => key !== "Esc"));
play(content);
if (content.script) {
    $("#answer").append(h("details", { class: "script" }, h("summary", {}, "Scenario source"),
        h("p", { class: "soft" }, "To change this scenario, save it as FILE and run ", h("code", {}, "blockchain ui --open FILE"), "."),
        h("textarea", { readonly: true, rows: content.script.split("\n").length, "aria-label": "Scenario source" }, content.script)));
}
