"""Keeps any number of banks with three accounts each: python3 bank.py HOST:PORT FOLDER

Clients send JSON by POST to /create, /transfer, /balances and /checkpoint.
With BANK_BUG=1, a transfer is saved between its debit and its credit, so a crash loses money.
"""
import http.server
import json
import os
import socketserver
import sqlite3
import sys

BUG = os.environ.get("BANK_BUG") == "1"
db = sqlite3.connect(sys.argv[2] + "/bank.db", isolation_level=None)
db.executescript("""pragma locking_mode = exclusive; pragma journal_mode = wal; pragma synchronous = full;
    create table if not exists banks (name primary key, accounts); pragma wal_checkpoint""")
banks = {name: json.loads(accounts) for name, accounts in db.execute("select * from banks")}


def save(name, accounts):
    db.execute("replace into banks values (?, ?)", [name, json.dumps(accounts)])
    banks[name] = accounts


def transfer(name, source, target, amount):
    accounts = dict(banks[name])
    if accounts[source] < amount:
        return False
    accounts[source] -= amount
    if BUG:
        save(name, accounts)
        accounts[target] += amount
    else:
        accounts[target] += amount
        save(name, accounts)
    return True


def perform(path, request):
    if path == "/transfer":
        return {"done": transfer(request["object"], request["from"], request["to"], request["amount"])}
    if path == "/balances":
        return banks.get(request["object"], {})
    if path == "/create":
        save(request["object"], {"a": 10, "b": 10, "c": 10})
    elif path == "/checkpoint":
        db.executescript("pragma wal_checkpoint")
    else:
        raise NotImplementedError(path)
    return {}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        body = json.dumps(perform(self.path, request)).encode()
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(body)


class Server(socketserver.TCPServer):
    allow_reuse_address = True
    request_queue_size = 256


host, port = sys.argv[1].rsplit(":", 1)
Server((host, int(port)), Handler).serve_forever()
