"""Probes other hosts on request. Usage: host.py IP PORT FOLDER; UDP uses that port and the next one."""
import http.client
import http.server
import os
import socket
import sys
import threading

ip, port = sys.argv[1], int(sys.argv[2])
received = []


def listen(udp):
    while True:
        received.append(udp.recv(100).decode())


def send(host, to_port, tag, count):
    """Sends datagrams, and reports an ICMP error."""
    with socket.socket(type=socket.SOCK_DGRAM) as udp:
        udp.connect((host, int(to_port)))
        udp.settimeout(0.3)
        for _ in range(int(count)):
            udp.send(tag.encode())
        return udp.recv(1)


def fetch(host, to_port, size, seconds):
    peer = http.client.HTTPConnection(host, int(to_port), timeout=float(seconds))
    peer.request("GET", "/data/" + size)
    return len(peer.getresponse().read())


def capabilities():
    with open("/proc/self/status") as status:
        return next(line.split()[1] for line in status if line.startswith("CapEff"))


def date():
    """Returns the time of day that a short-lived program reads."""
    with os.popen("date +%s") as program:
        return int(program.read())


def write(name):
    with open(os.path.join(sys.argv[3], name), "w") as file:
        return file.write(name)


VERBS = {"send": send, "fetch": fetch, "count": received.count, "data": lambda size: "x" * int(size),
         "capabilities": capabilities, "date": date, "write": write, "name": socket.gethostname}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        verb, *arguments = self.path[1:].split("/")
        try:
            body = str(VERBS[verb](*arguments)).encode()
        except OSError as error:
            body = type(error).__name__.encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


for number in (port, port + 1) if port < 1024 else ():
    bound = socket.socket(type=socket.SOCK_DGRAM)
    bound.bind((ip, number))
    threading.Thread(target=listen, args=(bound,), daemon=True).start()
http.server.ThreadingHTTPServer((ip, port), Handler).serve_forever()
