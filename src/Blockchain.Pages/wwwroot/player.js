// The diagram with its controls, what each client knows, and the way back. Live and Worlds are both this.
import { Axis } from "./axis.js";
import { explain } from "./breach.js";
import { Diagram, isSmall } from "./diagram.js";
import { h } from "./dom.js";
import { burstStart, fitScenario, stepWidth } from "./fit.js";
import { countUntil } from "./history.js";
import { onKeys } from "./keys.js";
import { Lanes } from "./lanes.js";
import { Notes } from "./notes.js";
import { Overview } from "./overview.js";
import { Replicas, lateMessages } from "./replicas.js";
import { Rows } from "./rows.js";
import { saveMenu } from "./saving.js";
import { crossingMoney } from "./snapshot.js";
import { spaceLiveStep } from "./spacing.js";
import { stepTable } from "./steps.js";

/** Fifteen pictures a second look smooth at the pace of this one, and leave the processor to others. */
const FRAME_MS = 66;
const CALM_FRAME_MS = 1000;
const LOOK_MS = 100;
const SURVEY_MS = 1000;
const PLAY_MS = 420;
const LEAST_SCALE = 0.25;
const MOST_SCALE = 4;

/** Faster than this, a live picture does not flow: it stands still and is replaced. */
const STILL_MS = 2000;
const MOST_STEPS_IN_MOTION = 60;
/** How long a piece of a very busy ledger is shown: until the next one has surely come. */
const PIECE_MS = 3500;

const CALM = matchMedia("(prefers-reduced-motion: reduce)");

/** What the player does on a key, for the list of keys. */
export const PLAYER_KEYS = [
    ["Space", "pause or play"], ["← →", "previous or next step"], ["Shift ← →", "previous or next request"],
    ["PgUp PgDn", "step with a clicker, also through a question and its answer"],
    ["+ −", "zoom in or out"], ["G", "fit to activity, or real time"], ["1 – 9", "highlight this client's request"],
    ["Esc", "return to live"],
];

export class Player {
    /** The moment shown; null follows the right end. */
    #at = null;
    /** Where a live picture was stopped. */
    #stopped = null;
    #timer = null;
    #scale = 1;
    #looked = 0;
    #surveyed = 0;
    #drawn = 0;
    #known = "";
    #stepWidth = 0;
    #isLaterHidden = false;
    /** The moment of a question. Beyond it the whole run is fitted, so that the scale holds steady. */
    #askedAt = 0;
    #leaving = new AbortController();

    /**
     * @param host The element that it fills.
     * @param run What happened.
     * @param options `present`: gives the present moment of a live picture; without it the run is whole.
     *     `content`: gives the title and trace to save.
     *     `onMoment`: hears which moment is shown. `onMessage`: hears whose arrow is clicked. `actions`: gives buttons for a process.
     *     `isScenario`: whether a wide window shows the run as a slide.
     *     `lanes`: gives the only clients that get a line; an empty list for the usual choice.
     */
    constructor(host, run, options) {
        this.run = run;
        this.options = options;
        crossingMoney(run).forEach(one => Object.assign(one, { isCause: true }));
        if (run.verdict?.violation) {
            explain(run).causes.forEach(one => Object.assign(one, { isCause: true }));
        }
        if (options.isScenario) {
            lateMessages(run).forEach(one => Object.assign(one, { isLate: true }));
        }
        this.#build(host);
        this.#listen();
        this.rescale();
        this.#label();
        this.#frame();
    }

    get isLive() {
        return this.options.present !== undefined;
    }

    /** What stands at the right end. */
    get edge() {
        return this.isLive ? this.#stopped ?? this.#present() : this.run.last;
    }

