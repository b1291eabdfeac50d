// Draws a Run as a space-time diagram. What has happened is drawn once and does not move; a frame shifts the picture and
// draws anew only what is still open or under way.
import { s, tint } from "./dom.js";
import { burstStart } from "./fit.js";
import { absenceOf, countUntil } from "./history.js";
import { placeLabels } from "./labels.js";
import { stackOverlaps } from "./overlap.js";
import {
    TOP_ROW, blockWidth, clockWidth, drawBlock, drawCut, drawGap, drawHeld, drawLabel, drawLost, drawMessage, drawNote,
    drawStep, drawTurn, drawView, viewWidth,
} from "./shapes.js";
import { drawSnapshot } from "./snapshot.js";

const FIRST_LINE = 84;
/** Where a client without a line is drawn, so that only its part of the top row shows. */
const OUT_OF_SIGHT = -1000;
const BELOW_LAST_LINE = 34;
const HEAD_WIDTH = 116;
const SQUEEZED_NAME = { textLength: 80, lengthAdjust: "spacingAndGlyphs" };
const SMALL_HEAD_WIDTH = 36;
const SMALL_SCREEN = 760;
const BESIDE_CURSOR = 8;
const REDRAW_AFTER = 50;
/** A world that is over goes on a little at the right, so that one sees who was inside at its last moment. */
const AFTER_END = 52;
const BEFORE_FIRST = 14;
/** Except on a small screen, text is large enough for a hall. See `.diagram text` in style.css. */
const LARGE_TEXT = { labelSize: 14, textScale: 1.25 };
const SMALL_TEXT = { labelSize: 10, textScale: 1 };
/** A slide's lanes fill the height that it is given. */
const SLIDE = { beforeFirst: 34, belowLastLine: 22, minLane: 76, maxLane: 150 };
/** An arrow in flight is long enough for a label: it crosses this part of a lane, and may pass the cursor. */
const IN_FLIGHT = { minLanes: 0.62, maxPart: 0.94, pastCursor: 40 };
/** Messages are labeled when steps are at least this far apart. */
const LABELED_STEP_WIDTH = 16;
const MOST_STEPS = 260;
const MOST_TURNS = 60;
const LONGEST_WAY = 120_000;
const LAYERS = ["back", "gaps", "turns", "open", "messages", "flying", "steps", "words", "heads", "cursor", "later"];

export const isSmall = () => innerWidth < SMALL_SCREEN;

let diagrams = 0;

export class Diagram {
    #drawn = new Map();
    #lit = new Set();
    #slots = new Map();
    #layout = "";
    #version = -1;
    #drawnAt = NaN;
    #shown = "";
    /** Nothing is drawn that begins later than this. */
    #until = Infinity;
    #from = 0;
    #right = 0;

    /** @param isSlide Whether it is drawn for a projector, with a label on every arrow. */
    constructor(host, run, axis, isSlide = false) {
        this.host = host;
        this.run = run;
        this.axis = axis;
        this.grid = {
            x: t => this.axis.x(t), y: p => this.#y(p), height: 0, hasLabels: axis.least >= LABELED_STEP_WIDTH,
            isSlide, name: p => run.name(p), ...isSmall() ? SMALL_TEXT : LARGE_TEXT,
        };
        this.layers = Object.fromEntries(LAYERS.map(name => [name, s("g", { class: name })]));
        this.window = s("rect", { y: 0, height: 4000 });
        const { back, gaps, turns, open, messages, flying, steps, words, heads, cursor, later } = this.layers;
        this.moving = s("g", { class: "moving" }, gaps, turns, open, messages, flying, steps, words);
        const clip = `window${++diagrams}`;
        this.svg = s("svg", { class: "diagram", role: "img", "aria-label": "Space-time diagram" },
            s("defs", {}, s("clipPath", { id: clip }, this.window)),
            back, s("g", { "clip-path": `url(#${clip})` }, cursor, this.moving, later), heads);
        host.replaceChildren(this.svg);
    }

    /** The moments at both ends of what is seen. */
    get seen() {
        return [this.axis.t(this.#from), this.axis.t(this.#right)];
    }

    #y(p) {
        return this.order.includes(p) ? FIRST_LINE + this.order.indexOf(p) * this.lane : OUT_OF_SIGHT;
    }

    #hasLanes({ from, to }) {
        return this.order.includes(from) && this.order.includes(to);
    }

