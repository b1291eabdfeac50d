"""Correct lock algorithms. An event or message of kind K goes to the method on_K, if there is one."""


class Lock:
    """What every algorithm shares. Subclasses define request, may_enter and release."""

    def __init__(self, me, everyone):
        self.me, self.first = me, min(everyone)
        self.others = [who for who in everyone if who != me]
        self.waiting = self.holding = False
        self.clock = self.stamp = self.ticks_waited = 0
        self.pay, self.blocks, self.outbox = None, [], []

    def handle(self, event):
        if "clock" in event:
            self.observe(event["clock"])
        if handler := getattr(self, "on_" + event.get("kind", event["type"]), None):
            handler(event)

    def observe(self, clock):
        self.clock = max(self.clock, clock) + 1

    def send(self, to, kind, **fields):
        self.outbox.append({"to": to, "kind": kind, **fields})

    def broadcast(self, kind, **fields):
        for who in self.others:
            self.send(who, kind, **fields)

    def try_enter(self):
        if not (self.waiting and self.may_enter()):
            return False
        self.waiting, self.holding = False, True
        return True

    def on_want(self, event):
        self.waiting, self.ticks_waited, self.pay = True, 0, event.get("pay")
        self.request()

    def on_tick(self, event):
        self.ticks_waited += 1

    def on_leave(self, event):
        self.holding = False
        if self.pay:
            self.publish([self.stamp, self.me, self.pay["to"], self.pay["amount"], event["status"]])
        self.release()

    def publish(self, block):
        """Shares a transfer. The subclass sets self.turn, which sorts in order of entry."""
        self.blocks.append((self.turn, block))
        self.broadcast("block", turn=self.turn, block=block)

    def on_block(self, message):
        self.blocks.append((message["turn"], message["block"]))

    def chain(self):
        return [block for _, block in sorted(self.blocks)]


class Timestamped(Lock):
    """A lock that grants requests in timestamp order and survives crashes."""

    def send(self, to, kind, **fields):
        super().send(to, kind, **{"clock": self.clock, **fields})

    def rank(self, clock, who):
        return [clock, who]

    def next_stamp(self):
        self.clock += 1
        return self.clock

    def request(self):
        self.stamp = self.next_stamp()
        self.turn = self.rank(self.stamp, self.me)
        self.broadcast("request", clock=self.stamp)

    def on_gone(self, event):
        self.others.remove(event["who"])


class Lamport(Timestamped):
    """Lamport's queue of requests. Needs FIFO links."""

    def on_init(self, event):
        self.queue, self.heard = {}, dict.fromkeys(self.others, 0)

    def handle(self, event):
        if "clock" in event:
            self.heard[event["from"]] = event["clock"]
        super().handle(event)

    def on_request(self, message):
        self.queue[message["from"]] = self.rank(message["clock"], message["from"])
        self.send(message["from"], "reply")

    def is_first(self):
        return all(self.turn < turn for turn in self.queue.values())

    def may_enter(self):
        return self.is_first() and all(self.rank(self.heard[who], who) > self.turn for who in self.others)

    def release(self):
        self.clock += 1
        self.broadcast("release")

    def on_release(self, message):
        self.queue.pop(message["from"], None)

    def on_gone(self, event):
        super().on_gone(event)
        self.queue.pop(event["who"], None)


class Agrawala(Timestamped):
    """Ricart and Agrawala's deferred replies. Tolerates reordering."""

    def on_init(self, event):
        self.missing, self.deferred = set(), {}

    def request(self):
        super().request()
        self.missing = set(self.others)

    def on_request(self, message):
        who, stamp = message["from"], message["clock"]
        if self.holding or (self.waiting and self.turn < self.rank(stamp, who)):
            self.deferred[who] = max(stamp, self.deferred.get(who, 0))
        else:
            self.reply(who, stamp)

    def reply(self, who, stamp):
        self.send(who, "reply", answers=stamp)

    def on_reply(self, message):
        self.missing.discard(message["from"])

    def may_enter(self):
        return not self.missing

    def release(self):
        while self.deferred:
            self.reply(*self.deferred.popitem())

    def on_gone(self, event):
        super().on_gone(event)
        self.missing.discard(event["who"])
        self.deferred.pop(event["who"], None)


class Polling(Agrawala):
    """Repeats its request until it is answered and ignores stale replies, so it tolerates loss by itself."""
    period = 1

    def on_tick(self, event):
        super().on_tick(event)
        if self.ticks_waited % self.period == 0:
            for who in sorted(self.missing):
                self.send(who, "request", clock=self.stamp)

    def on_reply(self, message):
        if message["answers"] == self.stamp:
            super().on_reply(message)


class SlowPolling(Polling):
    """Over a reliable transport, its repeated requests pile up during an outage."""
    period = 10


class Coordinator(Lock):
    """The first client grants requests in order of arrival. Tolerates reordering, but no crashes."""

    def on_init(self, event):
        self.queue, self.grants, self.turn = [], 0, None

    def send(self, to, kind, **fields):
        if to == self.me:
            self.handle({"type": "message", "from": to, "kind": kind, **fields})
        else:
            super().send(to, kind, **fields)

    def request(self):
        self.turn = None
        self.send(self.first, "request")

    def on_request(self, message):
        self.queue.append(message["from"])
        if len(self.queue) == 1:
            self.grant()

    def grant(self):
        self.grants += 1
        self.send(self.queue[0], "grant", turn=self.grants)

    def on_grant(self, message):
        self.turn = message["turn"]

    def may_enter(self):
        return self.turn is not None

    def release(self):
        self.send(self.first, "release")

    def on_release(self, message):
        self.queue.pop(0)
        if self.queue:
            self.grant()


class Token(Lock):
    """A token that lists who has entered and goes to the next client that asks. Tolerates reordering."""

    def on_init(self, event):
        self.asked = dict.fromkeys(event["all"], 0)
        self.token = [] if self.me == self.first else None

    @property
    def turn(self):
        return len(self.token)

    def request(self):
        self.asked[self.me] += 1
        if self.token is None:
            self.broadcast("request", count=self.asked[self.me])

    def on_request(self, message):
        self.asked[message["from"]] = max(self.asked[message["from"]], message["count"])
        if self.token is not None and not (self.waiting or self.holding):
            self.pass_token()

    def pass_token(self):
        for who in sorted(self.others, key=lambda other: (other < self.me, other)):
            if self.asked[who] > self.token.count(who):
                self.send(who, "token", entries=self.token)
                self.token = None
                return

    def on_token(self, message):
        self.token = message["entries"]

    def may_enter(self):
        return self.token is not None

    def release(self):
        self.token = [*self.token, self.me]
        self.pass_token()
