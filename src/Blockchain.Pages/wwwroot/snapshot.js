// The cuts of a run at the lab's snapshot levels, and the money that crosses them.
import { s } from "./dom.js";

/**
 * @typedef {{ p: number, t: number }} Moment A step of a client.
 * @typedef {{ id: number, records: Moment[], crossing: Moment[] }} Snapshot `crossing` has the steps that send the money.
 */

/** The cut lies after the input of the step that records. */
const AFTER_STEP = 7;
const PAST_LINE = 20;
const LABEL_ROW = 14;

/**
 * A step's money precedes its other messages.
 * @param {import("./history.js").History} run
 */
export const crossingMoney = run => (run.snapshots ?? []).flatMap(({ crossing }) =>
    crossing.flatMap(({ t }) => run.messages.find(message => message.sent === t) ?? []));

/**
 * A line through the steps that record a snapshot.
 * @param {{ x: (t: number) => number, y: (p: number) => number }} grid
 * @param {Snapshot} snapshot
 */
export function drawSnapshot(grid, { id, records }) {
    const points = records.map(({ p, t }) => [grid.x(t) + AFTER_STEP, grid.y(p)]);
    const line = points.flatMap(([x, y]) => [[x, y - PAST_LINE], [x, y + PAST_LINE]]);
    const [x, y] = line[0];
    return s("g", { class: id > 1 ? "snapshot second" : "snapshot" },
        s("polyline", { points: line.join(" ") }),
        s("text", { x, y: y + LABEL_ROW / 2 - LABEL_ROW * id }, `cut ${id}`));
}
