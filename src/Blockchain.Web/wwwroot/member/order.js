// Carries out the tasks of an order's states. Nothing else sends a reviewed order.
import { address, cancel, get, post } from "./api.js";
import { find, idempotencyKey, isSending, lookUp, record, save, submit } from "./drafts.js";
import { initialState, transition } from "./order-state.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./drafts.js").Draft} Draft
 * @typedef {import("./order-state.js").OrderState} OrderState
 */

const DAY_MS = 86_400_000;
const RECENT_BLOCKS = 4096;

/** The client's own reading of an order. It throws if the order is invalid.
 * @param {string} route @param {Record<string, unknown>} body @returns {Promise<import("./types.js").Payment>} */
export const preview = (route, body) => post(route, { ...body, dryRun: true });

/** A pending or recent payment of the same amount to the same account, wherever it was made.
 * @param {Open} open @param {Draft} draft */
async function findTwin(open, { payee, body }) {
    const debit = `-${body.amount}`;
    const query = { search: `${payee} ${debit}`, from: Math.max(0, open.verified - RECENT_BLOCKS) };
    /** @type {import("./types.js").Entry[]} */
    const found = payee ? (await get(address("/page/entries", query))).entries : [];
    return [...open.account.pending, ...found.filter(entry => Date.now() - entry.unixMs < DAY_MS)]
        .find(entry => payee && entry.other?.name === payee && entry.amount === debit && !entry.reason);
}

/** @type {Record<import("./order-state.js").Task, (state: OrderState, open: Open) => Promise<unknown>>} */
const TASKS = {
    inspect: ({ draft }) => isSending(draft),
    lookUp: ({ draft }) => lookUp(draft),
    complete: ({ draft }) => submit(draft),
    submit: ({ draft }) => submit(draft),
    cancel: ({ view }) => cancel("payment" in view ? view.payment.id : ""),
    async preview({ draft }, open) {
        const payment = await preview(draft.route, { ...draft.body, key: idempotencyKey(draft) });
        return { payment, twin: payment.replayed ? undefined : await findTwin(open, draft) };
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

        /** @param {Open} now */
        update(now) {
            open = now;
            dispatch({ type: "tick", isCurrent: now.isCurrent, pending: now.account.pending.map(entry => entry.id) });
        },
    };
}
