// What the bank's steps prove about a client whose own steps are unknown, such as a browser tab off the stage: when it
// asked for the lock and used it. They do not show when a message reached it, so it gets no arrows.

/**
 * @typedef {import("./history.js").History} History
 * @typedef {import("./history.js").Turn} Turn
 */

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
