// The screen of a client that is still fetching the ledger.
import { h, show } from "../dom.js";
import { post } from "./api.js";
import { backupIfStuck } from "./backup.js";
import { host } from "./host.js";
import { action, actions, hint, link, page } from "./parts.js";
import { here } from "./words.js";

export const progress = h("div", { class: "stack" });

/** @param {string} name @param {boolean} [canPay] Whether Pay has names to offer meanwhile. */
export const openingScreen = (name, canPay) => page("Opening your account…",
    canPay ? actions(link("#/pay", "Pay someone", true))
    : hint(`The first time, ${here()} downloads and checks the whole ledger.`), progress,
    action("Start over", () => post("/page/close")), !host.isClass && backupIfStuck(name));

/** @typedef {{ verified: number, total?: number | null, downloaded?: number }} Progress */

/** Shows the progress of a request that verifies the ledger while no client runs.
 * @template T @param {HTMLElement} place @param {Promise<T>} request */
export function withProgress(place, request) {
    show(progress);
    place.append(progress);
    return request.finally(() => progress.parentNode === place && progress.remove());
}

/** @param {Progress} now */
export function tellProgress({ verified, total, downloaded = 0 }) {
    const [label, done] = verified === 0 && downloaded > 0 ? ["Records downloaded", downloaded]
        : ["Records checked", verified];
    const max = total ? Math.max(total, done) : null;
    show(progress, h("progress", { "aria-label": label, max, value: max && done }),
        h("p", {}, `${label}: ${done.toLocaleString()}`, max && ` of ${max.toLocaleString()}`,
            downloaded > done && `, with ${downloaded.toLocaleString()} downloaded`));
}
