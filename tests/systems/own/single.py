"""A durable store and log of one node that names no leader, for the generated clients: single.py PORT FOLDER."""
import http.server, json, sqlite3, sys, threading

lock = threading.Lock()
db = sqlite3.connect(sys.argv[2] + "/single.db", check_same_thread=False, isolation_level=None)
db.executescript("""pragma locking_mode = exclusive; pragma journal_mode = wal; pragma synchronous = full;
    create table if not exists pairs (key primary key, value);
    create table if not exists records (log, place, record, primary key (log, place)); pragma wal_checkpoint""")


def column(query, *arguments):
    return [row[0] for row in db.execute(query, arguments)]


def perform(op, key=None, value=None, log=None, record=None, **request):
    if op in ("set", "delete"):
        db.execute("replace into pairs values (?, ?)", [key, value])
    if op == "get":
        return {"value": column("select max(value) from pairs where key = ?", key)[0]}
    if op == "append":
        place = column("select count(*) from records where log = ?", log)[0]
        db.execute("insert into records values (?, ?, ?)", [log, place, record])
        return {"offset": place}
    if op == "read":
        query = "select record from records where log = ? and place >= ? order by place"
        return {"records": column(query, log, request["from"])}
    return {}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        with lock:
            body = json.dumps(perform(**request)).encode()
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


http.server.ThreadingHTTPServer.request_queue_size = 256
http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
