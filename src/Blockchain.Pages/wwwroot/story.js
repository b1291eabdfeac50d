// The state at a moment in a sentence or two.
import { explain } from "./breach.js";
import { count, list, who } from "./dom.js";
import { absenceOf, keyOf } from "./history.js";
import { labStory } from "./lab.js";
import { reorderStory } from "./replicas.js";

const MANY = 2;
/** Of those who wait behind the first. */
const MOST_NAMED = 2;
const MOST_LISTED = 4;

/** "bob and carol", or "all others" when it is more than two and everybody. */
function names(run, members, t) {
    const others = (run.viewAt(t)?.members.length ?? run.clients.length) - 1;
    if (members.length > MANY && members.length >= others) {
        return "all others";
    }
    return members.length > MOST_LISTED ? `${members.length} others` : list(members.map(p => run.name(p)));
}

/** " pays 5.00 to bob": what a request is for, behind a name. */
export function purpose(run, turn) {
    if (!turn.pays?.length) {
        return "";
    }
    const [first] = turn.pays;
    const more = turn.count > 1 ? `, and ${count(turn.count - 1, "more transfer")}` : "";
    return `${first.amount} to ${run.name(first.to)}${more}`;
}

const named = (run, turn) => who(turn.p, run.name(turn.p));

/** What one sees at a moment: a headline, what supports it, and whether something is broken. */
export function story(run, t) {
    if (run.verdict?.violation && t >= run.verdict.t) {
        return explain(run);
    }
    const note = run.notes.findLast(one => one.t <= t);
    if (note && !(run.stepFrom(note.t, 1) > note.t && run.stepFrom(note.t, 1) <= t)) {
        return { head: [named(run, note), ` ${note.text}`], rest: [] };
    }
    return run.isLab ? labStory(run, t) : reorderStory(run, t) ?? refusalStory(run, t) ?? sleepStory(run, t) ?? lockStory(run, t);
}

/** At the step in which a client learns that its view is over, unless it has already made a new request. */
function refusalStory(run, t) {
    const refusal = run.messages.findLast(one => one.received === t && one.kind === "REFUSED");
    const turn = refusal && run.turns.findLast(one => one.p === refusal.to && one.t < t);
    if (!turn || turn.key !== keyOf(refusal.token) || !isOutdated(run, turn, t)) {
        return undefined;
    }
    return {
        head: ["The bank has rejected the transfer of ", named(run, turn), "."],
        rest: [`Its request ${turn.key} belongs to an earlier view, so it must request the lock again.`],
    };
}

/** After the bank has given up on a sleeping phone. The repeated requests have their own captions while they are open. */
function sleepStory(run, t) {
    const view = run.viewAt(t);
    // These phrases are in ViewCauses.cs.
    const hasTimedOut = name => ["silent for a lease", "has no link"].some(why => view?.cause?.split("; ").includes(`${name} ${why}`));
    const sleepers = run.clients.filter(({ p, name }) => run.gapOf(p, t)?.isAsleep && hasTimedOut(name));
    if (sleepers.length === 0) {
        return undefined;
    }
    const voided = run.turns.filter(turn => turn.t < view.t && !(turn.left < view.t) && !(turn.ordered < view.t) && view.members.includes(turn.p));
    const since = run.turns.filter(turn => turn.t > view.t && turn.t <= t);
    if (since.length > voided.length || since.some(turn => !(turn.left <= t))) {
        return undefined;
    }
    const absent = list(sleepers.map(one => one.name));
    const retries = list(voided.map(turn => `${run.name(turn.p)}'s ${turn.key}`));
    return {
        head: [`The bank has timed out ${absent}.`],
        rest: [`Nobody can tell a sleeping phone from a crashed one, so the bank formed a new lock group without ${absent}.`,
            retries && ` That voided every open request: ${retries} had to be made again, with a new timestamp.`],
    };
}

