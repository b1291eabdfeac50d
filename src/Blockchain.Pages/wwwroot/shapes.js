// The parts of the space-time diagram as SVG. Each is drawn from a run and a grid that says where moments and processes
// are, and by how much text is enlarged: { x(t), y(p), name(p), height, lastLine, textScale }.
import { s, tint } from "./dom.js";
import { purpose } from "./story.js";

export const TOP_ROW = 26;
const BAND = 19;
const BELOW_LINE = 7;
const LETTER = 6.3;
const LEAST_WIDTH = 3;
const MOST_LISTED = 5;
/** Students name their own messages, and those names must not become CSS classes. */
const STYLED_KINDS = ["REPLY", "RELEASE", "APPLY", "RECEIPT", "REFUSED"];

/** How much of a lost message is drawn. */
const LOST_HEIGHT = 42;

const textWidth = (grid, words) => words.length * LETTER * grid.textScale;
const textFits = (grid, words, width) => textWidth(grid, words) + 8 < width;
const styleOf = ({ kind }) => STYLED_KINDS.includes(kind) ? kind.toLowerCase() : "request";

/** A request: pale while it waits, solid while it is inside, a shade lighter once the bank has ordered it. The part
 * inside stands again in the top row. `edge` is where an open request ends for now, and `from` where its name may stand. */
export function drawTurn(run, grid, turn, slot, edge, from) {
    const x = t => t === undefined ? edge : grid.x(t);
    const top = grid.y(turn.p) + BELOW_LINE;
    const asked = x(turn.t);
    const left = x(turn.left);
    const entered = Math.min(left, x(turn.entered ?? turn.left));
    const group = s("g", { class: `turn ${tint(turn.p)}`, "data-token": turn.key });
    if (entered > asked) {
        group.append(s("rect", { class: "waits", x: asked, y: top, width: entered - asked, height: BAND, rx: 5 }));
    }
    if (turn.entered !== undefined) {
        const end = Math.min(left, x(endOfHold(run, turn)));
        group.append(...drawInside(run, grid, turn, { top, entered, end, width: Math.max(LEAST_WIDTH, left - entered), from, slot }));
    }
    return group;
}

/** Until when a client is inside by the rule: until the bank has ordered, or has a view without it. */
function endOfHold(run, turn) {
    const next = run.views.find(view => view.t > turn.entered && view.epoch > turn.epoch);
    const end = Math.min(turn.ordered ?? Infinity, next?.t ?? Infinity, turn.left ?? Infinity);
    return end < Infinity ? end : undefined;
}

function drawInside(run, grid, turn, { top, entered, end, width, from = entered, slot = { row: 0, rows: 1 } }) {
    const rowHeight = TOP_ROW / slot.rows;
    const rowTop = 4 + slot.row * rowHeight;
    const bars = [[top, BAND], [rowTop, rowHeight]].flatMap(([y, height]) => [
        s("rect", { class: "known", x: entered, y, width, height, rx: 5 }),
        s("rect", { class: "inside", x: entered, y, width: Math.max(LEAST_WIDTH, end - entered), height, rx: 5 }),
    ]);
    const stripe = s("rect", { class: "stripe", x: entered, y: 30, width, height: grid.lastLine - 30 });
    const seen = width - Math.max(0, from - entered);
    const name = [run.name(turn.p), String(turn.p)].find(words => textFits(grid, words, seen));
    const label = name && slot.rows <= 2 && s("text", { class: "on", x: entered + width - seen / 2, y: rowTop + rowHeight / 2 + 4.5 }, name);
    return [stripe, ...bars, label || ""];
}

/** Token, amount and payee of a request, above the arrows that cross its band. */
export function drawLabel(run, grid, turn, edge, from = -Infinity) {
    const x = Math.max(from, grid.x(turn.t));
    const end = turn.entered ?? turn.left;
    const width = (end === undefined ? edge : grid.x(end)) - x;
    const token = run.isLab && turn.token.c === 0 ? "" : `${turn.token.c},${turn.p}`;
    const what = purpose(run, turn);
    const words = [what && `${token}\u2002${what.replace(" to ", " → ")}`, token]
        .find(one => one && textFits(grid, one, width));
    const y = grid.y(turn.p) + BELOW_LINE + 13.5;
    return s("text", { class: `ask ${tint(turn.p)}`, "data-token": turn.key, x: x + 7, y }, words ?? "");
}

/** An arrow in the colour of the client whose turn it is about; `part` of it when it is still under way. */
export function drawMessage(grid, message, x1, x2, part = 1) {
    const y1 = grid.y(message.from);
    const y2 = y1 + (grid.y(message.to) - y1) * part;
    const length = Math.hypot(x2 - x1, y2 - y1) || 1;
    const [ux, uy] = [(x2 - x1) / length, (y2 - y1) / length];
    const inset = message.to === 0 ? 11 : 4;
    const size = message.isLate ? 18 : (message.kind === "REPLY" ? 6 : 7.5) * grid.textScale;
    const [ex, ey] = [x2 - ux * inset, y2 - uy * inset];
    const [bx, by] = [ex - ux * size, ey - uy * size];
    const half = size * 0.42;
    const head = `M${ex} ${ey}L${bx - uy * half} ${by + ux * half}L${bx + uy * half} ${by - ux * half}Z`;
    const classes = ["message", styleOf(message), tint(message.token.p), message.isCause && "cause",
        message.isLate && "late", part < 1 && "in-flight"];
    return s("g", { class: classes.filter(Boolean).join(" "), "data-token": tokenKey(message) },
        s("line", { class: "touch", x1, y1, x2, y2 }),
        s("line", { class: "wire", x1, y1, x2: bx, y2: by }),
        !(message.isHeld && part === 1) && s("path", { d: head }),
        message.isLate && s("circle", { class: "fill", cx: x1, cy: y1, r: 8 }),
        grid.hasLabels && (part === 1 || grid.isSlide) && drawKind(grid, message));
}

