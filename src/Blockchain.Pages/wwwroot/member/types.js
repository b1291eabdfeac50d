// The JSON that the page receives. See MemberContract.cs and Blockchain.Payments. Amounts are decimal text.

/**
 * @typedef {{ name: string, reference: string, displayName: string, isManaged: boolean, isClosed: boolean }} Party
 * @typedef {{ party: Party, amount: string, reasons: string[] | null }} PartyAmount
 * @typedef {{ id: string | null, unixMs: number, kind: string, other: Party | null, amount: string, memo: string,
 *     block: number | null, reason: string | null, refundable: string | null, canCancel: boolean,
 *     balance: string | null, valueDate: string | null, refunded: string | null, original: number | null,
 *     ended: string | null, isClaim: boolean }} Entry
 * @typedef {{ entry: Entry, canSend: boolean, isPaid: boolean }} HeldEntry
 * @typedef {{ entries: Entry[], next: number | null, end: number }} EntryPage
 * @typedef {{ ledger: string, owner: Party, balance: string, creditLimit: string, available: string, pending: Entry[],
 *     pendingCount: number, isRecoverable: boolean, hasApprovals: boolean, approvalsDue: number,
 *     publicKey: string, held: HeldEntry[], heldCount: number, bank: string, hasLostGuardians: boolean,
 *     pendingDebits: string }} Account
 * @typedef {{ name: string, account: Account | null, verified: number, isCurrent: boolean, isBankReachable: boolean,
 *     trouble: string | null, waitingFor: string[] | null, lacksBackup: boolean, hasPageMoved: boolean,
 *     copy: Copy | null, publicKey: string | null, isReplacingKey: boolean, isBankRestoring: boolean,
 *     isBankAlarmed: boolean, hasBankOtherLedger: boolean, owed: OwedNotices | null, total?: number | null,
 *     downloaded?: number, downloadFault: string | null, hasInvalidBlocks: boolean, isIncomplete: boolean }} Running
 * @typedef {{ payer: string, collector: string, amount: string, key: string, memo: string, reason: string,
 *     block: number, sentIn: number | null, sent: string | null }} OwedRow
 * @typedef {{ owedCount: number, owedTotal: string, claimCount: number, claimTotal: string, claim: OwedRow | null,
 *     lowPayerCount: number, lowAllowances: { collector: string, remaining: string, last: string }[] }} OwedNotices
 * @typedef {{ name: string, memo: string, unixMs: number, count: number, owingCount: number,
 *     shares: { party: Party, amount: string, state: string, refunded: string | null }[] }} Asked
 * @typedef {{ unixMs: number, text: string, memo: string }} RejoinEntry
 * @typedef {{ name: string, balanceBefore: string, balanceAfter: string | null, lost: RejoinEntry[],
 *     gained: RejoinEntry[], held: RejoinEntry[], warnings: string[], evidence: string }} RejoinPlan
 * @typedef {{ by: string, block: number, at: string }} Witnessed
 * @typedef {{ code: string, confirmed: Witnessed | null, disputed: Witnessed | null }} Copy
 * @typedef {Running & { account: Account, publicKey: string }} Open
 * @typedef {{ name: string, publicKey: string, threshold: number, guardians: string[], approvers: string[] }} Recovery
 * @typedef {{ entry: Entry, isHeld: boolean, isLost: boolean, batch: string | null }} StoredPayment
 * @typedef {{ name: string, cause: string, detail: string, folder: string, page: string | null,
 *     payments: StoredPayment[], canCancel: boolean, balance: string | null }} Stopped
 * @typedef {{ accounts: string[] | null, invitation: string | null, recovery: Recovery | null, running: Running | null,
 *     stopped: Stopped | null }} State
 * @typedef {{ owner: Party, balance: string, creditLimit: string, threshold: number, guardians: Party[],
 *     allowances: PartyAmount[], isRecoverableByTreasurer: boolean, warnings: string[],
 *     succession: Succession | null }} Terms
 * @typedef {{ closingBalance: string | null, openingBalance: string, agrees: boolean, remarks: string[], lost: string[],
 *     movesTo: string | null }} Succession
 * @typedef {{ id: string, status: string, reason: string | null, amount: string, block: number | null, kind?: string,
 *     replayed?: boolean, localCopy?: boolean, incomplete?: boolean, warnings?: string[], note?: string,
 *     batch?: string }} Payment
 * @typedef {{ account: string, approvers: string[], threshold: number, publicKey: string | null,
 *     deposit: number | null, remaining: string | null }} Approval
 * @typedef {{ threshold: number, guardians: string[], guardianOf: string[], approvals: Approval[],
 *     warnings: string[] | null,
 *     allowances: { payer: string, collector: string, remaining: string, collected: string }[] }} Mandate
 * @typedef {{ line: number, party: Party, amount: string, memo: string, status: string, reason: string | null,
 *     note: string | null, isSubmitted: boolean, key: string, paidMs: number | null, isTwin: boolean }} Row
 * @typedef {{ errors: string[], warnings: string[], rows: Row[], unpaid: string, owing: PartyAmount[] }} List
 * @typedef {{ index: number, block: string, timestamp: string, entry: string, status: string, previous: string,
 *     hash: string, isSettled: boolean, isLate: boolean, formerHash: string | null }} ChainRow
 * @typedef {{ id: number, clock: number, view: number, members: string[], request: string, missing: string[],
 *     pending: number, queue: { clock: number, client: number, first: string, count: number }[] }} LockStatus
 * @typedef {{ lock: LockStatus, delays: string | null, chain: ChainRow[], trace: string[],
 *     output: string[] }} AlgorithmState
 * @typedef {{ notice: { startMs: number, isEntrant: boolean, isRunning: boolean, place: number, finished: number },
 *     localStartMs: number, hasEntered: boolean }} OwnRace
 * @typedef {{ id: number, question: { text: string, choices: string[] }, choice: number | null,
 *     isCounted: boolean }} OwnVote
 * @typedef {{ isOnStage: boolean, lock: LockStatus, delayMs: number, payee: string | null, waitingFor: string[],
 *     result: string | null, race: OwnRace | null, removed: { id: number, hiddenName: string }[],
 *     vote: OwnVote | null }} ClassState
 */

/**
 * A screen of an open account. `update` is called about once a second.
 * @typedef {{ element: HTMLElement, update?: (open: Open) => void }} Screen
 */

export {};
