// The JSON that the page receives. See PageContract.cs and ITreasurerApi.cs. Amounts are decimal text.

/**
 * @typedef {{ name: string, suspended: boolean, revoked: boolean, recoverableByTreasurer: boolean,
 *     recoverableBy: string[] | null }} AccountStatus
 * @typedef {{ state: string, deposit: string, admissionOpen: boolean, awaited: string[], accounts: AccountStatus[],
 *     clockWarnings: string[] | null, missingFrom: string[] | null,
 *     backupTime: string | null, backupWarning: string | null,
 *     lost: { text: string, repeated: boolean }[] | null }} BankStatus
 * @typedef {{ name: string, balance: string, creditLimit?: string, closed?: boolean, displayName?: string,
 *     managed?: boolean }} Account
 * @typedef {{ status: BankStatus | null, accounts: Account[] | null, site: string | null }} State
 * @typedef {{ booking: { name: string, balance: string, block: number | null, clockWarning: string | null,
 *     note?: string }, doubts: string[], isDone: boolean }} OrderAnswer
 * @typedef {{ columns: string[], where: string[], ignore: string[], dateOrder: string | null, outgoing: string | null,
 *     byPosition: boolean, shortensMemos?: boolean }} ColumnChoices
 * @typedef {{ heading: string, label: string, role: string | null, values: string[] }} Column
 * @typedef {{ columns: Column[], choices: ColumnChoices, missing: string[], error: string | null }} Sheet
 * @typedef {{ line: number, text: string }} LineText
 * @typedef {{ conflicts: string[], errors: LineText[], warnings: LineText[], notes: LineText[] }} Findings
 * @typedef {{ name: string, amount: string, memo: string, date: string | null }} Deposit
 * @typedef {{ line: number, id: string | null, payer: string, status: string, deposit: Deposit | null,
 *     cells: string | null, canAccept: boolean }} DownloadRow
 * @typedef {{ line: number, amount: string | null, cells: string, isSettled: boolean }} LeftOutRow
 * @typedef {{ findings: Findings, rows: DownloadRow[], leftOut: LeftOutRow[], balances: string }} DownloadReview
 * @typedef {{ sheet: Sheet, review: DownloadReview | null, digest: string | null, isBooked: boolean }} DownloadAnswer
 * @typedef {{ line: number, name: string, displayName: string, balance: string, creditLimit: string, threshold: number,
 *     guardians: string[], collector: string | null, allowance: string | null, status: string }} MemberRow
 * @typedef {{ findings: Findings, rows: MemberRow[] }} MemberReview
 * @typedef {{ sheet: Sheet, review: MemberReview | null, digest: string | null, isBooked: boolean }} ImportAnswer
 * @typedef {{ link: string, isForBrowser: boolean, qr: string, fingerprint: string, wasUsed: boolean }} Link
 */

/**
 * The state while the bank's books can be shown.
 * @typedef {{ status: BankStatus, accounts: Account[], site: string | null }} Books
 */

export {};
