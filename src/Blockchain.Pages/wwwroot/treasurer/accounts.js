// The bank's accounts, as the screens show and offer them.
import { h } from "../dom.js";
import { named, verbatim } from "../member/words.js";

/** @typedef {import("./types.js").Account} Account */

/** @param {Account} account @returns {import("../member/types.js").Party} */
export const partyOf = ({ name, displayName = "", managed = false, closed = false }) =>
    ({ name, reference: name, displayName, isManaged: managed, isClosed: closed });

/** @param {Account[]} accounts @returns {(name: string) => HTMLElement} */
export function namer(accounts) {
    const byName = new Map(accounts.map(account => [account.name, account]));
    return name => {
        const account = byName.get(name);
        return account ? named(partyOf(account)) : verbatim(name);
    };
}

/** The account's own name comes first, because anybody can choose any display name. @param {Account[]} accounts */
export const accountOptions = accounts => accounts.toSorted((a, b) => a.name.localeCompare(b.name))
    .map(({ name, displayName, closed }) => h("option", { value: name, translate: "no" },
        name, displayName && ` (\u2068${displayName}\u2069)`, closed && ", closed"));

/** A link into the members' page, which the treasurer opens as the group's own account.
 * @param {string | null} site @param {string} screen @param {string} text */
export const accountPage = (site, screen, text) =>
    site ? h("a", { href: new URL(`#/${screen}`, site).href, target: "_blank", rel: "noreferrer" }, text) : text;
