"""An API that starts a durable workflow of DBOS with the path of each request."""

import os
import sys
from wsgiref.simple_server import make_server

import psycopg
from dbos import DBOS

URL = os.environ["DATABASE_URL"]
DBOS(config={"name": "notes", "system_database_url": URL})


@DBOS.step(retries_allowed=True, max_attempts=1000, backoff_rate=1)
def insert(note):
    with psycopg.connect(URL, connect_timeout=5) as db:
        db.execute("insert into done values (%s)", [note])


@DBOS.workflow(max_recovery_attempts=1000)
def keep(note):
    insert(note)


def api(request, respond):
    DBOS.start_workflow(keep, request["PATH_INFO"][1:])
    respond("200 OK", [])
    return []


DBOS.launch()
make_server(sys.argv[1], int(sys.argv[2]), api).serve_forever()
