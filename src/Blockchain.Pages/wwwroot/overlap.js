// Stacks overlapping critical sections in the diagram's top row.

/** @typedef {import("./history.js").Turn} Turn */

/**
 * @param {Turn[]} turns
 * @param {number} until Later entries are ignored.
 * @returns {Map<Turn, { row: number, rows: number }>} Each turn's row, and the number of rows in its group.
 */
export function stackOverlaps(turns, until) {
    const spans = turns.flatMap(turn => turn.entered !== undefined && turn.entered <= until
        ? [{ turn, from: turn.entered, to: turn.left ?? Infinity }]
        : []).sort((a, b) => a.from - b.from);
    /** @type {number[]} When each row of the current group becomes free. */
    let ends = [];
    const placed = spans.map(({ turn, from, to }) => {
        if (ends.every(end => end <= from)) {
            ends = [];
        }
        const row = [...ends, from].findIndex(end => end <= from);
        ends[row] = to;
        return { turn, row, group: ends };
    });
    return new Map(placed.map(({ turn, row, group }) => [turn, { row, rows: group.length }]));
}
