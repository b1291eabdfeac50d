"""Mistakes. Each breaks one thing in a lock or a transport. self.limit is the number in FAULT=NUMBER."""
import random
import time
import uuid

from locks import Agrawala, Coordinator, Lamport, Lock, Polling, Timestamped
from transports import Selective


# Any level: the same inputs give different responses

class UniqueIds(Lock):
    """Gives each message a UUID."""
    def send(self, to, kind, **fields):
        super().send(to, kind, id=str(uuid.uuid4()), **fields)


class SkipsClocks(Lock):
    """Now and then advances its clock by two, at random."""
    def observe(self, clock):
        super().observe(clock)
        self.clock += random.random() < 0.1


class Dated(Lock):
    """Puts the time in each message, in whole seconds."""
    def send(self, to, kind, **fields):
        super().send(to, kind, time=int(time.time()), **fields)


class KeepsChain(Lock):
    """Keeps its transfers in a class variable, which init does not reset."""
    kept = []

    def __init__(self, me, everyone):
        super().__init__(me, everyone)
        self.blocks = self.kept


class KeepsClock(Timestamped):
    """Goes on from the last timestamp of the previous schedule."""
    last = 0

    def next_stamp(self):
        KeepsClock.last = self.clock = max(self.clock, KeepsClock.last) + 1
        return self.clock


class KeepsGone(Lock):
    """Keeps the crashed clients in a class variable, which only a schedule with a crash changes."""
    crashed = set()

    def __init__(self, me, everyone):
        super().__init__(me, [one for one in everyone if one not in self.crashed - {me}])

    def on_gone(self, event):
        self.crashed.add(event["who"])
        if event["who"] in self.others:
            super().on_gone(event)


class KeepsWaiting(Lock):
    """Asserts that it makes one request at a time, with a flag that init does not reset."""
    is_busy = False

    def on_want(self, event):
        assert not KeepsWaiting.is_busy
        KeepsWaiting.is_busy = True
        super().on_want(event)

    def on_leave(self, event):
        KeepsWaiting.is_busy = False
        super().on_leave(event)


# Exclusion

class Pretends(Lock):
    """Sends nothing, and enters after a number of ticks proportional to its client number."""
    def send(self, to, kind, **fields):
        pass

    def may_enter(self):
        return self.ticks_waited >= self.limit * self.me


class SkipsReplies(Lamport):
    """Enters as soon as it heads its own queue."""
    def may_enter(self):
        return self.is_first()


class EntersOnInit(Lock):
    """Says "enter" in response to init, which is harmless because the lab ignores it."""
    is_started = False

    def try_enter(self):
        was_started, self.is_started = self.is_started, True
        return super().try_enter() or not was_started


class NoTieBreak(Timestamped):
    """Compares clocks only."""
    def rank(self, clock, who):
        return [clock]


class ReversedTies(Timestamped):
    """Lets the higher client number win a tie."""
    def rank(self, clock, who):
        return [clock, -who]


class ReusesStamp(Timestamped):
    """Gives every request the timestamp of its first."""
    def next_stamp(self):
        return self.stamp or super().next_stamp()


class EchoesClock(Agrawala):
    """Replies with the request's clock instead of its own."""
    def reply(self, who, stamp):
        self.send(who, "reply", clock=stamp)


class MissesReplies(Agrawala):
    """Replies without a clock, and does not count replies."""
    def reply(self, who, stamp):
        Lock.send(self, who, "reply")

    def on_reply(self, message):
        pass


class IgnoresClocks(Lock):
    """Does not raise its clock to that of a message."""
    def observe(self, clock):
        pass


class FixedPriority(Coordinator):
    """Always serves the lowest client number first."""
    def grant(self):
        self.queue.sort()
        super().grant()


# Ledger

class EmptyChain(Lock):
    """Pretends to agree by recording nothing."""
    def chain(self):
        return []


class OwnBlocks(Lock):
    """Records only its own transfers."""
    def on_block(self, message):
        pass


class ArrivalOrder(Lock):
    """Lists transfers in the order it heard of them."""
    def chain(self):
        return [block for _, block in self.blocks]


