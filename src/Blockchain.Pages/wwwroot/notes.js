// What the picture leaves out or puts right, said below it.
import { h, list, show } from "./dom.js";

export class Notes {
    constructor(run) {
        this.run = run;
        this.element = h("div", { class: "notes", role: "status" });
    }

    /** @param cut What was left out of a ledger that is too busy to show; undefined for nothing. */
    tell(cut) {
        show(this.element, cut && this.#tellCut(cut), this.#tellClocks(), this.#tellRelayed());
    }

    #tellRelayed() {
        return this.run.relayed.length > 0 && h("p", {}, "A browser tab has arrows and clocks only while it is on a "
            + "class's stage. Otherwise, its requests are shown as the bank saw them.");
    }

    #tellCut({ turns, shown }) {
        const share = Math.round(turns / Math.max(1, shown));
        // The requests of relayed clients are not counted.
        const rate = this.run.relayed.length > 0 ? "" : `, about 1 request in ${share}`;
        return h("p", {}, `This ledger is too busy to show in full. A short sample appears every 2 seconds${rate}.`);
    }

    #tellClocks() {
        const { run } = this;
        const clocks = run.shifted.map(({ p, shift }) => {
            const by = Math.abs(shift) < 1000 ? `${Math.round(Math.abs(shift))} ms` : `${(Math.abs(shift) / 1000).toFixed(1)} s`;
            const way = run.isCorrecting ? [`is shown ${by} earlier`, `is shown ${by} later`] : [`is ${by} ahead`, `is ${by} behind`];
            return `${run.name(p)}'s clock ${way[Number(shift > 0)]}`;
        });
        if (clocks.length === 0) {
            return undefined;
        }
        const why = run.isCorrecting ? "so that no message arrives before it is sent" : "so messages seem to arrive before they are sent";
        const toggle = () => {
            run.isCorrecting = !run.isCorrecting;
            this.tell();
        };
        return h("p", {}, `${list(clocks)}, ${why}. `,
            h("button", { class: "quiet", onclick: toggle }, run.isCorrecting ? "Show uncorrected times" : "Correct clock skew"));
    }
}
