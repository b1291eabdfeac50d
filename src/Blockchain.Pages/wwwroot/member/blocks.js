// The end of the client's chain. A late block appears at the end, where it arrived, and then moves into place.
import { h, show } from "../dom.js";

/** @typedef {import("./types.js").ChainRow} ChainRow */

/** @type {KeyframeAnimationOptions} */
const MOVE = { delay: 500, duration: 900, easing: "ease-in-out", fill: "backwards" };
const NAV_PX = 60;

/** @param {ChainRow} row */
const describe = row => [
    h("b", {}, row.block),
    h("span", {}, row.timestamp && h("span", { class: "soft" }, `${row.timestamp} `), h("bdi", {}, row.entry)),
    h("span", { class: row.status === "ABORT" ? "bad" : "good" }, row.status),
    h("span", { class: "links soft" }, h("code", {}, `${row.previous} → ${row.hash}`),
        !row.isSettled && h("span", {}, "provisional"), row.isLate && h("b", {}, "arrived late"),
        row.formerHash && h("b", {}, "rehashed, was ", h("code", {}, row.formerHash))),
];

/** @param {HTMLElement[]} items A late block, and those after it. */
function moveIntoPlace([late, ...later]) {
    if (later.length === 0 || matchMedia("(prefers-reduced-motion: reduce)").matches) {
        return;
    }
    const bottom = (/** @type {HTMLElement} */ item) => item.offsetTop + item.offsetHeight;
    late.animate({ translate: [`0 ${bottom(later[later.length - 1]) - bottom(late)}px`, "0 0"] }, MOVE);
    for (const item of later) {
        item.animate({ translate: [`0 ${late.offsetTop - later[0].offsetTop}px`, "0 0"] }, MOVE);
    }
}

export function blockList() {
    const element = h("ol", { class: "block-list" });
    /** By block index. An item is reused, so that its animation goes on. @type {Map<number, HTMLElement>} */
    let shown = new Map();
    const moved = new WeakSet();

    /** @param {ChainRow[]} rows */
    function update(rows) {
        shown = new Map(rows.map(row => [row.index, shown.get(row.index) ?? h("li")]));
        const items = [...shown.values()];
        if (items.length !== element.childElementCount || items.some((item, i) => item !== element.children[i])) {
            element.replaceChildren(...items);
        }
        rows.forEach((row, i) => show(items[i], describe(row)));
        for (const [i, row] of rows.entries()) {
            // On a phone, the chain is below the prompt, so the move waits until it can be seen.
            if (row.isLate && !moved.has(items[i]) && items[i].getBoundingClientRect().bottom < innerHeight - NAV_PX) {
                moved.add(items[i]);
                moveIntoPlace(items.slice(i));
            }
            items[i].classList.toggle("inserted", row.isLate);
            items[i].classList.toggle("unsettled", !row.isSettled);
        }
    }

    return { element, update };
}
