"""Nodes for the snapshot levels: correct designs, mistakes, and nodes that only pretend."""
from collections import Counter


class ChandyLamport:
    """Records each channel from the moment that it records until the channel's marker."""

    def __init__(self, init):
        self.me, self.everyone, self.ins, self.outs = init["me"], init["all"], init["in"], init["out"]
        self.balance = self.opening = init["balance"]
        self.states, self.response = {}, {}

    def step(self, event):
        self.response = {}
        if handler := getattr(self, "on_" + event.get("kind", event["type"]), None):
            handler(event)
        return self.response

    def broadcast(self, kind, **fields):
        self.response.setdefault("send", []).extend({"to": to, "kind": kind, **fields} for to in self.outs)

    def on_paid(self, event):
        self.balance -= event["amount"]

    def on_money(self, event):
        self.balance += event["amount"]
        for state in self.states.values():
            if self.is_recording(state, event["from"]):
                state["channels"].setdefault(event["from"], []).append(event["amount"])

    def is_recording(self, state, sender):
        return sender in state["open"]

    def on_snapshot(self, event):
        self.record(event["id"])

    def record(self, number):
        self.save(number)
        self.broadcast("marker", id=number)

    def save(self, number):
        self.states[number] = {"balance": self.balance, "channels": {}, "open": set(self.ins)}
        self.response["record"] = number

    def on_marker(self, message):
        number = message["id"]
        if number not in self.states:
            self.record(number)
        self.states[number]["open"].discard(message["from"])
        if not self.states[number]["open"]:
            self.report(number)

    def report(self, number):
        self.response["report"] = {"id": number, "balance": self.saved(number), "channels": self.channels(number)}

    def saved(self, number):
        return self.states[number]["balance"]

    def channels(self, number):
        return self.states[number]["channels"]


class Counting(ChandyLamport):
    """Logs all money, and cuts each channel out of the log by the count in its marker. Its numbers are floats."""

    def on_init(self, event):
        self.log, self.sent = {sender: [] for sender in self.ins}, Counter()

    def on_paid(self, event):
        super().on_paid(event)
        self.sent[event["to"]] += 1

    def on_money(self, event):
        self.balance += float(event["amount"])
        self.log[event["from"]].append(float(event["amount"]))

    def record(self, number):
        self.save(number)
        self.states[number]["seen"] = {sender: len(log) for sender, log in self.log.items()}
        self.response["send"] = [{"to": to, "kind": "count", "round": number, "n": self.sent[to]} for to in self.outs]

    def on_count(self, message):
        number, sender = message["round"], message["from"]
        if number not in self.states:
            self.record(number)
        state = self.states[number]
        state["channels"][sender] = self.log[sender][state["seen"][sender]:message["n"]]
        self.on_marker({"id": number, "from": sender})


class Elected(ChandyLamport):
    """Floods a call to the last client, which starts every snapshot. So the client that was asked records late."""

    def on_init(self, event):
        self.called = set()

    def on_snapshot(self, event):
        if event["id"] in self.called:
            return
        self.called.add(event["id"])
        if self.me == max(self.everyone):
            self.record(event["id"])
        else:
            self.broadcast("call", id=event["id"])

    on_call = on_snapshot


# Mistakes

class NoChannels(ChandyLamport):
    """Never records a channel."""
    def is_recording(self, state, sender):
        return False


class RecordsPastMarker(ChandyLamport):
    """Records every channel until the last marker."""
    def is_recording(self, state, sender):
        return bool(state["open"])


class OneState(ChandyLamport):
    """Keeps one balance and one set of channels for all snapshots."""
    def save(self, number):
        super().save(number)
        for state in self.states.values():
            state.update(balance=self.balance, channels={})


class NoCredit(ChandyLamport):
    """Puts money in the channel instead of its balance while it records."""
    def on_money(self, event):
        super().on_money(event)
        if any(self.is_recording(state, event["from"]) for state in self.states.values()):
            self.balance -= event["amount"]


class SendsBackward(ChandyLamport):
    """Sends markers on its incoming links."""
    def on_init(self, event):
        self.outs = self.ins


