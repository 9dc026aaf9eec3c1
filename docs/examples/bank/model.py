"""One bank, as it behaves if operations come one at a time."""
import json
import sys


def step(accounts, name, args):
    """Returns the result and the next state."""
    if name == "create":
        return {}, {"a": 10, "b": 10, "c": 10}
    if name == "balances":
        return accounts, accounts
    if accounts.get(args["from"], 0) < args["amount"]:
        return {"done": False}, accounts
    accounts[args["from"]] -= args["amount"]
    accounts[args["to"]] += args["amount"]
    return {"done": True}, accounts


for line in sys.stdin:
    request = json.loads(line)
    if request["op"] == "initial":
        reply = {"state": {}}
    else:
        result, state = step(request["state"], request["name"], request["args"])
        reply = {"effects": [{"result": result, "state": state}]}
    print(json.dumps({"id": request["id"], **reply}), flush=True)
