#!/usr/bin/env python3
"""Checks a ledger without any code of the product, from src/Blockchain.Core/FORMAT.md alone.

usage: blockchain export SOURCE | verify.py        JSON lines, one block each, and the end
       blockchain receipt TXID SOURCE | verify.py  one transfer or deposit
       ... | verify.py --bank-key HASH             either, and that bank must have signed it
       verify.py --vectors src/Blockchain.Core/FORMAT.md
       verify.py --hex FILE                        one block a line, in hexadecimal

Prints one line. Exit code 0: everything holds; 4: something does not, and the line says which block and why.
1: the ledger was written by a newer version. Needs nothing but Python 3.8.
"""
import base64
import hashlib
import json
import re
import sys
from collections import namedtuple
from datetime import date, datetime, timezone
from functools import lru_cache, reduce
from itertools import chain

# NIST P-256 (FIPS 186-5, SP 800-186).
P = 2**256 - 2**224 + 2**192 + 2**96 - 1
N = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
B = 0x5AC635D8AA3A93E7B3EBBD55769886BC651D06B0CC53B0F63BCE3C3E27D2604B
G = (0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296,
     0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5)

KEY_INFO = bytes.fromhex("3059301306072a8648ce3d020106082a8648ce3d030107034200")
MAX_AMOUNT = 10**15
OUTCOMES = [None, "INSUFFICIENT_FUNDS", "UNKNOWN_ACCOUNT", "SELF_TRANSFER", "INVALID_AMOUNT", "ALREADY_PAID",
            "PAYMENT_KEY_USED", "ACCOUNT_CLOSED", "BATCH_ABORTED", "NOT_REFUNDABLE", "REFUND_EXCEEDED",
            "ALLOWANCE_EXCEEDED", "NOT_GUARDIAN", "NOT_APPROVED", "INVALID_SETTING", "NOT_OWED", "PAYER_SUSPENDED"]
WITHDRAWAL, REFUND, ATOMIC, COLLECTION, CORRECTION, ALLOW, GUARDIANS, DISPLAY_NAME, APPROVE_KEY, APPROVE_CORRECTION = (
    bytes([tag]) for tag in range(129, 139))
CLAIM_PAYMENT, FORGIVE, MARK_PAID = (bytes([tag]) for tag in range(139, 142))
COMMON_MEMBERS = "index kind epoch clock client seq timestamp previousHash hash settled"
KIND_MEMBERS = {"OPEN": "account name amount publicKey", "VIEW": "members bankKey",
                "TRANSFER": "txid from to amount status reason memo paymentKey", "KEY": "account publicKey signature",
                "DEPOSIT": "account amount txid memo paymentKey signature", "LIMIT": "account amount signature",
                "CLOSE": "account signature", "IMPORT": "account amount signature"}
LATER_MEMBERS = {"format": 1, "paymentKey": None, "transfers": None}
NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9._-]{0,30}[A-Za-z0-9_-])?")
CLAIMLESS_KEY = re.compile(r"(call:[0-9A-Fa-f]{32})?")


class Fault(Exception):
    """The ledger is not good; the text says why."""


class NewerFormat(Exception):
    """A later release wrote the block."""


def check_format(number):
    if number > 5:
        raise NewerFormat(f"the ledger was written by a newer version (format {number})")
    require(number > 0, "its format is unknown")
    return number


def require(holds, why):
    if not holds:
        raise Fault(why)


def add(a, b):
    """Adds two points of the curve; None is the point at infinity. To avoid divisions, (x, y, z) means (x/z, y/z)."""
    if a is None or b is None:
        return a or b
    x1, y1, x2, y2, z = a[0] * b[2] % P, a[1] * b[2] % P, b[0] * a[2] % P, b[1] * a[2] % P, a[2] * b[2] % P
    if x1 == x2 and (y1 + y2) % P == 0:
        return None
    if x1 == x2:
        rise, run = 3 * (x1 * x1 - z * z) % P, 2 * y1 * z % P
    else:
        rise, run = y2 - y1, x2 - x1
    square = run * run % P
    cube = square * run % P
    x = (rise * rise * z - (x1 + x2) * square) % P
    return x * run % P, (rise * (x1 * square - x) - y1 * cube) % P, z * cube % P


@lru_cache(maxsize=256)
def doublings(point):
    """A point (x, y) times each power of two."""
    found = [(*point, 1)]
    while len(found) < 256:
        found.append(add(found[-1], found[-1]))
    return found


def times(k, point):
    return reduce(add, (each for bit, each in enumerate(doublings(point)) if k >> bit & 1), None)


def affine(point):
    inverse = pow(point[2], -1, P)
    return point[0] * inverse % P, point[1] * inverse % P


def on_curve(key):
    x, y = int.from_bytes(key[1:33], "big"), int.from_bytes(key[33:], "big")
    return key[0] == 4 and x < P and y < P and (y * y - x * x * x + 3 * x - B) % P == 0


def verifies(key, signed, signature):
    """ECDSA with SHA-256 (FIPS 186-5, section 6.4.2)."""
    if not on_curve(key):
        return False
    r, s = int.from_bytes(signature[:32], "big"), int.from_bytes(signature[32:], "big")
    if not (0 < r < N and 0 < s < N):
        return False
    e = int.from_bytes(hashlib.sha256(signed).digest(), "big")
    w = pow(s, N - 2, N)
    public = int.from_bytes(key[1:33], "big"), int.from_bytes(key[33:], "big")
    point = add(times(e * w % N, G), times(r * w % N, public))
    return point is not None and affine(point)[0] % N == r