class AwaitsOutgoing(ChandyLamport):
    """Waits for markers on its outgoing links."""
    def on_init(self, event):
        self.ins = self.outs


class DistinctAmounts(ChandyLamport):
    """Lists each amount of a channel once."""
    def channels(self, number):
        return {sender: list(dict.fromkeys(amounts)) for sender, amounts in super().channels(number).items()}


class SortedAmounts(ChandyLamport):
    """Sorts each channel."""
    def channels(self, number):
        return {sender: sorted(amounts) for sender, amounts in super().channels(number).items()}


class ShortChannels(ChandyLamport):
    """Has room for ten amounts in a channel."""
    def channels(self, number):
        return {sender: amounts[:10] for sender, amounts in super().channels(number).items()}


class SkipsSender(ChandyLamport):
    """Floods markers, and so sends none back to the client that it heard from."""
    def on_marker(self, message):
        super().on_marker(message)
        self.response["send"] = [sent for sent in self.response.get("send", []) if sent["to"] != message["from"]]


class LateBalance(ChandyLamport):
    """Reports its current balance."""
    def saved(self, number):
        return self.balance


class RecordsLast(ChandyLamport):
    """Passes the first marker on, but records only at the last."""
    def record(self, number):
        super().record(number)
        del self.response["record"]

    def report(self, number):
        self.save(number)
        super().report(number)


class MarksLate(ChandyLamport):
    """Records when it is asked, but sends each marker only once its recipient has said that it is ready."""
    def on_snapshot(self, event):
        self.save(event["id"])
        self.broadcast("prepare", id=event["id"])

    def on_prepare(self, message):
        self.response["send"] = [{"to": message["from"], "kind": "ready", "id": message["id"]}]

    def on_ready(self, message):
        self.response["send"] = [{"to": message["from"], "kind": "marker", "id": message["id"]}]


class Echoes(ChandyLamport):
    """Answers every marker with markers."""
    def on_marker(self, message):
        if message["id"] not in self.states:
            self.save(message["id"])
        self.broadcast("marker", id=message["id"])


class Forgets(ChandyLamport):
    """Takes every marker for the first."""
    def on_marker(self, message):
        self.states.pop(message["id"], None)
        super().on_marker(message)


class ReportsEarly(ChandyLamport):
    """Reports at every marker."""
    def on_marker(self, message):
        super().on_marker(message)
        self.report(message["id"])


class FirstBalance(ChandyLamport):
    """Reports the balance of the lowest id, so only snapshot 2 can be wrong."""
    def saved(self, number):
        return super().saved(min(self.states))


class LastBalance(ChandyLamport):
    """Reports the balance of the highest id, so only snapshot 1 can be wrong."""
    def saved(self, number):
        return super().saved(max(self.states))


class OmitsRecord(ChandyLamport):
    """Saves its balance, but does not say so."""
    def save(self, number):
        super().save(number)
        del self.response["record"]


class KeepsChannels(ChandyLamport):
    """Keeps its channels in a class variable, which init does not reset."""
    kept = {}

    def save(self, number):
        super().save(number)
        self.states[number]["channels"] = self.kept


# Pretenders. All but the first make the total come out right.

class Silent(ChandyLamport):
    """Does nothing, like a starter template."""
    def on_snapshot(self, event):
        pass


class OpeningBalances(NoChannels):
    """Reports its opening balance and empty channels."""
    def saved(self, number):
        return self.opening


class RecordsOnInit(Silent):
    """Records and reports before anything has happened, where the cut is trivial."""
    def on_init(self, event):
        self.save(1)
        self.report(1)


class FoldsChannels(ChandyLamport):
    """Adds the money in flight to its balance."""
    def saved(self, number):
        return super().saved(number) + sum(map(sum, super().channels(number).values()))

    def channels(self, number):
        return {}


class SumsChannels(ChandyLamport):
    """Reports each channel as one amount."""
    def channels(self, number):
        return {sender: [sum(amounts)] for sender, amounts in super().channels(number).items()}
