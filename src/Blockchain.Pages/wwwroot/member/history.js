// An account's history: newest first, searchable and live.
import { cents } from "../amounts.js";
import { count, h, show } from "../dom.js";
import { address, get } from "./api.js";
import { action, failure, input } from "./parts.js";
import { screenState } from "./screen-state.js";
import { splitSearch } from "./search.js";
import { amount, amountOwed, effect, month, quoted, reason, subject, when } from "./words.js";

/** @typedef {import("./types.js").Entry} Entry */

const PAGE_ENTRIES = 50;
const TYPING_MS = 200;
const DAY = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeZone: "UTC" });

/** A calendar day, which is the same in every time zone. @param {string} isoDate */
export const day = isoDate => when(Date.parse(isoDate), DAY);

/** @param {Entry} entry @param {unknown} [state] A line below the memo. */
export const entryParts = (entry, state) => [
    h("span", { class: "what" },
        h("b", {}, subject(entry)),
        entry.memo && quoted(entry.memo),
        h("span", { class: "soft" }, when(entry.unixMs)),
        entry.valueDate && h("span", { class: "soft" }, `Value date ${day(entry.valueDate)}`),
        entry.reason && !entry.isClaim && h("span", { class: "bad" }, `Not paid: ${reason(entry.reason)}`),
        (entry.ended || entry.isClaim) && h("span", { class: "soft" }, `${amountOwed(entry)}; no money moved`),
        state),
    cents(entry.amount) !== 0n && !entry.isClaim && h("span", { class: "amounts" },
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
    /** `block` is the entry that was opened, and `top` where it was in the window. */
    const { saved, save } = screenState("history", { text: "", block: /** @type {number | null} */ (null), top: 0 });
    const search = input({
        type: "search", "aria-label": "Search", placeholder: "Name, memo, month or amount", value: saved.text,
    });
    const progress = h("progress", { "aria-label": "Records searched", hidden: true });
    const list = h("ol", { class: "items" });
    const status = h("div", { role: "status", class: "soft" });
    const more = action("Show older", () => older());
    /** One search. `next` is where older entries continue, and `end` where newer ones start.
     * @type {{ text: string, query: ReturnType<typeof splitSearch>, next?: number | null, end?: number,
     *     isBusy?: boolean }} */
    let cursor;
    let timer = 0;
    let isShown = false;

    /** @param {Entry} entry */
    function row(entry) {
        const anchor = h("a", { href: target(entry), "data-block": entry.block }, entryParts(entry));
        anchor.addEventListener("click", () => save({ block: entry.block, top: anchor.getBoundingClientRect().top }));
        return h("li", {}, h("h3", { hidden: true }, month(entry.unixMs)), anchor);
    }

    /** @param {typeof cursor} own @param {{ from?: number, before?: number }} range */
    async function read({ query }, range) {
        /** @type {import("./types.js").EntryPage} */
        const page = await get(address("/page/entries", { ...filter, ...range, search: query.forClient }));
        return { ...page, entries: page.entries.filter(query.matches) };
    }

    function describe() {
        const found = list.childElementCount;
        const months = [...list.querySelectorAll("h3")];
        months.forEach((heading, i) => heading.hidden = heading.textContent === months[i - 1]?.textContent);
        more.hidden = !cursor.next;
        show(status, cursor.text ? `${count(found, "match", "matches")}${cursor.next ? " so far" : ""}.`
            : found === 0 && "Nothing yet.");
    }

    /** @param {number} [lastBlock] The oldest entry that must be among them. */
    async function older(lastBlock = Infinity) {
        const own = cursor;
        const first = list.childElementCount;
        try {
            do {
                const page = await read(own, { before: own.next ?? undefined });

                // The first page can arrive before the screen is shown.
                if (own !== cursor || (isShown && !list.isConnected)) {
                    return;
                }
                [own.next, own.end] = [page.next, own.end ?? page.end];
                list.append(...page.entries.map(row));
                Object.assign(progress, { hidden: false, max: own.end || 1, value: own.end - (own.next ?? 0) });
            } while (own.next && (list.childElementCount - first < PAGE_ENTRIES || own.next > lastBlock));
        } finally {
            progress.hidden ||= own === cursor;
        }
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

    /** @param {number} [lastBlock] */
    function restart(lastBlock) {
        const text = search.value.trim();
        cursor = { text, query: splitSearch(text) };
        list.replaceChildren();
        more.hidden = true;
        show(status, "Loading…");
        return older(lastBlock).catch(error => show(status, failure(error)));
    }

    function returnToEntry() {
        const anchor = list.querySelector(`[data-block="${saved.block}"]`);
        if (anchor?.isConnected) {
            anchor.focus({ preventScroll: true });
            scrollBy(0, anchor.getBoundingClientRect().top - saved.top);
            save({ block: null });
        }
    }

    search.addEventListener("input", () => {
        clearTimeout(timer);
        timer = setTimeout(() => {
            save({ text: search.value, block: null });
            restart();
        }, TYPING_MS);
    });
    const loaded = restart(saved.block ?? undefined);
    return {
        element: h("div", { class: "stack" }, search, status, list, progress, more),

        /** @param {import("./types.js").Open} open */
        update(open) {
            // The first update comes after the screen has been scrolled to its top.
            if (!isShown) {
                isShown = true;
                loaded.then(returnToEntry);
            }

            // A failure shows in the banner, and the next update tries again.
            newer(open.verified).catch(() => {});
        },
    };
}