function lockStory(run, t) {
    const holders = run.holdersAt(t);
    if (holders.length > 1) {
        return tellBreach(run, holders);
    }
    const [inside, ...others] = run.insideAt(t);
    const waiting = run.waitingAt(t).filter(turn => !isRemoved(run, turn.p, t));
    const rest = [tellWaiting(run, waiting, inside, t), tellStale(run, others, holders, t)];
    if (run.gapOf(0, t)) {
        return tellBankGone(run, inside && !isOutdated(run, inside, t) && inside, rest);
    }
    if (inside && run.gapOf(inside.p, t) && isRemoved(run, inside.p, t)) {
        const head = ["The bank has removed ", named(run, inside), " from the view."];
        return { head, rest: [`${run.name(inside.p)} does not know that it has lost the lock. `, ...rest] };
    }
    if (inside && run.gapOf(inside.p, t)) {
        const then = "The others continue once the bank removes it from the view. ";
        return { isBad: true, head: [named(run, inside), " stopped while holding the lock."], rest: [then, ...rest] };
    }
    if (inside && isOutdated(run, inside, t)) {
        const then = tellFence(run, inside, t);
        return { head: [named(run, inside), " still believes it holds the lock."], rest: [then, ...(waiting.length ? rest : [])] };
    }
    if (inside && isAborted(run, inside, t)) {
        const which = inside.count > 1 ? "at least one of its transfers" : "its transfer";
        return { head: [named(run, inside), " holds the lock."], rest: [`The bank has aborted ${which}. `, ...rest] };
    }
    if (inside) {
        const what = purpose(run, inside);
        const memo = inside.count === 1 && inside.pays[0].memo ? ` (“${inside.pays[0].memo}”)` : "";
        const head = [named(run, inside), " holds the lock", what ? ` and pays ${what}${memo}.` : "."];
        const retry = tellRetry(run, inside, t);
        if (retry) {
            return { head, rest: [retry, ...rest] };
        }
        return { head, rest: waiting.length || others.length ? rest : ["Only one client may be in the critical section at a time. No other request is pending."] };
    }
    if (waiting.length && run.gapOf(waiting[0].p, t)) {
        return { isBad: true, head: [named(run, waiting[0]), ` is next, but is ${run.gapOf(waiting[0].p, t).isAsleep ? "asleep" : "paused"}.`], rest: ["The others continue once the bank removes it from the view."] };
    }
    if (waiting.length && isVoid(run, waiting[0], t)) {
        return { head: ["The bank has formed a new view."], rest };
    }
    if (waiting.length) {
        const isSure = !run.isUnobserved(waiting[0].p, t) && missingFor(run, waiting[0], undefined, t).unheard.length === 0;
        return { head: [named(run, waiting[0]), isSure ? " is next." : " is first in line."], rest };
    }
    const [block, view] = [run.blocks.findLast(one => one.t <= t), run.viewAt(t)];
    if (block && view?.index >= 0 && view.index <= block.index && view.t > block.t && run.hasDied(0, block.t, view.t)) {
        const then = `${run.name(block.token.p)} must send its transfer again.`;
        return { head: [`The bank lost block ${block.index} in the crash.`], rest: [then] };
    }
    return run.turns.length
        ? { head: ["The lock is free."], rest: ["The next client to request it enters once all the others have sent a later timestamp."] }
        : { head: ["The lock is free."], rest: ["Have two clients pay at the same time to see which goes first."] };
}

/** Whether the bank has a newer view than the one in which a client went inside: then it is inside no longer. */
const isOutdated = (run, turn, t) => turn.epoch < (run.viewAt(t)?.epoch ?? 0) && !(turn.ordered <= t);

/** Whether the bank has a view that a client has not seen yet. */
const isBehind = (run, p, t) => !run.isUnobserved(p, t) && run.stateOf(p, t)?.e < run.viewAt(t)?.epoch;

/** Whether a view that its client has not seen yet has voided a request. */
const isVoid = (run, turn, t) => isBehind(run, turn.p, t) && !(turn.ordered <= t);

const isAborted = (run, turn, t) => run.blocks.findLast(one => one.t <= t && keyOf(one.token) === turn.key)?.aborted;

