// An account's history: newest first, searchable and live.
import { cents } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { address, get } from "./api.js";
import { action, failure, input } from "./parts.js";
import { amount, effect, month, quoted, reason, subject, when } from "./words.js";

/** @typedef {import("./types.js").Entry} Entry */

const PAGE_ENTRIES = 50;
const TYPING_MS = 200;

/** @param {Entry} entry @param {unknown} [state] A line below the memo. */
export const entryParts = (entry, state) => [
    h("span", { class: "what" },
        h("b", {}, subject(entry)),
        entry.memo && quoted(entry.memo),
        h("span", { class: "soft" }, when(entry.unixMs)),
        entry.reason && h("span", { class: "bad" }, `Not paid: ${reason(entry.reason)}`),
        state),
    cents(entry.amount) !== 0n && h("span", { class: "amounts" },
        h(entry.reason ? "s" : "b",
            { class: `sum${cents(entry.amount) > 0n && !entry.reason ? " good" : ""}` }, effect(entry)),
        entry.balance && h("span", { class: "soft" }, `Balance ${amount(entry.balance)}`)),
];

/** One entry; null if the block has none for the account. @param {number} block @param {string} [account]
 * @returns {Promise<Entry | null>} */
export const entryAt = async (block, account) =>
    (await get(address("/page/entries", { account, from: block, before: block + 1 }))).entries[0] ?? null;

/** @param {(entry: Entry) => string} target Where an entry leads.
 * @param {{ account?: string, kind?: string }} [filter] */
export function historyList(target, filter = {}) {
    const search = input({ type: "search", "aria-label": "Search", placeholder: "Search by name, memo or amount" });
    const list = h("ol", { class: "items" });
    const status = h("div", { role: "status", class: "soft" });
    const more = action("Show older", older);
    /** One search. `next` is where older entries continue, and `end` where newer ones start.
     * @type {{ text: string, next?: number | null, end?: number, isBusy?: boolean }} */
    let cursor = { text: "" };
    let timer = 0;

    /** @param {Entry} entry */
    const row = entry => h("li", {}, h("h3", { hidden: true }, month(entry.unixMs)),
        h("a", { href: target(entry) }, entryParts(entry)));

    /** @param {typeof cursor} own @param {{ from?: number, before?: number }} range
     * @returns {Promise<import("./types.js").EntryPage>} */
    const read = (own, range) => get(address("/page/entries", { ...filter, ...range, search: own.text }));

    function describe() {
        const found = list.childElementCount;
        const months = [...list.querySelectorAll("h3")];
        months.forEach((heading, i) => heading.hidden = heading.textContent === months[i - 1]?.textContent);
        more.hidden = !cursor.next;
        show(status, cursor.text ? `${count(found, "match", "matches")}${cursor.next ? " so far" : ""}.`
            : found === 0 && "Nothing yet.");
    }

    async function older() {
        const own = cursor;
        const first = list.childElementCount;
        do {
            const page = await read(own, { before: own.next ?? undefined });
            if (own !== cursor) {
                return;
            }
            [own.next, own.end] = [page.next, own.end ?? page.end];
            list.append(...page.entries.map(row));
        } while (own.next && list.childElementCount - first < PAGE_ENTRIES);
        describe();
        if (first > 0) {
            list.children[first]?.querySelector("a")?.focus();
        }
    }

    /** Adds the entries below block `verified` that are newer than those shown. @param {number} verified */
    async function newer(verified) {
        const own = cursor;
        if (own.end === undefined || own.end >= verified || own.isBusy) {
            return;
        }
        own.isBusy = true;
        try {
            const entries = [];
            for (let before = /** @type {number | null} */ (verified); before !== null;) {
                const page = await read(own, { from: own.end, before });
                entries.push(...page.entries);
                before = page.next;
            }
            if (own === cursor) {
                own.end = verified;
                list.prepend(...entries.map(row));
                describe();
            }
        } finally {
            own.isBusy = false;
        }
    }

    function restart() {
        cursor = { text: search.value.trim() };
        list.replaceChildren();
        more.hidden = true;
        show(status, "Loading…");
        older().catch(error => show(status, failure(error)));
    }

    search.addEventListener("input", () => {
        clearTimeout(timer);
        timer = setTimeout(restart, TYPING_MS);
    });
    restart();
    return {
        element: h("div", { class: "stack" }, search, status, list, more),
        // A failure shows in the banner, and the next update tries again.
        update: (/** @type {import("./types.js").Open} */ open) => void newer(open.verified).catch(() => {}),
    };
}
