// Places the labels of arrows on or beside their lines so that they do not overlap.

/**
 * @typedef {{ x1: number, y1: number, x2: number, y2: number }} Line
 * @typedef {{ x: number, top: number, width: number, height: number, cost: number }} Place `x` is its center.
 * @typedef {{ text: Element, isMain: boolean, places: Place[], place?: Place }} Label
 * @typedef {object} Area
 * @property {number} size The font size.
 * @property {number[]} lanes The y of each process's line, from the top.
 * @property {number} left
 * @property {number} right
 */

/** In units of the font size. */
const LETTER_WIDTH = 0.74;
const LINE_HEIGHT = 1.05;
const BASELINE = 0.88;
const CLOCK_HEIGHT = 0.75;
/** Between two labels on one line, so that they do not read as one word. */
const GAP = 4;
/** Labels stay clear of the request band below a process's line and of the clock values above the next line. */
const BELOW_LINE = 27;
const ABOVE_LINE = 8;
/** A label is clearest on its own arrow. It misleads most on another kind of arrow in its own color. */
const COST = { beside: 1.2, sameKind: 0.4, otherColor: 0.8, misleading: 3, mainArrow: 5, arrowhead: 2, row: 0.05 };
/** How many labels may be moved in turn to make room for another. */
const MAX_MOVES = 2;

/**
 * Main arrows choose first, then the labels with the fewest possible places. One that finds no room is hidden.
 * @param {Element[]} arrows
 * @param {Area} area
 */
export function placeLabels(arrows, area) {
    const all = arrows.flatMap(arrow => {
        const [text, wire] = [arrow.querySelector("text"), arrow.querySelector("line")];
        const color = [...arrow.classList].find(name => /^p\d$/.test(name));
        const isMain = arrow.matches(".late, .cause");
        return text && wire ? [{ text, line: endsOf(wire), kind: text.textContent, color, isMain }] : [];
    });
    /** @type {Label[]} */
    const labels = all.map(own => {
        const places = placesOn(own.line, own.text, area);
        for (const other of all.filter(one => one !== own)) {
            const cost = other.isMain ? COST.mainArrow : other.color !== own.color ? COST.otherColor
                : other.kind === own.kind ? COST.sameKind : COST.misleading;
            places.forEach(place => place.cost += crosses(other.line, place) ? cost : 0);
        }
        for (const { line } of all) {
            places.forEach(place => place.cost += overlap(place, arrowhead(line)) ? COST.arrowhead : 0);
        }
        return { text: own.text, isMain: own.isMain, places: places.sort((a, b) => a.cost - b.cost) };
    });
    labels.sort((a, b) => Number(b.isMain) - Number(a.isMain) || a.places.length - b.places.length);
    labels.forEach(label => settle(label, labels, []));
    labels.forEach(label => improve(label, labels));
    for (const { text, place } of labels) {
        text.setAttribute("visibility", place ? "visible" : "hidden");
        if (place) {
            const baseline = place.top + area.size * BASELINE;
            text.setAttribute("transform", `translate(${place.x.toFixed(1)} ${baseline.toFixed(1)})`);
        }
    }
}

/** @param {SVGLineElement} wire */
const endsOf = ({ x1, y1, x2, y2 }) =>
    ({ x1: x1.baseVal.value, y1: y1.baseVal.value, x2: x2.baseVal.value, y2: y2.baseVal.value });

/** @param {Line} line @returns {Place} */
const arrowhead = ({ x2, y2 }) => ({ x: x2, top: y2 - GAP, width: 0, height: 2 * GAP, cost: 0 });

/** @param {Place} place @param {Label} label @param {Label[]} labels */
const occupants = (place, label, labels) =>
    labels.filter(other => other !== label && other.place && overlap(place, other.place));

/** @param {Label} label @param {Label[]} labels */
const bestFreePlace = (label, labels) => label.places.find(place => occupants(place, label, labels).length === 0);

