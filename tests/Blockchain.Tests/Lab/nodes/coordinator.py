"""Client 1 grants the lock in order of arrival. There are no clocks."""
import json
import sys


def step(event):
    global me, queue
    kind = event.get("kind", event["type"])
    if kind == "init":
        me, queue = event["me"], []
        return {}
    if me != 1:
        return {"enter": True} if kind == "grant" else {"send": [{"to": 1, "kind": kind}]}
    if kind == "want":
        queue.append(event.get("from", me))
    else:
        queue.pop(0)
    if not queue or kind == "want" and len(queue) > 1:
        return {}
    return {"enter": True} if queue[0] == me else {"send": [{"to": queue[0], "kind": "grant"}]}


for line in sys.stdin:
    print(json.dumps(step(json.loads(line))), flush=True)
