"""Measures TCP throughput. Usage: pump.py sink ADDRESS, or pump.py source ADDRESS, which prints MB/s."""
import socket
import sys
import time

host, port = sys.argv[2].split(":")
block = bytearray(1 << 20)
if sys.argv[1] == "sink":
    server = socket.create_server((host, int(port)))
    while True:
        with server.accept()[0] as client:
            while client.recv_into(block):
                pass
with socket.create_connection((host, int(port))) as sink:
    start, sent = time.monotonic(), 0
    while time.monotonic() - start < 1:
        sent += sink.send(block)
    print(round(sent / (time.monotonic() - start) / 1e6))