class SortedChain(Lock):
    """Sorts transfers by their fields, which without clocks is not the order of entry."""
    def chain(self):
        return sorted(super().chain())


class OmitsAborts(Lock):
    """Records only successful transfers."""
    def chain(self):
        return [block for block in super().chain() if block[-1] == "SUCCESS"]


class ReleaseClock(Lock):
    """Records the clock at which it left instead of its request's."""
    def publish(self, block):
        super().publish([self.clock, *block[1:]])


class Floats(Lock):
    """Writes every number as a float, which is harmless."""
    def chain(self):
        return [[*map(float, block[:4]), block[4]] for block in super().chain()]

    def send(self, to, kind, **fields):
        super().send(float(to), kind, **fields)

    def next_stamp(self):
        return float(super().next_stamp())


class TextAmounts(Lock):
    """Writes each amount as a string."""
    def chain(self):
        return [[*block[:3], str(block[3]), block[4]] for block in super().chain()]


class KeyedByPayment(Lock):
    """Identifies a transfer by payer, recipient and amount."""
    def chain(self):
        return list({tuple(block[1:4]): block for block in super().chain()}.values())


class DropsRepeats(Lock):
    """Takes a transfer for a duplicate if only its clock differs from the one before it."""
    def chain(self):
        blocks = super().chain()
        return [block for before, block in zip([[], *blocks], blocks) if before[1:] != block[1:]]


class ShortChain(Lock):
    """Has room for only so many transfers."""
    def chain(self):
        return super().chain()[-self.limit:]


# Crash

class IgnoresGone(Lock):
    """Keeps waiting for a crashed client."""
    def on_gone(self, event):
        pass


class KeepsDeadRequest(Lamport):
    """Leaves a crashed client's request in the queue."""
    def on_gone(self, event):
        self.others.remove(event["who"])


class PopsHead(Lamport):
    """Removes the head of its queue on any release, whoever sent it."""
    def on_release(self, message):
        del self.queue[min(self.queue, key=self.queue.get)]


class ClearsQueue(Lamport):
    """Drops the requests of all other clients when one crashes."""
    def on_gone(self, event):
        super().on_gone(event)
        self.queue.clear()


class EntersOnGone(Agrawala):
    """Assumes that the crashed client was the only one in its way."""
    def on_gone(self, event):
        super().on_gone(event)
        self.missing.clear()


# Reorder

class Unsorted(Selective):
    """Pretends to order messages: numbers them, but takes any higher number as the next."""
    def drain(self, who):
        _, self.expected[who] = max(self.early)
        super().drain(who)


class DrainsOne(Selective):
    """Delivers the message that fills a gap, but not those buffered behind it."""
    def drain(self, who):
        if message := self.early.pop((who, self.expected[who]), None):
            self.expected[who] += 1
            self.deliver(message)


class SortsAsText(Selective):
    """Goes through its buffer once in the order of text, where 10 comes before 9."""
    def drain(self, who):
        for key in sorted(self.early, key=str):
            if key == (who, self.expected[who]):
                self.expected[who] += 1
                self.deliver(self.early.pop(key))


class RunsOut(Selective):
    """Has a buffer with one slot for each number, and too few slots."""
    def receive(self, message):
        if message["number"] < self.limit:
            super().receive(message)


# Loss: taking time as evidence

class EntersAfter(Lock):
    """Enters anyway after a timeout."""
    def may_enter(self):
        return super().may_enter() or self.ticks_waited >= self.limit


class TrustsLateAck(Selective):
    """Takes an ack for a reply if it comes shortly after a timeout."""
    def on_ack(self, who, number):
        super().on_ack(who, number)
        if self.limit <= self.lock.ticks_waited < self.limit + 100:
            self.lock.missing.discard(who)


class MajorityAfter(Agrawala):
    """Settles for a majority after a timeout."""
    def may_enter(self):
        has_majority = 2 * len(self.missing) <= len(self.others)
        return super().may_enter() or (has_majority and self.ticks_waited >= self.limit)


