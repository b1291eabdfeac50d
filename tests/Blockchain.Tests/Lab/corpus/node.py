"""Usage: python3 -B node.py LOCK TRANSPORT [FAULT]

Each argument names a class in locks.py, transports.py or faults.py: go-back-n is GoBackN.
A fault may take a number, as in gives-up=5. verdicts.txt lists what the lab must say about each node.
"""
import json
import sys

import faults
import locks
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


def main():
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    lock, transport = compose(*sys.argv[1:])
    for line in sys.stdin:
        event = json.loads(line)
        if event["type"] == "init":
            node = transport(lock(event["me"], event["all"]))
        print(json.dumps(node.step(event)), flush=True)


if __name__ == "__main__":
    main()