    /** Measures; draws lines and names only when the size or the processes have changed. */
    layout(order) {
        const { run, host } = this;
        const key = [run.generation, ...order.flatMap(p => [p, run.name(p)])].join(" ");
        if (key === this.#layout) {
            return;
        }
        this.#layout = key;
        this.#shown = "";
        this.order = order;
        const count = Math.max(2, this.order.length);
        this.lane = isSmall() ? 62 : Math.max(66, Math.min(92, 430 / (count - 0.4)));
        const margins = FIRST_LINE + (this.grid.isSlide ? SLIDE.belowLastLine : BELOW_LAST_LINE);
        if (this.grid.isSlide) {
            host.style.setProperty("--min-height", `${margins + (count - 1) * SLIDE.minLane}px`);
            this.lane = Math.min(SLIDE.maxLane, Math.floor((host.clientHeight - margins) / (count - 1)));
        }
        this.width = host.clientWidth;
        this.hostHeight = host.clientHeight;
        this.head = isSmall() ? SMALL_HEAD_WIDTH : HEAD_WIDTH;
        this.grid.height = Math.round(margins + (count - 1) * this.lane);
        this.grid.lastLine = this.grid.height - margins + FIRST_LINE;
        this.#clear();
        this.#drawFrame();
        host.style.setProperty("--lane", `${this.lane}px`);
        host.dispatchEvent(new CustomEvent("layout", { bubbles: true }));
    }

