// Amounts become floating-point numbers here only to place them on the chart.
import { money } from "./amounts.js";
import { s, tint } from "./dom.js";

const LEFT = 44;
const DIGIT_WIDTH = 7;
const BOTTOM = 18;
const LABELS = 5;

/** Distances between two lines of the scale that are easy to read, in powers of ten. */
const DISTANCES = [1, 2, 3, 4, 5, 6, 8, 10];

function roundUp(least) {
    const power = 10 ** Math.floor(Math.log10(least));
    return DISTANCES.find(distance => distance * power >= least) * power;
}

/** The least top of a scale that has all values below it, and lines at round numbers. */
export const topOfScale = highest => roundUp(Math.max(100, highest / (LABELS - 1))) * (LABELS - 1);

/** The balance of an account as a line of steps, block by block. `hasScale` adds a scale at both axes. */
export function balanceChart(account, lastBlock, most, { width, height, hasScale = false }) {
    const { changes } = account;
    const debt = changes.reduce((deepest, change) => Math.max(deepest, -Number(change.balance)), 0);
    const step = debt > 0 ? topOfScale(most + debt) / (LABELS - 1) : Math.max(1, most) / (LABELS - 1);
    const [below, above] = [Math.ceil(debt / step), Math.max(1, Math.ceil(most / step))];
    const values = Array.from({ length: below + above + 1 }, (_, i) => (i - below) * step);
    const scaleWidth = Math.max(LEFT, ...values.map(value => scaleText(value).length * DIGIT_WIDTH + 8));
    const [left, bottom] = hasScale ? [scaleWidth, BOTTOM] : [3, 3];
    const x = index => left + index / Math.max(1, lastBlock) * (width - left - 4);
    const y = value => 4 + (above - Number(value) / step) / (above + below) * (height - bottom - 4);
    const start = x(changes[0].block.index);
    const steps = changes.map(change => `H${x(change.block.index)}V${y(change.balance)}`).join("");
    const line = `M${start} ${y(changes[0].balance)}${steps}H${x(lastBlock)}`;
    const scale = hasScale ? drawScale(x, y, lastBlock, values, width) : [];
    return s("svg", { class: `chart ${tint(account.id)}`, viewBox: `0 0 ${width} ${height}`, width, height, role: "img", "aria-label": `Balance of ${account.name}: ${money(account.balance)}` },
        ...scale,
        hasScale && s("path", { class: "area", d: `${line}V${y(0)}H${start}Z` }),
        s("path", { class: "line", d: line }),
        s("circle", { cx: x(lastBlock), cy: y(account.balance), r: 3 }));
}

const scaleText = value => money(BigInt(Math.round(value))).replace(/\.00$/, "");

function drawScale(x, y, lastBlock, values, width) {
    const distance = roundUp(Math.max(1, lastBlock / LABELS));
    const blocks = [...Array(LABELS).keys()].map(i => i * distance).filter(index => index <= lastBlock);
    return [
        ...values.flatMap(value => [
            s("line", { class: "grid", x1: x(0), x2: width, y1: y(value), y2: y(value) }),
            s("text", { class: "end", x: x(0) - 8, y: y(value) + 4 }, scaleText(value)),
        ]),
        ...blocks.map(index => s("text", { x: x(index), y: y(values[0]) + 16 }, index ? String(index) : "block 0")),
    ];
}
