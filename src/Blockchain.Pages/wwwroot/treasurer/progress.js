// Shows that a list is being checked or booked.
import { h, show } from "../dom.js";
import { get } from "../member/api.js";

const POLL_MS = 500;

/** A check waits for a booking that is under way, so it shows that booking's progress too.
 * @template T @param {HTMLElement} place @param {Promise<T>} work */
export async function withProgress(place, work) {
    /** @param {{ done: number, total: number }} progress */
    const draw = ({ done, total }) => show(place,
        h("progress", { "aria-label": "Progress", max: total || null, value: total ? done : null }),
        h("p", {}, total ? `Deposited ${done.toLocaleString()} of ${total.toLocaleString()} rows` : "Working…"));
    let isDone = false;
    draw({ done: 0, total: 0 });
    place.classList.add("working");

    // The work itself shows any failure.
    const timer = setInterval(() => get("/page/progress").then(now => isDone || draw(now), () => {}), POLL_MS);
    try {
        return await work;
    } finally {
        isDone = true;
        clearInterval(timer);
        place.classList.remove("working");
        show(place);
    }
}
