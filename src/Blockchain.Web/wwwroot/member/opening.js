// The screen of a client that is still fetching the ledger.
import { h, show } from "../dom.js";
import { post } from "./api.js";
import { action, hint, page } from "./parts.js";
import { here } from "./words.js";

const progress = h("div", { class: "stack" });

export const openingScreen = () => page("Opening your account…",
    hint(`The first time, ${here()} downloads and checks the whole ledger.`), progress,
    action("Start over", () => post("/page/close")));

/** @typedef {{ verified: number, total?: number | null }} Progress */

/** @type {Progress} */
let last = { verified: 0 };

/** @param {Progress} running */
export function tellProgress(running) {
    last = running;
    draw(running);
}

/** Progress within one long step. A signature covers at least one record. @param {number} count */
export const tellSignatures = count => draw({ ...last, verified: last.verified + count });

/** @param {Progress} state */
function draw({ verified, total }) {
    const max = total ? Math.max(total, verified) : null;
    show(progress, h("progress", { "aria-label": "Records checked", max, value: max && verified }),
        h("p", {}, `Records checked: ${verified.toLocaleString()}`, max && ` of ${max.toLocaleString()}`));
}
