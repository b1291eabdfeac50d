// Every turn there was, small: the way back.
import { h, s, tint } from "./dom.js";

const WIDTH = 1000;

export class Overview {
    /**
     * @param run What happened.
     * @param go Hears which moment is wanted, as a part between 0 and 1 of the whole.
     */
    constructor(run, go) {
        this.run = run;
        this.track = s("svg", { "aria-hidden": "true", preserveAspectRatio: "none", viewBox: `0 0 ${WIDTH} 20` });
        this.range = h("input", { type: "range", min: 0, max: WIDTH, "aria-label": "Timeline", oninput: () => go(this.range.value / WIDTH) });
        this.element = h("div", { class: "scrub" }, this.track, this.range);
    }

    /**
     * Shows a moment. One path for each colour, however many turns there are.
     * @param edge The end of the whole.
     * @param seen The moments at both ends of the picture above.
     * @param until What is later than this is not shown.
     */
    draw(t, edge, seen, until = edge) {
        const { first } = this.run;
        const span = Math.max(1, edge - first);
        const x = time => Math.max(0, Math.min(WIDTH, (time - first) / span * WIDTH));
        const value = String(Math.round(x(t)));
        if (this.range.value !== value) {
            this.range.value = value;
        }
        const paths = new Map();
        for (const turn of this.run.turns.filter(one => one.entered <= until)) {
            const left = x(turn.entered);
            const width = Math.max(1.5, x(Math.min(turn.left ?? edge, until)) - left);
            paths.set(tint(turn.p), `${paths.get(tint(turn.p)) ?? ""}M${left.toFixed(1)} 6h${width.toFixed(1)}v8h-${width.toFixed(1)}z`);
        }
        const [from, to] = seen.map(x);
        this.track.replaceChildren(
            s("rect", { class: "base", x: 0, y: 9.5, width: WIDTH, height: 1 }),
            s("rect", { class: "seen", x: from, y: 0, width: Math.max(0, to - from), height: 20 }),
            ...[...paths].map(([colour, d]) => s("path", { class: `${colour} fill`, d })));
    }
}
