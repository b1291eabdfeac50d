// The format of a request link: `#/request/LEDGER.ID.FIELDS.CHECKSUM`. Everything is in the fragment, which a browser
// sends to no server. Anyone can write one, so the checksum only detects damage.

/**
 * @typedef {object} Request
 * @property {string} ledger The start of the ledger's ID.
 * @property {string} key The idempotency key.
 * @property {string} payee An account's name.
 * @property {string} amount
 * @property {string} memo
 */

const ROUTE = "#/request/";
const LEDGER_DIGITS = 24;
const ID_BYTES = 16;
const CODE = /^(([\da-f]{24})\.([\da-f]{32})\.([\w-]{1,1000}))\.([\da-f]{8})$/;

/** The payee, the amount and the memo, one on each line. */
const FIELDS = /^([\w.-]{1,32})\n((?:0|[1-9]\d*)\.\d\d)\n([^\n]*)$/;

/** CRC-32. Plain HTTP has no `crypto.subtle`. @param {string} text In ASCII. */
function checksum(text) {
    let crc = ~0;
    for (const character of text) {
        crc ^= character.charCodeAt(0);
        for (let bit = 0; bit < 8; bit++) {
            crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
        }
    }
    return (~crc >>> 0).toString(16).padStart(8, "0");
}

/** @param {string} text */
const toBase64Url = text => btoa(String.fromCharCode(...new TextEncoder().encode(text)))
    .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

/** @param {string} encoded @returns {string} Empty unless it holds UTF-8. */
function fromBase64Url(encoded) {
    try {
        const bytes = Uint8Array.from(atob(encoded.replaceAll("-", "+").replaceAll("_", "/")), c => c.charCodeAt(0));
        return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    } catch {
        return "";
    }
}

/** The fragment of a new request.
 * @param {import("./types.js").Account} payee @param {string} amount @param {string} memo */
export function newRequest({ ledger, owner }, amount, memo) {
    const id = Array.from(crypto.getRandomValues(new Uint8Array(ID_BYTES)), byte => byte.toString(16).padStart(2, "0"));
    const text = [ledger.slice(0, LEDGER_DIGITS), id.join(""), toBase64Url(`${owner.name}\n${amount}\n${memo}`)]
        .join(".");
    return `${ROUTE}${text}.${checksum(text)}`;
}

/** Whether it claims to be a request, which may be damaged. @param {string} fragment */
export const isRequest = fragment => fragment.startsWith(ROUTE);

/** The different fragments in a message that claim to be requests. Its links may be wrapped over several lines.
 * @param {string} message */
export const fragmentsIn = message =>
    [...new Set(message.replace(/\s/g, "").match(/#\/request\/(?:\w+\.\w+\.[\w-]+\.\w{8})?/g))];

/** @param {string} fragment @returns {Request | null} Null if it is damaged. */
export function readRequest(fragment) {
    const [, text, ledger, id, fields, sum] = (isRequest(fragment) && CODE.exec(fragment.slice(ROUTE.length))) || [];
    const [, payee, amount, memo] = (text && sum === checksum(text) && FIELDS.exec(fromBase64Url(fields))) || [];
    return payee ? { ledger, key: `request-${id}`, payee, amount, memo } : null;
}
