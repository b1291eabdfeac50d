// Slides the labels of arrows along their lines so that they do not overlap.

/** @typedef {{ x: number, y: number, width: number }} Place The middle of a label's baseline, and its width. */

const LETTER_WIDTH = 7.4;
const LINE_HEIGHT = 11;
/** Between two labels on one line, so that they do not read as one word. */
const GAP = 4;
/** Baselines stay clear of the request band below a process's line and of the clock values above the next line. */
const BELOW_LINE = 36;
const ABOVE_LINE = 18;
/** From the middle of the text to its baseline. */
const BASELINE = 4;

/**
 * Labels with the fewest possible places choose first. One that finds no room is hidden.
 * @param {Element[]} arrows
 * @param {number} lane The distance between two processes' lines.
 * @param {number} left The left edge of the visible area.
 */
export function placeLabels(arrows, lane, left) {
    const labels = arrows.flatMap(arrow => {
        const [text, line] = [arrow.querySelector("text"), arrow.querySelector("line")];
        return text && line ? [{ text, places: placesOn(line, (text.textContent ?? "").length * LETTER_WIDTH, lane, left) }] : [];
    });
    /** @type {Place[]} */
    const taken = [];
    for (const { text, places } of labels.sort((a, b) => a.places.length - b.places.length)) {
        const place = places.find(one => !taken.some(other => overlap(one, other)));
        text.setAttribute("visibility", place ? "visible" : "hidden");
        if (place) {
            taken.push(place);
            text.setAttribute("x", place.x.toFixed(1));
            text.setAttribute("y", place.y.toFixed(1));
        }
    }
}

/**
 * @param {SVGLineElement} line
 * @param {number} width
 * @param {number} lane
 * @param {number} left
 * @returns {Place[]} Those nearest to the receiver come first, except that the bank's responses are labeled near the bank.
 */
function placesOn(line, width, lane, left) {
    const [x1, y1, x2, y2] = [line.x1, line.y1, line.x2, line.y2].map(length => length.baseVal.value);
    const places = [];
    for (let top = Math.min(y1, y2); top + lane / 2 < Math.max(y1, y2); top += lane) {
        for (let y = Math.round(top) + BELOW_LINE; y <= top + lane - ABOVE_LINE; y += LINE_HEIGHT) {
            const x = x1 + (x2 - x1) * (y - BASELINE - y1) / (y2 - y1);
            places.push({ x: x < left ? x : Math.max(x, left + width / 2), y, width });
        }
    }
    return y2 > y1 || line.closest(".receipt, .refused") ? places.reverse() : places;
}

/**
 * @param {Place} a
 * @param {Place} b
 */
const overlap = (a, b) => Math.abs(a.y - b.y) < LINE_HEIGHT && Math.abs(a.x - b.x) < (a.width + b.width) / 2 + GAP;