const isRemoved = (run, p, t) => isBehind(run, p, t) && !run.viewAt(t).members.includes(p);

/** The messages about a request between its client and the bank, up to a moment. */
const callsOf = (run, turn, t) => run.messages.filter(one =>
    one.sent >= turn.t && one.sent <= t && (one.from === 0 || one.to === 0) && keyOf(one.token) === turn.key);

function tellFence(run, turn, t) {
    const refusals = callsOf(run, turn, t).filter(one => one.kind === "REFUSED");
    if (refusals.length > 0) {
        const but = refusals.some(one => one.received <= t) ? "" : ", but the response has not arrived yet";
        return `The bank has rejected its transfer${but}. `;
    }
    const change = isRemoved(run, turn.p, t) ? "removed it from the view" : "formed a new view";
    return `The bank has since ${change} and must reject its transfer. `;
}

function tellRetry(run, turn, t) {
    const last = callsOf(run, turn, t).at(-1);
    if (last?.isResent && last.kind === "APPLY") {
        return "It has no receipt, so it sends the transfer again. ";
    }
    return last?.isResent && last.kind === "RECEIPT" && turn.ordered < last.sent
        && `The bank already has this transfer in block ${turn.index}, and only repeats its response. `;
}

/** The clients whose requests stand before its own in the queue of a client: { there, gone, dead }. Who is gone has left
 * already, and the client has not heard of that yet. Who is dead stands there until the bank takes it out. */
function aheadOf(run, p, t) {
    const queue = run.stateOf(p, t)?.queue ?? [];
    const before = queue.slice(0, Math.max(0, queue.findIndex(token => token.p === p)));
    const hasLeft = token => run.turns.some(turn => turn.key === keyOf(token) && turn.left <= t);
    return {
        there: before.filter(token => !hasLeft(token)).map(token => token.p),
        gone: before.filter(token => hasLeft(token) && !run.gapOf(token.p, t)).map(token => token.p),
        dead: before.filter(token => hasLeft(token) && run.gapOf(token.p, t)).map(token => token.p),
    };
}

function tellBreach(run, holders) {
    const people = holders.flatMap((turn, i) => [i ? " and " : "", named(run, turn)]);
    const tokens = holders.map(turn => turn.key).join(" and ");
    return {
        isBad: true,
        head: [...people, " both hold the lock."],
        rest: [`Mutual exclusion is violated: ${tokens} are in the critical section at the same time.`],
    };
}

function tellBankGone(run, inside, rest) {
    return inside
        ? {
            isBad: true,
            head: [named(run, inside), " holds the lock, and the bank is down."],
            rest: ["It keeps its place and retries until the bank is back. ", ...rest],
        }
        : {
            isBad: true,
            head: ["The bank is down."],
            rest: ["The clients keep their chains. Transfers wait until the bank is back. ", ...rest],
        };
}

/** Who comes next, why, and what it still waits for. */
function tellWaiting(run, [first, ...later], inside, t) {
    if (!first) {
        return [];
    }
    const name = run.name(first.p);
    const { gone, dead, unheard } = missingFor(run, first, inside, t);
    if (isVoid(run, first, t)) {
        const removed = dead.filter(p => isRemoved(run, p, t));
        return [removed.length > 0 && `The bank has removed ${names(run, removed, t)} from the view. `,
            `${name} must request the lock again in the new view.`];
    }
    const more = later.length > MOST_NAMED + 1 ? later.length - MOST_NAMED : 0;
    const order = later.slice(0, later.length - more).flatMap((turn, i) => [i ? ", then " : ` After ${name}: `, named(run, turn)]);
    return [
        inside ? ["Next is ", named(run, first), ": "] : "",
        tellRank(run, first, later, inside),
        gone.length > 0 && ` ${name} is waiting for a RELEASE from ${names(run, gone, t)}.`,
        dead.length > 0 && ` ${names(run, dead, t)} ${dead.length > 1 ? "are" : "is"} not running: ${name} waits until the bank removes ${dead.length > 1 ? "them" : "it"} from the view.`,
        unheard.length > 0 && tellUnheard(run, first, unheard, inside, t),
        !inside && !gone.length && !dead.length && !unheard.length && !run.isUnobserved(first.p, t)
            && ` No reply is missing, so ${name} enters now.`,
        ...order, more ? `, and then ${more} others` : "", later.length ? "." : "",
    ].filter(Boolean);
}

