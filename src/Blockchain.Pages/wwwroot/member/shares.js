// Divides a bill to the cent.
import { sum } from "../amounts.js";

/**
 * Fills in the shares that nobody has typed, so that all add up to the total.
 * @param {bigint} total @param {(bigint | null)[]} typed Null for a share to fill in.
 * @param {boolean} isFirstOwn Whether the first is that of whoever paid the bill, who then takes the odd cents.
 * @returns {bigint[]} They miss the total only if the typed ones exceed it, or all are typed.
 */
export function divide(total, typed, isFirstOwn) {
    const open = BigInt(typed.filter(share => share === null).length);
    const left = total - sum(typed.map(share => share ?? 0n));
    let odd = open > 0n && left > 0n ? left % open : 0n;
    return typed.map((share, i) => {
        if (share !== null || left <= 0n) {
            return share ?? 0n;
        }
        const extra = i === 0 && isFirstOwn ? odd : BigInt(odd > 0n);
        odd -= extra;
        return left / open + extra;
    });
}
