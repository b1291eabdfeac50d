// Describes what a block does, in a few words.
import { cents } from "./amounts.js";
import { list } from "./dom.js";

/**
 * @typedef {{ type: string, account: number, amount: string, threshold: number, guardians: number[], text: string,
 *     publicKey: string, deposit: string }} Setting Each type has only its own fields.
 * @typedef {{ index: number, kind: string, amount: string, timestamp: string, from: number, to: number,
 *     booked?: string, valueDate?: string, status?: string, reason?: string, memo?: string, withdrawal?: boolean,
 *     refundOf?: string, batch?: string, collection?: boolean, correctionOf?: string, creditLimit?: string,
 *     paysClaim?: string, setting?: Setting, settings?: Setting[] }} Block
 */

/** How many digits of a key or an ID are shown. */
const PREFIX = 12;

/**
 * @param {Block} block
 * @param {(account: number) => string} name
 * @returns {string} Empty for a plain transfer.
 */
export function operationOf(block, name) {
    switch (block.kind) {
        case "OPEN":
            return "opening balance";
        case "DEPOSIT":
            return "deposit";
        case "LIMIT":
            return `credit limit ${block.amount}`;
        case "CLOSE":
            return "closed";
        case "IMPORT":
            return [
                "imported",
                ...cents(block.creditLimit ?? "0") ? [`credit limit ${block.creditLimit}`] : [],
                ...(block.settings ?? []).filter(one => one.text !== "" && one.threshold !== 0)
                    .map(one => describeSetting(one, name)),
            ].join("; ");
        default:
            return block.setting ? describeSetting(block.setting, name)
                : block.collection ? "collection"
                : block.paysClaim !== undefined ? "payment of a claim"
                : block.correctionOf ? "correction"
                : block.withdrawal ? "withdrawal"
                : block.refundOf ? "refund"
                : block.batch ? "atomic batch" : "";
    }
}

/**
 * @param {Setting} setting
 * @param {(account: number) => string} name
 */
function describeSetting({ type, account, amount, threshold, guardians, text, publicKey, deposit }, name) {
    switch (type) {
        case "ALLOW":
            return cents(amount)
                ? `allows ${name(account)} to collect up to ${amount}`
                : `revokes the allowance of ${name(account)}`;
        case "GUARDIANS":
            return threshold ? `guardians: ${threshold} of ${list(guardians.map(name))}` : "removes its guardians";
        case "DISPLAY_NAME":
            return text ? `display name “${text}”` : "removes its display name";
        case "APPROVE_KEY":
            return `approves key ${publicKey.slice(0, PREFIX)}… for ${name(account)}`;
        case "APPROVE_CORRECTION":
            return `approves correcting deposit ${deposit.slice(0, PREFIX)}… of ${name(account)} to ${amount}`;
        case "FORGIVE":
            return `forgives ${name(account)} ${amount}`;
        case "MARK_PAID":
            return `marks ${amount} from ${name(account)} as paid`;
        default:
            return type;
    }
}
