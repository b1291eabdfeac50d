// Makes a history from what the processes tell. No DOM and no clock of its own: the same lines give the same picture every
// time.
import { Clocks } from "./clocks.js";
import { pairCopies } from "./copies.js";
import { History, countUntil, insert, keyOf } from "./history.js";
import { advanceRelayed } from "./relayed.js";

const KEPT_STEPS = 12_000;
const DROPPED_STEPS = 3_000;
const KEPT_BANK_STEPS = 1_000;
/** The longest time between two polls of a phone on the stage. */
const POLL_MS = 1_500;
/** Real steps are counted from 1970, those of a simulated world from its beginning. */
const LONGEST_WORLD_MS = 1e11;

/** Whether a message of a step was sent before: it has an older clock than a new one would. Perhaps nobody listened yet when
 * it was sent, and it has arrived since. */
const isRepeated = (message, step) => !step.node && step.in === null && message.c <= step.c0;

const balancesIn = line => Object.fromEntries(line.accounts.map((p, i) => [p, line.balances[i]]));

export class Run extends History {
    /** Changes with every line. */
    version = 0;
    /** Changes when the beginning is forgotten, or something is shown at another time. */
    generation = 0;
    /** Whether clocks that do not fit are shown earlier or later. */
    #isCorrecting = true;
    #clocks = new Clocks();
    #turnsByKey = new Map();
    /** The copies of each message: { sends, arrivals, arrows }. */
    #messagesByKey = new Map();
    /** The "block" lines by index. One may arrive before the bank's step that ordered it. */
    #relayedBlocks = new Map();
    /** The bank's latest steps, including those that only relay a message. */
    #bankSteps = [];
    #isWhole;
    #latest = 0;

    /** @param isWhole Whether the lines come in the order in which all happened, as in a file of the simulator. Steps
     * of one moment are then told apart. */
    constructor(isWhole = false) {
        super();
        this.#isWhole = isWhole;
    }

    /** The run in a complete trace. */
    static of(lines) {
        const run = new Run(lines.some(line => line.t < LONGEST_WORLD_MS));
        lines.forEach(line => run.add(line));
        return run;
    }

    /** Forgets everything: the steps come again from the beginning. */
    clear() {
        this.processes.clear();
        for (const items of [this.turns, this.messages, this.views, this.blocks, this.balances, this.followers, this.cuts, this.notes, this.times]) {
            items.length = 0;
        }
        this.relayed.length = this.#bankSteps.length = 0;
        this.#relayedBlocks.clear();
        this.#turnsByKey.clear();
        this.#messagesByKey.clear();
        this.#clocks = new Clocks();
        this.verdict = null;
        this.version++;
        this.generation++;
    }

    process(p) {
        if (!this.processes.has(p)) {
            this.processes.set(p, { p, name: this.name(p), steps: [], snapshots: [], gaps: [], reports: [], told: -Infinity, setBack: 0, shift: 0 });
            const bankLast = ([a], [b]) => (a || Infinity) - (b || Infinity);
            this.processes = new Map([...this.processes].sort(bankLast));
        }
        return this.processes.get(p);
    }

    /** Takes a line of `GET /steps`, of the page's server or of a file. */
    add(line) {
        if (line.event === undefined) {
            this.isLab = line.command?.split(" ")[0] === "lab";
            this.snapshots = line.snapshots;
            return;
        }
        this.version++;
        const t = this.#timeOf(line);
        switch (line.event) {
            case "hello":
                return this.#begin(line, t);
            case "step":
                return this.#step({ ...line, t });
            case "down":
                return this.#end(line, t);
            case "verdict":
                this.verdict = { ...line, t };
                return;
            case "view":
                line.members.forEach(p => this.process(p));
                return insert(this.views, { t, epoch: line.epoch, members: line.members });
            case "clock":
                return this.#clocks.hear(line) && this.#setClocks();
            case "balances":
                line.names?.forEach((name, i) => this.#recallName(line.accounts[i], name));
                return insert(this.balances, { t, of: balancesIn(line) });
            case "relayed":
                return this.#listRelayed(line, t);
            case "stage":
                return this.#stage(line, t);
            case "block":
                this.#relayedBlocks.set(line.index, line);
                return this.#settleRelayed(line.index);
            case "followers":
                this.#mark(t);
                return insert(this.followers, { t, accounts: line.accounts });
            case "note":
                this.#mark(t);
                return insert(this.notes, { t, p: line.p, text: line.text });
            case "cut":
                return this.#cut(line);
        }
    }

    /** When a line is shown. Steps of a process stay in the order in which it told them, also when its clock is set back
     * meanwhile. Who says hello may tell steps of just before. */
    #timeOf({ event, t, p }) {
        if (this.#isWhole) {
            this.#latest = Math.max(t, this.#latest + 0.001);
            return this.#latest;
        }
        if (event !== "hello" && event !== "step") {
            return t;
        }
        const one = this.process(p);
        one.setBack = Math.max(one.setBack, one.told - t);
        const told = t + one.setBack;
        one.told = event === "step" ? told : one.told;
        return told + one.shift;
    }

