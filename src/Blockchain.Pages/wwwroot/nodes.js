// The nodes of the open network and their tree of blocks, moment by moment. The page Proof of work and the worlds of that
// network are both this.
import { h, list, show, who } from "./dom.js";
import { onKeys } from "./keys.js";
import { drawTree } from "./tree.js";

const PLAY_MS = 900;
const SHOWN_EVENTS = 8;
/** How long the sentence speaks of a reorganization. */
const NEWS_MS = 6000;

export class NodesPlayer {
    /** The moment shown; null for the last one. */
    #at = null;
    #timer;
    #leaving = new AbortController();

    /**
     * @param host The element that it fills.
     * @param network What happened.
     * @param options `last`: gives the last moment. `isLive`: whether that moves on by itself. `onMoment`: hears the sentence of the
     *     moment that is shown, { head, rest }, and the moment. `tools`: what else stands beside the buttons.
     */
    constructor(host, network, { last, isLive, onMoment, tools = [] }) {
        Object.assign(this, { network, last, isLive, onMoment });
        this.pause = h("button", { class: "main", onclick: () => this.toggle() });
        this.time = h("output", { class: "moment" });
        this.tree = h("section", { "aria-label": "Blocks and nodes" });
        this.events = h("section", { "aria-label": "Events" });
        host.replaceChildren(
            h("div", { class: "tools", role: "toolbar", "aria-label": "Time" }, this.pause,
                h("button", { "aria-label": "Previous event", onclick: () => this.step(-1) }, "‹"),
                h("button", { "aria-label": "Next event", onclick: () => this.step(1) }, "›"), this.time, tools),
            this.tree, h("div", { class: "split" }, this.events, h("section", { "aria-label": "Legend" }, howToRead())));
        const { signal } = this.#leaving;
        onKeys(({ key }) => ({
            " ": () => this.toggle(), ArrowLeft: () => this.step(-1), ArrowRight: () => this.step(1),
            PageUp: () => this.page(-1), PageDown: () => this.page(1),
            Escape: () => this.isLive && this.go(null),
        })[key], signal);
        addEventListener("resize", () => this.draw(), { signal });
        this.draw();
    }

