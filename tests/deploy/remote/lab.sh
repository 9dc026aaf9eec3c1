#!/bin/sh
# lab.sh FOLDER COUNT: hosts h1, h2 … at 10.77.0.1, 10.77.0.2 …, each a network namespace with an sshd.
# They share a bridge in a further namespace, which `nsenter -n -t PID` enters; nothing outside can reach them.
# FOLDER gets the file for `ssh -F`, and h1/, h2/ …: their temporary files. All ends with the input. It needs root.
set -eu
PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --net --mount --pid --fork --kill-child --mount-proc sh "$0" "$@"
cd "$1"
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /var/tmp
mkdir /run/sshd
ssh-keygen -q -t ed25519 -N '' -f key
echo "* $(cat key.pub)" > known
printf '%s\n' "IdentityFile $PWD/key" "UserKnownHostsFile $PWD/known" "KexAlgorithms curve25519-sha256" > config
ip link set lo up
ip link add lab up type bridge
ip address add 10.77.0.254/24 dev lab
for i in $(seq "$2"); do
  ip netns add "h$i"
  ip link add "h$i" up master lab type veth peer name eth0 netns "h$i"
  printf '%s\n' "address add 10.77.0.$i/24 dev eth0" "link set eth0 up" "link set lo up" | ip -n "h$i" -batch -
  printf '%s\n' "Host h$i" "HostName 10.77.0.$i" >> config
  mkdir -m 1777 "h$i"
  # shellcheck disable=SC2016
  ip netns exec "h$i" sh -c 'mount --bind "$0" /var/tmp && exec "$@"' "h$i" /usr/sbin/sshd -f /dev/null -h "$PWD/key" \
    -o "AuthorizedKeysFile $PWD/key.pub" -o 'StrictModes no' -o 'UsePAM yes'
done
echo ready
cat > /dev/null