    /** A busy ledger would rush past: it is shown as one picture after the other. */
    #present() {
        const now = this.options.present();
        const cut = this.#cutAt(now);
        if (cut) {
            return cut.t - 0.01;
        }
        const { times } = this.run;
        const steps = countUntil(times, now, t => t) - countUntil(times, now - STILL_MS, t => t);
        return steps > MOST_STEPS_IN_MOTION ? Math.floor(now / STILL_MS) * STILL_MS : now;
    }

    /** The piece of a very busy ledger that is shown at a moment. */
    #cutAt(t) {
        const cut = this.run.cuts.findLast(one => one.to <= t);
        return cut && t < cut.to + PIECE_MS ? cut : undefined;
    }

    get moment() {
        return Math.min(this.#at ?? this.edge, this.edge);
    }

    get #isRunning() {
        return this.isLive ? this.#stopped === null : this.#timer !== null;
    }

    #build(host) {
        const { run, options } = this;
        this.pause = h("button", { class: "main", onclick: () => this.toggle() });
        this.time = h("output", { class: "moment" });
        this.gaps = h("select", { "aria-label": "Time scale", onchange: () => this.#setGaps(this.gaps.value) },
            h("option", { value: "even" }, "Fit to activity"), h("option", { value: "time" }, "Real time"));
        this.picture = h("div", { class: "picture" });
        this.rows = new Rows(run, options.actions);
        this.overview = new Overview(run, part => this.go(run.first + part * (this.edge - run.first)));
        this.lanes = new Lanes(run, () => this.rescale(), options.lanes);
        this.notes = new Notes(run);
        this.replicas = new Replicas(run);
        this.steps = stepTable(run);
        const words = run.snapshots
            ? { request: "money or message", cause: "money that crosses the cut", snapshot: "cut" }
            : { request: "request", reply: "reply", release: "release", ...!run.isLab && { bank: "bank call" }, waits: "waiting", inside: "holds lock" };
        host.replaceChildren(
            h("div", { class: "tools", role: "toolbar", "aria-label": "Time" }, this.pause,
                h("button", { "aria-label": "Previous step", title: "Previous step (←)", onclick: () => this.step(-1) }, "‹"),
                h("button", { "aria-label": "Next step", title: "Next step (→)", onclick: () => this.step(1) }, "›"),
                this.time,
                h("span", { class: "legend" }, Object.entries(words).map(([kind, text]) => h("span", { class: `key ${kind}` }, text))),
                this.gaps, saveMenu(options.content, () => this.diagram)),
            h("div", { class: "stage" }, this.picture, h("div", { class: "knows" }, h("h2", {}, run.isLab ? "Each node's latest note and stderr" : "Request queues (clock, client)"), this.rows.element)),
            h("div", { class: "below" }, this.overview.element, this.steps.details),
            this.lanes.element, this.notes.element, this.replicas.element);
    }

    #listen() {
        const { signal } = this.#leaving;
        this.picture.addEventListener("layout", () => this.rows.element.style.setProperty("--lane", `${this.diagram.lane}px`));
        this.picture.addEventListener("pointermove", event =>
            this.diagram.focus(event.target.closest("[data-token]")?.dataset.token));
        this.picture.addEventListener("pointerleave", () => this.diagram.focus());
        this.picture.addEventListener("click", event => {
            const message = this.options.onMessage && this.diagram.messageOf(event.target);
            message ? this.options.onMessage(message) : this.go(this.diagram.timeAt(event.clientX));
        });
        this.steps.details.addEventListener("toggle", () => this.steps.update(this.moment));
        const resizing = new ResizeObserver(() => {
            const { clientWidth, clientHeight } = this.picture;
            if (clientWidth !== this.diagram.width || this.#isSlide && clientHeight !== this.diagram.hostHeight) {
                this.rescale();
            }
        });
        resizing.observe(this.picture);
        signal.addEventListener("abort", () => resizing.disconnect());
        onKeys(event => this.#actOf(event), signal);
    }

    /** Ends it: another picture takes its place. */
    close() {
        clearInterval(this.#timer);
        this.#leaving.abort();
    }

    get #room() {
        return Math.max(100, this.picture.clientWidth - (isSmall() ? 50 : 130));
    }

    get #isSlide() {
        return this.options.isScenario === true && !isSmall();
    }

    get #fit() {
        const { run } = this;
        const until = this.#isLaterHidden && this.moment <= this.#askedAt ? this.#askedAt : Infinity;
        if (this.#isSlide || this.options.isScenario && until < Infinity) {
            return fitScenario(run, this.#room - 86, this.lanes.at(run.last), until);
        }
        return { width: run.verdict ? stepWidth(run, this.#room - 60) : stepWidth(run, this.#room, this.edge) };
    }

    #refit() {
        if (this.gaps.value === "even" && this.#fit.width !== this.#stepWidth) {
            this.rescale();
        }
    }

    #setGaps(value) {
        this.gaps.value = value;
        this.rescale();
    }

    /** Chooses how wide time is drawn. */
    rescale() {
        const room = this.#room;
        const seconds = isSmall() ? 9 : 22;
        const span = Math.max(1, this.run.last - this.run.first);
        const perSecond = this.#scale * (this.isLive ? room / seconds : Math.max(room / seconds, room * 1000 / span));
        const fit = this.#fit;
        this.#stepWidth = fit.width;
        const width = this.#scale * this.#stepWidth;
        const onStage = t => spaceLiveStep(this.run, this.lanes.at(t), t, earlier => axis.x(earlier) / width);
        const weightOf = this.isLive && this.options.lanes?.().length ? onStage : fit.weightOf;
        const axis = this.gaps.value === "even" ? new Axis(perSecond, width, width, weightOf) : new Axis(perSecond);
        this.diagram = new Diagram(this.picture, this.run, axis, this.#isSlide);
        this.#known = "";
        this.#drawn = 0;
        this.#draw(performance.now()); // it is empty, and the next frame can take a while
    }

    /** Pauses or goes on; a live picture goes on with the present. */
    toggle() {
        if (this.isLive) {
            this.#stopped = this.#stopped === null ? this.edge : null;
            this.#at = null;
        } else if (this.#timer !== null) {
            this.#halt();
        } else {
            this.#play();
        }
        this.#label();
    }

    #play() {
        if (this.moment >= this.run.last) {
            this.#at = this.run.first;
        }
        this.#timer = setInterval(() => {
            this.#at = this.#stepFromHere(1);
            if (this.#at >= this.run.last) {
                this.#halt();
            }
        }, PLAY_MS);
    }

    #halt() {
        clearInterval(this.#timer);
        this.#timer = null;
        this.#label();
    }

    /** Hides what is later than the moment shown, until the end is reached. */
    hideLater(isHidden) {
        this.#isLaterHidden = isHidden;
        this.#askedAt = this.moment;
        this.#drawn = 0;
        this.#draw(performance.now());
    }

    /** Shows a moment; a live picture stops for it and goes on behind. */
    go(t) {
        if (this.isLive) {
            this.#stopped ??= this.edge;
        } else if (this.#timer !== null) {
            this.#halt();
        }
        this.#at = Math.max(this.run.first, Math.min(this.edge, t));
        this.#label();
        this.#drawn = 0;
        this.#draw(performance.now()); // a lesson opens before its answer, which must not be seen for a moment
    }

    /** The verdict counts as the last step. */
    #stepFromHere(by) {
        return by > 0 && !(this.moment < this.run.times.at(-1)) ? this.run.last : this.run.stepFrom(this.moment, by);
    }

    step(by) {
        const next = this.#stepFromHere(by);
        if (this.#stopped !== null && next > this.#stopped && next <= this.options.present()) {
            this.#stopped = next;
        }
        this.go(next);
    }

    /** What a clicker does. A live picture replays its latest requests, and then goes live again. A question replaces it. */
    page = by => {
        if (this.isLive && by > 0 && this.#isRunning) {
            return this.go(burstStart(this.run, this.edge));
        }
        return this.isLive && by > 0 && this.moment >= this.run.last ? this.toggle() : this.step(by);
    };

    #stepRequest(by) {
        const moments = this.run.turns.flatMap(turn => [turn.t, turn.entered]).filter(t => t !== undefined).sort((a, b) => a - b);
        const t = by > 0 ? moments.find(one => one > this.moment) : moments.findLast(one => one < this.moment);
        if (t !== undefined) {
            this.go(t);
        }
    }

    #label() {
        this.pause.textContent = this.#isRunning ? "Pause" : this.isLive ? "Go live" : "Play";
    }

    #actOf(event) {
        return {
            " ": () => this.toggle(),
            ArrowLeft: () => event.shiftKey ? this.#stepRequest(-1) : this.step(-1),
            ArrowRight: () => event.shiftKey ? this.#stepRequest(1) : this.step(1),
            PageUp: () => this.page(-1),
            PageDown: () => this.page(1),
            Escape: () => this.isLive && !this.#isRunning && this.toggle(),
            "+": () => this.#zoom(1.4),
            "-": () => this.#zoom(1 / 1.4),
            g: () => this.#setGaps(this.gaps.value === "even" ? "time" : "even"),
        }[event.key] ?? (/^[1-9]$/.test(event.key) ? () => this.#choose(Number(event.key)) : undefined);
    }

    #zoom(by) {
        this.#scale = Math.max(LEAST_SCALE, Math.min(MOST_SCALE, this.#scale * by));
        this.rescale();
    }

    #choose(p) {
        this.diagram.focus(this.run.turns.findLast(turn => turn.p === p && turn.t <= this.moment)?.key);
    }

    /** Not by the browser's own frames: those cost also when there is nothing new. */
    #frame() {
        if (this.#leaving.signal.aborted) {
            return;
        }
        setTimeout(() => this.#frame(), FRAME_MS);
        const now = performance.now();
        const isDue = this.#drawn === 0 || !CALM.matches || now - this.#drawn > CALM_FRAME_MS;
        if (isDue && !document.hidden) {
            this.#draw(now);
        }
    }

    #draw(now) {
        const isNew = this.#drawn === 0;
        this.#drawn = now;
        const { edge } = this;
        const t = Math.min(this.#at ?? edge, edge);
        this.#isLaterHidden &&= t < this.run.times.at(-1);
        this.diagram.frame(edge, t, this.#isLaterHidden, this.lanes.at(t));
        if (isNew || now - this.#looked > LOOK_MS) {
            this.#looked = now;
            this.time.textContent = this.#timeText(t);
            this.#look(t);
        }
        if (isNew || now - this.#surveyed > SURVEY_MS) {
            this.#surveyed = now;
            this.overview.draw(t, edge, this.diagram.seen, this.#isLaterHidden ? t : edge);
            this.#refit();
        }
    }

    /** Tells what holds at a moment, when it is not what has been told already. */
    #look(t) {
        const { run } = this;
        const stopped = [...run.processes.keys()].filter(p => run.gapOf(p, t));
        const known = [run.version, countUntil(run.times, t, time => time), countUntil(run.balances, t), run.lastBlockAt(t), stopped, t >= run.verdict?.t,
            countUntil(run.relayed, t), this.#at, this.diagram.order].join(" ");
        if (known !== this.#known) {
            this.#known = known;
            this.diagram.light(t);
            this.rows.tell(this.diagram.order, t);
            this.steps.update(t);
            this.lanes.update(this.diagram.order, t);
            this.replicas.update(this.diagram.order, t);
            this.notes.tell(this.isLive ? this.#cutAt(this.options.present()) : undefined);
            this.options.onMoment?.(t);
        }
    }

    #timeText(t) {
        if (this.isLive) {
            return new Date(t).toTimeString().slice(0, 8);
        }
        const passed = t - this.run.first;
        return passed < 10_000 ? `${Math.round(passed)} ms` : `${(passed / 1000).toFixed(1)} s`;
    }
}
