"""A store of lines in a file that all nodes share. Arguments: HOST:PORT, the file, and a defect or "none"."""

import http.server
import itertools
import json
import os
import sys
import time
import urllib.parse

host, port = sys.argv[1].split(":")
path, defect = sys.argv[2:4]
ODD_TEXT = "a b'c\"d$(exit 1)&e=/;--"
reads = itertools.count()
written_at = {}
mark = f"{path}.{port}.started"
restarted = os.path.exists(mark)
with open(mark, "a") as file:
    earlier_lives = file.tell()
    file.write(".")
open(path, "a").close()
with open(path) as file:
    old = [line[1:-1] for line in file if line[0] == "+"]
if restarted and defect == "exits":
    print("\033[31mERROR\033[0m giving up")
    sys.exit(3)


def values():
    with open(path) as file:
        lines = file.read().split()
    deleted = set() if restarted and defect == "forgets-deletes" else {line[1:] for line in lines if line[0] == "-"}
    found = [line[1:] for line in lines if line[0] == "+" and line[1:] not in deleted]
    if defect == "loses-first-and-waits-for-clock" and any(at > time.time() for at in written_at.values()):
        return []
    if defect == "loses-first-and-waits-for-clock" and restarted:
        return found[1:]
    if defect == "waits-for-clock":
        return [value for value in found if written_at.get(value, 0) <= time.time()]
    if not restarted:
        return found
    if defect == "loses-first" or next(reads) < {"is-later": 40, "is-late": 27, "is-slow": 4}.get(defect, 0):
        return found[1:]
    if defect == "hides-for-one-life" and earlier_lives == 1:
        return found[1:]
    if defect == "loses-last":
        return [value for value in found if value != old[-1]]
    return found + {
        "duplicates": found[:1],
        "truncates": [found[0][:12]],
        "flips": [found[0][:12] + "g" + found[0][13:]],
        "zeroes": ["\0" * 21],
        "adds-a-line": ["oops"],
    }.get(defect, [])


class Store(http.server.BaseHTTPRequestHandler):
    def append(self, line):
        with open(path, "a") as file:
            file.write(line + "\n")

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/login":
            return self.reply(200, json.dumps({"user": {"id": ODD_TEXT}}))
        if self.path.startswith("/odd"):
            query = urllib.parse.parse_qs(urllib.parse.urlsplit(self.path).query)
            return self.reply(200 if query["id"] == [ODD_TEXT] == [json.loads(body)["id"]] else 400, "")
        if defect == "rejects" or (restarted and defect == "rejects-later"):
            return self.reply(400, "no")
        written_at[body] = time.time()
        self.append("+" + body)
        self.reply(201, "stored")

    def do_DELETE(self):
        self.append("-" + self.path[1:])
        self.reply(200, "")

    def do_GET(self):
        key = self.path[1:]
        if key == "rule":
            self.reply(500 if restarted and defect == "breaks-rule" else 200, "")
        elif defect == "echoes" or (restarted and defect == "invents"):
            self.reply(200, self.requestline)
        elif defect == "fails-reads" or (restarted and defect == "fails-reads-later"):
            self.reply(400, "")
        elif restarted and defect == "says-error":
            self.reply(200, "error: loading")
        elif key:
            self.reply(200, key) if key in values() else self.reply(404, "no " + key)
        else:
            self.reply(200, "\n".join(values()))

    def reply(self, status, text):
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


http.server.HTTPServer.request_queue_size = 128
http.server.HTTPServer((host, int(port)), Store).serve_forever()
