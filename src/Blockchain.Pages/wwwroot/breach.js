// Why a simulated world has stopped: what is broken, in words, and what in the picture has broken it.
import { who } from "./dom.js";
import { keyOf } from "./history.js";

/** What it means when a check of the simulator fails. */
const MEANINGS = {
    agreement: "A client's ledger differs from the bank's.",
    alarm: "A client has found conflicting ledgers and raised an alarm.",
    authority: "The ledger contains a transfer that the payer never authorized.",
    conservation: "The balances no longer add up to the deposits.",
    durability: "A committed block was lost or changed.",
    "no-double": "A transfer appears in the ledger twice.",
    "nothing-lost": "An accepted transfer is missing from the ledger.",
    order: "Two banks wrote to the same ledger.",
    "paid-once": "A stored transfer was sent after its owner had paid it from another device.",
    progress: "The system has stopped making progress.",
    recovery: "A restored bank lost a block that it could have recovered.",
    resolution: "A resolved fork stopped the bank again.",
    suspension: "A suspended account paid.",
};

const EXPLANATIONS = {
    exclusion: explainExclusion,
    epoch: explainView,
    order: explainOrder,
    "not-member": explainProgress,
    "refused-stale": explainRefusal,
    "refused-badsignature": explainSignature,
};

/**
 * Explains the simulator's verdict.
 * @returns `head` and `rest` as in a story, and `causes`: the messages and blocks of the run that have broken it.
 */
export function explain(run) {
    const { violation, code, detail = violation, tokens = [], block, client } = run.verdict;
    if (run.isLab) {
        return { isBad: true, causes: [], head: [violation], rest: ["Press ‹ to step back, or Play to start from the beginning."] };
    }
    const turns = tokens.map(token => run.turns.findLast(turn => turn.key === keyOf(token)));
    const hasSubject = turns.length > 0 ? !turns.includes(undefined) : (block ?? client) !== undefined;
    const explained = hasSubject ? EXPLANATIONS[code]?.({ run, turns, block, client }) : undefined;
    const rest = [`${detail[0].toUpperCase()}${detail.slice(1)}.`];
    return { isBad: true, causes: [], head: [MEANINGS[code] ?? "An invariant is violated."], rest, ...explained };
}

const named = (run, { p }) => who(p, run.name(p));
const blockOf = (run, turn) => run.blocks.findLast(block => keyOf(block.token) === turn.key);

/** Whoever has the larger number went inside without knowing of the smaller one. */
function explainExclusion({ run, turns }) {
    if (turns.length < 2) {
        return { head: ["The bank accepts a transfer from ", named(run, turns[0]), ", which does not hold the lock."] };
    }
    const [first, second] = [...turns].sort((a, b) => a.token.c - b.token.c || a.p - b.p);
    const between = run.messages.filter(one => one.from === first.p && one.to === second.p);
    const request = between.find(one => one.kind === "REQUEST" && keyOf(one.token) === first.key && !(one.received <= second.entered));
    const later = between.find(one => one.sent > request?.sent && one.received <= second.entered);
    const why = request && ` It had not received the earlier request ${first.key} from ${run.name(first.p)}: `
        + (later ? `a later ${later.kind} overtook it.` : "it was still in flight.");
    return {
        head: [named(run, first), " and ", named(run, second), " both hold the lock."],
        rest: [named(run, second), ` entered with ${second.key}.`, why ?? ""],
        causes: [request, later].filter(Boolean),
    };
}

function explainView({ run, turns: [turn] }) {
    const now = run.viewAt(run.verdict.t)?.epoch;
    return {
        head: ["The bank accepts a transfer from an old view."],
        rest: [named(run, turn), ` entered in view ${turn.epoch}, but the current view is ${now}. Its members do not know of ${turn.key}, so one of them could also hold the lock.`],
        causes: [blockOf(run, turn)].filter(Boolean),
    };
}

/** A block whose timestamp is not above the one before it: a repeated request, a late one, or another bank's. */
function explainOrder({ run, block: index }) {
    const block = run.blocks.findLast(one => one.index === index);
    const turn = block && run.turns.findLast(one => one.key === keyOf(block.token));
    const first = turn && run.blocks.find(one => one.index < index && keyOf(one.token) === turn.key);
    if (first) {
        return {
            head: [named(run, turn), " pays twice."],
            rest: [`Blocks ${first.index} and ${index} both contain its request ${turn.key}: the bank took a repeated call for a new one.`],
            causes: [first, block],
        };
    }
    if (turn?.epoch < run.viewAt(block?.t)?.epoch) {
        return explainView({ run, turns: [turn] });
    }
    const before = turn && run.blocks.findLast(one => one.index + one.count === index);
    if (before && (before.token.c - block.token.c || before.token.p - block.token.p) > 0) {
        return {
            head: ["The bank accepts a stale request from ", named(run, turn), "."],
            rest: [`Block ${index} has timestamp ${turn.key}, but the block before it has the later ${keyOf(before.token)}.`],
            causes: [before, block],
        };
    }
    return { rest: [`Block ${index} is out of order: the old bank kept writing after another had taken over.`] };
}

function explainProgress({ run, client }) {
    return { head: [named(run, { p: client }), " can never pay again."], rest: ["Long after the last fault, it is still not a member of the view."] };
}

function explainRefusal({ run, turns: [turn] }) {
    const block = blockOf(run, turn);
    const refusal = run.messages.findLast(one => one.kind === "REFUSED" && keyOf(one.token) === turn.key);
    const now = run.viewAt(run.verdict.t)?.epoch;
    if (!block && turn.epoch < now) {
        return {
            head: ["Only the fencing token stops ", named(run, turn), "."],
            rest: [`The bank should have rejected ${turn.key} because it belongs to view ${turn.epoch}, and the current view is ${now}. `
                + "It rejects it only because it has already accepted a later timestamp."],
            causes: [refusal].filter(Boolean),
        };
    }
    return {
        head: ["The bank rejects ", named(run, turn), ", which holds the lock."],
        rest: [block
            ? `${turn.key} is already in block ${block.index}. The client got no response and retried, and the bank rejects the duplicate as stale.`
            : `The bank has already accepted a timestamp later than ${turn.key}, so it rejects this request as stale.`],
        causes: [block, refusal].filter(Boolean),
    };
}

function explainSignature({ run, turns: [turn] }) {
    return {
        head: [named(run, turn), " pays without knowing the ledger."],
        rest: [`It entered before catching up. Its signature for ${turn.key} does not match this ledger, and the bank rejects it.`],
        causes: run.messages.filter(one => one.kind === "REFUSED" && keyOf(one.token) === turn.key).slice(-1),
    };
}
