"""Correct transports. All but Plain deliver each message to the lock once, in the order it was sent."""
from collections import Counter
from dataclasses import dataclass


@dataclass
class Packet:
    """A message that is not yet acknowledged."""
    message: dict
    attempts: int = 0
    sent_at: int = 0


class Plain:
    """Passes messages through unchanged."""

    def __init__(self, lock):
        self.lock, self.wire, self.now = lock, [], 0

    def step(self, event):
        if event["type"] == "chain":
            return {"chain": self.lock.chain()}
        if event["type"] == "tick":
            self.now += 1
        self.wire = []
        if event["type"] == "message":
            self.receive(event)
        else:
            self.lock.handle(event)
        while self.lock.outbox:
            self.post(self.lock.outbox.pop(0))
        self.flush(event["type"])
        return {"send": self.wire, "enter": self.lock.try_enter()}

    def receive(self, message):
        self.lock.handle(message)

    def post(self, message):
        self.wire.append(message)

    def flush(self, cause):
        """Sends whatever is due at the end of an event of the given type."""


class Selective(Plain):
    """Acknowledges each message, and repeats the unacknowledged ones on every tick."""

    def __init__(self, lock):
        super().__init__(lock)
        self.posted, self.expected = Counter(), Counter()
        self.pending, self.early = {}, {}  # Both by peer and message number.

    def post(self, message):
        to = message["to"]
        self.pending[to, self.posted[to]] = Packet({**message, "number": self.posted[to]})
        self.posted[to] += 1

    def flush(self, cause):
        for (to, _), packet in self.pending.items():
            if to in self.lock.others and self.is_due(packet, cause):
                self.wire.append(self.encode(packet))
                packet.attempts += 1
                packet.sent_at = self.now

    def is_due(self, packet, cause):
        return packet.attempts == 0 or self.now - packet.sent_at >= self.interval(packet)

    def interval(self, packet):
        return 1

    def encode(self, packet):
        return packet.message

    def receive(self, message):
        who, number = message["from"], message["number"]
        if message["kind"] == "ack":
            self.on_ack(who, number)
            return
        self.acknowledge(who, number)
        if number < self.expected[who]:
            self.on_duplicate(message)
        else:
            self.early[who, number] = message
            self.drain(who)

    def acknowledge(self, who, number):
        self.wire.append({"to": who, "kind": "ack", "number": number})

    def on_ack(self, who, number):
        self.pending.pop((who, number), None)

    def on_duplicate(self, message):
        """Drops a message that the lock has already seen."""

    def drain(self, who):
        while message := self.early.pop((who, self.expected[who]), None):
            self.expected[who] += 1
            self.deliver(message)

    def deliver(self, message):
        self.lock.handle(message)


class SlowTimer(Selective):
    """Gives each message the longest timer that the handout allows."""

    def interval(self, packet):
        return 64


class Backoff(Selective):
    """Doubles a message's timer after each attempt, up to 64 ticks."""

    def interval(self, packet):
        return 2 ** min(packet.attempts, 6)


class GoBackN(Selective):
    """Drops early messages and repeats all every 8 ticks. Acks are cumulative, and ride on data if there is any."""

    def is_due(self, packet, cause):
        return packet.attempts == 0 or (cause == "tick" and self.now % 8 == 0)

    def encode(self, packet):
        return {**packet.message, "received": self.expected[packet.message["to"]]}

    def receive(self, message):
        who = message["from"]
        for number in range(message["received"]):
            self.on_ack(who, number)
        if message["kind"] == "ack":
            return
        if message["number"] == self.expected[who]:
            self.expected[who] += 1
            self.deliver(message)
        if all(answer["to"] != who for answer in self.lock.outbox):
            self.wire.append({"to": who, "kind": "ack", "received": self.expected[who]})


class StopAndWait(Selective):
    """Holds a message back until the previous one on its link is acknowledged."""

    def is_due(self, packet, cause):
        previous = packet.message["to"], packet.message["number"] - 1
        return previous not in self.pending and super().is_due(packet, cause)


class ClockedAcks(StopAndWait):
    """Puts the current clock in each ack, so a message that an ack lets out has an older one."""

    def acknowledge(self, who, number):
        self.wire.append({"to": who, "kind": "ack", "number": number, "clock": self.lock.clock})

    def receive(self, message):
        if message["kind"] == "ack":
            self.lock.observe(message["clock"])
        super().receive(message)


class Window(GoBackN):
    """Keeps at most two messages in flight on a link. The ack that lets out another often rides on data."""

    def is_due(self, packet, cause):
        earlier = packet.message["to"], packet.message["number"] - 2
        return earlier not in self.pending and super().is_due(packet, cause)

    def flush(self, cause):
        super().flush(cause)
        if self.unanswered is not None and all(message["to"] != self.unanswered for message in self.wire):
            self.wire.append({"to": self.unanswered, "kind": "ack", "received": self.expected[self.unanswered]})

    def step(self, event):
        self.unanswered = event["from"] if event["type"] == "message" and event["kind"] != "ack" else None
        return super().step(event)


class SharedWindow(Window):
    """Keeps one message in flight on all links together, so a request waits for another client's reply."""

    def is_due(self, packet, cause):
        return packet is next(iter(self.pending.values())) and GoBackN.is_due(self, packet, cause)


class ResendOnWant(Selective):
    """Also repeats everything unacknowledged ahead of a new request."""

    def is_due(self, packet, cause):
        return cause == "want" or super().is_due(packet, cause)


class ResendAlways(Selective):
    """Repeats everything unacknowledged on every input."""

    def is_due(self, packet, cause):
        return True


class ResendCounted(ResendAlways):
    """Numbers its attempts too. The handout rules this out, because the lab cannot tell that they are copies."""

    def encode(self, packet):
        return {**packet.message, "attempt": packet.attempts}


class OnTicks(Selective):
    """Sends nothing but acks between ticks."""

    def is_due(self, packet, cause):
        return cause == "tick"


class Envelope(Selective):
    """Gives every message, even an ack, the kind "data"."""

    def flush(self, cause):
        super().flush(cause)
        self.wire = [{**message, "kind": "data", "inner": message["kind"]} for message in self.wire]

    def receive(self, message):
        super().receive({**message, "kind": message["inner"]})


class EnvelopeOnTicks(Envelope, OnTicks):
    """Neither the kind of a message nor the moment it is sent marks it as a request."""


class Restamped(Selective):
    """Gives each retransmission a fresh clock, and keeps the original in another field."""

    def encode(self, packet):
        original = packet.message["clock"]
        clock = self.lock.next_stamp() if packet.attempts else original
        return {**packet.message, "clock": clock, "original": original}

    def deliver(self, message):
        self.lock.observe(message["clock"])
        super().deliver({**message, "clock": message["original"]})


class RestampedOnTicks(Restamped, OnTicks):
    """No clock is certain to be a request's timestamp, so the lab cannot check the order."""


class Greeting(Selective):
    """Opens each link on init with a numbered greeting, without which nothing later is delivered."""

    def __init__(self, lock):
        super().__init__(lock)
        lock.broadcast("hello")
