kind: system
services:
  mqtt:
    command: mosquitto -c ./mosquitto.conf
    files: {mosquitto.conf: "listener {client.port} {client.host}\nallow_anonymous true\npersistence true\npersistence_location {data}/\nmax_queued_messages 0\n"}
set-up: [{run: "mosquitto_sub -L mqtt://{mqtt}/notes -q 1 -c -i reader -E"}]
write: {run: "mosquitto_pub -L mqtt://{mqtt}/notes -q 1 -m {value}"}
read: {run: "mosquitto_sub -L mqtt://{mqtt}/notes -q 1 -c -i reader", consumes: true}
faults: {without: [kill, power-loss]} # it saves its messages only now and then, and at a clean shutdown
