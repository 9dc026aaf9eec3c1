"""A client program that keeps counters and keys itself: fake.py FLAW. It logs each request to standard error."""
import collections
import json
import random
import socket
import sys

flaw = sys.argv[1]
counters, keys, dice = collections.Counter(), {}, random.Random(1)
armed = False


def perform(op, request):
    global armed
    if op == "status" and flaw == "refused-set":
        host, port = request["address"].split(":")
        with socket.socket() as probe:
            return {"outcome": "fail"} if probe.connect_ex((host, int(port))) else {"leader": 1}
    if op == "status":
        return {"leader": 2}
    if op in ("rotate", "compact"):
        armed = True
    if op == "add":
        if flaw == "unknown" and dice.random() < 0.3:
            counters[request["object"]] += dice.choice([0, request["amount"]])
            return {"outcome": "unknown"}
        counters[request["object"]] += request["amount"]
        if flaw == "failed-add" and armed:
            armed = False
            return {"outcome": "fail"}
    if op == "read":
        return {"value": float(counters[request["object"]])}
    if op == "reset":
        return {"outcome": "fail", "error": "not implemented"}
    if op == "set":
        keys[request["key"]] = request["value"]
        if armed and dice.random() < 0.8:
            return {"outcome": "fail", "refused": True, "error": "too large"}
    if op == "get":
        return {"value": keys.get(request["key"])}
    if op == "delete":
        keys.pop(request["key"], None)
    return {}


for line in sys.stdin:
    sys.stderr.write(line)
    request = json.loads(line)
    print(json.dumps({"id": request["id"], "outcome": "ok", **perform(request["op"], request)}), flush=True)
