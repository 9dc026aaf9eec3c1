#!/bin/sh
# engines.sh compose|kubernetes: an engine inside the namespaces of lab.sh, with a description of three etcd nodes.
# With _of_the_manual behind the word, the description is that of docs/examples.
# The image holds a static busybox, and containers borrow /usr of this machine. The file env gets the variables.
set -eu
[ -e /run/netns/h1 ] # never outside the lab
for kept in /var/lib /var/log /dev/shm; do mount -t tmpfs tmpfs $kept; done
mount --make-rshared /
cat > ./env <<END
export CONTAINERS_CONF=$PWD/podman.conf DOCKER_HOST=unix:///run/podman.sock
export KUBECONFIG=$PWD/kubeconfig KUBECACHEDIR=/run/kubectl CASEBOOK_HELPER_IMAGE=localhost/lab:1
END
# shellcheck disable=SC1091
. ./env
cat > podman.conf <<END
containers = {default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]}
engine = {runtime = "runc", cgroup_manager = "cgroupfs", events_logger = "none"}
network = {network_backend = "netavark", network_config_dir = "/run/networks"}
END
mkdir -p /run/image/bin
cp "$(command -v busybox)" /run/image/bin
for program in sh sleep nsenter; do ln -s busybox /run/image/bin/$program; done
ln -s usr/lib usr/lib64 /run/image
tar -cC /run/image . | podman import -q -c 'CMD ["/bin/sleep", "3600"]' - localhost/lab:1
etcd='/usr/bin/etcd --data-dir /data --pre-vote --listen-peer-urls http://0.0.0.0:2380'
etcd="$etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://127.0.0.1:2379"
serve() { setsid "$@" > "/var/log/$1" 2>&1 & }
soon() { for _ in $(seq 120); do "$@" > /dev/null 2>&1 && return; sleep 1; done; "$@"; }

compose() {
  serve podman system service -t 0 "$DOCKER_HOST"
  all=1=http://10.78.0.11:2380,2=http://10.78.0.12:2380,3=http://10.78.0.13:2380
  printf '%s\n' 'networks: {default: {ipam: {config: [subnet: 10.78.0.0/24]}}}' services: > compose.yaml
  for i in 1 2 3; do cat >> compose.yaml <<END
  n$i:
    image: localhost/lab:1
    command: $etcd --name $i --initial-advertise-peer-urls http://10.78.0.1$i:2380 --initial-cluster $all
    networks: {default: {ipv4_address: 10.78.0.1$i}}
    expose: [2379]
    volumes: [/data, "/usr:/usr:ro"]
END
  done
  soon docker-compose ps
}

control_plane() {
  ip route add default dev lab
  openssl genrsa -out accounts.key
  echo 'lab,lab,1,system:masters' > tokens
  kubectl config set-cluster lab --server https://10.77.0.254:6443 --insecure-skip-tls-verify
  kubectl config set-credentials lab --token lab
  kubectl config set-context lab --cluster lab --user lab
  kubectl config use-context lab
  serve etcd --data-dir /var/lib/etcd
  serve kube-apiserver --etcd-servers http://127.0.0.1:2379 --token-auth-file tokens --allow-privileged \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
    --service-account-issuer lab --advertise-address 10.77.0.254 --kubelet-preferred-address-types InternalIP
  soon kubectl get --raw /readyz
  serve kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --flex-volume-plugin-dir /run/flex
}

