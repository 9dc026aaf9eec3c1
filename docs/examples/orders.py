"""Orders by HTTP, a file each: POST / stores one and is answered 201, GET / lists all, a line each.
python3 orders.py PORT"""
import http.server, pathlib, sys

last_id = 0


class Orders(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        global last_id
        last_id += 1
        pathlib.Path('new').write_bytes(self.rfile.read(int(self.headers['Content-Length'])))
        pathlib.Path('new').rename(f'{last_id}.order')
        self.say(201)

    def do_GET(self):
        self.say(200, b'\n'.join(order.read_bytes() for order in pathlib.Path().glob('*.order')))

    def say(self, status, body=b''):
        self.send_response(status)
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        self.wfile.write(body)


http.server.HTTPServer(('127.0.0.1', int(sys.argv[1])), Orders).serve_forever()
