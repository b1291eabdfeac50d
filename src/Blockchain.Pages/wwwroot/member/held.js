// The draft of a held transfer that has none: it comes from a list, a terminal or another browser.
import { cents } from "../amounts.js";
import { Failure, get, ownerOf } from "./api.js";
import { save } from "./drafts.js";
import { amount, kind, when } from "./words.js";

/** @param {import("./types.js").Open} open @param {string} id
 * @returns {Promise<import("./drafts.js").Draft | undefined>} Nothing unless that transfer is held. */
export async function draftOfHeld({ account }, id) {
    /** @type {import("./types.js").HeldEntry | null} */
    const held = !/^[\da-f]{32}$/.test(id) ? null : await get(`/page/held/${id}`).catch(error => {
        if (error instanceof Failure && error.status === 404) {
            return null;
        }
        throw error;
    });
    if (!held) {
        return undefined;
    }
    const { entry } = held;
    const [isMoney, sum] = [cents(entry.amount) !== 0n, entry.amount.replace("-", "")];
    const isDebit = sum !== entry.amount;
    const name = entry.kind === "COLLECTION" ? "Collection" : kind(entry.kind);

    /** Its status is set, so it is only ever looked up, and never posted. @type {import("./drafts.js").Draft} */
    const draft = {
        key: id, id, transferId: id, status: "HELD", owner: ownerOf(account), createdMs: entry.unixMs,
        route: isMoney ? "/transfers" : "",
        body: { amount: sum },
        title: name.toLowerCase(),
        payee: isDebit ? entry.other?.name : undefined,
        facts: [
            ["Kind", name], [isDebit ? "To" : "From", entry.other ? [entry.other] : ""],
            ["Amount", isMoney ? amount(sum) : ""], ["Memo", entry.memo], ["Entered", when(entry.unixMs)],
        ],
    };
    save(draft);
    return draft;
}
