// Exact amounts. An amount is decimal text on the wire and on the page, and a BigInt of its smallest unit in between.

const CENT_DECIMALS = 2;
const COIN_DECIMALS = 8;
const DECIMAL = /^(-?)(\d+)(?:\.(\d+))?$/;

/** Includes the Arabic thousands separator, and the Arabic and full-width decimal separators. */
const TYPED = /^(?<whole>\d*|[1-9]\d{0,2}(?:[\s\u066c]\d{3})+)(?:[.,\u066b\uff0e\uff0c](?<fraction>\d{0,2}))?$/;

/** A point or comma separates thousands only if the other one follows, with decimals. */
const GROUPED = /^(?<whole>[1-9]\d{0,2}([.,])\d{3}(?:\2\d{3})*)(?!\2)[.,](?<fraction>\d{1,2})$/;

/** One of the signs that the client accepts, before or after the number. The ledger has no currency. */
const CURRENCY_SIGN = /^[$€£¥₹]\s*|\s*[$€£¥₹]$/;

/** The JSON fields that hold an amount. The bank ledger sends them as strings, and the open network as numbers. */
const AMOUNT_FIELDS = new Set([
    "amount", "balance", "block_reward", "fee", "received", "reward", "sent", "spendable", "supply", "value",
]);

/** @param {string} text @param {number} decimals */
function parse(text, decimals) {
    const [, sign, whole, fraction = ""] = DECIMAL.exec(text.trim()) ?? [];
    if (whole === undefined || fraction.length > decimals) {
        throw new RangeError(`"${text}" is not an amount with at most ${decimals} decimals.`);
    }
    return BigInt(sign + whole + fraction.padEnd(decimals, "0"));
}

/** @param {bigint} value */
const abs = value => value < 0n ? -value : value;

/** @param {bigint} value @param {number} decimals */
function format(value, decimals) {
    const digits = String(abs(value)).padStart(decimals + 1, "0");
    return `${value < 0n ? "-" : ""}${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}

/**
 * Parses an amount: "-12.5" is -1250n.
 * @param {string} text
 * @throws {RangeError} If the text is not a decimal number with at most two decimals.
 */
export const cents = text => parse(text, CENT_DECIMALS);

/** Unicode has the digits of each script in a run from 0 to 9. @param {string} digit */
function digitValue(digit) {
    let below = 0;
    while (/\p{Nd}/u.test(String.fromCodePoint(Number(digit.codePointAt(0)) - below - 1))) {
        below++;
    }
    return String(below % 10);
}

/**
 * Rewrites a typed or pasted amount for the API: ",50" is "0.50", and "1.200,50 €" is "1200.50". Text that could mean
 * two amounts, such as "1,200" or "1 20", is left for the client to refuse.
 * @param {string} typed
 */
export function normalizeAmount(typed) {
    const text = typed.replace(/\p{Bidi_Control}/gu, "").trim().replace(/\p{Nd}/gu, digitValue);
    const number = text.replace(CURRENCY_SIGN, "");
    const { whole = "", fraction = "" } = (TYPED.exec(number) ?? GROUPED.exec(number))?.groups ?? {};
    if (!whole && !fraction) {
        return typed.trim();
    }
    return (whole.replace(/\D/g, "") || "0") + (fraction ? `.${fraction}` : "");
}

/** Formats cents as the API does: "-12.50". @param {bigint} value */
export const money = value => format(value, CENT_DECIMALS);

/** Formats cents with a sign, for display: "+12.50" or "−12.50". @param {bigint} value */
export const signed = value => `${value < 0n ? "−" : "+"}${money(abs(value))}`;

/** @param {bigint[]} values */
export const sum = values => values.reduce((total, value) => total + value, 0n);

/** Parses an amount of the open network into its smallest unit. @param {string} text */
export const coinUnits = text => parse(text, COIN_DECIMALS);

/** Formats units of the open network with two to eight decimals. @param {bigint} units */
export const formatCoins = units => format(units, COIN_DECIMALS).replace(/0{1,6}$/, "");

/** The same for decimal text. @param {string} text */
export const coins = text => formatCoins(coinUnits(text));

/**
 * Like JSON.parse, but every amount is decimal text, even one that was sent as a number.
 * @param {string} text
 * @returns {any}
 */
export const parseJson = text => JSON.parse(text, keepAmount);

/** @param {string} key @param {unknown} value @param {{ source?: string }} [context] Older browsers omit it. */
function keepAmount(key, value, context) {
    return typeof value === "number" && AMOUNT_FIELDS.has(key)
        ? context?.source ?? value.toFixed(COIN_DECIMALS).replace(/\.?0+$/, "")
        : value;
}
