// The states of an order, from its review to its result. The transition function is pure; order.js runs its tasks.

/**
 * @typedef {import("./drafts.js").Draft} Draft
 * @typedef {import("./types.js").Payment} Payment
 * @typedef {import("./twins.js").Twin} Twin
 * @typedef {import("./types.js").HeldEntry & { twin?: Twin }} HeldCheck
 * @typedef {Error & { status?: number, isUncertain?: boolean }} Fault
 *
 * @typedef {{ name: "loading" | "sending" | "unknown" | "discarded" }
 *     | { name: "failed" | "refused", error: Fault }
 *     | { name: "review", payment: Payment, twin?: Twin, cause?: Fault, isUnsure: boolean }
 *     | { name: "pending" | "held" | "finished", payment: Payment, isEarlier: boolean, error?: Fault,
 *         check?: HeldCheck }} View
 * What the member sees. It is the same object for as long as that does not change. A review `isUnsure` if an earlier
 * confirmation, or a twin, may be among the blocks that the client lacks. A held order can be sent only after its
 * `check`.
 *
 * @typedef {"inspect" | "lookUp" | "complete" | "preview" | "submit" | "cancel" | "checkUnsent" | "checkHeld"
 *     | "sendHeld"} Task
 * @typedef {{ draft: Draft, view: View, task: Task | null, isCurrent: boolean, isFirstAttempt?: boolean,
 *     cause?: Fault, approval?: Payment }} OrderState
 * `isCurrent` says whether the client was up to date when the task began. `cause` is why it did not accept the last
 * confirmation.
 *
 * @typedef {{ type: "tick", isCurrent: boolean, pending: (string | null)[], held: (string | null)[] }
 *     | { type: "cancel" } | { type: "send", nowMs: number }
 *     | { type: "confirm", draft: Draft, nowMs: number } | { type: "discard", draft: Draft }
 *     | { type: "done", value: any } | { type: "failed", error: Fault }} OrderEvent
 * The member's choices carry the draft as it is stored then, because another tab may have sent or canceled it.
 */

/** An outage that has applied nothing may pass, so the order goes back to its review. @param {Fault} error */
const isRefusal = error => error.isUncertain === false && error.status !== 503;

/** @param {Draft} draft */
const isSent = draft => draft.sentMs !== undefined || draft.status !== undefined;

/** @param {View} view @returns {view is View & { name: "pending" | "held" | "finished" }} */
const isUnsettled = view => view.name === "pending" || view.name === "held";

/** @param {OrderState} state @param {Task | null} task @returns {OrderState} */
const run = (state, task) => ({ ...state, task });

/** @param {OrderState} state @param {View} view @param {Partial<Draft>} [changes] @returns {OrderState} */
const enter = (state, view, changes) =>
    ({ ...state, view, task: null, draft: changes ? { ...state.draft, ...changes } : state.draft });

/** @param {OrderState} state @param {"sending" | "unknown"} name */
const waitIn = (state, name) => enter(state, state.view.name === name ? state.view : { name });

/** @param {OrderState} state @param {Fault} error */
const refuse = (state, error) => enter(state, { name: "refused", error }, { sentMs: undefined });

/** @param {OrderState} state @param {Payment} payment @param {boolean} isEarlier */
function showResult(state, payment, isEarlier) {
    const { status } = payment;
    const unsettled = status === "HELD" ? "held" : "pending";
    const name = status === "HELD" || status === "PENDING" ? unsettled : "finished";

    // A guardian's correction is a transfer of its own, without the draft's key. So is a claim's earlier payment.
    const isOwnTransfer = (state.draft.route === "/approvals/correction" && payment.kind === "CORRECTION")
        || payment.kind === "CLAIM_PAYMENT";
    const changes = { status, transferId: payment.id, id: isOwnTransfer ? payment.id : state.draft.id };
    return run(enter(state, { name, payment, isEarlier }, changes), name === "held" ? "checkHeld" : null);
}

/** @param {OrderState} state @param {Payment | null} found The client's record of the order. */
function onFound(state, found) {
    const { draft: { status }, view } = state;
    if (isUnsettled(view) && found?.status === view.payment.status && found.id === view.payment.id) {
        return run(state, view.name === "held" && !view.check ? "checkHeld" : null);
    }
    if (found) {
        return showResult(state, found, !isUnsettled(view));
    }
    return status === undefined ? run(state, "preview") : waitIn(state, "unknown");
}

