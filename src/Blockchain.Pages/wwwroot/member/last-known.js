// The last state of the open account that the client verified. It is in local storage, so that the next visit can
// show it before the client runs. It is only for display: nothing is decided by it.
import { address, get, ownerOf } from "./api.js";
import { host } from "./host.js";
import { storeIfRoom } from "./storage.js";

/**
 * @typedef {object} LastKnown
 * @property {string} pin Of the bank's key; empty under `client --web`.
 * @property {string} name The account's folder.
 * @property {string} owner As `ownerOf` gives it.
 * @property {import("./types.js").Party} party
 * @property {string} balance
 * @property {number} pendingCount
 * @property {number} checkedMs When the client was last up to date.
 * @property {number} verified The number of blocks that it had then.
 * @property {import("./types.js").Entry[]} entries The latest, newest first.
 * @property {import("./types.js").Party[]} parties All accounts.
 */

const SLOT = "last-known";
const MAX_ENTRIES = 10;
const MINUTE_MS = 60_000;

/** Counts the calls of `forget`, which also voids an update that is under way. */
let generation = 0;
let isUpdating = false;
let hasFreshParties = false;

/** @returns {LastKnown | null} */
export function recall() {
    try {
        return JSON.parse(localStorage.getItem(SLOT) ?? "null");
    } catch {
        return null;
    }
}

/** @param {LastKnown} known */
export const payeesOf = ({ party, parties }) => parties.filter(each => each.name !== party.name);

/** The other accounts, as this account last knew them; null if it has no record.
 * @param {import("./types.js").Account} account */
export function knownParties(account) {
    const known = recall();
    return known?.owner === ownerOf(account) && known.party && Array.isArray(known.parties) ? payeesOf(known) : null;
}

export function forget() {
    generation++;
    localStorage.removeItem(SLOT);
}

/** @param {LastKnown} known */
function keep(known) {
    const text = JSON.stringify(known);
    if (text !== localStorage.getItem(SLOT)) {
        storeIfRoom(SLOT, text);
    }
}

/** Searches only the blocks that are new. They may be newer than the state, so the balance comes from them.
 * @param {LastKnown | null} earlier @param {number} verified @param {string} balance */
async function readLatest(earlier, verified, balance) {
    if (earlier?.verified === verified && earlier.balance === balance) {
        return { verified, balance, entries: earlier.entries };
    }
    /** @type {import("./types.js").EntryPage} */
    const { entries, next, end } = await get(address("/page/entries", { from: earlier?.verified }));
    const older = earlier && next === null ? earlier.entries : [];
    return {
        verified: end, balance: entries[0]?.balance ?? balance, entries: [...entries, ...older].slice(0, MAX_ENTRIES),
    };
}

/** @param {import("./types.js").Running} running @param {import("./types.js").Account} account */
async function update({ name, verified, isCurrent }, account) {
    const [own, stored] = [generation, recall()];
    const earlier = stored?.owner === ownerOf(account) ? stored : null;
    const { owner: party, balance, pendingCount } = account;
    if (!isCurrent) {
        return void (earlier && keep({ ...earlier, pendingCount }));
    }
    const checkedMs = Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS;
    const latest = await readLatest(earlier && earlier.verified <= verified ? earlier : null, verified, balance);

    // This request involves the bank, so it is made once per visit.
    const parties = earlier && hasFreshParties ? earlier.parties : await get("/page/parties");
    if (own === generation) {
        hasFreshParties = true;
        keep({ pin: host.pin, name, owner: ownerOf(account), party, pendingCount, checkedMs, ...latest, parties });
    }
}

/** @param {import("./types.js").Running} running */
const isInDoubt = running =>
    running.isBankAlarmed || running.hasBankOtherLedger || running.hasInvalidBlocks || Boolean(running.copy?.disputed);

/** Follows the client's state. A class keeps nothing, because its lecturer can hide names at any time.
 * @param {import("./types.js").State} state */
export function remember({ running }) {
    if (!running || isInDoubt(running) || host.isClass) {
        forget();
    } else if (running.account && !isUpdating) {
        isUpdating = true;

        // After a failure, the next state is another attempt.
        update(running, running.account).catch(() => {}).finally(() => isUpdating = false);
    }
}
