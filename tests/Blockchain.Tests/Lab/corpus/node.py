"""Usage: python3 -B node.py LOCK TRANSPORT [FAULT]
       python3 -B node.py SNAPSHOT

Each argument names a class in locks.py, transports.py, faults.py or snapshots.py: go-back-n is GoBackN.
A fault may take a number, as in gives-up=5. verdicts.txt lists what the lab must say about each node.
"""
import json
import sys

import faults
import locks
import snapshots
import transports


def find(module, name):
    return getattr(module, name.title().replace("-", ""))


def compose(lock_name, transport_name, fault_name=None):
    """Returns the lock and transport classes, with the fault mixed into the one that it concerns."""
    lock, transport = find(locks, lock_name), find(transports, transport_name)
    if fault_name is None:
        return lock, transport
    name, _, limit = fault_name.partition("=")
    fault, settings = find(faults, name), {"limit": int(limit)} if limit else {}
    if issubclass(fault, locks.Lock):
        return type(name, (fault, lock), settings), transport
    return lock, type(name, (fault, transport), settings)


def factory(names):
    """Returns a function that makes a node from an init event."""
    if len(names) == 1:
        return find(snapshots, names[0])
    lock, transport = compose(*names)
    return lambda init: transport(lock(init["me"], init["all"]))


def main():
    if len(sys.argv) not in (2, 3, 4):
        sys.exit(__doc__)
    create = factory(sys.argv[1:])
    for line in sys.stdin:
        event = json.loads(line)
        if event["type"] == "init":
            node = create(event)
        print(json.dumps(node.step(event)), flush=True)


if __name__ == "__main__":
    main()
