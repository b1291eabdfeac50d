// What the member has asked others for, in splits, dues and request links, and who has paid.
import { count, h, show } from "../dom.js";
import { address, get, ownerOf } from "./api.js";
import { loader, onNewBlocks } from "./ledger-watch.js";
import { actions, hint, link, page, section } from "./parts.js";
import { readRequest } from "./request-link.js";
import { storeIfRoom } from "./storage.js";
import { amount, named, quoted, when } from "./words.js";

/**
 * @typedef {import("./types.js").Account} Account
 * @typedef {import("./types.js").Asked} Asked
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Screen} Screen
 */

const MAX_LINKS = 100;
const MAX_SHOWN = 200;

/** @type {Record<string, string>} */
const STATES = { OWED: "Has not paid yet", PAID: "Paid", FORGIVE: "Forgiven", MARK_PAID: "Marked as paid" };

/** @param {Account} account */
const slotOf = account => `request-links:${ownerOf(account)}`;

/** The ledger knows of a link only once it is paid. @param {Account} account
 * @returns {{ fragment: string, unixMs: number }[]} */
const linksOf = account => JSON.parse(localStorage.getItem(slotOf(account)) ?? "[]");

/** @param {Account} account @param {string} fragment */
export const keepLink = (account, fragment) => storeIfRoom(slotOf(account),
    JSON.stringify([{ fragment, unixMs: Date.now() }, ...linksOf(account)].slice(0, MAX_LINKS)));

/** @param {string} name */
const isLink = name => name.startsWith("request-");

/** @param {{ party: import("./types.js").Party, amount: string, state: string }[]} shares */
export const shareList = shares => h("ol", { class: "items" }, shares.map(share => h("li", {}, h("div", {},
    h("span", { class: "what" }, h("b", {}, named(share.party)), h("span", { class: "soft" }, share.state)),
    h("b", { class: "sum" }, amount(share.amount))))));

/** @param {Asked} asked */
const progress = ({ name, count: all, owingCount }) => isLink(name) ? `Link, paid by ${count(all, "member")}`
    : owingCount === 0 ? "Nobody owes anything" : `${owingCount} of ${all} still to pay`;

/** The shares of one request, kept up to date. @param {Open} open @param {string} name */
export async function whoHasPaid({ verified }, name) {
    const content = h("div", { class: "stack" });
    const load = loader(() => get(address("/page/asked", { name })), (/** @type {Asked[]} */ [asked]) => show(content,
        !asked ? hint("Nobody so far.") : [
            h("p", { role: "status" }, `${progress(asked)}.`),
            asked.owingCount > 0 && link(`#/owed/all/${name}`, "Forgive what is unpaid"),
            shareList(asked.shares.toSorted((a, b) => Number(b.state === "OWED") - Number(a.state === "OWED"))
                .map(share => ({
                    ...share,
                    state: STATES[share.state] + (share.refunded ? `; ${amount(share.refunded)} refunded` : ""),
                }))),
        ]));
    const [asked] = await load();
    return { asked, element: section("Who has paid", content), update: onNewBlocks(verified, load) };
}

/** @param {Open} open @param {string} name @returns {Promise<Screen>} */
async function oneRequest(open, name) {
    const { asked, element, update } = await whoHasPaid(open, name);
    return {
        element: page(asked?.memo ? quoted(asked.memo) : "Your request", asked && hint(when(asked.unixMs)),
            actions(asked && !isLink(name) && link(`#/split/${name}/again`, "Repeat"), link("#/owed", "Who owes what"),
                link("#/asked", "Your requests")),
            element),
        update,
    };
}

/** @param {Open} open @param {string} [name] One request. @returns {Promise<Screen>} */
export async function askedScreen(open, name) {
    if (name) {
        return oneRequest(open, name);
    }
    const content = h("div");

    /** @param {Asked[]} recorded */
    function draw(recorded) {
        const all = new Map(recorded.map(asked => [asked.name, { ...asked, href: `#/asked/${asked.name}` }]));
        for (const { fragment, unixMs } of linksOf(open.account)) {
            const { key = "", memo = "" } = readRequest(fragment) ?? {};
            const paid = all.get(key)?.count ?? 0;
            all.set(key, { name: key, memo, unixMs, count: paid, owingCount: 0, shares: [], href: fragment });
        }
        const shown = [...all.values()].sort((a, b) => b.unixMs - a.unixMs).slice(0, MAX_SHOWN);
        show(content, shown.length === 0 ? hint("None so far.") : h("ol", { class: "items" }, shown.map(asked =>
            h("li", {}, h("a", { href: asked.href }, h("span", { class: "what" },
                h("b", {}, quoted(asked.memo || "No memo")), progress(asked),
                h("span", { class: "soft" }, when(asked.unixMs))))))),
        all.size > shown.length && hint(`And ${all.size - shown.length} older ones.`));
    }

    const load = loader(() => get("/page/asked"), draw);
    await load();
    return {
        element: page("Your requests", actions(link("#/split", "Split a bill"), link("#/request", "Make a link"),
            link("#/owed", "Who owes what")), content),
        update: onNewBlocks(open.verified, load),
    };
}