class Reader:
    """Reads the primitives of FORMAT.md."""

    def __init__(self, data):
        self.data, self.at = data, 0

    def raw(self, count):
        require(self.at + count <= len(self.data), "the bytes end too early")
        self.at += count
        return self.data[self.at - count:self.at]

    def number(self, width):
        value = int.from_bytes(self.raw(width), "big")
        require(width < 4 or value < 2 ** (8 * width - 1), "a number is too large")
        return value

    def text(self, characters):
        try:
            text = self.raw(self.number(2)).decode("utf-8")
        except UnicodeDecodeError:
            raise Fault("a text is not UTF-8") from None
        require(len(text) <= characters, "a text is too long")
        return text

    def terms(self, format_):
        """The bytes of a transfer's terms; empty if it has none."""
        start, tag = self.at, self.data[self.at:self.at + 1]
        if format_ >= 3 and WITHDRAWAL <= tag <= {3: ATOMIC, 4: APPROVE_CORRECTION, 5: MARK_PAID}[format_]:
            self.fields(self.raw(1))
        return self.data[start:self.at]

    def fields(self, tag):
        """The fields of the terms with this tag."""
        if tag in (REFUND, ATOMIC, CORRECTION):
            return self.raw(16), self.number({REFUND: 0, ATOMIC: 2, CORRECTION: 4}[tag])
        if tag in (ALLOW, FORGIVE, MARK_PAID):
            return self.number(4), self.number(8)
        if tag == GUARDIANS:
            threshold, count = self.number(1), self.number(1)
            require(count <= 16, "it names too many guardians")
            return threshold, [self.number(4) for _ in range(count)]
        if tag in (DISPLAY_NAME, CLAIM_PAYMENT):
            return (self.text(70 if tag == DISPLAY_NAME else 64),)
        if tag == APPROVE_KEY:
            account, key = self.number(4), self.raw(65)
            require(key[0] == 4, "it approves something that is not a key")
            return account, None, key
        return (self.number(4), self.raw(16), self.number(8)) if tag == APPROVE_CORRECTION else ()


class Row(namedtuple("Row", "id sender receiver amount memo key terms outcome")):
    """A transfer and its recorded outcome."""

    def original(self):
        return self.terms[1:] if self.terms[:1] == REFUND else None

    def tag(self):
        return self.terms[:1]

    def fields(self):
        return Reader(self.terms[1:]).fields(self.tag())

    def is_setting(self):
        return self.tag() >= ALLOW and self.tag() != CLAIM_PAYMENT

    def signer(self):
        if self.tag() == CORRECTION:
            return self.fields()[1]
        return self.receiver if self.tag() == COLLECTION else self.sender

    def content(self):
        terms = b"" if self.tag() in (WITHDRAWAL, ATOMIC) else self.terms
        return self.sender, self.receiver, self.amount, self.memo, terms


