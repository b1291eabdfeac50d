// Draws a Network: the tree of its blocks, and below it the chain of each node.
import { isSmall } from "./diagram.js";
import { s, tint } from "./dom.js";

const HEAD_WIDTH = 128;
const SMALL_HEAD_WIDTH = 34;
const SIDE_WIDTH = 96;
const STEP = 56;
const SMALL_STEP = 44;
const FIRST_ROW = 62;
const ROW = 58;
const LANE = 52;

/** The picture of a moment. */
export function drawTree(network, t, width) {
    const tips = new Map([...network.nodes.keys()].map(n => [n, network.tipOf(n, t)]).filter(([, tip]) => tip));
    const grid = makeGrid(network, tips, t, width);
    const chains = new Map([...tips].map(([n, tip]) => [n, network.chainOf(tip)]));
    const best = [...chains.values()].reduce((a, b) => a.size && Math.max(...a.keys()) >= Math.max(...b.keys()) ? a : b, new Map());
    const held = new Set([...chains.values()].flatMap(chain => [...chain.values()].map(block => block.hash)));
    const kindOf = block => best.get(block.height) === block ? "best" : held.has(block.hash) ? "rival" : "lost";
    return s("svg", { class: "tree", viewBox: `0 0 ${width} ${grid.height}`, width, height: grid.height, "aria-label": "The blocks, and the chain that each node follows", role: "group" },
        grid.blocks.map(block => drawLink(network, grid, block, kindOf(block))),
        grid.blocks.map(block => drawBlock(network, grid, block, kindOf(block))),
        drawFlags(grid, tips),
        s("line", { class: "rule", x1: 0, x2: width, y1: grid.lane(0) - 40, y2: grid.lane(0) - 40 }),
        !isSmall() && s("text", { class: "soft end", x: width, y: grid.lane(0) - 22 }, "mempool"),
        [...network.nodes.keys()].map((n, i) => drawNode(network, grid, { n, y: grid.lane(i), chains, t })));
}

function makeGrid(network, tips, t, width) {
    const [head, side, step] = isSmall() ? [SMALL_HEAD_WIDTH, 0, SMALL_STEP] : [HEAD_WIDTH, SIDE_WIDTH, STEP];
    const columns = Math.max(3, Math.floor((width - head - side) / step));
    const top = Math.max(0, ...[...tips.values()].map(tip => tip.height));
    const first = Math.max(0, top - columns + 2);
    const blocks = [...network.blocks.values()].filter(block => block.height >= first && block.height <= top + 1 && block.t <= t);
    const rows = Math.max(2, ...blocks.map(block => block.row + 1));
    const lane = i => FIRST_ROW + rows * ROW + 50 + i * LANE;
    return {
        blocks, first, step, lane, size: step - 18, width,
        x: height => head + (height - first + 0.5) * step,
        y: row => FIRST_ROW + row * ROW,
        height: lane(network.nodes.size - 1) + 30,
    };
}

function drawLink(network, { x, y, size, first }, block, kind) {
    const before = network.blocks.get(block.previous);
    if (!before || before.height < first) {
        return undefined;
    }
    const [x1, y1, x2, y2] = [x(before.height) + size / 2, y(before.row), x(block.height) - size / 2, y(block.row)];
    const way = y1 === y2 ? `M${x1} ${y1}H${x2}` : `M${x1} ${y1}C${x2} ${y1} ${x1} ${y2} ${x2} ${y2}`;
    return s("path", { class: `link ${kind}`, d: way });
}

function drawBlock(network, { x, y, size }, block, kind) {
    const [cx, cy] = [x(block.height), y(block.row)];
    const miner = network.minerOf(block);
    const payments = block.transactions ? `, transactions: ${block.transactions}` : "";
    const words = `block ${block.height}${miner ? ` of node ${miner}` : ""}${payments}${kind === "lost" ? ", stale" : ""}`;
    return s("a", { href: network.hasPages ? `work?block=${block.hash}` : undefined, class: `mined ${kind} ${tint(miner)}`, "aria-label": words },
        s("title", {}, words),
        s("rect", { x: cx - size / 2, y: cy - size / 2, width: size, height: size, rx: 7 }),
        kind === "lost" && s("path", { class: "struck", d: `M${cx - size / 2} ${cy + size / 2}l${size} ${-size}` }),
        s("text", { x: cx, y: cy + 4 }, String(block.height)),
        block.transactions > 0 && s("circle", { class: "pays", cx: cx + size / 2 - 1, cy: cy - size / 2 + 1, r: 4.5 }));
}

/** The nodes, each on the last block of its chain. */
function drawFlags({ x, y, size, first }, tips) {
    const places = Map.groupBy([...tips].filter(([, tip]) => tip.height >= first), ([, tip]) => tip);
    return [...places].flatMap(([tip, nodes]) => nodes.map(([n], i) => {
        const cx = x(tip.height) + (i - (nodes.length - 1) / 2) * 19;
        const cy = y(tip.row) - size / 2 - 13;
        return s("g", { class: `flag ${tint(n)}` }, s("circle", { class: "fill", cx, cy, r: 9 }), s("text", { x: cx, y: cy + 4 }, String(n)));
    }));
}

function drawNode(network, { x, first, step, width }, { n, y, chains, t }) {
    const node = network.nodes.get(n);
    const info = network.infoOf(n, t);
    const others = [...chains].filter(([other]) => other !== n).map(([, chain]) => chain);
    const isOdd = block => others.some(chain => chain.has(block.height) && chain.get(block.height) !== block);
    const bars = [...chains.get(n)?.values() ?? []].filter(block => block.height >= first).map(block =>
        s("rect", { class: `held ${isOdd(block) ? "odd" : ""} ${tint(network.minerOf(block))}`, x: x(block.height) - step / 2 + 1, y: y - 10, width: step - 2, height: 20, rx: 4 }));
    const state = node.isGone ? "not running" : info?.peers === 0 ? "cut off" : info ? `${info.peers} ${info.peers === 1 ? "peer" : "peers"}` : "";
    const isBad = node.isGone || info?.peers === 0;
    return s("g", { class: tint(n) }, s("title", {}, `node ${n}, ${node.address}`),
        s("circle", { class: "fill", cx: 12, cy: y, r: 12 }), s("text", { class: "number", x: 12, y: y + 4.5 }, String(n)),
        !isSmall() && [
            s("text", { class: "name", x: 32, y: y - 1 }, `node ${n}`),
            s("text", { class: isBad ? "state bad" : "state", x: 32, y: y + 14 }, state),
            s("text", { class: "end", x: width, y: y + 4 }, info?.pending ? String(info.pending) : "none"),
        ], bars);
}
