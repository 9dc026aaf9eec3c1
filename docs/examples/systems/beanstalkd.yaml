kind: system
services:
  queue: {command: "beanstalkd -l {client.host} -p {client.port} -b {data} -f 0 -s 8192 -z 100"}
write: {tcp: "{queue}", send: "put 0 0 60 {value.length}\r\n{value}\r\n", expect: ^INSERTED}
read: {run: "python3 beanstalkd_drain.py {queue.host} {queue.port}", consumes: true}