    /** Ends it: another picture takes its place. */
    close() {
        clearInterval(this.#timer);
        this.#leaving.abort();
    }

    /** Shows a moment; null for the last one. */
    go(t) {
        this.#at = t;
        this.draw();
    }

    /** Shows the present, unless the reader looks at another moment. */
    follow() {
        this.#at === null && this.draw();
    }

    get moment() {
        return this.#at ?? this.last();
    }

    /** What a clicker does. A question replaces it. */
    page = by => this.step(by);

    step(by) {
        this.go(this.network.eventFrom(this.#at ?? this.last(), by) ?? (by > 0 ? null : this.#at));
    }

    /** Pauses or goes on; a live picture goes on with the present. */
    toggle() {
        const isPlaying = this.#timer !== undefined;
        clearInterval(this.#timer);
        this.#timer = undefined;
        if (this.isLive) {
            this.#at = this.#at === null ? this.last() : null;
        } else if (!isPlaying) {
            this.#at ??= 0;
            this.#timer = setInterval(() => this.#at === null ? this.toggle() : this.step(1), PLAY_MS);
        }
        this.draw();
    }

    draw() {
        const t = this.#at ?? this.last();
        const textOf = one => this.isLive ? new Date(one).toTimeString().slice(0, 8) : `${(Math.max(0, one) / 1000).toFixed(1)} s`;
        const isRunning = this.isLive ? this.#at === null : this.#timer !== undefined;
        this.pause.textContent = isRunning ? "Pause" : this.isLive ? "Go live" : "Play";
        this.time.textContent = textOf(t);
        show(this.tree, drawTree(this.network, t, this.tree.clientWidth));
        show(this.events, tellEvents(this.network, t, textOf));
        this.onMoment(story(this.network, t), t);
    }
}

/** What squares, flags and frames mean. */
const howToRead = () => [h("h2", {}, "Legend"), h("ul", { class: "reading" },
    h("li", {}, "A square is a block, colored by its miner. A dot means that it contains transfers."),
    h("li", {}, "A flag marks the tip of a node's chain."),
    h("li", {}, "A struck-out block is stale: it is no longer on any node's chain."),
    h("li", {}, "The rows show each node's chain. Blocks on which nodes disagree are outlined."))];

const named = n => who(n, `node ${n}`);
const names = nodes => list(nodes.map(n => `node ${n}`));

/** What one sees at a moment, as on the Live page: a headline, and what supports it. */
function story(network, t) {
    const news = network.events.findLast(event => event.event === "reorganization" && event.t <= t);
    if (news && t - news.t < NEWS_MS) {
        const blocks = news.off === 1 ? "1 block" : `${news.off} blocks`;
        return {
            head: [named(news.n), ` reorganizes, replacing ${blocks} with ${news.on}.`],
            rest: [`The other branch after block ${news.common} has more work. Transfers in the stale blocks return to the mempool.`],
        };
    }
    return tellTips(network, t);
}

function tellTips(network, t) {
    const reachable = [...network.nodes.keys()].filter(n => !network.isDown(n, t));
    if (reachable.length === 0) {
        return { head: ["No node is reachable."], rest: ["These are the last known chains."] };
    }
    const tips = Map.groupBy(reachable.filter(n => network.tipOf(n, t)), n => network.tipOf(n, t));
    const unknown = reachable.filter(n => !network.tipOf(n, t));
    if (tips.size < 2 && unknown.length > 0) {
        return { head: [`No blocks from ${names(unknown)} yet.`], rest: [] };
    }
    if (tips.size < 2) {
        const [tip] = tips.keys();
        const head = reachable.length < network.nodes.size ? "All reachable nodes agree." : "All nodes agree.";
        return { head: [head], rest: [`They follow the same chain, at height ${tip.height}, with no trusted party.`] };
    }
    const alone = [...tips.values()].flat().find(n => network.infoOf(n, t)?.peers === 0);
    if (alone) {
        return { head: [named(alone), " is partitioned and mines alone."], rest: ["The chain has forked. When the partition heals, the branch with more work wins."] };
    }
    const where = [...tips].map(([tip, nodes]) => `${names(nodes)} at block ${tip.height}`);
    const chains = [...tips.keys()].map(tip => network.chainOf(tip));
    if ([...tips.keys()].some(tip => chains.some(chain => chain.has(tip.height) && chain.get(tip.height) !== tip))) {
        return { head: ["The chain has forked."], rest: [`${list(where)}. The branch with more work wins.`.replace(/^n/, "N")] };
    }
    return { head: ["The nodes briefly disagree."], rest: [`${list(where)}. A new block takes time to propagate.`.replace(/^n/, "N")] };
}

/** The last events up to a moment, as a list. */
function tellEvents(network, t, timeText) {
    const words = {
        mined: event => [network.minerOf(event), "mined ", link(network, "block", event.hash, `block ${event.height}`)],
        fork: event => [event.n, "sees ", link(network, "block", event.hash, `a competing block ${event.height}`)],
        reorganization: event => [event.n, `reorganizes after block ${event.common}: ${event.off} disconnected, ${event.on} connected`],
        returned: event => [event.n, "returns ", link(network, "transaction", event.txid, "a transfer"), " to the mempool"],
        down: event => [event.n, "is unreachable"],
        pays: event => [event.n, event.text],
        cut: event => [event.n, event.text],
    };
    const items = network.events.filter(event => event.t <= t).slice(-SHOWN_EVENTS).reverse().map(event => {
        if (event.event === "mined" && event.height === 0) {
            return h("li", {}, h("time", {}, timeText(event.t)), h("span", {}), h("span", {}, link(network, "block", event.hash, "genesis block")));
        }
        const [n, ...what] = words[event.event](event);
        return h("li", {}, h("time", {}, timeText(event.t)), n ? named(n) : h("span", {}, "unknown"), h("span", {}, what));
    });
    return [h("h2", {}, "Events"), h("ol", { class: "events" }, items)];
}

const link = (network, kind, id, words) => network.hasPages ? h("a", { href: `work?${kind}=${id}` }, words) : words;