/**
 * Moves a label to a better place if that gains more than the place's occupant loses.
 * @param {Label} label
 * @param {Label[]} labels
 */
function improve(label, labels) {
    const before = label.place;
    if (!before) {
        return;
    }
    for (const place of label.places.filter(one => one.cost < before.cost)) {
        const [other, ...more] = occupants(place, label, labels);
        label.place = place;
        if (!other) {
            return;
        }
        const next = more.length === 0 && !other.isMain && bestFreePlace(other, labels);
        if (next && other.place && next.cost - other.place.cost < before.cost - place.cost) {
            other.place = next;
            return;
        }
    }
    label.place = before;
}

/**
 * Gives a label its best free place, or else a place whose only occupant can move.
 * @param {Label} label
 * @param {Label[]} labels
 * @param {Label[]} moving The labels that are waiting for this one to move.
 * @returns {boolean}
 */
function settle(label, labels, moving) {
    const before = label.place;
    label.place = bestFreePlace(label, labels);
    if (label.place) {
        return true;
    }
    for (const place of moving.length < MAX_MOVES ? label.places : []) {
        const [other, ...more] = occupants(place, label, labels);
        label.place = place;
        if (more.length === 0 && !other.isMain && !moving.includes(other)
            && settle(other, labels, [...moving, label])) {
            return true;
        }
    }
    label.place = before;
    return false;
}

/**
 * @param {Line} line
 * @param {Element} text
 * @param {Area} area
 * @returns {Place[]}
 */
function placesOn(line, text, { size, lanes, left, right }) {
    const rows = text.children.length ? [...text.children] : [text];
    const width = Math.max(...rows.map(row => (row.textContent ?? "").length)) * size * LETTER_WIDTH;
    const height = rows.length * size * LINE_HEIGHT;
    // A label of several rows would hide too much of its arrow, so it stands clear of it.
    const sides = rows.length > 1 ? [1, -1] : [0, 1, -1];
    const offset = width / 2 + GAP + (rows.length > 1 ? Math.abs(xAt(line, height / 2) - xAt(line, 0)) : 0);
    const places = [];
    for (const [i, lane] of lanes.slice(0, -1).entries()) {
        const bottom = lanes[i + 1] - ABOVE_LINE - size * CLOCK_HEIGHT;
        for (let top = lane + BELOW_LINE; top + height <= bottom; top += size * LINE_HEIGHT) {
            const part = (top + height / 2 - line.y1) / (line.y2 - line.y1);
            const center = xAt(line, top + height / 2);
            for (const side of part > 0 && part < 1 && center >= left ? sides : []) {
                const x = center + side * offset;
                const cost = Math.abs(side) * COST.beside + Math.abs(line.y2 - top) / size * COST.row;
                const visible = Math.min(right - width / 2, Math.max(left + width / 2, x));
                places.push({ x: visible, top, width, height, cost });
            }
        }
    }
    return places.filter(place => Math.abs(place.x - xAt(line, place.top + height / 2)) <= offset + 1);
}

/** @param {Line} line @param {number} y */
const xAt = ({ x1, y1, x2, y2 }, y) => x1 + (x2 - x1) * (y - y1) / (y2 - y1);

/** @param {Line} line @param {Place} place */
function crosses(line, { x, top, width, height }) {
    const from = Math.max(top, Math.min(line.y1, line.y2));
    const to = Math.min(top + height, Math.max(line.y1, line.y2));
    const [a, b] = [xAt(line, from), xAt(line, to)];
    return from < to && Math.min(a, b) < x + width / 2 && Math.max(a, b) > x - width / 2;
}

/** Rows that only touch do not overlap, despite rounding. @param {Place} a @param {Place} b */
const overlap = (a, b) => a.top + 1 < b.top + b.height && b.top + 1 < a.top + a.height
    && Math.abs(a.x - b.x) < (a.width + b.width) / 2 + GAP;
