// What is known of a run, and what one asks about it. Process 0 is the bank.

/** How many items of a sorted list are not after a moment. */
export function countUntil(items, t, timeOf = item => item.t) {
    let low = 0;
    let high = items.length;
    while (low < high) {
        const middle = (low + high) >> 1;
        if (timeOf(items[middle]) <= t) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/** Puts an item behind all that are not later. Nearly always that is the end. */
export function insert(items, item) {
    const place = items.length === 0 || items.at(-1).t <= item.t ? items.length : countUntil(items, item.t);
    items.splice(place, 0, item);
}

export const keyOf = token => `(${token.c},${token.p})`;

/** Why a process takes no steps in a gap. */
export const absenceOf = gap => gap.isAsleep && "asleep" || gap.isPaused && "paused" || "not running";

const bySequence = (a, b) => a.token.c - b.token.c || a.p - b.p;

/**
 * @typedef {{ c: number, p: number }} Token
 * @typedef {{ t: number, p: number, token: Token, key: string, pays?: { to: number, amount: string }[], count?: number,
 *     entered?: number, ordered?: number, left?: number, epoch?: number, index?: number, status?: string,
 *     hash?: string, isBroken?: boolean, isSentAhead?: boolean }} Turn
 *     One request, from asking to leaving; `t` is when it was asked for.
 * @typedef {{ t: number, key: string, kind: string, from: number, to: number, token: Token, epoch?: number,
 *     clock: number, sent?: number, received?: number, isLate?: boolean, isHeld?: boolean, delivered?: number,
 *     isResent?: boolean, isLost?: boolean }} Message
 *     One that `isHeld` arrived out of order or in another view. The algorithm saw it only if and when it was `delivered`.
 */
export class History {
    /** @type {Map<number, { p: number, name: string, epoch?: number, steps: any[], snapshots: any[], gaps: any[],
     *     isRelayed?: boolean, isRemoved?: boolean, reports: { from: number, to: number }[] }>} `reports`: when it was reporting from the stage. */
    processes = new Map();
    /** @type {Turn[]} */
    turns = [];
    /** @type {Message[]} */
    messages = [];
    /** Made by the bank: { t, epoch, members, index, cause }. */
    views = [];
    /** Ordered by the bank: { t, index, count, token, aborted }. */
    blocks = [];
    /** Balances by account, as the bank told them: { t, of }. */
    balances = [];
    /** The followers outside the lock group, whenever they change: { t, accounts }. */
    followers = [];
    /** The balances of the connected relayed clients, by account: { t, of }. See relayed.js. */
    relayed = [];
    /** What was left out of a ledger that is too busy to show: { t, to, turns, shown }. */
    cuts = [];
    /** What somebody saw or found out: { t, p, text }. */
    notes = [];
    /** Of all steps, and of all ends and returns, ascending, each once. */
    times = [];
    /** The simulator's last word: { t, violation }. */
    verdict = null;
    /** Whether the steps are those of a student's node, whose queue is unknown. */
    isLab = false;
    /** @type {import("./snapshot.js").Snapshot[] | undefined} Defined at the lab's snapshot levels, which have no lock. */
    snapshots;

    get first() {
        return this.times[0] ?? 0;
    }

    get last() {
        return Math.max(this.times.at(-1) ?? 0, this.verdict?.t ?? 0);
    }

    get clients() {
        return [...this.processes.values()].filter(one => one.p > 0);
    }

    name(p) {
        return this.processes.get(p)?.name ?? (p === 0 ? "bank" : `client ${p}`);
    }

    /**
     * Whether a client has no endpoint, so that the bank relays its messages.
     * @param {number} p
     */
    isRelayed(p) {
        return this.processes.get(p)?.isRelayed === true;
    }

    /**
     * Whether a client's own steps are unknown at a moment, or at some time until a later one.
     * @param {number} p
     * @param {number} t
     */
    isUnobserved(p, t, until = t) {
        return this.isRelayed(p) && !this.processes.get(p).reports.some(({ from, to }) => from <= t && until <= to);
    }

    /**
     * Whether a message without an arrival is known not to have arrived by a moment.
     * @param {Message} message
     * @param {number} t
     */
    isUndelivered({ to, sent, received }, t) {
        // A phone loses steps as it wakes up, which must not erase what it missed in its sleep.
        const wasAsleep = this.gapOf(to, sent)?.isAsleep && this.processes.get(to).reports.length > 0;
        return sent <= t && received === undefined && !this.isCut(sent, t) && (wasAsleep || !this.isUnobserved(to, sent, t));
    }

    /**
     * Whether a client is running or, if it is relayed, connected to the bank.
     * @param {number} p
     * @param {number} t
     */
    isPresent(p, t) {
        if (!this.isRelayed(p)) {
            return !this.gapOf(p, t);
        }
        return !this.gapOf(p, t) && (this.balanceOf(p, t) !== undefined || this.viewAt(t)?.members.includes(p) === true);
    }

    #turnsUntil(t) {
        return this.turns.slice(0, countUntil(this.turns, t));
    }

    /** The last step of a process that is not after a moment. */
    stateOf(p, t) {
        const steps = this.processes.get(p)?.steps ?? [];
        return steps[countUntil(steps, t) - 1];
    }

    /**
     * A client's clock and chain: from its last step, or from its `hello` if the UI has reconnected since.
     * @param {number} p
     * @param {number} t
     * @returns {{ c: number, chain?: any[] } | undefined}
     */
    snapshotOf(p, t) {
        const step = this.stateOf(p, t);
        const hello = this.processes.get(p)?.snapshots.findLast(one => one.t <= t);
        return hello && !(step?.t >= hello.t) ? hello : step;
    }

    /**
     * The index of the bank's last block, of any kind.
     * @param {number} t
     * @returns {number | undefined}
     */
    lastBlockAt(t) {
        const last = [this.processes.get(0)?.snapshots ?? [], this.views, this.blocks]
            .flatMap(items => items.findLast(one => one.t <= t && one.index >= 0) ?? [])
            .sort((a, b) => a.t - b.t || a.index - b.index).at(-1);
        // A crash may have lost that block.
        return last && !this.hasDied(0, last.t, t) ? last.index + (last.count ?? 1) - 1 : undefined;
    }

    /** The latest event at a moment, if it is a client's step. */
    stepAt(t) {
        const latest = this.times[countUntil(this.times, t, time => time) - 1];
        return this.clients.map(({ p }) => this.stateOf(p, t)).find(step => step && step.t === latest);
    }

    /** The time in which a process is dead or stands still, when the moment is in one. */
    gapOf(p, t) {
        return this.processes.get(p)?.gaps.find(gap => gap.from <= t && !(gap.to <= t));
    }

    /** Whether a process was dead at some time between two moments. */
    hasDied(p, from, to) {
        return this.processes.get(p)?.gaps.some(gap => !gap.isPaused && gap.from <= to && !(gap.to <= from)) ?? false;
    }

    /** Whether something was left out between two moments. */
    isCut(from, to) {
        return this.cuts.some(cut => cut.t >= from && cut.t <= to);
    }

    viewAt(t) {
        return this.views[countUntil(this.views, t) - 1];
    }

    /** What an account held at a moment, as text; undefined when nobody has said. */
    balanceOf(p, t) {
        const balances = this.isRelayed(p) ? this.relayed : this.balances;
        return balances[countUntil(balances, t) - 1]?.of[p];
    }

    /** The bank is polled for them, so one that the view already has is left out. */
    followersAt(t) {
        const members = this.viewAt(t)?.members ?? [];
        return this.followers[countUntil(this.followers, t) - 1]?.accounts.filter(p => !members.includes(p)) ?? [];
    }

    /** Who believes to be inside, the latest first. */
    insideAt(t) {
        return this.#turnsUntil(t).filter(turn => turn.entered <= t && !(turn.left <= t))
            .sort((a, b) => b.entered - a.entered);
    }

    /** Who waits, in the order in which their turns come. */
    waitingAt(t) {
        return this.#turnsUntil(t).filter(turn => !(turn.entered <= t) && !(turn.left <= t)).sort(bySequence);
    }

    /** Who is inside as the rule means it: in the bank's view, and until the bank has ordered the request. Two of them
     * are a violation. A client of an older view may believe that it is inside, and the bank refuses it; and a bank that
     * is back begins with a new view. */
    holdersAt(t) {
        const view = this.viewAt(t);
        if (!view || this.hasDied(0, view.t, t) && !this.gapOf(0, t)) {
            return [];
        }
        return this.insideAt(t).filter(turn => !(turn.ordered <= t) && turn.epoch === view.epoch);
    }

    /** The first moment with two holders; null when there is none. */
    findBreach() {
        const entries = this.turns.filter(turn => turn.entered !== undefined).sort((a, b) => a.entered - b.entered);
        return entries.find(turn => this.holdersAt(turn.entered).length > 1)?.entered ?? null;
    }

    /** What a waiting client still misses: a request ahead of its own, and the members without a later word. */
    missingAt(p, t) {
        const why = this.stateOf(p, t)?.why;
        return { ahead: why?.ahead, unheard: why?.unheard ?? [] };
    }

    /** The moment of the next step, or of the one before. */
    stepFrom(t, by) {
        const until = countUntil(this.times, t, time => time);
        const isOnStep = this.times[until - 1] === t;
        const place = by > 0 ? until : until - (isOnStep ? 2 : 1);
        return this.times[Math.max(0, Math.min(this.times.length - 1, place))] ?? t;
    }
}
