"""A Dramatiq actor. As a program, an API that sends it the path of each request."""

import os
import sys
from wsgiref.simple_server import make_server

import dramatiq
from dramatiq.brokers.redis import RedisBroker

# One command in ten looks for the messages of dead workers. By default, an idle system would wait for many minutes.
broker = RedisBroker(url=os.environ["REDIS_URL"], maintenance_chance=100_000)
dramatiq.set_broker(broker)


@dramatiq.actor(max_backoff=15_000)
def keep(note):
    broker.client.sadd("done", note)


def api(request, respond):
    keep.send(request["PATH_INFO"][1:])
    respond("200 OK", [])
    return []


if __name__ == "__main__":
    make_server(sys.argv[1], int(sys.argv[2]), api).serve_forever()
