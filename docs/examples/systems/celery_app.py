"""A Celery task that is delivered at least once. As a program, an API that sends it the path of each request."""

import os
import sys
from wsgiref.simple_server import make_server

from celery import Celery
from redis import Redis

redis = Redis.from_url(os.environ["REDIS_URL"])
app = Celery(broker=os.environ["REDIS_URL"])
app.conf.update(
    task_acks_late=True,
    task_reject_on_worker_lost=True,
    broker_transport_options={"visibility_timeout": 30},
)


@app.task(name="keep", autoretry_for=[Exception], max_retries=None, default_retry_delay=5)
def keep(note):
    redis.sadd("done", note)


def api(request, respond):
    keep.delay(request["PATH_INFO"][1:])
    respond("200 OK", [])
    return []


if __name__ == "__main__":
    make_server(sys.argv[1], int(sys.argv[2]), api).serve_forever()