/** Whom the first of those who wait waits for: { gone, dead, unheard }. Who is gone has left, and it has not heard of that. */
function missingFor(run, first, inside, t) {
    if (run.isUnobserved(first.p, t)) {
        return { gone: [], dead: [], unheard: [] };
    }
    const { gone, dead } = aheadOf(run, first.p, t);
    const known = [inside?.p, ...gone, ...dead];
    const { unheard } = run.missingAt(first.p, t);
    return { gone, dead, unheard: unheard.filter(p => !known.includes(p)) };
}

/** Why a request is the first of those that wait. */
function tellRank(run, { p, token }, [second], inside) {
    if (!second) {
        return inside ? "it is the only one waiting." : "No other request is pending.";
    }
    return second.token.c === token.c
        ? `${run.name(p)} and ${run.name(second.p)} have the same clock, ${token.c}, so the client ID breaks the tie: ${p} goes before ${second.p}.`
        : `${inside ? "its" : "Its"} timestamp ${keyOf(token)} is the earliest of the pending requests.`;
}

/** Whose answer is missing, why it is needed, and who has answered with a request of its own. */
function tellUnheard(run, { p }, unheard, inside, t) {
    const missing = names(run, unheard, t);
    if (inside) {
        return ` ${run.name(p)} also needs a reply from ${missing}.`;
    }
    const queue = (run.stateOf(p, t)?.queue ?? []).map(other => other.p);
    const asked = queue.slice(queue.indexOf(p) + 1).filter(other => !unheard.includes(other));
    const own = asked.length ? ` A later request from ${names(run, asked, t)} also counts as a reply.` : "";
    return ` ${run.name(p)} must hear from ${missing} to rule out an earlier request.${own}`;
}

function tellStale(run, others, holders, t) {
    const stale = others.find(turn => !holders.includes(turn) && !(turn.ordered <= t));
    return stale ? [" ", named(run, stale), " still believes it holds the lock, but its view is stale."] : [];
}

/** What one client does, for its row: { kind, text }. */
export function state(run, p, t) {
    const gap = run.gapOf(p, t);
    if (gap) {
        return { kind: "bad", text: absenceOf(gap) };
    }
    if (!run.isPresent(p, t)) {
        return { kind: "idle", text: "not connected" };
    }
    const inside = run.insideAt(t).find(turn => turn.p === p);
    if (inside && isOutdated(run, inside, t)) {
        return { kind: "wait", text: "believes it holds the lock" };
    }
    if (inside) {
        const what = !isAborted(run, inside, t) && purpose(run, inside);
        return { kind: "in", text: what ? `holds the lock, pays ${what}` : "holds the lock" };
    }
    if (!run.waitingAt(t).some(turn => turn.p === p)) {
        return { kind: "idle", text: run.followersAt(t).includes(p) ? "follower, outside the lock group" : "" };
    }
    if (run.isLab) {
        return { kind: "wait", text: "waiting" };
    }
    if (run.isUnobserved(p, t)) {
        return { kind: "wait", text: "has requested the lock" };
    }
    const { there, gone, dead } = aheadOf(run, p, t);
    const unheard = run.missingAt(p, t).unheard.filter(other => ![...there, ...gone, ...dead].includes(other));
    const reasons = [
        there.length && `behind ${there.length > MANY ? `${there.length} others` : list(there.map(other => run.name(other)))}`,
        gone.length && `no release yet from ${names(run, gone, t)}`,
        dead.length && `behind ${names(run, dead, t)}, not running`,
        unheard.length && `no reply yet from ${names(run, unheard, t)}`,
    ];
    return { kind: "wait", text: reasons.filter(Boolean).join("; ") || "about to enter" };
}
