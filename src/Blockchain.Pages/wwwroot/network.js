// The nodes of the open network, their blocks, and which chain each node follows. No DOM.
import { countUntil, insert } from "./history.js";

const KEPT_BLOCKS = 600;
const KEPT_EVENTS = 3_000;
/** What is worth a line in the list of events, and a step of the picture. */
const TOLD = ["mined", "reorganization", "fork", "returned", "down", "pays", "cut"];

/**
 * @typedef {{ hash: string, height: number, previous: string, transactions: number, miner?: string, t: number,
 *     row: number }} MinedBlock `row` is its branch in the picture.
 * @typedef {{ n: number, address: string, tips: { t: number, hash: string }[], infos: { t: number, peers: number,
 *     pending: number }[], miner?: string, isGone: boolean }} NetworkNode
 */
export class Network {
    /** @type {Map<string, MinedBlock>} */
    blocks = new Map();
    /** @type {Map<number, NetworkNode>} */
    nodes = new Map();
    /** What happened, ascending. */
    events = [];
    /** Whether blocks and transactions have pages; those of a simulated network have none. */
    hasPages = true;
    #taken = new Set();

    clear() {
        this.blocks.clear();
        this.nodes.clear();
        this.#taken.clear();
        this.events = [];
    }

    /** Takes a line of the server. */
    add(line) {
        if (line.event === "mined") {
            this.#place(line);
        } else if (line.n !== undefined) {
            this.#hear(this.#node(line.n), line);
        }
        if (TOLD.includes(line.event)) {
            insert(this.events, line);
            this.events.splice(0, this.events.length - KEPT_EVENTS);
        }
    }

    #node(n) {
        if (!this.nodes.has(n)) {
            this.nodes.set(n, { n, address: "", tips: [], infos: [], isGone: false });
            this.nodes = new Map([...this.nodes].sort(([a], [b]) => a - b));
        }
        return this.nodes.get(n);
    }

    #hear(node, line) {
        if (line.event === "hello") {
            node.address = line.address;
            node.isGone = false;
        } else if (line.event === "down") {
            node.isGone = true;
        } else if (line.event === "info") {
            node.miner = line.miner ?? node.miner;
            node.infos.push({ t: line.t, peers: line.peers, pending: line.pending });
            node.infos.splice(0, node.infos.length - KEPT_EVENTS);
        } else if (line.event === "block") {
            // Blocks tell the time of their miner's clock; a node has them one after the other.
            node.tips.push({ t: Math.max(line.t, node.tips.at(-1)?.t ?? 0), hash: line.hash });
            node.tips.splice(0, node.tips.length - KEPT_EVENTS);
        }
    }

    /** A block stands in the row of the one before it, or else in the first free one, and stays there. */
    #place({ hash, height, previous, transactions, miner, t }) {
        const own = this.blocks.get(previous)?.row ?? 0;
        let row = own;
        for (let next = 0; this.#taken.has(`${height} ${row}`); next++) {
            row = next;
        }
        this.#taken.add(`${height} ${row}`);
        this.blocks.set(hash, { hash, height, previous, transactions, miner, t, row });
        if (this.blocks.size > KEPT_BLOCKS) {
            // A node that has fallen far behind keeps its tip.
            const tips = new Set([...this.nodes.values()].map(node => node.tips.at(-1)?.hash));
            const oldest = [...this.blocks.values()].find(block => !tips.has(block.hash));
            this.blocks.delete(oldest.hash);
            this.#taken.delete(`${oldest.height} ${oldest.row}`);
        }
    }

    /** The last block of the chain that a node follows at a moment. */
    tipOf(n, t) {
        const { tips } = this.nodes.get(n);
        return this.blocks.get(tips[countUntil(tips, t) - 1]?.hash);
    }

    /** Whether a node is unreachable now, and already was at this moment. @param {number} n @param {number} t */
    isDown(n, t) {
        return this.nodes.get(n).isGone && !this.events.some(event => event.event === "down" && event.n === n && event.t > t);
    }

    infoOf(n, t) {
        const { infos } = this.nodes.get(n);
        return infos[countUntil(infos, t) - 1] ?? infos[0];
    }

    /** The blocks up to a tip, by height. */
    chainOf(tip) {
        const chain = new Map();
        for (let block = tip; block; block = this.blocks.get(block.previous)) {
            chain.set(block.height, block);
        }
        return chain;
    }

    /** The number of the node that has mined a block; 0 for one that nobody here knows. */
    minerOf(block) {
        return [...this.nodes.values()].find(node => node.miner && node.miner === block?.miner)?.n ?? 0;
    }

    /** The moment of the next event, or of the one before. */
    eventFrom(t, by) {
        const place = countUntil(this.events, t);
        const isOn = this.events[place - 1]?.t === t;
        return by > 0 ? this.events[place]?.t : this.events.slice(0, place).findLast(event => !isOn || event.t < t)?.t;
    }
}
