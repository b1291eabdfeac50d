// Review, confirmation and result of any order. Only this screen sends one.
import { h, show } from "../dom.js";
import { Failure, address, cancel, get, post } from "./api.js";
import { draftFor, find, isSending, lookUp, record, save, submit } from "./drafts.js";
import { action, actions, facts, failure, form, hint, link, note, page, replace } from "./parts.js";
import { HELD, amount, namedList, quoted, reason, sentence, waiting, when } from "./words.js";

/**
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Payment} Payment
 * @typedef {import("./drafts.js").Draft} Draft
 */

const DAY_MS = 86_400_000;
const RECENT_BLOCKS = 4096;

/** Only cancellation makes an accepted transfer disappear. @type {Payment} */
const CANCELED = { id: "", status: "CANCELLED", reason: null, amount: "", block: null };

/** The client's own reading of an order. It throws if the order is invalid.
 * @param {string} route @param {Record<string, unknown>} body @returns {Promise<Payment>} */
export const preview = (route, body) => post(route, { ...body, dryRun: true });

/** Opens the review of an order.
 * @param {Open} open @param {import("./drafts.js").Order} order
 * @param {string} [back] The form that Back is to fill in from the draft. */
export async function review(open, order, back) {
    const { key } = await draftFor(open.account, order);
    if (back) {
        history.replaceState(null, "", `${back}/${key}`);
    }
    location.hash = `#/review/${key}`;
}

/** @param {Draft} draft */
const isPayment = draft => draft.route === "/transfers" || draft.route === "/refunds";

/** @param {unknown} error */
const isRefusal = error => error instanceof Failure && !error.isUncertain;

/** @param {Draft} draft */
const summary = draft => h("div", { class: "card" }, facts(draft.facts.map(([label, value]) =>
    [label, typeof value === "string" ? value && quoted(value) : namedList(value)])));

/** @param {Payment} payment */
const remarks = payment => [...payment.warnings ?? [], payment.note];

/** All that there is to say, in one note.
 * @param {import("./parts.js").Tone} tone @param {(string | undefined)[]} texts */
const notice = (tone, texts) => texts.some(Boolean) && note(tone, texts.filter(Boolean).map(text => h("p", {}, text)));

const home = () => link("#/", "Back to overview");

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

/** @param {Draft} draft @param {Payment} payment @param {boolean} isEarlier */
function finished(draft, payment, isEarlier) {
    if (payment.status !== "SUCCESS") {
        const cause = payment.status === "CANCELLED" ? "It was canceled." : sentence(reason(payment.reason));
        return page(isPayment(draft) ? "Not paid" : "Not done", note("bad", cause, " No money has moved."),
            summary(draft), actions(home()));
    }
    const verb = isPayment(draft) ? "paid" : "done";
    const earlier = `This was already ${verb}. It has not been ${verb} again. You confirmed it on `
        + `${when(draft.sentMs ?? draft.createdMs)}. For a new ${draft.title}, enter it once more.`;
    const now = payment.kind === "CORRECTION" ? `${amount(payment.amount)} has been taken back from the account.`
        : "It is recorded in the ledger.";
    return page(isPayment(draft) ? "Paid" : "Done",
        draft.shortfall && payment.kind !== "CORRECTION" ? note("bad", draft.shortfall)
        : note("good", isEarlier ? earlier : now),
        notice("plain", remarks(payment)), summary(draft),
        actions(isPayment(draft) && link(`#/entry/${payment.block}`, "Details and receipt"), home()));
}

