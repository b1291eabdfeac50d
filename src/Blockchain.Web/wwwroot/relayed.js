// What the bank's steps prove about a relayed client: one without an endpoint, such as a browser tab. All of its
// messages pass through the bank, and are drawn at that moment. Its queue and chain are unknown.

/**
 * @typedef {import("./history.js").History} History
 * @typedef {import("./history.js").Turn} Turn
 * @typedef {{ m: string, from: number, to: number, relayed?: boolean }} Traced A message in a step.
 */

/** However large the view, the copies of one broadcast together are about as wide as this many steps. */
const STEPS_PER_BROADCAST = 4;

/**
 * Advances a relayed client's request by a message about it, which may be a copy or a retransmission.
 * @param {History} run
 * @param {Turn} turn
 * @param {string} kind
 * @param {number} t
 */
export function advanceRelayed(run, turn, kind, t) {
    if (turn.left !== undefined && !turn.isBroken) {
        return;
    }
    // A client that is alone in the view has no one to send a RELEASE to.
    const isOver = kind === "RELEASE" || kind === "RECEIPT" && run.viewAt(t)?.members.length === 1;
    if (kind === "APPLY") {
        // A request that is sent ahead waits at the bank, and never holds the lock.
        const entered = turn.isSentAhead ? undefined : turn.entered ?? t;
        Object.assign(turn, { entered, left: undefined, isBroken: false });
    } else if (isOver) {
        Object.assign(turn, { left: turn.left ?? t, isBroken: false });
    }
}

/**
 * The members from which the bank has relayed no timestamp later than a request's; none if steps were left out.
 * @param {History} run
 * @param {Turn} turn
 * @param {number} t
 * @returns {number[]}
 */
export function unheardByRelayed(run, { p, token, epoch, t: asked }, t) {
    if (run.isCut(asked, t)) {
        return [];
    }
    const unheard = new Set(run.viewAt(t)?.members);
    unheard.delete(p);
    for (const message of run.messages) {
        if (message.to === p && message.epoch === epoch && (message.received ?? Infinity) <= t
            && (message.clock - token.c || message.from - p) > 0) {
            unheard.delete(message.from);
        }
    }
    return [...unheard];
}

/**
 * The share of a step's width that a moment gets. The bank relays each copy of a broadcast in a step of its own, so in
 * a large view one request would otherwise fill several screens.
 * @param {History} run
 * @param {number} t
 */
export function relayWeight(run, t) {
    const step = run.stateOf(0, t);
    /** @type {Traced | null} */
    const message = step?.t === t ? step.in : null;
    if (!message?.relayed || !(run.isRelayed(message.from) || run.isRelayed(message.to))) {
        return 1;
    }
    return Math.min(1, STEPS_PER_BROADCAST / (run.viewAt(t)?.members.length ?? 1));
}