    #begin(line, t) {
        const one = this.process(line.p);
        one.name = line.name || one.name;
        one.clock = line.c;
        one.isRelayed = false;
        if (line.chain || line.index !== undefined) {
            insert(one.snapshots, { ...line, t });
        }
        const gap = one.gaps.at(-1);
        if (gap && gap.to === undefined) {
            gap.to = t;
            this.#mark(t);
        }
    }

    /** In a long run, the server's log no longer has the client's hello. */
    #recallName(p, name) {
        const one = this.processes.get(p);
        if (one && one.clock === undefined) {
            one.name = name;
        }
    }

    /** The bank is polled for this list, so a new client's first messages may already have passed. */
    #listRelayed(line, t) {
        insert(this.relayed, { t, of: balancesIn(line) });
        const bank = this.process(0);
        const added = line.accounts.filter(p => !this.isRelayed(p));
        for (const p of added) {
            const one = this.process(p);
            const since = one.gaps.at(-1)?.from ?? -Infinity;
            this.#begin({ p }, t);
            Object.assign(one, { isRelayed: true, shift: bank.shift });
            this.#bankSteps.filter(step => step.t > since).forEach(step => this.#observe(step, other => other === p));
        }
        line.accounts.forEach((p, i) => this.process(p).name = line.names[i]);
    }

    /** A phone on the stage starts or stops reporting its steps, falls asleep or wakes up. See StageSeat.cs. */
    #stage({ p, state, c }, t) {
        const one = Object.assign(this.process(p), { isRelayed: true });
        const [report, gap] = [one.reports.find(each => each.to === Infinity), one.gaps.find(each => each.to === undefined)];
        if (state === "on" && !report) {
            one.reports.push({ from: t, to: Infinity });
            one.clock = c;
            // Its report is later than the bank's steps, and replaces what they have shown since.
            this.turns = this.turns.filter(turn => turn.p !== p || turn.t < t || !this.#turnsByKey.delete(turn.key));
        } else if (state === "off" && report) {
            report.to = t;
            this.#breakOff(turn => turn.p === p, t);
        } else if (state === "asleep" && !gap) {
            one.gaps.push({ from: t, to: undefined, isPaused: true, isAsleep: true });
            // It may have released the lock, and fallen asleep before it could report that.
            for (const turn of this.turns.filter(each => each.p === p && each.left === undefined)) {
                turn.left = this.#bankSteps.find(step => step.in?.m === "RELEASE" && keyOf(step.in.token) === turn.key)?.t;
            }
            this.#mark(t);
        } else if (state === "awake" && gap) {
            gap.to = t;
            this.#mark(t);
        }
    }

    /** Sleep is inferred from missing polls, so a step within it shows that it began later, or ended earlier. */
    #acceptReport(step) {
        this.#stage({ p: step.p, state: "on", c: step.c0 }, step.t);
        step.out = step.out.filter(message => this.processes.has(message.to));
        const gap = this.gapOf(step.p, step.t);
        if (gap?.isAsleep) {
            Object.assign(gap, step.t - gap.from < POLL_MS ? { from: step.t + 0.001 } : { to: step.t });
        }
    }

    /** Takes from a step of the bank what it shows of the unobserved clients that `isMeant` selects. */
    #observe({ t, in: received, out, tell }, isMeant) {
        if (received && isMeant(received.from)) {
            this.#observeTurn(received.from, received, t);
        }
        out.filter(message => isMeant(message.to)).forEach(message => this.#observeTurn(message.to, message, t));
        for (const { k: kind, index } of tell) {
            if (kind === "ordered") {
                this.#settleRelayed(index);
            } else if (kind === "view") {
                this.#breakOff(turn => isMeant(turn.p), t);
            }
        }
    }

    /** A view voids earlier requests, and a client has at most one open. */
    #observeTurn(p, { m: kind, from, token, e: epoch, ahead }, t) {
        // A view that this very step makes comes after its message.
        if (token.p !== p || epoch < this.views.findLast(view => view.t < t)?.epoch) {
            return;
        }
        let turn = this.#turnsByKey.get(keyOf(token));
        if (from === p && turn?.epoch !== epoch) {
            this.#breakOff(other => other.p === p, t);
            this.#turnsByKey.delete(keyOf(token));
            turn = Object.assign(this.#turn(p, token, t), { epoch });
        }
        if (turn) {
            turn.isSentAhead ||= ahead;
            advanceRelayed(this, turn, kind, t);
            if (turn.t === t || turn.left === t) {
                this.#mark(t);
            }
        }
    }

    #settleRelayed(index) {
        const line = this.#relayedBlocks.get(index);
        const turn = line && this.turns.findLast(one => one.index === index);
        if (turn) {
            const { hash, status, to, amount } = line;
            const count = this.blocks.findLast(block => block.index === index)?.count;
            Object.assign(turn, { settled: turn.ordered, hash, status, count, pays: [{ to, amount }] });
            this.#relayedBlocks.delete(index);
        }
    }

    /** The process by whose clock another one is drawn. */
    #clockOf(p) {
        return this.isRelayed(p) ? 0 : p;
    }

    #end(line, t) {
        const one = this.process(line.p);
        const last = one.gaps.at(-1);
        const isPaused = line.why === "paused";
        if (last && last.to === undefined) {
            last.isPaused &&= isPaused;
        } else {
            one.gaps.push({ from: t, to: undefined, isPaused });
            this.#mark(t);
        }
        if (!isPaused) {
            this.#breakOff(turn => turn.p === line.p, t);
        }
    }

    /** What was open when the picture was cut has no end. */
    #cut({ t, to, turns, shown }) {
        insert(this.cuts, { t, to, turns, shown });
        this.#breakOff(() => true, t);
    }

    #step(step) {
        const one = this.process(step.p);
        if (step.reported) {
            this.#acceptReport(step);
        }
        // Relaying is part of a message's way, and not an event of the algorithm.
        if (step.p > 0 || !step.in?.relayed || step.tell.length > 0 || step.out.some(message => !message.relayed)) {
            insert(one.steps, step);
            this.#mark(step.t);
        }
        if (step.in?.to === step.p) {
            this.#receive(step.in, step);
        }
        step.delivered?.forEach(message => this.#deliver(message, step));
        step.out.filter(message => message.from === step.p).forEach(message => this.#send(message, step));
        step.tell.forEach(told => this.#tell(one, told, step));
        if (step.p > 0) {
            this.#compareQueue(step);
        } else {
            this.#bankSteps.push(step) > KEPT_BANK_STEPS && this.#bankSteps.shift();
            this.#observe(step, p => this.isUnobserved(p, step.t));
        }
        if (this.times.length > KEPT_STEPS) {
            this.#forget();
        }
    }

    /** The queue of a client says best whether it waits. It gives its request up when it loses its view, and asks anew in the
     * next one. And a client that could not be heard for a while may have waited all the time. */
    #compareQueue({ p, t, e: epoch, queue, inside }) {
        const own = queue.find(token => token.p === p);
        const open = own && this.#turn(p, own, t);
        this.#breakOff(turn => turn.p === p && turn !== open, t);
        if (open?.isBroken) {
            open.isBroken = false;
            open.left = undefined;
        }
        if (inside && open && open.entered === undefined) {
            Object.assign(open, { entered: t, epoch });
        }
    }

    #mark(t) {
        const place = countUntil(this.times, t, time => time);
        if (this.times[place - 1] !== t) {
            this.times.splice(place, 0, t);
        }
    }

    /** Between members the place on the link names a message. Between a client and the bank the request does, and the
     * client asks again when it hears no answer. */
    #keyOf({ m: kind, from, to, token, e: epoch, seq, c: clock }) {
        return `${from}>${to} ${seq ? `${kind}${epoch}#${seq}@${clock}` : `${kind}${keyOf(token)}`}`;
    }

    /** A call that is repeated after its receiver has restarted counts as a new message. */
    #send(message, step) {
        const last = this.#messagesByKey.get(this.#keyOf(message));
        const [sent, isRepeat] = [last?.sends[0]?.step.t, isRepeated(message, step)];
        if (isRepeat && sent === undefined) {
            return;
        }
        const isLost = !isRepeat && sent !== undefined && this.hasDied(message.to, sent, step.t)
            && !this.gapOf(message.to, step.t);
        // A simulated Byzantine client sends messages outside its steps.
        const isForged = this.#isWhole && sent === undefined;
        const copies = last && !isLost && !isForged ? last : this.#addMessage(message);
        copies.sends.push({ step, relayed: message.relayed });
        this.#updateArrows(message, copies);
        copies.sends.length === 1 && this.#compareClocks(message, copies);
    }

    #receive(message, step) {
        const copies = this.#messagesByKey.get(this.#keyOf(message)) ?? this.#addMessage(message);
        const isHeld = step.delivered !== undefined && message.from > 0;
        copies.arrivals.push({ step, relayed: message.relayed, isHeld });
        this.#updateArrows(message, copies);
        copies.arrivals.length === 1 && this.#compareClocks(message, copies);
    }

    /** Delivers the copy that has just arrived, or else the one that was held. */
    #deliver(message, step) {
        const copies = this.#messagesByKey.get(this.#keyOf(message));
        const arrival = copies?.arrivals.find(one => one.step === step) ?? copies?.arrivals[0];
        if (arrival) {
            arrival.delivery ??= step;
            this.#updateArrows(message, copies);
        }
    }

    #addMessage(message) {
        const copies = { sends: [], arrivals: [], arrows: [] };
        this.#messagesByKey.set(this.#keyOf(message), copies);
        this.process(message.from);
        this.process(message.to);
        return copies;
    }

    /** An arrow that keeps its start also keeps its place among those of the same step. */
    #updateArrows(message, copies) {
        const { m: kind, from, to, token, e: epoch, c: clock } = message;
        const before = copies.arrows;
        copies.arrows = pairCopies(copies, this.#isWhole).map((ends, i) => before[i]?.t === ends.t
            ? Object.assign(before[i], ends)
            : { ...ends, key: `${this.#keyOf(message)} ${ends.t} ${i}`, kind, from, to, token, epoch, clock });
        if (message.lost) {
            copies.arrows[0].isLost = true;
        }
        before.filter((arrow, i) => arrow !== copies.arrows[i])
            .forEach(arrow => this.messages.splice(this.messages.lastIndexOf(arrow), 1));
        copies.arrows.filter((arrow, i) => arrow !== before[i]).forEach(arrow => insert(this.messages, arrow));
    }

    /** Only the first sending is certain to precede an arrival. */
    #compareClocks({ from, to }, { sends, arrivals }) {
        const [sent, received] = [sends[0]?.step.t, arrivals[0]?.step.t];
        if (!this.#isWhole && !this.isRelayed(from) && !this.isRelayed(to) && sent !== undefined && received !== undefined) {
            const [sender, receiver] = [this.process(from), this.process(to)];
            const took = received - receiver.shift - (sent - sender.shift);
            if (this.#clocks.see(from, to, took, sent)) {
                this.#setClocks();
            }
        }
    }

    /** The clocks that are shown earlier or later than they tell: { p, shift } in milliseconds. */
    get shifted() {
        return [...this.processes.keys()].map(p => ({ p, shift: this.#clocks.shiftOf(p) })).filter(one => Math.abs(one.shift) >= 1);
    }

    get isCorrecting() {
        return this.#isCorrecting;
    }

    /** Shows clocks that do not fit earlier or later, or as they are. */
    set isCorrecting(value) {
        this.#isCorrecting = value;
        this.#setClocks();
    }

    #setClocks() {
        for (const one of this.processes.values()) {
            const by = (this.#isCorrecting ? this.#clocks.shiftOf(this.#clockOf(one.p)) : 0) - one.shift;
            if (by !== 0) {
                one.shift += by;
                this.#move(one, by);
            }
        }
        for (const items of [this.turns, this.messages, this.views, this.blocks]) {
            items.sort((a, b) => a.t - b.t);
        }
        const moments = [...this.processes.values()].flatMap(({ steps, gaps }) =>
            [...steps.map(step => step.t), ...gaps.flatMap(gap => [gap.from, gap.to ?? gap.from])]);
        this.times = [...new Set(moments.sort((a, b) => a - b))];
        this.generation++;
    }

    /** Moves everything that a process has told by its clock. */
    #move({ p, steps, snapshots, gaps }, by) {
        const move = (item, ...names) => names.filter(name => item[name] !== undefined).forEach(name => {
            item[name] += by;
        });
        [...steps, ...snapshots].forEach(item => move(item, "t"));
        gaps.forEach(gap => move(gap, "to"));
        this.turns.forEach(turn => turn.p === p ? move(turn, "t", "entered", "left", "settled") : p === 0 && move(turn, "ordered"));
        for (const message of this.messages) {
            message.from === p && move(message, "sent");
            message.to === p && move(message, "received", "delivered");
            message.t = Math.min(message.sent ?? Infinity, message.received ?? Infinity);
        }
        if (p === 0) {
            [...this.views, ...this.blocks].forEach(item => move(item, "t"));
        }
    }

    #tell(one, told, step) {
        if (told.k === "view") {
            one.epoch = told.epoch;
            if (one.p === 0) {
                insert(this.views, { t: step.t, epoch: told.epoch, members: told.members, index: told.index, cause: told.cause });
                // A phone that sleeps cannot report that the view has voided its request.
                this.#breakOff(turn => this.isRelayed(turn.p) && !told.members.includes(turn.p), step.t);
            }
        } else if (told.k === "ordered") {
            this.#order(told, step.t);
        } else if (one.p > 0 && told.k !== "reordered") {
            this.#advance(one.p, told, step);
        }
    }

    #order(told, t) {
        insert(this.blocks, { t, index: told.index, count: told.count, token: told.token, aborted: told.aborted > 0 });
        const turn = this.#turnsByKey.get(keyOf(told.token));
        if (turn) {
            turn.ordered = t;
            turn.index = told.index;
        }
    }

    #advance(p, told, step) {
        if (told.k === "requested") {
            // A client that was dead may use a number again that it has given up.
            this.#turnsByKey.delete(keyOf(told.token));
        }
        const turn = this.#turn(p, told.token, step.t);
        if (told.k === "requested") {
            turn.pays = told.pays;
            turn.count = told.count;
        } else if (told.k === "entered") {
            turn.entered = step.t;
            turn.epoch = step.e;
        } else if (told.k === "left") {
            turn.left = step.t;
        } else if (told.k === "settled") {
            turn.pays ??= told.pays;
            Object.assign(turn, { settled: step.t, index: told.index, hash: told.hash, status: told.status });
        }
    }

    #turn(p, token, t) {
        const key = keyOf(token);
        if (!this.#turnsByKey.has(key)) {
            const turn = { t, p, token, key };
            const order = this.blocks.findLast(block => keyOf(block.token) === key);
            if (order) {
                Object.assign(turn, { ordered: order.t, index: order.index });
            }
            this.#turnsByKey.set(key, turn);
            insert(this.turns, turn);
        }
        return this.#turnsByKey.get(key);
    }

    /** Whoever is gone or gives up has no open turn any more. */
    #breakOff(isMeant, t) {
        for (const turn of this.turns.slice(0, countUntil(this.turns, t))) {
            if (turn.left === undefined && isMeant(turn)) {
                turn.left = t;
                turn.isBroken = true;
            }
        }
    }

    /** What is long past goes, so that a page can stay open for days. */
    #forget() {
        const from = this.times[DROPPED_STEPS];
        const isKept = item => item.t >= from;
        const isKeptOrLast = (item, i, items) => isKept(item) || i === items.length - 1;
        this.generation++;
        this.times.splice(0, DROPPED_STEPS);
        this.turns = this.turns.filter(turn => isKept(turn) || turn.left === undefined);
        this.messages = this.messages.filter(isKept);
        this.blocks = this.blocks.filter(isKept);
        this.cuts = this.cuts.filter(isKept);
        this.views = this.views.filter(isKeptOrLast);
        this.balances = this.balances.filter(isKeptOrLast);
        this.relayed = this.relayed.filter(isKeptOrLast);
        this.#relayedBlocks.clear();
        this.followers = this.followers.filter(isKeptOrLast);
        this.#turnsByKey = new Map(this.turns.map(turn => [turn.key, turn]));
        for (const [key, { arrows }] of this.#messagesByKey) {
            if (!arrows.every(isKept)) {
                this.#messagesByKey.delete(key);
            }
        }
        for (const one of this.processes.values()) {
            one.steps = one.steps.filter(isKeptOrLast);
            one.snapshots = one.snapshots.filter(isKeptOrLast);
            one.reports = one.reports.filter(report => report.to >= from);
            one.gaps = one.gaps.filter(gap => !(gap.to < from));
        }
    }
}