machine() {
  mkdir /run/cni
  echo '{"cniVersion": "1.0.0", "name": "pods", "type": "bridge", "isDefaultGateway": true,
    "ipam": {"type": "host-local", "subnet": "10.79.0.0/24"}}' > /run/cni/pods.conf
  printf '%s\n' 'version = 2' 'disabled_plugins = ["io.containerd.internal.v1.opt"]' \
    '[plugins."io.containerd.grpc.v1.cri"]' 'sandbox_image = "localhost/lab:1"' 'restrict_oom_score_adj = true' \
    'cni = {bin_dir = "/usr/lib/cni", conf_dir = "/run/cni"}' > containerd.toml
  serve containerd -c containerd.toml
  soon ctr version
  podman save localhost/lab:1 | ctr -n k8s.io images import -
  # The kubelet would change these for the whole machine.
  for setting in kernel/panic kernel/panic_on_oops vm/overcommit_memory; do
    copy=$(mktemp -p /run) && cat /proc/sys/$setting > "$copy" && mount --bind "$copy" /proc/sys/$setting
  done
  serve kubelet --kubeconfig kubeconfig --hostname-override lab --node-ip 10.77.0.254 --fail-swap-on=false \
    --cgroups-per-qos=false --enforce-node-allocatable= --feature-gates KubeletInUserNamespace=true \
    --cluster-dns 10.77.0.254 --cluster-domain cluster.local --volume-plugin-dir /run/flex
  soon kubectl wait node lab --for condition=Ready
}

# The pods get the first three addresses, and keep them: without a volume claim they restart in place.
kubernetes() {
  control_plane
  machine
  all=10.79.0.2=http://10.79.0.2:2380,10.79.0.3=http://10.79.0.3:2380,10.79.0.4=http://10.79.0.4:2380
  kubectl apply -f - <<END
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kv}
spec:
  replicas: 3
  selector: {matchLabels: {app: kv}}
  template:
    metadata: {labels: {app: kv}}
    spec:
      nodeName: lab
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      volumes: [{name: usr, hostPath: {path: /usr}}, {name: data, emptyDir: {}}]
      containers:
        - name: etcd
          image: localhost/lab:1
          args: [sh, -c, "exec $etcd --name \$IP --initial-advertise-peer-urls http://\$IP:2380 --initial-cluster $all"]
          env: [{name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
          ports: [{name: client, containerPort: 2379}]
          volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}, {name: data, mountPath: /data}]
END
  kubectl rollout status statefulset kv --timeout 3m
}

# The image of the manual's examples: etcd behind the command line of its store.
mystore() {
  cat > /run/image/bin/mystore <<'END'
#!/bin/sh
id=$2 data=$4 listen=$6 all= n=0
for peer in $(echo "$8" | busybox tr , ' '); do
  n=$((n + 1)) all="$all,$n=http://$peer"
  if [ $n = "$id" ]; then own=$peer; fi
done
exec etcd --name "$id" --data-dir "$data" --pre-vote --initial-cluster "${all#,}" --listen-peer-urls http://0.0.0.0:7001 \
  --initial-advertise-peer-urls "http://$own" --listen-client-urls "http://0.0.0.0$listen" --advertise-client-urls "http://127.0.0.1$listen"
END
  chmod +x /run/image/bin/mystore
  rm /run/image/lib /run/image/lib64
  cp /usr/bin/etcd /run/image/bin
  ldd /usr/bin/etcd | grep -o '/[^ ]*' | xargs cp --parents -t /run/image
  tar -cC /run/image . | podman import -q -c 'ENTRYPOINT ["/bin/mystore"]' - localhost/mystore:1
}

compose_of_the_manual() {
  mystore
  compose
}

kubernetes_of_the_manual() {
  mystore
  control_plane
  machine
  podman save localhost/mystore:1 | ctr -n k8s.io images import -
  serve kube-scheduler --kubeconfig kubeconfig --leader-elect=false
  printf '%s\n' '. {' 'bind 10.77.0.254' 'kubernetes cluster.local {' 'kubeconfig kubeconfig lab' '}' '}' > Corefile
  serve coredns
  for i in 1 2 3; do kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: v$i}
spec: {capacity: {storage: 100Mi}, accessModes: [ReadWriteOnce], hostPath: {path: /var/lib/v$i}}
END
  done
  kubectl apply -f "$CASEBOOK_HOME/docs/examples/statefulset.yaml"
  kubectl rollout status statefulset kv --timeout 3m
}

"$1"
echo ready
