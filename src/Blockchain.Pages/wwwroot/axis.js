import { countUntil } from "./history.js";

/** Places moments on a line: true to time, or with a least and a most width between steps. What has its place keeps
 * it. */
export class Axis {
    #times = [];
    #places = [];

    /**
     * @param perSecond Pixels of a second.
     * @param least Pixels between two steps at least.
     * @param most Pixels between two steps at most.
     * @param {(t: number) => number} [weightOf] Scales the distance from the previous step to the one at a moment.
     */
    constructor(perSecond, least = 0, most = Infinity, weightOf = () => 1) {
        this.weightOf = weightOf;
        this.perSecond = perSecond;
        this.least = least;
        this.most = most;
    }

    /**
     * Takes the moments of the steps; only those behind the first change get new places.
     * @returns Whether a moment that had a place has another one now: an earlier step has come late.
     */
    update(times) {
        let same = Math.min(this.#times.length, times.length);
        while (same > 0 && this.#times[same - 1] !== times[same - 1]) {
            same--;
        }
        const hasMoved = same < this.#times.length;
        this.#times.length = same;
        this.#places.length = same;
        for (let i = same; i < times.length; i++) {
            const width = this.#width(times[i] - times[i - 1]) * this.weightOf(times[i]);
            this.#places.push(i === 0 ? 0 : this.#places[i - 1] + width);
            this.#times.push(times[i]);
        }
        return hasMoved;
    }

    #width(milliseconds) {
        return Math.min(this.most, Math.max(this.least, milliseconds * this.perSecond / 1000));
    }

    /** Pixels from the first step to a moment. */
    x(t) {
        const i = countUntil(this.#times, t, time => time) - 1;
        if (i < 0) {
            return (t - (this.#times[0] ?? t)) * this.perSecond / 1000;
        }
        const passed = t - this.#times[i];
        if (i === this.#times.length - 1) {
            return this.#places[i] + Math.min(this.most, passed * this.perSecond / 1000);
        }
        const part = passed / (this.#times[i + 1] - this.#times[i]);
        return this.#places[i] + (this.#places[i + 1] - this.#places[i]) * part;
    }

    /** The moment at a place. */
    t(x) {
        const i = countUntil(this.#places, x, place => place) - 1;
        if (i < 0) {
            return (this.#times[0] ?? 0) + x * 1000 / this.perSecond;
        }
        if (i === this.#times.length - 1) {
            return this.#times[i] + (x - this.#places[i]) * 1000 / this.perSecond;
        }
        const part = (x - this.#places[i]) / (this.#places[i + 1] - this.#places[i]);
        return this.#times[i] + (this.#times[i + 1] - this.#times[i]) * part;
    }
}
