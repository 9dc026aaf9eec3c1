"""Transfers never change the total of a bank."""
import json
import sys


def violations(history):
    for event in history:
        if event["name"] == "balances" and event["outcome"] == "ok" and sum(event["result"].values()) != 30:
            yield f"the total is not 30 in {event['result']}, read at {event['start_ms']:.0f} ms"


for line in sys.stdin:
    request = json.loads(line)
    print(json.dumps({"id": request["id"], "violations": list(violations(request["history"]))}), flush=True)