class Ledger:
    """The replay: feed it blocks in order."""

    def __init__(self):
        self.count, self.head, self.ledger = 0, hashlib.sha256(b"").digest(), None
        self.key, self.epoch, self.members, self.bank_key = (0, 0, 0), 0, [], None
        self.balances, self.keys, self.names, self.ids = {}, {}, set(), set()
        self.all_keys, self.paid = set(), {}
        self.request, self.transfers, self.signature, self.signed = [], 0, None, 0
        self.blocks, self.hashes, self.format = [], [], 0
        self.limits, self.closed, self.refundable, self.batch = {}, set(), {}, []
        self.time = self.issued = self.deposits = self.withdrawals = 0
        self.allowances, self.guardians, self.remains, self.importable = {}, {}, {}, {}
        self.approvals = {}  # by account, then by (guardian, deposit or None for a key): the approved value
        self.claims, self.claim_payments = {}, {}  # by (signer, key): (payer, amount, memo); the latest payment's id

    def add(self, block):
        reader = Reader(block)
        format_ = check_format(reader.number(1))
        kind, epoch = reader.number(1), reader.number(4)
        key = (reader.number(8), reader.number(4), reader.number(2))
        require(kind == 2 if self.count == 0 else key > self.key, "its key does not rise")
        if self.format == 1 and self.request and key[:2] != self.key[:2]:
            self.check_request()
        require(format_ == self.format or (format_ > self.format and key[1] == 0), "its format is not allowed here")
        self.format = format_
        require(not self.request or key[:2] == self.key[:2], "the request before it is not finished")
        require(1 <= kind <= (3, 4, 7, 9, 9)[format_ - 1], "its kind is unknown")
        if kind != 3 or format_ >= 3:
            time = reader.number(8)
            require(format_ < 3 or (time == self.time if self.request else time >= self.time), "its time is wrong")
            self.time = max(self.time, time)
        rules = {1: self.open, 2: self.view, 3: self.pay, 4: self.change_key, 9: self.import_account}
        rules.get(kind, self.order)(reader, epoch, key)
        require(reader.at == len(block), "bytes follow it")
        self.head = hashlib.sha256(self.head + block).digest()
        self.blocks.append(block)
        self.hashes.append(self.head)
        self.ledger = self.ledger or self.head
        self.key, self.count = key, self.count + 1
        if self.request and len(self.request) == self.transfers:
            self.check_request()

    def open(self, reader, epoch, key):
        account, name, deposit, public = reader.number(4), reader.text(32), reader.number(8), reader.raw(65)
        require(key[1] == 0 and epoch == self.epoch, "its maker or epoch is wrong")
        require(account == len(self.balances) + 1, "its account number is not the next one")
        require(NAME.fullmatch(name) and name.lower() not in self.names, "its name is taken or not allowed")
        require(public[0] == 4 and public not in self.all_keys, "its key is taken or no key")
        self.issued, self.deposits = self.issued + deposit, self.deposits + deposit
        require(deposit <= MAX_AMOUNT and self.issued < 2**63, "its deposit is too large")
        self.balances[account], self.keys[account] = deposit, public
        self.names.add(name.lower())
        self.importable[account], self.approvals[account] = key[:2], {}
        self.all_keys.add(public)

    def change_key(self, reader, epoch, key):
        account, public, signature = reader.number(4), reader.raw(65), reader.raw(64)
        require(key[1] == 0 and epoch == self.epoch, "its maker or epoch is wrong")
        require(account in self.keys, "there is no such account")
        require(public[0] == 4 and public not in self.all_keys, "its key is taken or no key")
        signed = b"blockchain/key/1" + self.ledger + account.to_bytes(4, "big") + public
        if self.format >= 4 and not any(signature):
            require(self.is_approved(account, None, public), "too few guardians approved its key")
        else:
            require(verifies(self.keys[account], signed, signature), "it was not signed with the key before")
        self.keys[account], self.approvals[account] = public, {}
        for ward, approvals in self.approvals.items():
            self.approvals[ward] = {key: value for key, value in approvals.items() if key[0] != account}
        self.all_keys.add(public)
        self.importable.pop(account, None)

    def import_account(self, reader, epoch, key):
        start, account, debt, limit = reader.at, reader.number(4), reader.number(8), reader.number(8)
        _, guardians, allowance = (reader.fields(tag) for tag in (DISPLAY_NAME, GUARDIANS, ALLOW))
        signed = b"blockchain/import/1" + self.ledger + reader.data[start:reader.at]
        require(key[1] == 0 and epoch == self.epoch, "its maker or epoch is wrong")
        require(self.importable.pop(account, None) == key[:2] and account not in self.closed, "its account is not new")
        self.issued += debt + limit
        require(max(debt, limit) <= MAX_AMOUNT and (debt + limit == 0 or self.issued <= 2**62), "it is too large")
        require(verifies(self.keys[account], signed, reader.raw(64)), "the account did not sign it")
        for tag, fields in [(GUARDIANS, guardians)] + [(ALLOW, allowance)] * any(allowance):
            require(self.decide_setting(account, tag, fields) == 0, "one of its settings is invalid")
            self.apply_setting(account, tag, fields)
        self.balances[account] -= debt
        self.withdrawals += debt
        self.limits[account] = limit

    def view(self, reader, epoch, key):
        bank_key, count = reader.raw(65), reader.number(2)
        members = [reader.number(4) for _ in range(count)]
        require(key[1] == 0 and epoch == self.epoch + 1, "its maker or epoch is wrong")
        require(bank_key[0] == 4 and self.bank_key in (None, bank_key), "its bank key is another one")
        require(count <= 256 and members == sorted(set(members)), "its members do not rise")
        require(all(member in self.balances for member in members), "a member has no account")
        self.epoch, self.members, self.bank_key = epoch, members, bank_key

    def order(self, reader, epoch, key):
        kind, account, issued = reader.data[1], reader.number(4), 0
        require(key[1] == 0 and epoch == self.epoch, "its maker or epoch is wrong")
        require(account in self.balances and account not in self.closed, "its account is not open")
        if kind in (5, 8):
            issued, id_, _, name = reader.number(8), reader.raw(16), reader.text(70), reader.text(64)
            require(0 < issued <= MAX_AMOUNT, "its amount is out of range")
            require(id_ not in self.ids and not (name and (0, name) in self.paid), "its id or key was used before")
            self.ids.add(id_)
            self.paid[0, name] = id_
            self.balances[account] += issued
            self.deposits += issued
            self.remains[account, id_] = issued
            if kind == 8:
                day = reader.number(4)
                date(day // 10_000, day // 100 % 100, day % 100)  # raises ValueError unless it is valid
        elif kind == 6:
            limit = reader.number(8)
            require(limit <= MAX_AMOUNT, "its amount is out of range")
            issued, self.limits[account] = max(0, limit - self.limits.get(account, 0)), limit
        else:
            require(self.balances[account] == 0, "it closes an account whose balance is not zero")
            self.closed.add(account)
        self.issued += issued
        require(issued == 0 or self.issued <= 2**62, "its amount is more than the ledger can hold")
        reader.raw(64)
        require(is_signed_order(self.bank_key, self.ledger, reader.data), "the bank did not sign it")

    def pay(self, reader, epoch, key):
        outcome, start = reader.number(1), reader.at
        id_, sender, receiver, amount = reader.raw(16), reader.number(4), reader.number(4), reader.number(8)
        reader.number(8)
        memo, terms = reader.text(70), reader.terms(self.format)
        name = reader.text(64) if self.format > 1 else ""
        transfer = reader.data[start:reader.at]
        require(epoch == self.epoch and key[1] in self.members, "its maker is no member of its view")
        row = Row(id_, sender, receiver, amount, memo, name, terms, outcome)
        require(row.signer() == key[1], "it pays from another's account")
        require(key[2] == len(self.request), "its place in the request is wrong")
        require(id_ not in self.ids, "its id stands in an earlier block")
        if key[2] == 0:
            # A format 1 request states no length: it ends at the next token, or at the limit.
            self.transfers, self.signature = reader.number(2) if self.format > 1 else 8190, reader.raw(64)
            require(0 < self.transfers <= 8190, "its request has too many transfers, or none")
        self.request.append(transfer)
        self.ids.add(id_)
        if self.batch or terms[:1] == ATOMIC:
            self.add_to_batch(row)
        else:
            is_suspended = self.format >= 5 and row.tag() == COLLECTION and outcome == 16
            require(self.decide(row) == (0 if is_suspended else outcome), "its outcome is not what the replay gives")
            self.apply(row)

    def add_to_batch(self, row):
        self.batch.append(row)
        require(row.terms == ATOMIC + self.batch[0].id + self.transfers.to_bytes(2, "big") and self.transfers <= 1000
                and len(self.batch) == len(self.request), "its atomic batch is not one whole request")
        if len(self.batch) == self.transfers:
            trial, spent, keys = [], 0, set()
            for each in self.batch:
                trial.append(6 if each.key and each.key in keys else self.decide(each, spent))
                if trial[-1] == 0:
                    spent += each.amount
                    keys.add(each.key)
            expected = [outcome or 8 for outcome in trial] if any(trial) else trial
            require([each.outcome for each in self.batch] == expected, "the outcomes of its atomic batch are wrong")
            while self.batch:
                self.apply(self.batch.pop(0))

    def decide(self, row, spent=0):
        if row.key and (row.signer(), row.key) in self.paid:
            return 5 if self.paid[row.signer(), row.key] == row.content() else 6
        refusal = self.decide_claim(row) if self.format >= 5 else 0
        if refusal:
            return refusal
        if row.is_setting():
            if row.amount or row.receiver or row.sender in self.closed:
                return 4 if row.amount else 2 if row.receiver else 7
            decide = self.decide_approval if row.tag() in (APPROVE_KEY, APPROVE_CORRECTION) else self.decide_setting
            return decide(row.sender, row.tag(), row.fields())
        if not 0 < row.amount <= MAX_AMOUNT:
            return 4
        if row.sender == row.receiver:
            return 3
        payees = [0] if row.tag() in (WITHDRAWAL, CORRECTION) else self.balances
        if row.sender not in self.balances or row.receiver not in payees:
            return 2
        if self.closed & {row.sender, row.receiver, row.signer()}:
            return 7
        funds = self.balances[row.sender] + self.limits.get(row.sender, 0) - spent
        return self.decide_terms(row) or (1 if funds < row.amount else 0)

    def decide_claim(self, row):
        """Rules 24 and 25; 0 if they leave the outcome to the later rules."""
        name, ends_claim = (row.signer(), row.key), row.tag() in (FORGIVE, MARK_PAID)
        if name in self.claims:
            stated = row.fields() if ends_claim else (row.sender, row.amount)
            if not (ends_claim or row.tag() == COLLECTION) or (*stated, row.memo) != self.claims[name]:
                return 6
            return 0 if self.is_open_claim(name, *stated) else 15
        if row.tag() == CLAIM_PAYMENT:
            return 0 if self.is_open_claim((row.receiver, row.fields()[0]), row.sender, row.amount) else 15
        return 15 if ends_claim else 0

    def is_open_claim(self, name, payer, amount):
        is_paid = self.refundable.get((self.claim_payments.get(name), payer, name[0]), 0) > 0
        return self.claims.get(name, ())[:2] == (payer, amount) and not is_paid

    def decide_terms(self, row):
        if row.tag() == COLLECTION:
            return 11 if row.amount > self.allowances.get((row.sender, row.receiver), 0) else 0
        if row.tag() not in (REFUND, CORRECTION):
            return 0
        id_ = row.fields()[0]
        left = (self.refundable.get((id_, row.receiver, row.sender)) if row.tag() == REFUND
                else self.remains.get((row.sender, id_)))
        if left is None or left < row.amount:
            return 9 if left is None else 10
        if row.signer() == row.sender:
            return 0
        if not self.is_guardian(row.signer(), row.sender):
            return 12
        return 0 if self.is_approved(row.sender, id_, left - row.amount) else 13

    def decide_setting(self, owner, tag, fields):
        named = []
        if tag == ALLOW:
            named = [fields[0]]
            if fields[1] > MAX_AMOUNT:
                return 14
        elif tag in (FORGIVE, MARK_PAID):
            named = [fields[0]]
        elif tag == GUARDIANS:
            threshold, named = fields
            if named != sorted(set(named)) or not min(1, len(named)) <= threshold <= len(named):
                return 14
        return 3 if owner in named else 0 if all(each in self.balances for each in named) else 2

    def decide_approval(self, guardian, tag, fields):
        account, deposit, value = fields
        if account not in self.balances or account in self.closed:
            return 7 if account in self.closed else 2
        if not self.is_guardian(guardian, account):
            return 12
        if tag == APPROVE_KEY:
            return 14 if value in self.all_keys else 0
        return 9 if (account, deposit) not in self.remains else 0 if value < self.remains[account, deposit] else 10

    def is_guardian(self, guardian, account):
        return guardian in self.guardians.get(account, (0, []))[1]

    def is_approved(self, account, deposit, value):
        threshold, guardians = self.guardians.get(account, (0, []))
        return 0 < threshold <= sum(self.approvals[account].get((each, deposit)) == value for each in guardians)

    def apply_setting(self, owner, tag, fields):
        if tag == ALLOW:
            self.allowances[owner, fields[0]] = fields[1]
        elif tag == GUARDIANS:
            self.guardians[owner], self.approvals[owner] = fields, {}
        elif tag in (APPROVE_KEY, APPROVE_CORRECTION):
            account, deposit, value = fields
            self.approvals[account][owner, deposit] = value

    def apply(self, row):
        if row.tag() == COLLECTION and row.outcome in (1, 7, 11, 16) and not CLAIMLESS_KEY.fullmatch(row.key):
            self.claims[row.signer(), row.key] = row.sender, row.amount, row.memo
        if row.outcome != 0:
            return
        self.claims.pop((row.signer(), row.key), None)
        self.paid[row.signer(), row.key] = row.content()
        if row.is_setting():
            self.apply_setting(row.sender, row.tag(), row.fields())
            return
        self.balances[row.sender] -= row.amount
        if row.tag() == COLLECTION:
            self.allowances[row.sender, row.receiver] -= row.amount
        if row.tag() == CLAIM_PAYMENT:
            self.claim_payments[row.receiver, row.fields()[0]] = row.id
        if row.tag() == CORRECTION:
            deposit = row.fields()[0]
            self.remains[row.sender, deposit] -= row.amount
            self.approvals[row.sender] = {
                key: value for key, value in self.approvals[row.sender].items() if key[1] != deposit}
        if row.receiver == 0:
            self.withdrawals += row.amount
            return
        self.balances[row.receiver] += row.amount
        if row.original():
            self.refundable[row.original(), row.receiver, row.sender] -= row.amount
        else:
            self.refundable[row.id, row.sender, row.receiver] = row.amount

    def check_request(self):
        """Checks the signature of the request whose last transfer was read."""
        clock, client, _ = self.key
        domain = b"blockchain/request/1" if self.format == 1 else b"blockchain/request/2"
        signed = b"".join([
            domain, self.ledger, self.epoch.to_bytes(4, "big"), clock.to_bytes(8, "big"),
            client.to_bytes(4, "big"), len(self.request).to_bytes(2, "big"),
            *(transfer if self.format == 1 else hashlib.sha256(transfer).digest() for transfer in self.request)])
        require(verifies(self.keys[client], signed, self.signature),
                f"the request that ends here was not signed by client {client}")
        self.request, self.signed = [], self.signed + 1

    def finish(self):
        if self.format == 1 and self.request:
            self.check_request()
        require(not self.request, f"{self.transfers - len(self.request)} transfers of its request are missing")
        require(sum(self.balances.values()) == self.deposits - self.withdrawals, "the balances do not add up")

    def check_checkpoint(self, data):
        reader = Reader(data)
        index, hash_ = reader.number(8), reader.raw(32)
        require(index < self.count, "the checkpoint is about a block that is not here")
        require(hash_ == self.hashes[index], "the checkpoint names another hash")
        require(signed_by_bank(self.bank_key, self.ledger, data), "the checkpoint was not signed by the bank")


def signed_by_bank(bank_key, ledger, checkpoint):
    return verifies(bank_key, b"blockchain/checkpoint/1" + ledger + checkpoint[:40], checkpoint[40:])


def is_signed_order(bank_key, ledger, block):
    return verifies(bank_key, b"blockchain/order/1" + ledger + block[:-64], block[-64:])


def unique_members(pairs):
    require(len(dict(pairs)) == len(pairs), "a member is duplicated")
    return dict(pairs)


def read_objects(data):
    """Yields the objects of an export or a receipt, whatever its encoding and layout."""
    text = data.decode(json.detect_encoding(data)).strip(" \t\r\n")
    decoder, space, at = json.JSONDecoder(object_pairs_hook=unique_members), re.compile(r"[ \t\r\n]*"), 0
    if text.startswith("["):
        yield from decoder.decode(text)
        return
    while at < len(text):
        value, at = decoder.raw_decode(text, at)
        at = space.match(text, at).end()
        yield value


def require_members(value, names):
    require(set(value) == set(names.split()), "a member was added or is missing")


def check_block_members(block):
    """Rejects values that the hash of the block does not cover."""
    own = f"{COMMON_MEMBERS} {KIND_MEMBERS[block['kind']]}".split()
    if block["kind"] == "TRANSFER" and block["seq"] == 0:
        own += ["transfers", "signature"]
    require_members(block, " ".join([COMMON_MEMBERS, "transfers", *KIND_MEMBERS.values()]))
    require(all(name in own or value is None for name, value in block.items()), "it has a value of another kind")
    require(block["settled"] is True and block["status"] in (None, "SUCCESS", "ABORT"), "its status was changed")


def checkpoint_bytes(checkpoint):
    """The canonical bytes of a checkpoint that is given as JSON."""
    require_members(checkpoint, "index hash signature")
    return checkpoint["index"].to_bytes(8, "big") + bytes.fromhex(checkpoint["hash"] + checkpoint["signature"])


def minor(text):
    require(re.fullmatch(r"(0|[1-9][0-9]*)\.[0-9]{2}", text), "its amount is malformed")
    whole, cents = text.split(".")
    return int(whole) * 100 + int(cents)


def milliseconds(text):
    if text.isdigit():
        return int(text)
    span = datetime.fromisoformat(text.replace("Z", "+00:00")) - datetime(1970, 1, 1, tzinfo=timezone.utc)
    return span.days * 86_400_000 + span.seconds * 1000 + span.microseconds // 1000


def pop_terms(block):
    """Removes a transfer's terms from its JSON, and returns their bytes."""
    if "withdrawal" in block:
        require(block.pop("withdrawal") is True, "'withdrawal' is not true")
        return WITHDRAWAL
    if "refundOf" in block:
        return REFUND + bytes.fromhex(block.pop("refundOf"))
    if "batch" in block:
        return ATOMIC + bytes.fromhex(block.pop("batch")) + block.pop("batchSize").to_bytes(2, "big")
    if "collection" in block:
        require(block.pop("collection") is True, "'collection' is not true")
        return COLLECTION
    if "correctionOf" in block:
        return CORRECTION + bytes.fromhex(block.pop("correctionOf")) + block["client"].to_bytes(4, "big")
    if "paysClaim" in block:
        claim = block.pop("paysClaim").encode()
        return CLAIM_PAYMENT + len(claim).to_bytes(2, "big") + claim
    return encode_setting(block.pop("setting")) if "setting" in block else b""


def encode_setting(setting):
    tag, members = {"ALLOW": (ALLOW, "account amount"), "GUARDIANS": (GUARDIANS, "threshold guardians"),
                    "DISPLAY_NAME": (DISPLAY_NAME, "text"), "APPROVE_KEY": (APPROVE_KEY, "account publicKey"),
                    "FORGIVE": (FORGIVE, "account amount"), "MARK_PAID": (MARK_PAID, "account amount"),
                    "APPROVE_CORRECTION": (APPROVE_CORRECTION, "account deposit amount")}[setting["type"]]
    require_members(setting, "type " + members)
    encoders = {
        "account": lambda number: number.to_bytes(4, "big"), "amount": lambda text: minor(text).to_bytes(8, "big"),
        "threshold": lambda number: bytes([number]), "publicKey": bytes.fromhex, "deposit": bytes.fromhex,
        "guardians": lambda numbers: bytes([len(numbers)]) + b"".join(each.to_bytes(4, "big") for each in numbers),
        "text": lambda text: len(text.encode()).to_bytes(2, "big") + text.encode()}
    return tag + b"".join(encoders[name](setting[name]) for name in members.split())


def pop_import_terms(block):
    """Removes the limit and the settings from the JSON of an IMPORT, and returns their bytes."""
    settings = [encode_setting(setting) for setting in block.pop("settings")]
    no_allowance = ALLOW + bytes(12)
    require(no_allowance not in settings, "it lists an allowance for nobody")
    settings += [no_allowance] * (len(settings) == 2)
    require([each[:1] for each in settings] == [DISPLAY_NAME, GUARDIANS, ALLOW], "its settings are malformed")
    return minor(block.pop("creditLimit")).to_bytes(8, "big") + b"".join(each[1:] for each in settings)


def encode_order(block, kind, terms):
    body = block["account"].to_bytes(4, "big") + (minor(block["amount"]).to_bytes(8, "big") if kind != 7 else b"")
    if kind in (5, 8):
        texts = block["memo"].encode(), (block["paymentKey"] or "").encode()
        body += bytes.fromhex(block["txid"]) + b"".join(len(text).to_bytes(2, "big") + text for text in texts)
    return body + terms + bytes.fromhex(block["signature"])


def encode(block):
    """The canonical bytes of a block that is given as JSON."""
    block = dict(block)
    require(block.get("format") != 2, "format 2 is never stated")
    format_ = check_format(block.pop("format", 2))
    booked, terms = b"", b""
    if format_ >= 3 and block["kind"] == "TRANSFER":
        booked, terms = milliseconds(block.pop("booked")).to_bytes(8, "big"), pop_terms(block)
    elif block["kind"] == "IMPORT":
        terms = pop_import_terms(block)
    elif block["kind"] == "DEPOSIT" and "valueDate" in block:
        require(re.fullmatch(r"[0-9]{4}-[0-9]{2}-[0-9]{2}", block["valueDate"]), "its value date is malformed")
        terms = int(block.pop("valueDate").replace("-", "")).to_bytes(4, "big")
    check_block_members(block)
    require(format_ > 1 or (block["paymentKey"], block["transfers"]) == (None, None), "it has values of format 2")
    time = milliseconds(block["timestamp"]).to_bytes(8, "big")
    kind = 9 if block["kind"] == "IMPORT" else list(KIND_MEMBERS).index(block["kind"]) + 1
    kind = 8 if kind == 5 and terms else kind
    head = bytes([format_, kind]) + block["epoch"].to_bytes(4, "big") + block["clock"].to_bytes(8, "big")
    head += block["client"].to_bytes(4, "big") + block["seq"].to_bytes(2, "big") + booked
    if kind > 4:
        return head + time + encode_order(block, kind, terms)
    if kind == 1:
        name = block["name"].encode()
        return head + time + block["account"].to_bytes(4, "big") + len(name).to_bytes(2, "big") + name + minor(
            block["amount"]).to_bytes(8, "big") + bytes.fromhex(block["publicKey"])
    if kind == 2:
        members = block["members"]
        return head + time + bytes.fromhex(block["bankKey"]) + len(members).to_bytes(2, "big") + b"".join(
            member.to_bytes(4, "big") for member in members)
    if kind == 4:
        return head + time + block["account"].to_bytes(4, "big") + bytes.fromhex(
            block["publicKey"] + block["signature"])
    outcome, memo = OUTCOMES.index(block["reason"]), block["memo"].encode()
    name = (block.get("paymentKey") or "").encode()
    tail = b"" if block["seq"] else bytes.fromhex(block["signature"])
    if format_ > 1:
        count = b"" if block["seq"] else block["transfers"].to_bytes(2, "big")
        tail = len(name).to_bytes(2, "big") + name + count + tail
    require((outcome == 0) == (block["status"] == "SUCCESS"), "its status and reason contradict each other")
    return head + bytes([outcome]) + bytes.fromhex(block["txid"]) + block["from"].to_bytes(4, "big") + block[
        "to"].to_bytes(4, "big") + minor(block["amount"]).to_bytes(8, "big") + time + len(memo).to_bytes(
            2, "big") + memo + terms + tail


def from_json(blocks, end):
    """The blocks of an export; what stands in its last line is put into `end`."""
    for place, block in enumerate(blocks):
        require(not end, "something follows the end")
        if block["kind"] == "END":
            require_members(block, "kind blocks head checkpoint")
            end.update(block)
        else:
            require(block["index"] == place, "another block should stand here")
            yield encode(block), bytes.fromhex(block["previousHash"]), bytes.fromhex(block["hash"])


def from_old_export(blocks):
    """Gives the blocks of a 0.1.0 export, which has no END line, the members that they have today."""
    for block in blocks:
        require(block["kind"] != "END" and not LATER_MEMBERS.keys() & block.keys(), "0.1.0 did not write it")
        yield {**block, **LATER_MEMBERS}


def check_bank_key(key, expected):
    actual = base64.urlsafe_b64encode(hashlib.sha256(KEY_INFO + (key or b"")).digest()).decode().rstrip("=")
    require(expected in (None, actual), "it belongs to another bank")


def whole_part(ledger, count):
    """The replay of the whole requests and view changes among the first blocks."""
    if count < ledger.count and ledger.blocks[count][1] == 3:
        count -= int.from_bytes(ledger.blocks[count][18:20], "big")
    while count and ledger.blocks[count - 1][1] not in (2, 3):
        count -= 1
    return ledger if count == ledger.count else verify((block, None, None) for block in ledger.blocks[:count])


def authenticate(ledger, checkpoint, bank_key):
    """The part of a valid export that counts, and a remark on the rest ("Authenticated blocks")."""
    check_bank_key(ledger.bank_key, bank_key)
    if checkpoint is None:
        require(bank_key is None, "it has no checkpoint of the bank")
        whole = whole_part(ledger, ledger.count)
        return whole, "; unsigned" + "; an incomplete view change is not counted" * (whole is not ledger)
    ledger.check_checkpoint(checkpoint_bytes(checkpoint))
    signed = whole_part(ledger, checkpoint["index"] + 1)
    if signed is ledger:
        return ledger, ""
    return signed, f"; unconfirmed and not counted: blocks {signed.count} to {ledger.count - 1}"


def verify_export(blocks, bank_key):
    end = {}
    ledger = verify(from_json(blocks, end))
    require(end, f"line {ledger.count + 1}: the file breaks off")
    require((end["blocks"], end["head"]) == (ledger.count, ledger.head.hex()), "the end is that of another file")
    return authenticate(ledger, end["checkpoint"], bank_key)


def verify_receipt(receipt):
    """Checks what shows one payment without its ledger."""
    is_format1 = check_format(receipt["block"].get("format", 2)) == 1
    members = "kind ledger bankKey payerKey block request signature following checkpoint"
    require_members(receipt, f"{members} transfers" if is_format1 else members)
    block, checkpoint = receipt["block"], receipt["checkpoint"]
    ledger, data = bytes.fromhex(receipt["ledger"]), encode(block)
    head = hashlib.sha256(bytes.fromhex(block["previousHash"]) + data).digest()
    require(head.hex() == block["hash"], "its hash is not the hash of its content")
    require(block["index"] > 0, "its index is out of range")
    for following in receipt["following"]:
        head = hashlib.sha256(head + bytes.fromhex(following)).digest()
    require((checkpoint["index"], checkpoint["hash"]) == (block["index"] + len(receipt["following"]), head.hex()),
            "the bank signed for another block")
    require(signed_by_bank(bytes.fromhex(receipt["bankKey"]), ledger, checkpoint_bytes(checkpoint)),
            "the bank did not sign its place")
    if block["kind"] == "DEPOSIT":
        require((receipt["payerKey"], receipt["signature"], receipt["request"]) == (
            receipt["bankKey"], block["signature"], []), "it is not the receipt of a deposit")
        require(is_signed_order(bytes.fromhex(receipt["bankKey"]), ledger, data), "the bank did not sign it")
        return "account {account} receives a deposit of {amount}, block {index}".format(**block)
    if is_format1:
        domain, parts = b"blockchain/request/1", [bytes.fromhex(part) for part in receipt["transfers"]]
        own = data[21:] if block["seq"] else data[21:-64]
        require(not receipt["request"] and all(len(part) == 42 + int.from_bytes(part[40:42], "big") for part in parts),
                "its request is malformed")
    else:
        domain, parts = b"blockchain/request/2", [bytes.fromhex(part) for part in receipt["request"]]
        own = hashlib.sha256(data[29 if "booked" in block else 21:None if block["seq"] else -66]).digest()
    stated = receipt["signature"], None if is_format1 else len(parts)
    require(block["seq"] or stated == (block["signature"], block["transfers"]), "its block has another signature")
    signer = block["to" if "collection" in block else "client" if "correctionOf" in block else "from"]
    require(own == parts[block["seq"]] and signer == block["client"], "the payer signed another payment")
    signed = domain + ledger + data[2:18] + len(parts).to_bytes(2, "big") + b"".join(parts)
    require(verifies(bytes.fromhex(receipt["payerKey"]), signed, bytes.fromhex(receipt["signature"])),
            "the payer did not sign it")
    actions = {"withdrawal": "withdraws {amount}", "refundOf": "refunds account {to} {amount}",
               "collection": "collects {amount} from account {from}", "setting": "signs the setting {setting[type]}",
               "correctionOf": "corrects a deposit to account {from} by {amount}"}
    action = next((text for member, text in actions.items() if member in block), "pays account {to} {amount}")
    return ("account {client} " + action + ": {status}, block {index}").format(**block)


def from_hex(data):
    for line in filter(str.strip, data.decode(json.detect_encoding(data)).splitlines()):
        yield bytes.fromhex(line.strip()), None, None


def vectors(path):
    with open(path, encoding="utf-8") as document:
        text = document.read()
    for name, body in re.findall(r"^```vector (.+)\n((?:.*\n)*?)```$", text, re.MULTILINE):
        fields = re.findall(r"^(\S[^=]*) =(.*(?:\n  .*)*)", body, re.MULTILINE)
        yield name, {field: re.sub(r"\s", "", value) for field, value in fields}


def verify(blocks):
    ledger, index = Ledger(), 0
    try:
        for block, previous, hash_ in blocks:
            before = ledger.head
            ledger.add(block)
            require(previous in (None, before), "its previous hash is another one")
            require(hash_ in (None, ledger.head), "its hash is not the hash of its content")
            index = ledger.count
        index = ledger.count - 1
        ledger.finish()
    except (Fault, ValueError, KeyError, TypeError, OverflowError) as fault:
        raise Fault(f"block {index}: {fault}") from None
    return ledger


def verify_vectors(path):
    found = dict(vectors(path))
    ledger = verify(
        tuple(bytes.fromhex(fields[field]) for field in ("bytes", "previous hash", "hash"))
        for name, fields in found.items() if name.startswith("block "))
    ledger.check_checkpoint(bytes.fromhex(found["checkpoint"]["bytes"]))
    for name, fields in found.items():
        if "digest" in fields:
            signed = bytes.fromhex(fields["signed bytes"])
            key = bytes.fromhex(found["key " + fields["signed by"]]["public"])
            require(hashlib.sha256(signed).hexdigest() == fields["digest"], f"{name}: its digest is another one")
            require(verifies(key, signed, bytes.fromhex(fields["signature"])), f"{name}: its signature does not hold")
        if name.startswith("key "):
            public = affine(times(int(fields["private"], 16), G))
            text = f"04{public[0]:064x}{public[1]:064x}"
            require(text == fields["public"], f"{name}: its halves do not belong together")
    return ledger


def main(arguments):
    remark = ""
    try:
        if arguments[:1] == ["--vectors"] and len(arguments) == 2:
            ledger = verify_vectors(arguments[1])
        elif arguments[:1] == ["--hex"] and len(arguments) == 2:
            with open(arguments[1], "rb") as file:
                ledger = verify(from_hex(file.read()))
        elif not arguments or (arguments[0] == "--bank-key" and len(arguments) == 2):
            bank_key = arguments[1] if arguments else None
            lines = read_objects(sys.stdin.buffer.read())
            first = next(lines, {})
            if first.get("kind") == "RECEIPT":
                require(not list(lines), "unexpected text after the receipt")
                check_bank_key(bytes.fromhex(first["bankKey"]), bank_key)
                print(verify_receipt(first))
                return 0
            if "index" in first and not LATER_MEMBERS.keys() & first.keys():
                ledger = verify(from_json(from_old_export(chain([first], lines)), {}))
                ledger, remark = authenticate(ledger, None, bank_key)
                print("this is a 0.1.0 export: the bank has not signed the file", file=sys.stderr)
            else:
                ledger, remark = verify_export(chain([first], lines), bank_key)
        else:
            print(__doc__, file=sys.stderr)
            return 2
    except NewerFormat as newer:
        print(f"not verified: {newer}")
        return 1
    except (Fault, ValueError, KeyError, TypeError, IndexError, AttributeError, OverflowError) as fault:
        print(f"FAILED {fault}")
        return 4
    total = sum(ledger.balances.values())
    print(f"{ledger.count} blocks hold, {ledger.signed} requests signed, {len(ledger.balances)} accounts, "
          f"total {'-' * (total < 0)}{abs(total) // 100}.{abs(total) % 100:02d}, head {ledger.head.hex()}{remark}")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