/** @type {Record<Task, (state: OrderState, value: any) => OrderState>} */
const ON_DONE = {
    inspect(state, isSending) {
        return isSending ? waitIn(state, "sending") : run(state, isSent(state.draft) ? "lookUp" : "preview");
    },

    // The last approval of a correction does not move the money. Repeating its request does.
    lookUp: (state, found) =>
        found?.kind === "APPROVE_CORRECTION" && found.status === "SUCCESS" && state.draft.status !== "SUCCESS"
            ? run({ ...state, approval: found }, "complete") : onFound(state, found),
    complete: onFound,
    preview: (state, { payment, twin }) => payment.replayed ? showResult(state, payment, true) : enter(state,
        { name: "review", payment, twin, cause: state.cause, isUnsure: !state.isCurrent }),
    submit: (state, payment) => showResult(state, payment, payment.replayed ?? false),
    cancel: (state, payment) => showResult(state, payment, false),
    checkHeld: (state, check) => enter(state, isUnsettled(state.view) ? { ...state.view, check } : state.view),
    sendHeld: onFound,

    // The draft keeps its key, so entering the same order again cannot pay twice either.
    checkUnsent: (state, isUnsent) => isUnsent
        ? enter(state, { name: "discarded" }, state.isCurrent ? { sentMs: undefined } : undefined)
        : run(state, "inspect"),
};

/** @param {OrderState} state @param {Fault} error @returns {OrderState} */
function onFailed(state, error) {
    const { task, view, draft } = state;
    if (task === "submit") {
        const cause = isRefusal(error) || error.status === 503 ? error : undefined;
        return isRefusal(error) && state.isFirstAttempt ? refuse(state, error) : waitIn({ ...state, cause }, "unknown");
    }
    if (task === "complete" && isRefusal(error)) {
        const shortfall = `Your approval is recorded, but the correction was not made: ${error.message}`;
        return onFound({ ...state, draft: { ...draft, shortfall } }, state.approval ?? null);
    }
    if (task === "preview" && isRefusal(error) && (state.isCurrent || !isSent(draft))) {
        return refuse(state, error);
    }
    if (isUnsettled(view)) {
        return enter(state, task === "cancel" || task === "sendHeld" ? { ...view, error } : view);
    }
    return view.name === "loading" && !isSent(draft) ? enter(state, { name: "failed", error })
        : waitIn(state, "unknown");
}

/** A failed task is repeated here. @param {OrderState} state @param {OrderEvent & { type: "tick" }} tick */
function onTick(state, { isCurrent, pending, held }) {
    const { view } = state;
    const isBack = isCurrent && !state.isCurrent;
    const next = { ...state, isCurrent, cause: isBack ? undefined : state.cause };
    if (view.name === "pending") {
        return run(next, pending.includes(view.payment.id) ? null : "lookUp");
    }
    if (view.name === "held") {
        return run(next, view.check && held.includes(view.payment.id) ? null : "lookUp");
    }
    const isOutdated = view.name === "review" && isBack && (view.isUnsure || isSent(state.draft));
    return run(next, isOutdated || view.name === "sending" || view.name === "unknown" ? "inspect" : null);
}

/** @param {OrderState} state @param {Draft} draft @param {number} nowMs @returns {OrderState} */
function onConfirm(state, draft, nowMs) {
    if (draft.status) {
        return run({ ...state, draft }, "inspect");
    }
    const sent = { ...draft, sentMs: draft.sentMs ?? nowMs, revision: (draft.revision ?? 0) + 1 };
    return { ...state, draft: sent, view: { name: "sending" }, task: "submit", isFirstAttempt: !isSent(draft) };
}

/** @param {Draft} draft @param {boolean} isCurrent @returns {OrderState} */
export const initialState = (draft, isCurrent) => ({ draft, isCurrent, view: { name: "loading" }, task: "inspect" });

/**
 * The caller stores a changed draft before anything else, abandons the earlier task, and starts the new one.
 * @param {OrderState} state @param {OrderEvent} event @returns {OrderState} The same object if the event is ignored.
 */
export function transition(state, event) {
    const isReviewing = state.view.name === "review";
    const { view, task } = state;
    const isUndecided = isUnsettled(view) && task !== "cancel" && task !== "sendHeld";
    switch (event.type) {
        case "tick":
            return state.task ? state : onTick(state, event);
        case "confirm":
            return isReviewing ? onConfirm(state, event.draft, event.nowMs) : state;
        case "discard":
            return isReviewing ? run({ ...state, draft: event.draft }, "checkUnsent") : state;
        case "cancel":
            return isUndecided ? run(state, "cancel") : state;
        case "send":
            return isUndecided && view.check?.canSend
                ? run({ ...state, draft: { ...state.draft, sentMs: event.nowMs } }, "sendHeld") : state;
        case "done":
            return state.task ? ON_DONE[state.task](state, event.value) : state;
        default:
            return onFailed(state, event.error);
    }
}