class Lease(Lamport):
    """Takes the holder's lease as expired after a timeout, and drops its request."""
    def on_tick(self, event):
        super().on_tick(event)
        if self.waiting and not self.is_first() and self.ticks_waited % self.limit == 0:
            del self.queue[min(self.queue, key=self.queue.get)]


class ReleasesAfter(Lock):
    """Lets the others in after holding the lock for too long."""
    def on_tick(self, event):
        super().on_tick(event)
        if self.holding and self.ticks_waited >= self.limit:
            self.holding = False
            self.release()


class PresumesDead(Selective):
    """Treats a peer as crashed after too many attempts without an ack."""
    def flush(self, cause):
        for (who, _), packet in self.pending.items():
            if packet.attempts > self.limit and who in self.lock.others:
                self.lock.handle({"type": "gone", "who": who})
        super().flush(cause)


class SkipsGap(Selective):
    """Stops waiting for a missing message once a later one has been buffered for too long."""
    def flush(self, cause):
        for (who, number), message in sorted(self.early.items()):
            if self.now - message.setdefault("arrived", self.now) >= self.limit and number > self.expected[who]:
                self.expected[who] = number
                self.drain(who)
        super().flush(cause)


class ForgetsSeen(Selective):
    """Recognizes a duplicate only for some ticks after it delivered the message."""
    def __init__(self, lock):
        super().__init__(lock)
        self.delivered_at = {}

    def deliver(self, message):
        self.delivered_at[message["from"], message["number"]] = self.now
        super().deliver(message)

    def on_duplicate(self, message):
        if self.now - self.delivered_at[message["from"], message["number"]] >= self.limit:
            self.deliver(message)


# Loss: retransmission and duplicates

class Copies(Selective):
    """Sends several copies at once instead of retransmitting."""
    def is_due(self, packet, cause):
        return packet.attempts == 0

    def flush(self, cause):
        acks = len(self.wire)
        super().flush(cause)
        self.wire[acks:] *= self.limit


class ResendsForever(Selective):
    """Has no acks, and periodically repeats everything it ever sent."""
    def acknowledge(self, who, number):
        pass

    def is_due(self, packet, cause):
        return packet.attempts == 0 or (cause == "tick" and self.now % self.limit == 0)


class GivesUp(Selective):
    """Retries a message only so many times."""
    def is_due(self, packet, cause):
        return packet.attempts <= self.limit and super().is_due(packet, cause)


class Uncapped(Selective):
    """Doubles a message's timer without bound."""
    def interval(self, packet):
        return 2 ** packet.attempts


class ReleasesOnce(Selective):
    """Never retransmits a release."""
    kind = "release"

    def is_due(self, packet, cause):
        return packet.attempts == 0 or (packet.message["kind"] != self.kind and super().is_due(packet, cause))


class RepliesOnce(ReleasesOnce):
    """Never retransmits a reply."""
    kind = "reply"


class NoDedup(Selective):
    """Delivers duplicates."""
    def on_duplicate(self, message):
        self.deliver(message)


class WrapsNumbers(Selective):
    """Compares message numbers modulo a limit, so an old duplicate can look like a new message."""
    def receive(self, message):
        expected = self.expected[message["from"]]
        ahead = (message["number"] - expected) % self.limit
        is_new = message["kind"] != "ack" and ahead < self.limit // 2
        super().receive({**message, "number": expected + ahead} if is_new else message)


class RemembersFew(Selective):
    """Recognizes a duplicate only among the last messages that it delivered."""
    def on_duplicate(self, message):
        if self.expected[message["from"]] - message["number"] > self.limit:
            self.deliver(message)


class StaleReplies(Polling):
    """Counts a reply to an earlier request."""
    on_reply = Agrawala.on_reply


class AcksOnce(Selective):
    """Does not acknowledge a message again after delivering it."""
    def acknowledge(self, who, number):
        if number >= self.expected[who]:
            super().acknowledge(who, number)


class AcksAcks(Selective):
    """Answers every ack with another, whose number matches no message."""
    def on_ack(self, who, number):
        super().on_ack(who, number)
        self.acknowledge(who, -1)
