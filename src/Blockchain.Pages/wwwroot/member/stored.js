// What the folder of a stopped account holds: its unpaid payments and its history.
import { h, show } from "../dom.js";
import { address, get, send } from "./api.js";
import { cancel } from "./cancellations.js";
import { entryParts } from "./history.js";
import { stoppedOutlook } from "./outlook.js";
import { action, actions, hint, section } from "./parts.js";
import { downloadDocument } from "./period.js";

/** @typedef {import("./types.js").Stopped} Stopped */

const MAX_ENTRIES = 200;

/** What the member has asked to cancel, by ID. The screen is drawn again when a payment goes.
 * @type {Map<string | null, { name: string, entry: import("./types.js").Entry }>} */
const canceling = new Map();

/** Once the client runs, a payment can also go because it is paid. */
export const forgetCanceling = () => canceling.clear();

/** @param {string} name */
const routeOf = name => `/page/stopped/${encodeURIComponent(name)}`;

/** @param {Stopped} stopped @param {import("./types.js").StoredPayment} payment */
function controls({ name, canCancel, payments }, { entry, isHeld, isLost, batch }) {
    if (isLost) {
        return h("span", { class: "bad" }, "This is no longer stored, so it will not be sent. When the account is open "
            + "again, enter it again if your history lacks it.");
    }
    return [
        isHeld && h("span", { class: "soft" }, "Held for review, so it is not sent by itself."),
        canCancel && action(batch ? "Cancel its whole list" : "Cancel", () => {
            for (const each of payments.filter(other => other.entry === entry || (batch && other.batch === batch))) {
                canceling.set(each.entry.id, { name, entry: each.entry });
            }
            return cancel(entry.id ?? "", routeOf(name));
        }),
    ];
}

/** @param {Stopped} stopped */
export function storedPayments(stopped) {
    const { name, payments, canCancel } = stopped;
    const shown = payments.slice(0, MAX_ENTRIES);
    const canceled = [...canceling.values()]
        .filter(each => canCancel && each.name === name && !payments.some(({ entry }) => entry.id === each.entry.id));
    /** @param {import("./types.js").Entry} entry @param {unknown} state */
    const row = (entry, state) => h("li", { "data-id": entry.id }, h("div", {}, entryParts(entry, state)));
    return payments.length + canceled.length > 0 && section("Pending",
        payments.some(each => !each.isHeld && !each.isLost) && hint(stoppedOutlook(stopped)),
        canCancel && hint("Canceling keeps a payment from being sent from here. The bank may have received it just "
            + "before your account stopped. Before you pay it another way, ask your treasurer, or check your history "
            + "once your account is open."),
        h("ol", { class: "items" }, shown.map(payment => row(payment.entry, controls(stopped, payment))),
            canceled.map(({ entry }) => row(entry, h("b", {}, "Canceled. It will not be sent from here.")))),
        payments.length > shown.length && hint(`And ${payments.length - shown.length} more.`));
}

/** @param {any} line An entry of a statement in JSON. @returns {any} What `entryParts` shows of an entry. */
const entryOf = ({ time, operation, counterparty, counterpartyDisplayName, memo, amount, balance }) => ({
    unixMs: Date.parse(time), kind: operation, memo, amount, balance,
    other: counterparty && { name: counterparty, displayName: counterpartyDisplayName ?? "" },
});

/** @param {string} name */
export function storedHistory(name) {
    const [route, result] = [`${routeOf(name)}/statement`, h("div", { class: "stack" })];

    async function showHistory() {
        /** @type {{ entries: unknown[] }} */
        const { entries } = await get(route);
        show(result, entries.length === 0 && hint("Nothing yet."), h("ol", { class: "items" },
            entries.slice(-MAX_ENTRIES).reverse().map(line => h("li", {}, h("div", {}, entryParts(entryOf(line)))))),
        entries.length > MAX_ENTRIES && hint("The statement also has the older entries."));
    }

    const whole = { from: "", to: "", format: "csv" };
    const save = async () => downloadDocument(["statement", name], whole, await send(address(route, whole)));
    return section("History", hint("Your records end where your account stopped, so later entries are missing."),
        actions(action("Show my history", showHistory), action("Download a statement", save)), result);
}
