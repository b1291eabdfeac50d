// Carries out the tasks of an order's states. Nothing else sends a reviewed order.
import { get, post } from "./api.js";
import { cancel } from "./cancellations.js";
import { find, idempotencyKey, isSending, lookUp, record, save, submit } from "./drafts.js";
import { initialState, transition } from "./order-state.js";
import { twinOfDraft, twinOfHeld } from "./twins.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./drafts.js").Draft} Draft
 * @typedef {import("./order-state.js").OrderState} OrderState
 */

/** The client's own reading of an order. It throws if the order is invalid.
 * @param {string} route @param {Record<string, unknown>} body @returns {Promise<import("./types.js").Payment>} */
export const preview = (route, body) => post(route, { ...body, dryRun: true });

/** @param {OrderState} state */
const transferOf = ({ view }) => "payment" in view ? view.payment.id : "";

/** @type {Record<import("./order-state.js").Task, (state: OrderState, open: Open) => Promise<unknown>>} */
const TASKS = {
    inspect: ({ draft }) => isSending(draft),
    lookUp: ({ draft, isCurrent }) => lookUp(draft, isCurrent),
    complete: ({ draft }) => submit(draft),
    submit: ({ draft }) => submit(draft),
    cancel: state => cancel(transferOf(state)),
    sendHeld: state => post(`/page/held/${transferOf(state)}`),
    async checkHeld(state, open) {
        const held = await get(`/page/held/${transferOf(state)}`);
        return { ...held, twin: held.canSend ? await twinOfHeld(open, held.entry, state.draft) : undefined };
    },
    async preview({ draft }, open) {
        const payment = await preview(draft.route, { ...draft.body, key: idempotencyKey(draft) });
        return { payment, twin: payment.replayed ? undefined : await twinOfDraft(open, draft) };
    },
    checkUnsent: async ({ draft }) =>
        !(draft.status || await isSending(draft) || (draft.sentMs !== undefined && await lookUp(draft))),
};

/**
 * @param {Open} open @param {Draft} draft @param {(state: OrderState) => void} onView Called with each new view.
 * @param {() => boolean} isShown A result counts as seen only while this holds.
 */
export function followOrder(open, draft, onView, isShown) {
    let state = initialState(draft, open.isCurrent);
    const reread = () => find(open.account, draft.key) ?? state.draft;

    /** Throws if a confirmation cannot be stored, and then sends nothing.
     * @param {import("./order-state.js").OrderEvent} event */
    function dispatch(event) {
        const [before, next] = [state, transition(state, event)];
        if (next === before) {
            return;
        }
        if (next.draft !== before.draft) {
            (next.task === "submit" ? save : record)(next.draft);
        }
        state = next;
        startTask();
        if (next.view !== before.view) {
            onView(next);
        }
    }

    function startTask() {
        const own = state;
        if (own.task) {
            const isWanted = () => own === state && isShown();
            TASKS[own.task](own, open).then(
                value => isWanted() && dispatch({ type: "done", value }),
                error => isWanted() && dispatch({ type: "failed", error }));
        }
    }

    startTask();
    return {
        confirm: async () => dispatch({ type: "confirm", draft: reread(), nowMs: Date.now() }),
        discard: () => dispatch({ type: "discard", draft: reread() }),
        cancel: async () => dispatch({ type: "cancel" }),
        send: async () => dispatch({ type: "send", nowMs: Date.now() }),

        /** @param {Open} now */
        update(now) {
            open = now;
            const pending = now.account.pending.map(entry => entry.id);
            const held = now.account.held.map(each => each.entry.id);
            dispatch({ type: "tick", isCurrent: now.isCurrent, pending, held });
        },
    };
}
