"""Notes in one append-only file. POST / stores a line, and GET / lists all of them.

python3 notes.py HOST:PORT FOLDER
"""

import http.server
import os
import sys
import zlib

path = os.path.join(sys.argv[2], "notes")


def record(note):
    return b"%08x %s\n" % (zlib.crc32(note), note)


def recover():
    """Returns the notes up to the first record that a crash has torn, and cuts that one off."""
    found = []
    with open(path, "a+b") as file:
        file.seek(0)
        for line in file:
            if line != record(line[9:-1]):
                break
            found.append(line[9:-1])
        file.truncate(sum(len(record(note)) for note in found))
        os.fsync(file)
    os.fsync(os.open(sys.argv[2], os.O_RDONLY))
    return found


class Notes(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        note = self.rfile.read(int(self.headers["Content-Length"]))
        log.write(record(note))
        os.fsync(log)
        notes.append(note)
        self.reply(201, b"")

    def do_GET(self):
        self.reply(200, b"\n".join(notes))

    def reply(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


notes = recover()
log = open(path, "ab", buffering=0)
host, port = sys.argv[1].split(":")
http.server.HTTPServer.request_queue_size = 128
http.server.HTTPServer((host, int(port)), Notes).serve_forever()
