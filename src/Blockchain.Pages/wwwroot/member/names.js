// Hides the names of students whom the lecturer has removed. The ledger cannot change, so each page does it as it reads
// JSON. The projector and the phones share this module.

/** The fields that people read. A name such as SUCCESS must not change the ones that programs read. */
const TEXT_FIELDS = new Set([
    "name", "names", "memo", "text", "detail", "summary", "note", "warnings", "counterparty", "payee", "result", "by",
    "first", "request", "members", "missing", "waitingFor", "delays", "entry", "output", "trace", "payer", "collector",
    "guardians", "guardianOf", "approvers", "account",
]);

/** Labels by lower-case name. No account can be called like one. @type {Map<string, string>} */
let labels = new Map();

/** @param {{ id: number, name: string }[]} removed @returns {boolean} Whether the list has changed. */
export function hideNames(removed) {
    const before = [...labels].join();
    labels = new Map(removed.map(({ id, name }) => [name.toLowerCase(), `removed#${id}`]));
    return [...labels].join() !== before;
}

/** A label counts as one word, so that masking it again changes nothing. */
const WORD = /removed#\d+|\w(?:[\w.-]*[\w-])?/g;

/** A row of "balance all" ends with the display name. @param {string} text */
export const maskText = text => text.replace(WORD, word => labels.get(word.toLowerCase()) ?? word)
    .replace(/^( *\d+ +removed#\d+ +-?[\d.]+) .*/gm, "$1");

/** Empties the display name and the memo of a removed student's party, entry or block. @param {any} value */
function dropOwnWords(value) {
    const isRemoved = (/** @type {unknown} */ name) => typeof name === "string" && labels.has(name.toLowerCase());
    const isAuthor = [...labels.values()].includes(`removed#${value.client}`);
    const fields = [
        isRemoved(value.name) && [value, "displayName"],
        isRemoved(value.counterparty) && [value, "counterpartyDisplayName"],
        (isAuthor || isRemoved(value.counterparty) || isRemoved(value.other?.name)) && [value, "memo"],
        isAuthor && [value.setting, "text"],
    ];
    for (const [owner, field] of fields.filter(each => each !== false)) {
        if (owner?.[field]) {
            owner[field] = "";
        }
    }

    // A row of the Algorithm screen's chain ends with its memo, in quotation marks.
    if (typeof value.entry === "string" && maskText(value.entry) !== value.entry) {
        value.entry = value.entry.replace(/ ".*/, "");
    }
}

/** Masks parsed JSON in place. @param {any} value @param {string} [field] @returns {any} */
export function mask(value, field = "") {
    if (typeof value === "string") {
        return TEXT_FIELDS.has(field) ? maskText(value) : value;
    }
    if (labels.size === 0 || typeof value !== "object" || value === null) {
        return value;
    }
    const { memo } = value;
    dropOwnWords(value);
    for (const key of Object.keys(value)) {
        value[key] = mask(value[key], Array.isArray(value) ? field : key);
    }
    return memo === value.memo ? value : Object.assign(value, { isMemoHidden: true });
}
