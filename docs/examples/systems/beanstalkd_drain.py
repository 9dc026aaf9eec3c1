"""Prints each job of a beanstalkd, and deletes it."""

import socket
import sys

with socket.create_connection((sys.argv[1], sys.argv[2])) as connection:
    answers = connection.makefile("rb")
    while True:
        connection.sendall(b"reserve-with-timeout 0\r\n")
        status, *job = answers.readline().split()
        if status == b"TIMED_OUT":
            break
        sys.stdout.buffer.write(answers.read(int(job[1]) + 2))
        sys.stdout.flush()
        connection.sendall(b"delete %s\r\n" % job[0])
        answers.readline()
