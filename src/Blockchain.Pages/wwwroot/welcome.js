import { h, show } from "./dom.js";
import { about } from "./server.js";

/** What Live shows while nobody but the bank is there, if at all. */
export function welcome(story, place, hasBank) {
    const bank = `${about.program} bank --listen ${new URL(about.bank).host}`;
    const client = `${about.program} client --name alice --delay 1s --bank ${about.bank}`;
    show(story, h("h1", {}, hasBank ? "No clients are connected." : "No bank is running."),
        h("p", {}, hasBank ? `The bank at ${about.bank} is waiting for clients.` : `Waiting for one at ${about.bank}.`));
    show(place, h("p", { class: "soft" }, hasBank ? "Start a few, each in its own terminal and with its own name:" : "Start a bank and a few clients with different names, each in its own terminal:"),
        (hasBank ? [client] : [bank, client]).map(line => h("p", { class: "shell" }, h("code", {}, line))));
}