    #clear() {
        this.#drawn.forEach(element => element.remove());
        this.#drawn.clear();
        this.#version = -1;
    }

    #drawFrame() {
        const { width, head, grid, order } = this;
        this.svg.setAttribute("viewBox", `0 0 ${width} ${grid.height}`);
        this.svg.setAttribute("width", width);
        this.svg.setAttribute("height", grid.height);
        this.window.setAttribute("x", head);
        this.window.setAttribute("width", Math.max(0, width - head));
        this.layers.back.replaceChildren(...this.#drawLanes(head, width));
        const title = isSmall() || this.run.snapshots ? [] : [s("text", { class: "soft", x: 0, y: 21 }, "critical section")];
        this.layers.heads.replaceChildren(...title, ...order.map(p => this.#drawHead(p)));
    }

    #drawLanes(x1, x2) {
        return [
            s("rect", { class: "top", x: x1, y: 4, width: Math.max(0, x2 - x1), height: TOP_ROW, rx: 5 }),
            ...this.order.map(p =>
                s("line", { class: p ? "lane" : "lane bank", x1, x2, y1: this.#y(p), y2: this.#y(p) })),
        ];
    }

    #drawHead(p) {
        const y = this.#y(p);
        const name = this.run.name(p).slice(0, 11);
        const words = isSmall() ? [] : [
            s("text", { class: "name", x: 32, y: y - 1, ...name.length > 8 && SQUEEZED_NAME }, name),
            s("text", { class: "soft clock", x: 32, y: y + 14 }),
            s("text", { class: "soft balance", x: 32, y: y + 29 }),
        ];
        return s("g", { class: tint(p), "data-process": p },
            s("circle", { class: "fill", cx: 12, cy: y, r: 12 }),
            s("text", { class: p > 99 ? "number long" : "number", x: 12, y: y + 4.5 }, p ? String(p) : "B"), ...words);
    }

    /**
     * Shows a moment.
     * @param edge What stands at the right end.
     * @param at The moment; what is later than it is pale.
     * @param isLaterHidden Whether it is not drawn at all.
     * @param order The processes that get a line.
     */
    frame(edge, at, isLaterHidden = false, order = [...this.run.processes.keys()]) {
        this.layout(order);
        const until = isLaterHidden ? at : Infinity;
        const shown = `${edge} ${at} ${until} ${this.run.version}`;
        if (shown === this.#shown) {
            return;
        }
        this.#shown = shown;
        this.svg.classList.toggle("revealed", !isLaterHidden);
        if (this.axis.update(this.run.times)) {
            this.#clear();
        }
        const room = this.width - this.head - 14;
        const firstScreen = room - (this.grid.isSlide ? SLIDE.beforeFirst : BEFORE_FIRST);
        let right = Math.max(this.#end(edge), firstScreen);
        const x = this.axis.x(at);
        const ahead = isLaterHidden ? AFTER_END : room / 2;
        if (x < right - ahead) {
            right = Math.max(x + ahead, Math.min(firstScreen, right));
        }
        this.#right = right;
        this.#from = right - room;
        this.moving.setAttribute("transform", `translate(${(this.head - this.#from).toFixed(1)} 0)`);
        const isStale = this.#version !== this.run.version || this.#until !== until
            || !(Math.abs(this.#drawnAt - this.#from) < REDRAW_AFTER);
        if (isStale) {
            this.#version = this.run.version;
            this.#until = until;
            this.#drawnAt = this.#from;
            this.#drawPast(this.#from - 90, right + 120);
        }
        this.#drawPresent(edge);
        this.#drawCursor(edge, at);
        // Lost messages have labels, and on a slide so do those in flight. Both are drawn anew in every frame.
        if (isStale || this.grid.isSlide || this.layers.flying.querySelector(".lost")) {
            this.#placeLabels();
        }
    }

    #drawPast(from, to) {
        const wanted = new Map();
        const [first, last] = [this.axis.t(from), Math.min(this.axis.t(to), this.#until)];
        this.#wantGaps(wanted, first, last);
        this.#wantTurns(wanted, first, last);
        this.#wantViewsAndBlocks(wanted, first, last);
        const { times } = this.run;
        const steps = countUntil(times, last, t => t) - countUntil(times, first, t => t);
        this.svg.classList.toggle("crowded", steps > MOST_STEPS);
        if (steps <= MOST_STEPS) {
            this.#wantMessages(wanted, first, last);
            this.#wantSteps(wanted, first, last);
        }
        this.#update(wanted);
    }

    #placeLabels() {
        placeLabels([...this.moving.querySelectorAll(".message.lit, .lost")], {
            size: this.grid.labelSize,
            lanes: this.order.map(p => this.#y(p)),
            left: this.#from,
            right: this.#from + this.width - this.head,
        });
    }

    #isLit(element) {
        return this.grid.isSlide || this.run.snapshots !== undefined || element.matches(".late") || this.#lit.has(element.dataset.token);
    }

    /** Removes what is no longer seen and draws what is new; the rest stays as it is. */
    #update(wanted) {
        for (const [key, element] of this.#drawn) {
            if (!wanted.has(key)) {
                element.remove();
                this.#drawn.delete(key);
            }
        }
        for (const [key, [layer, draw]] of wanted) {
            if (!this.#drawn.has(key)) {
                const element = draw();
                this.layers[layer].append(element);
                this.#drawn.set(key, element);
                element.classList.toggle("lit", this.#isLit(element));
            }
        }
    }

    #wantGaps(wanted, first, last) {
        for (const { p, gaps } of this.run.processes.values()) {
            for (const gap of gaps.filter(one => one.from <= last && !(one.to < first) && one.to !== undefined)) {
                wanted.set(`gap ${p} ${gap.from} ${gap.to}`, ["gaps", () => drawGap(this.grid, p, gap)]);
            }
        }
        for (const cut of this.run.cuts.filter(one => one.t <= last && one.to >= first)) {
            wanted.set(`cut ${cut.t}`, ["gaps", () => drawCut(this.grid, cut)]);
        }
        for (const snapshot of this.run.snapshots?.filter(one => one.records.length > 0) ?? []) {
            wanted.set(`snapshot ${snapshot.id}`, ["gaps", () => drawSnapshot(this.grid, snapshot)]);
        }
    }

    #wantTurns(wanted, first, last) {
        const seen = this.run.turns.filter(turn => turn.left >= first && turn.t <= last).slice(-MOST_TURNS);
        this.#slots = stackOverlaps(this.run.turns, this.#until);
        for (const turn of seen) {
            const slot = this.#slots.get(turn);
            const key = `${turn.key} ${turn.left} ${turn.ordered} ${turn.index} ${slot?.row}/${slot?.rows}`;
            wanted.set(`turn ${key}`, ["turns", () => drawTurn(this.run, this.grid, turn, slot)]);
            wanted.set(`label ${key}`, ["words", () => drawLabel(this.run, this.grid, turn)]);
        }
    }

    #wantMessages(wanted, first, last) {
        const { messages } = this.run;
        const near = messages.slice(countUntil(messages, first - LONGEST_WAY), countUntil(messages, last));
        for (const message of near) {
            if (message.sent <= last && message.received >= first && this.#hasLanes(message)) {
                const until = Math.min(message.received, this.#until);
                wanted.set(`message ${message.key}|${until}`, ["messages", () => this.#drawUntil(message, until)]);
            }
            if (message.isHeld && message.delivered >= first && message.delivered <= this.#until && this.#hasLanes(message)) {
                wanted.set(`held ${message.key}`, ["turns", () => drawHeld(this.grid, message)]);
            }
        }
    }

    /** As much of a delivered message as is known at a moment. */
    #drawUntil(message, until) {
        const [x1, x2, now] = [message.sent, message.received, until].map(t => this.axis.x(t));
        if (until === message.received) {
            return drawMessage(this.grid, message, x1, x2);
        }
        const part = this.#drawnPart(message, (now - x1) / (x2 - x1));
        return drawMessage(this.grid, message, x1, Math.min(x1 + (x2 - x1) * part, now + IN_FLIGHT.pastCursor), part);
    }

    #drawnPart({ from, to }, part) {
        const least = this.grid.isSlide ? IN_FLIGHT.minLanes * this.lane / Math.abs(this.#y(to) - this.#y(from)) : 0.04;
        return Math.min(IN_FLIGHT.maxPart, Math.max(least, part));
    }

    #wantSteps(wanted, first, last) {
        for (const { p, steps } of this.run.processes.values()) {
            let numbered = -Infinity;
            const seen = p === 0 ? [] : steps.slice(countUntil(steps, first), countUntil(steps, last));
            // Vector clocks are wide, and those of the requests are the ones to compare: others leave them room.
            const requests = seen.filter(one => one.v && one.tell.some(({ k: kind }) => kind === "requested"));
            for (const step of seen.filter(one => one.c !== one.c0 || one.in || one.node)) {
                const x = this.axis.x(step.t);
                const width = clockWidth(this.grid, step);
                const isInTheWay = requests.some(one => one.t > step.t && this.axis.x(one.t) - x <= width);
                const hasNumber = step.c !== step.c0 && x - numbered > width && !isInTheWay;
                numbered = hasNumber ? x : numbered;
                wanted.set(`step ${p} ${step.t} ${hasNumber}`, ["steps", () => drawStep(this.grid, step, hasNumber)]);
            }
        }
    }

    #wantViewsAndBlocks(wanted, first, last) {
        const ends = [-Infinity, -Infinity];
        for (const view of this.run.views) {
            const x = this.axis.x(view.t);
            const level = ends.findIndex(end => end < x);
            ends[level] = x + viewWidth(this.grid, view);
            if (view.t <= last && x >= this.#from) {
                wanted.set(`view ${view.epoch} ${view.t}`, ["words", () => drawView(this.grid, view, level)]);
            }
        }
        for (const note of this.run.notes.filter(one => one.t >= first && one.t <= last)) {
            wanted.set(`note ${note.t}`, ["words", () => drawNote(this.grid, note)]);
        }
        const blocks = this.run.blocks.filter(one => one.t >= first && one.t <= last).slice(-MOST_TURNS);
        const places = blocks.map(block => this.axis.x(block.t));
        blocks.forEach((block, i) => {
            const room = Math.min(places[i] - (places[i - 1] ?? -Infinity), (places[i + 1] ?? Infinity) - places[i]);
            const words = [`block ${block.index}`, `#${block.index}`].find(one => room >= blockWidth(this.grid, one));
            wanted.set(`block ${block.index} ${block.t} ${words}`, ["words", () => drawBlock(this.grid, block, words)]);
        });
    }

    /** Where the picture ends at the right. */
    #end(edge) {
        return this.axis.x(edge) + (this.run.verdict || this.grid.isSlide ? AFTER_END : 0);
    }

    #drawPresent(edge) {
        const right = this.#end(edge);
        const now = Math.min(edge, this.#until);
        const tip = now < edge ? this.axis.x(now) + IN_FLIGHT.pastCursor : right;
        const open = this.run.turns.slice(-MOST_TURNS).filter(turn => turn.left === undefined && turn.t <= now);
        const stopped = [...this.run.processes.values()].flatMap(({ p, gaps }) =>
            gaps.filter(gap => gap.to === undefined && gap.from <= edge).map(gap => drawGap(this.grid, p, gap, right)));
        this.layers.open.replaceChildren(...stopped, ...open.map(turn => drawTurn(this.run, this.grid, turn, this.#slots.get(turn), right, this.#from)));
        this.layers.flying.replaceChildren(
            ...this.#drawUnderWay(now, tip),
            ...open.map(turn => drawLabel(this.run, this.grid, turn, right, this.#from)));
    }

    #drawUnderWay(edge, right) {
        const { messages } = this.run;
        const open = messages.slice(countUntil(messages, this.axis.t(this.#from)))
            .filter(message => this.#hasLanes(message))
            .filter(message => this.run.isUndelivered(message, edge));
        return open.slice(-MOST_TURNS).map(message => {
            if (message.isLost || this.#isLost(message, edge)) {
                return drawLost(this.grid, message);
            }
            const x = this.axis.x(message.sent);
            const part = this.#drawnPart(message, (edge - message.sent) / this.#usualTime(message));
            const element = drawMessage(this.grid, message, x, right, part);
            element.classList.add("lit");
            return element;
        });
    }

    /** How far a message has come nobody knows; it is drawn as far as the last one on the same way would be. */
    #usualTime({ from, to }) {
        const last = this.run.messages.findLast(one =>
            one.from === from && one.to === to && one.received !== undefined && one.sent !== undefined);
        return last ? Math.max(1, last.received - last.sent) : 1000;
    }

    /** Only when it is certain: its sender or receiver is gone, or the receiver has a later view or has slept through this one. */
    #isLost(message, t) {
        const { run } = this;
        const { from, to, sent, epoch } = message;
        const isOutOfView = run.gapOf(to, t)?.isAsleep && epoch < run.viewAt(t)?.epoch;
        return isOutOfView || run.hasDied(from, sent, t) || run.hasDied(to, sent, t) || epoch < (run.processes.get(to)?.epoch ?? 0);
    }

    #drawCursor(edge, at) {
        const x = this.head + this.axis.x(at) - this.#from;
        const isBreach = this.run.verdict?.violation && at >= this.run.verdict.t;
        this.layers.cursor.replaceChildren(
            s("line", { class: isBreach ? "violation" : "", x1: x, x2: x, y1: 4, y2: this.grid.height - 12 }));
        // Behind the words of this moment, which stand on both sides of its line.
        const from = x + BESIDE_CURSOR;
        const isHidden = this.#until < edge;
        this.layers.later.replaceChildren(...at < edge && !isHidden
            ? [s("rect", { x: from, y: 0, width: Math.max(0, this.width - from), height: this.grid.height })]
            : []);
        if (isHidden) {
            this.#hideRest(at);
        }
    }

    /** Covers the rest of what has begun, but no words or arrows: those tell only what is known by then. */
    #hideRest(at) {
        const x = Math.min(this.axis.x(at) + BESIDE_CURSOR, this.axis.x(this.run.stepFrom(at, 1)));
        this.layers.open.append(s("rect", { class: "hidden", x, y: 0, width: this.width, height: this.grid.height }),
            ...this.#drawLanes(x, x + this.width));
    }

    /** Makes the messages of the requests strong that the moment is about, and says what each process is now. */
    light(t) {
        const open = this.run.turns.filter(turn => turn.t <= t && !(turn.left <= t));
        const done = this.run.turns.filter(turn => turn.left <= t && (turn.entered || !this.run.verdict)).sort((a, b) => b.left - a.left);
        const isAnyoneInside = open.some(turn => turn.entered <= t);
        // When a real ledger is idle, the whole race that has just ended is highlighted.
        const since = open.length === 0 && !this.run.verdict ? burstStart(this.run, t) : Infinity;
        const recent = isAnyoneInside ? [] : done.filter((turn, i) => i === 0 || turn.t >= since);
        this.#lit = new Set([...open, ...recent].map(turn => turn.key));
        for (const element of this.layers.messages.children) {
            element.classList.toggle("lit", this.#isLit(element));
        }
        if (!this.grid.isSlide) {
            this.#placeLabels();
        }
        for (const head of this.layers.heads.querySelectorAll("[data-process]")) {
            this.#labelHead(head, Number(head.dataset.process), t);
        }
    }

    #labelHead(head, p, t) {
        const gap = this.run.gapOf(p, t);
        head.classList.toggle("off", !this.run.isPresent(p, t));
        const known = this.run.snapshotOf(p, t)?.c ?? this.run.processes.get(p).clock;
        const clock = this.run.isLab || this.run.isUnobserved(p, t) ? "" : `clock ${known ?? "–"}`;
        const words = gap ? absenceOf(gap) : p === 0 ? "ledger" : clock;
        const balance = this.run.balanceOf(p, t);
        for (const [name, text] of [["clock", words], ["balance", balance ? `has ${balance}` : ""]]) {
            const label = head.querySelector(`.${name}`);
            if (label && label.textContent !== text) {
                label.textContent = text;
            }
        }
    }

    /** The moment under a pointer. */
    timeAt(clientX) {
        const { left, width } = this.svg.getBoundingClientRect();
        return this.axis.t((clientX - left) * this.width / width - this.head + this.#from);
    }

    /** The message whose arrow an element is part of. */
    messageOf(element) {
        const arrow = element.closest(".message");
        const [key] = [...this.#drawn].find(([, drawn]) => drawn === arrow) ?? [];
        return this.run.messages.find(message => key?.startsWith(`message ${message.key}|`));
    }

    /** Dims everything that belongs to other requests; undefined ends it. */
    focus(key) {
        this.svg.classList.toggle("focused", key !== undefined);
        for (const element of this.svg.querySelectorAll("[data-token]")) {
            element.classList.toggle("same", element.dataset.token === key);
        }
    }
}
