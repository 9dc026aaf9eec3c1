"""An RQ job. As a program, an API that enqueues it with the path of each request."""

import os
import sys
from wsgiref.simple_server import make_server

from redis import Redis
from rq import Queue, Retry

redis = Redis.from_url(os.environ["RQ_REDIS_URL"])


def keep(note):
    redis.sadd("done", note)


def api(request, respond):
    Queue(connection=redis).enqueue("rq_app.keep", request["PATH_INFO"][1:], retry=Retry(max=100), job_timeout=30)
    respond("200 OK", [])
    return []


if __name__ == "__main__":
    make_server(sys.argv[1], int(sys.argv[2]), api).serve_forever()
