// Proof of work: the nodes of the open network, their blocks, and how they agree without a bank.
import { $, count, h, show, tellStatus } from "./dom.js";
import { find, openPage } from "./explorer.js";
import { Feed } from "./feed.js";
import { Network } from "./network.js";
import { NodesPlayer } from "./nodes.js";
import { about } from "./server.js";

export const keys = [["Space", "pause or play"], ["← →", "previous or next event"], ["Esc", "return to live"]];

export async function open(main) {
    const query = new URLSearchParams(location.search);
    if (query.size > 0) {
        await openPage(main, query);
        return;
    }
    main.replaceChildren(h("div", { id: "story", class: "hero", "aria-live": "polite" }), h("div", { id: "player" }));
    const network = new Network();
    let player;
    const feed = new Feed("api/nodes/feed", line => {
        if (line.event === "begin") {
            network.clear();
            player?.close();
            player = undefined;
        } else if (line.event !== "now") {
            network.add(line);
        } else if (network.nodes.size === 0) {
            tellNobody();
        } else if (player) {
            player.follow();
        } else {
            player = new NodesPlayer($("#player"), network, { last: () => feed.now, isLive: true, onMoment: (story, t) => tell(network, story, t), tools: find() });
        }
    });
}

function tellNobody() {
    tellStatus("no nodes");
    show($("#player"));
    show($("#story"), h("h1", {}, "No node is running."),
        h("p", {}, `Waiting for one at ${about.node}. Start three with `, h("code", {}, `${about.program} open-demo`), ", then run the ui command that it prints."));
}

function tell(network, { head, rest }, t) {
    show($("#story"), h("h1", {}, head), h("p", {}, rest));
    const tips = new Set([...network.nodes.keys()].map(n => network.tipOf(n, t)?.hash)).size;
    tellStatus(`${count(network.nodes.size, "node")}, ${tips === 1 ? "one chain" : `${tips} chains`}`, tips === 1 ? "good" : "");
}
