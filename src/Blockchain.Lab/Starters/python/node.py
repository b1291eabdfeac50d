"""My node. Each line of standard input is an event; write one line in response."""
import json
import sys


def step(event):
    """Returns the response: {"send": [...], "enter": True, "note": "..."}, or {} for nothing."""
    if event["type"] == "init":
        # Reset all state. You are event["me"]; all clients are event["all"].
        return {}
    return {}


for line in sys.stdin:
    sys.stdout.write(json.dumps(step(json.loads(line))) + "\n")
    sys.stdout.flush()
