// The ledger as accounts: who has what, and how it came about. Amounts are counted in cents.
import { cents } from "./amounts.js";

/**
 * @typedef {{ block: import("./operations.js").Block, by: bigint, other?: number, balance: bigint }} Change
 * @typedef {{ id: number, name: string, displayName?: string, balance: bigint, deposit: bigint,
 *     changes: Change[] }} Account
 */

/**
 * The accounts by number, with every change. `deposit` is deposits minus withdrawals.
 * @param blocks The whole ledger.
 * @param {{ account: number, amount: string, counterparty: number }[][]} postings Those of each block.
 * @returns {Map<number, Account>}
 */
export function accountsOf(blocks, postings) {
    const accounts = new Map();
    const change = (id, block, by, other) => {
        const account = accounts.get(id);
        if (account) {
            account.balance += by;
            account.changes.push({ block, by, other, balance: account.balance });
        }
    };
    for (const block of blocks) {
        if (block.kind === "OPEN") {
            const deposit = cents(block.amount);
            accounts.set(block.account, { id: block.account, name: block.name, balance: 0n, deposit, changes: [] });
        } else if (block.status === "ABORT") {
            change(block.from, block, 0n, block.to || undefined);
        } else if (block.kind === "DEPOSIT") {
            accounts.get(block.account).deposit += cents(block.amount);
        } else if (block.withdrawal || block.correctionOf || block.kind === "IMPORT") {
            accounts.get(block.from ?? block.account).deposit -= cents(block.amount);
        } else if (block.kind === "LIMIT" || block.kind === "CLOSE" || block.setting) {
            change(block.account ?? block.from, block, 0n, undefined);
        }
        if (block.kind === "IMPORT" && postings[block.index].length === 0) {
            change(block.account, block, 0n, undefined);
        }
        const naming = (block.settings ?? [block.setting]).find(setting => setting?.type === "DISPLAY_NAME");
        if (naming && block.status !== "ABORT") {
            accounts.get(block.account ?? block.from).displayName = naming.text;
        }
        for (const { account, amount, counterparty } of postings[block.index]) {
            change(account, block, cents(amount), counterparty || undefined);
        }
    }
    return accounts;
}
