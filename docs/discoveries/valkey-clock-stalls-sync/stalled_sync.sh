#!/bin/bash
# Sets a primary's clock back while a replica waits for its full sync. With the argument "control", the clock stays.
source=$(dirname "$(realpath "$0")")/clock.c
folder=$(mktemp -d) && cd "$folder" && cc -shared -fPIC -o clock.so "$source" || exit 2
trap 'kill -9 $(jobs -p); wait 2> /dev/null; rm -r "$folder"' EXIT

LD_PRELOAD=$PWD/clock.so valkey-server --bind 127.0.0.1 --port 16391 --save '' > primary.log &
sleep 1
[ "$(valkey-cli -p 16391 set key value)" = OK ] || exit 2
valkey-server --bind 127.0.0.1 --port 16392 --save '' --replicaof 127.0.0.1 16391 > replica.log &
sleep 2
grep 'Delay next BGSAVE' primary.log || exit 2
[ "$1" = control ] || touch behind

for second in {1..90}; do
    sleep 1
    [ "$(valkey-cli -p 16392 get key)" = value ] && echo "the replica has the key after $second s" && exit 0
done
echo "the replica is empty after 90 s: $(valkey-cli -p 16391 info replication | grep -o 'state=[a-z_]*')"
exit 1
