"""An API that stores the path of each request in SQLite, with the settings that Litestream recommends."""

import sqlite3
import sys
from wsgiref.simple_server import make_server

db = sqlite3.connect(sys.argv[3], timeout=5, isolation_level=None)
db.executescript("pragma journal_mode = wal; pragma synchronous = normal; create table if not exists notes (note)")


def api(request, respond):
    note = request["PATH_INFO"][1:]
    if note == "checkpoint":
        db.execute("pragma wal_checkpoint").fetchall()
    else:
        db.execute("insert into notes values (?)", [note])
    respond("200 OK", [])
    return []


make_server(sys.argv[1], int(sys.argv[2]), api).serve_forever()