/** A message that was held back: its arrow goes on along the receiver's line, to the step that delivered it. */
export function drawHeld(grid, message) {
    const [x1, x2, y] = [grid.x(message.received), grid.x(message.delivered) - 4, grid.y(message.to)];
    return s("g", { class: `held ${styleOf(message)} ${tint(message.token.p)}`, "data-token": tokenKey(message) },
        s("line", { class: "wire", x1, x2, y1: y, y2: y }), s("path", { class: "fill", d: `M${x2} ${y}l-9 -4v8Z` }));
}

const drawKind = (grid, { kind, from, isLate }) => s("text", {}, isLate && grid.isSlide
    ? [s("tspan", { x: 0 }, `late ${kind} `), s("tspan", { x: 0, dy: "1.05em" }, `from client ${from}`)]
    : kind.slice(0, 12));

const tokenKey = ({ token }) => `(${token.c},${token.p})`;

/** A message that will never arrive: where it was lost nobody can say, so only its beginning is drawn. */
export function drawLost(grid, message) {
    const x = grid.x(message.sent);
    const y = grid.y(message.from);
    const way = Math.sign(grid.y(message.to) - y);
    const end = y + way * LOST_HEIGHT;
    return s("g", { class: `lost ${styleOf(message)} ${tint(message.token.p)}`, "data-token": tokenKey(message) },
        s("line", { class: "wire", x1: x, y1: y, x2: x + 16, y2: end }),
        s("path", { d: `M${x + 13} ${end + way * 6 - 5}l10 10m0 -10l-10 10` }),
        grid.hasLabels && drawKind(grid, message));
}

/** A step, with the Lamport clock above it where there is room. It is small when it does not move the clock: a message
 * that has come before, or that comes too early and waits. */
export function drawStep(grid, step, hasNumber) {
    const x = grid.x(step.t);
    const y = grid.y(step.p);
    return s("g", { class: tint(step.p) },
        s("circle", { class: "dot", cx: x, cy: y, r: step.c === step.c0 ? 1.5 : 3 }),
        hasNumber && s("text", { class: "time", x, y: y - 9 }, clockWords(step)));
}

const clockWords = step => step.v ? `[${step.v}]` : String(step.c);
export const clockWidth = (grid, step) => textWidth(grid, clockWords(step)) + 5;

/** What somebody saw or found out. */
export function drawNote(grid, { t, p, text }) {
    const [x, y] = [grid.x(t), grid.y(p)];
    return s("g", { class: tint(p) }, s("circle", { class: "fill", cx: x, cy: y, r: 8 }),
        s("text", { class: "number", x, y: y + 4.5 }, "!"), s("title", {}, text));
}

export const blockWidth = (grid, words) => words.length * 6.6 * grid.textScale + 14;

/** The bank's order: a square, numbered where there is room, and struck out when the payment was aborted. */
export function drawBlock(grid, block, words) {
    const x = grid.x(block.t);
    const y = grid.y(0);
    const width = words ? blockWidth(grid, words) : 5;
    return s("g", { class: `square ${tint(block.token.p)}${block.aborted ? " aborted" : ""}${block.isCause ? " cause" : ""}`, "data-token": tokenKey(block) },
        s("rect", { x: x - width / 2, y: y - 10, width, height: 20, rx: Math.min(5, width / 2) }),
        block.aborted && s("path", { class: "struck", d: `M${x - width / 2 - 2} ${y + 11}l${width + 4} -22` }),
        words && s("text", { x, y: y + 4 * grid.textScale }, words),
        s("title", {}, `block ${block.index}: ${block.aborted ? "ABORT" : "SUCCESS"}`));
}

/** A view: a line through the picture, with its number and members in the first or second row; a negative row is none. */
export function drawView(grid, view, row) {
    const x = grid.x(view.t);
    return s("g", { class: "view" },
        s("line", { x1: x, x2: x, y1: 34, y2: grid.height - 12 }),
        row >= 0 && s("text", { x: x + 5, y: 44 + row * 13 * grid.textScale }, viewWords(grid, view)));
}

function viewWords(grid, { epoch, members }) {
    const names = members.length > MOST_LISTED ? `${members.length} members` : members.map(grid.name).join(", ").replaceAll("client ", "");
    return `lock group: ${names || "empty"} (view ${epoch})`;
}

export const viewWidth = (grid, view) => textWidth(grid, viewWords(grid, view)) + 8;

/** The time in which a process does not run. */
export function drawGap(grid, p, gap, edge) {
    const y = grid.y(p);
    const x2 = gap.to === undefined ? edge : grid.x(gap.to);
    return s("line", { class: "gap", x1: grid.x(gap.from), x2: Math.max(x2, grid.x(gap.from)), y1: y, y2: y });
}

/** What was left out of a ledger that is too busy to show. */
export function drawCut(grid, cut) {
    const x = grid.x(cut.t);
    return s("rect", { class: "cut", x, y: TOP_ROW + 8, width: Math.max(4, grid.x(cut.to) - x), height: grid.height - TOP_ROW - 20 });
}
