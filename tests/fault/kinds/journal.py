"""Appends the body of each PUT to a file, and pings its peers. Usage: journal.py fsync|lazy ADDRESS [PEER...]"""
import http.client
import http.server
import os
import sys
import threading
import time

mode, address, *peers = sys.argv[1:]
journal = os.open("journal", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
# A torn write leaves a part of a line, which the next value must not continue.
with open("journal", "rb") as earlier:
    stored = earlier.read()
if stored and not stored.endswith(b"\n"):
    os.ftruncate(journal, stored.rfind(b"\n") + 1)


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self, body):
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        with open("journal", "rb") as values:
            self.answer(values.read() if self.path == "/values" else b"")

    def do_PUT(self):
        length = int(self.headers["Content-Length"])
        value = self.rfile.read(length)
        if len(value) == length:
            os.write(journal, value + b"\n")
            if mode == "fsync":
                os.fsync(journal)
            self.answer(b"")


def ping(peer):
    connection = http.client.HTTPConnection(peer, timeout=1)
    while True:
        try:
            connection.request("GET", "/")
            connection.getresponse().read()
        except (OSError, http.client.HTTPException):
            connection.close()
        time.sleep(0.05)


for peer in peers:
    threading.Thread(target=ping, args=(peer,), daemon=True).start()
host, port = address.split(":")
http.server.socketserver.TCPServer.allow_reuse_address = True
http.server.socketserver.ThreadingTCPServer((host, int(port)), Handler).serve_forever()
