"""A workload of one's own: deposits and withdrawals that never overdraw an account. ledger.py generate, model or client FILE"""
import json
import random
import sys


def generate(request):
    chance = random.Random(request["seed"])
    for _ in range(request["count"]):
        f = chance.choice(["deposit", "withdraw", "read"])
        yield {"f": f, "key": chance.randrange(request["keys"]), "value": None if f == "read" else chance.randint(1, 9)}
    for key in range(request["keys"]):
        yield {"f": "read", "key": key, "final": True}


def apply(balance, f, amount):
    """The new balance, and the result."""
    if f == "read":
        return balance, balance
    if f == "withdraw" and amount > balance:
        return balance, "refused"
    return balance + (amount if f == "deposit" else -amount), "done"


def model(request):
    balance, result = apply(request["state"] or 0, request["f"], request["value"])
    # An operation of unknown outcome has no result.
    yield {"state": balance} if request.get("result", result) == result else "impossible"


def client(request):
    """Stands for your store: a file that all clients lock."""
    import fcntl
    with open(sys.argv[2], "a+") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        accounts, key = json.loads(file.read() or "{}"), str(request["key"])
        accounts[key], result = apply(accounts.get(key, 0), request["f"], request.get("value"))
        file.truncate(0)
        file.write(json.dumps(accounts))
    yield {"id": request["id"], "type": "ok", "value": result}


for line in sys.stdin:
    for answer in {"generate": generate, "model": model, "client": client}[sys.argv[1]](json.loads(line)):
        print(json.dumps(answer), flush=True)
