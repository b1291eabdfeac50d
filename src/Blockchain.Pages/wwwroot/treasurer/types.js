// The JSON that the page receives. See PageContract.cs, DownloadContract.cs and ITreasurerApi.cs.
// Amounts are decimal text.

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
 *     byPosition: boolean, credit?: { heading: string, value: string } | null, outSign?: string | null,
 *     decimalMark?: string | null, delimiter?: string | null, headingLine?: number | null }} ColumnChoices
 * @typedef {{ heading: string, label: string, role: string | null, values: string[] }} Column
 * @typedef {{ columns: Column[], choices: ColumnChoices, missing: string[], error: string | null, headingLine: number,
 *     questions: string[] }} Sheet
 * @typedef {{ line: number, text: string }} LineText
 * @typedef {{ conflicts: string[], errors: LineText[], warnings: LineText[], notes: LineText[] }} Findings
 * @typedef {{ account: string, amount: string }} Share
 * @typedef {{ id: string, shares?: Share[] | null, ties?: string[], seen?: string[] }} Decision
 * @typedef {{ id: string, line: number, payer: string, date: string | null, amount: string | null, cells: string,
 *     status: string, text?: string, payerForm?: string, shares?: Share[], ties?: string[], seen?: string[],
 *     answers?: { label: string, decisions: Decision[] }[], isFiltered?: boolean,
 *     payout?: { key: string, memo: string, claim: Decision } }} DownloadRow
 * @typedef {{ id: string, share: Share, date: string, memo: string, proposal: string | null, elsewhere: Decision,
 *     rowless: Decision, isAnswered: boolean }} HandDeposit
 * @typedef {{ balances: string, ready: string, owing: string, inTransit: string }} DownloadTotals
 * @typedef {{ imported: string, day: string }} FirstDay
 * @typedef {{ rows: DownloadRow[], byHand: HandDeposit[], totals: DownloadTotals, firstDay: FirstDay | null,
 *     warnings: string[], notes: string[], due: string[], revision: number }} DownloadReview
 * @typedef {{ sheet: Sheet, review: DownloadReview | null, digest: string | null, isBooked: boolean,
 *     isOutdated: boolean }} DownloadAnswer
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
