// Pairs the sendings of one message with its arrivals. A trace does not say which copy has arrived.

/**
 * A sending or an arrival. It refers to steps, because their times change when a clock is corrected.
 * @typedef {{ step: { t: number }, relayed?: boolean, isHeld?: boolean, delivery?: { t: number } }} End
 */

/**
 * Assumes that copies on one route keep their order. An arrival that is left over is the network's duplicate of the
 * first. A resend gets no arrow until it or a later one has arrived.
 * @param {{ sends: End[], arrivals: End[] }} copies
 * @param {boolean} isSimulated If so, the missing copies are the earliest, which were lost. Real connections rarely
 *     lose any, so there they are the latest, which are still under way.
 * @returns {Partial<import("./history.js").Message>[]} One for each arrow.
 */
export function pairCopies({ sends, arrivals }, isSimulated) {
    /** @type {(End | undefined)[]} The arrival of each sending. */
    const paired = sends.length > 0 ? [undefined] : [];
    const duplicates = [];
    const [direct, relayed] = [false, true].map(by => [...sends.keys()].filter(i => Boolean(sends[i].relayed) === by));
    for (const arrival of isSimulated ? arrivals.toReversed() : arrivals) {
        const unpaired = arrival.relayed ? relayed : direct;
        const isEarlier = (/** @type {number} */ i) => sends[i]?.step.t <= arrival.step.t;
        let i = 0;
        if (isSimulated) {
            unpaired.length = unpaired.findLastIndex(isEarlier) + 1;
            i = unpaired.pop() ?? 0;
        } else if (unpaired[0] === 0 || isEarlier(unpaired[0])) {
            // The first sending needs no check: the clocks are corrected to fit it.
            i = unpaired.shift() ?? 0;
        }
        if (paired[i]) {
            duplicates.push(arrowOf(sends[0], arrival));
        } else {
            paired[i] = arrival;
        }
    }
    const arrows = Array.from(paired, (arrival, i) =>
        Object.assign(arrowOf(sends[i], arrival), { isResent: i > 0, isLost: !arrival && paired.length > 1 }));
    return [...arrows, ...duplicates];
}

/** @param {End} [send] @param {End} [arrival] */
function arrowOf(send, arrival) {
    const [sent, received, delivered] = [send?.step.t, arrival?.step.t, arrival?.delivery?.t];
    const isHeld = arrival?.isHeld && delivered !== received;
    const t = Math.min(sent ?? Infinity, received ?? Infinity);
    return { t, sent, received, delivered, isHeld, isResent: false, isLost: false };
}