/** @param {Open} open @param {string} key @returns {Promise<import("./types.js").Screen>} */
export async function reviewScreen(open, key) {
    const stored = find(open.account, key);
    if (!stored) {
        return { element: page("This review is no longer available", hint("Your history shows what was paid."), home()) };
    }

    const draft = stored;
    const element = h("div");
    /** @type {((open: Open) => void) | null} */
    let onUpdate = null;
    let isChecking = false;
    /** Why the client did not accept the last confirmation, if it said so. @type {Failure | null} */
    let cause = null;

    /** @param {Node} content @param {((open: Open) => void) | null} [update] */
    function enter(content, update = null) {
        onUpdate = update;
        replace(element, content);
    }

    /** @param {Payment} payment @param {boolean} isEarlier @returns {void} */
    function result(payment, isEarlier) {
        // A result counts as seen only if this screen is still open.
        if (location.hash === `#/review/${key}`) {
            // A guardian's correction is a transfer of its own, without the draft's key.
            const isOwnTransfer = draft.route === "/approvals/correction" && payment.kind === "CORRECTION";
            record(draft, { status: payment.status, id: isOwnTransfer ? payment.id : draft.id });
            if (payment.status === "HELD") {
                return enter(page("Held for review", note("bad", HELD), summary(draft),
                    action("Cancel it", async () => result(await cancel(payment.id), false)), home()));
            }

            return payment.status === "PENDING" ? pending(payment) : enter(finished(draft, payment, isEarlier));
        }
    }

    /** @param {Payment} payment */
    function pending(payment) {
        const state = h("div", { role: "status" }, note("plain", waiting(open)));
        const stop = action("Cancel it", async () => result(await cancel(payment.id), false));
        stop.hidden = true;
        enter(page("Waiting", state, summary(draft), stop, home()), now => {
            const own = now.account.pending.find(entry => entry.id === payment.id);
            stop.hidden = !own?.canCancel;
            show(state, note("plain", waiting(now), own?.canCancel === false && " It is too late to cancel it."));
            if (!own) {
                poll(async () => {
                    const found = await check() ?? CANCELED;
                    return (found.status === "PENDING" && found.id === payment.id) || result(found, false);
                });
            }
        });
    }

    const sending = () => page("Sending", note("plain", "This can take half a minute if the bank is busy."), summary(draft));

    const unknown = () => enter(page("Checking what happened", note("bad", draft.status === "SUCCESS"
        ? "This went through, but it cannot be found in the ledger now. If that lasts, it may have been lost "
            + "when the bank was restored. Ask your treasurer before you enter it again."
        : "There was no answer, so this may or may not have gone through. Do not enter it again: this page will show "
            + "the result as soon as it can."), summary(draft)),
    () => poll(load));

    /** @param {unknown} error */
    function refused(error) {
        save(draft, { sentMs: undefined });
        enter(page(`This ${draft.title} cannot be made`, failure(error), summary(draft), home()));
    }

    /** A failed step is repeated at the next update. @param {() => Promise<unknown>} step */
    function poll(step) {
        if (!isChecking) {
            isChecking = true;
            step().catch(() => {}).finally(() => isChecking = false);
        }
    }

    /** The last approval of a correction does not move the money. Repeating its request does. */
    async function check() {
        const found = await lookUp(draft);
        return found?.kind === "APPROVE_CORRECTION" && found.status === "SUCCESS" && draft.status !== "SUCCESS"
            ? submit(draft).catch(error => {
                if (!isRefusal(error)) {
                    throw error;
                }
                const shortfall = `Your approval is recorded, but the correction was not made: ${error.message}`;
                record(draft, { shortfall });
                return found;
            })
            : found;
    }

    /** Another tab may have sent or canceled the draft. */
    const reread = () => Object.assign(draft, { sentMs: undefined }, find(open.account, key));

    async function confirm() {
        reread();
        if (draft.status) {
            return load();
        }
        const isFirst = draft.sentMs === undefined;
        save(draft, { sentMs: draft.sentMs ?? Date.now() });
        enter(sending());
        await submit(draft).then(
            payment => result(payment, payment.replayed ?? false),
            error => {
                cause = isRefusal(error) || error.status === 503 ? error : null;
                return isRefusal(error) && isFirst ? refused(error) : unknown();
            });
    }

    // The draft keeps its key, so entering the same order again cannot pay twice either.
    async function abandon() {
        reread();
        if (draft.status || await isSending(draft) || (draft.sentMs !== undefined && await lookUp(draft))) {
            return load();
        }
        save(draft, { sentMs: undefined });
        location.hash = "#/";
    }

    /** @param {Payment} payment */
    async function ask(payment) {
        const twin = await findTwin(open, draft);
        const discard = h("button", { type: "button", onclick: () => abandon().catch(unknown) }, "Cancel");
        const edit = draft.route === "/transfers" && draft.sentMs === undefined && link(`#/pay/${key}`, "Change");
        const isReady = payment.status === "READY";
        const problems = [
            draft.sentMs !== undefined && "Your earlier confirmation did not go through.",
            isReady ? cause && sentence(cause.message) : sentence(reason(payment.reason)),
            twin && `You already sent this amount to this account on ${when(twin.unixMs)}.`,
            twin && isReady && "Confirm only if you want to pay again.",
        ].filter(Boolean).join(" ");
        enter(page(`Review this ${draft.title}`, summary(draft),
            notice(problems ? "bad" : "plain", [problems, ...remarks(payment), draft.caution]),
            isReady ? form([hint("Nothing happens until you confirm.")], "Confirm", confirm, edit, discard)
            : actions(edit, discard)));
    }

    async function load() {
        if (await isSending(draft)) {
            return enter(sending(), () => poll(async () => await isSending(draft) || load().catch(unknown)));
        }
        const known = draft.sentMs === undefined && !draft.status ? null : await check();
        if (!known && (draft.status === "SUCCESS" || draft.status === "ABORT")) {
            // This copy of the ledger is still being fetched.
            throw new Error("the result is not available yet.");
        }
        if (known || draft.status) {
            return result(known ?? CANCELED, true);
        }
        try {
            const payment = await preview(draft.route, { ...draft.body, key });
            return payment.replayed ? result(payment, true) : await ask(payment);
        } catch (error) {
            if (!isRefusal(error)) {
                throw error;
            }
            refused(error);
        }
    }

    await load().catch(error => {
        if (draft.sentMs === undefined) {
            throw error;
        }
        unknown();
    });
    return {
        element,
        update(now) {
            open = now;
            onUpdate?.(now);
        },
    };
}
