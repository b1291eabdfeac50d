// The clocks of several machines differ, so a message could seem to arrive before it was sent. Then the clock that is
// off is shown earlier or later. The page's own server is a party too: it hears every process say what time it is.

/** The page's server among the numbers of processes. */
const SERVER = -1;
/** Clocks drift: how fast messages were counts for one or two of these. */
const WINDOW_MS = 60_000;

export class Clocks {
    /** How fast the fastest message from one party to another was, by the clocks of both. */
    #fastest = new Map();
    /** Milliseconds to add to the time that a process tells. */
    #shifts = new Map();

    /** The milliseconds that a process is shown later, negative for earlier. */
    shiftOf(p) {
        return this.#shifts.get(p) ?? 0;
    }

    /**
     * Takes how long a message was under way: when it arrived by the one clock, less when it was sent by the other.
     * @param t When it was sent.
     * @returns Whether clocks are shown differently now.
     */
    see(from, to, took, t) {
        const way = `${from}>${to}`;
        const known = this.#fastest.get(way);
        if (!known || t - known.since > WINDOW_MS) {
            this.#fastest.set(way, { from, to, took, before: known?.took ?? Infinity, since: t });
        } else if (took < known.took) {
            known.took = took;
        }
        return took + this.shiftOf(to) - this.shiftOf(from) < 0 && this.#correct();
    }

    /** The server has asked for the time. */
    hear({ p, asked, told, heard }) {
        const isLate = this.see(SERVER, p, told - asked, asked);
        return this.see(p, SERVER, heard - told, told) || isLate;
    }

    /** One clock after the other, that with the most impossible messages first. */
    #correct() {
        const before = new Map(this.#shifts);
        const parties = new Set([...this.#fastest.values()].flatMap(({ from, to }) => [from, to]));
        for (let i = 0; i < parties.size; i++) {
            const wrong = this.#mostWrong();
            if (wrong === undefined) {
                break;
            }
            this.#shifts.set(wrong, this.#middle(wrong));
        }
        return [...this.#shifts].some(([p, shift]) => shift !== (before.get(p) ?? 0));
    }

    #ways() {
        return [...this.#fastest.values()].map(({ from, to, took, before }) => ({ from, to, took: Math.min(took, before) }));
    }

    #mostWrong() {
        const counts = new Map();
        for (const { from, to, took } of this.#ways()) {
            if (took + this.shiftOf(to) - this.shiftOf(from) < 0) {
                [from, to].filter(p => p !== SERVER).forEach(p => counts.set(p, (counts.get(p) ?? 0) + 1));
            }
        }
        return [...counts].sort(([p, a], [q, b]) => b - a || q - p)[0]?.[0];
    }

    /** Where the fastest message to a process takes as long as the fastest one from it. */
    #middle(p) {
        const ways = this.#ways();
        const latest = Math.min(...ways.filter(way => way.from === p).map(way => way.took + this.shiftOf(way.to)));
        const earliest = Math.max(...ways.filter(way => way.to === p).map(way => this.shiftOf(way.from) - way.took));
        return Number.isFinite(latest + earliest) ? (latest + earliest) / 2 : Number.isFinite(latest) ? latest : earliest;
    }
}
