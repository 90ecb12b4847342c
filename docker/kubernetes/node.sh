#!/usr/bin/env bash
# The first process in the namespaces that docker/kubernetes.sh makes: node.sh PROGRAMS PID COMMAND...
set -euo pipefail
[ $$ = 1 ] || { echo 'node.sh: only docker/kubernetes.sh may start this script' >&2; exit 64; }

programs=$1 keeper=$2 && shift 2
scripts=$(dirname "$0")
here=/run/kubernetes
address=10.244.0.1
volume_count=40

# Whatever the cluster writes is in memory, and ends with the mount namespace.
isolate_files() {
  # Our copies of the Docker engine's mounts would keep its disks in use.
  findmnt --list --noheadings --output TARGET | { grep -E '^/(run|var/lib)/' || true; } | sort --reverse |
    xargs --no-run-if-empty umount --lazy --no-mtab --quiet || true
  mount --no-mtab --types tmpfs none /var/log
  if [ -S /run/docker.sock ]; then touch /var/log/docker.sock && mount --no-mtab --bind /run/docker.sock /var/log/docker.sock; fi
  mount --no-mtab --types tmpfs --options mode=755 none /run
  if [ -S /var/log/docker.sock ]; then ln -s /var/log/docker.sock /run/docker.sock; fi
  mkdir -p $here/{bin,cni,images,logs,settings,lib,lib-work}
  mount --types overlay --options lowerdir=/var/lib,upperdir=$here/lib,workdir=$here/lib-work none /var/lib
  mkdir -p /var/lib/kubelet && mount --types tmpfs none /var/lib/kubelet
  ln -s "$programs/conda/bin/kubectl" "$scripts/import-images" $here/bin/
}

# The kubelet would change these settings for the whole machine. It gets plain files with the values that it wants.
isolate_settings() {
  for part in vm kernel; do mount --bind --options ro /proc/sys/$part /proc/sys/$part; done
  for setting in kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxkeys=1000000 \
    kernel/keys/root_maxbytes=25000000 vm/overcommit_memory=1 vm/panic_on_oom=0; do
    file=$here/settings/$(basename "${setting%=*}")
    echo "${setting#*=}" >"$file" && mount --bind "$file" "/proc/sys/${setting%=*}"
  done
}

# Mounted again, each hierarchy begins at the cgroup that was made for this cluster.
isolate_cgroups() {
  findmnt --list --noheadings --types cgroup,cgroup2 --output TARGET,FSTYPE,FS-OPTIONS >$here/cgroups
  while read -r folder type options; do
    umount --lazy "$folder" && mount --types "$type" --options "$options" none "$folder"
  done <$here/cgroups
  # In version 2, a cgroup with processes cannot pass its controllers on.
  if [ -f /sys/fs/cgroup/cgroup.controllers ]; then
    mkdir /sys/fs/cgroup/node
    for pid in 0 1; do echo $pid >/sys/fs/cgroup/node/cgroup.procs; done
  fi
}

start() { # program, arguments
  (cd $here && PATH=$programs/conda/bin:$PATH exec setsid "$@" </dev/null >"logs/$1.log" 2>&1) &
  disown
}

await() { # command
  local deadline=$((SECONDS + 180))
  until "$@" >$here/logs/await.log 2>&1; do
    if [ $SECONDS -gt $deadline ]; then
      echo "kubernetes.sh: the cluster did not start: \`$*\` failed for 3 minutes. The logs end with:" >&2
      tail --lines 8 $here/logs/*.log >&2
      exit 1
    fi
    sleep 0.5
  done
}

start_network() {
  hostname node
  ip link set lo up
  # Without an address of its own, a bridge changes it whenever a pod comes or goes.
  ip link add cni0 address 02:00:0a:f4:00:01 type bridge
  ip address add $address/24 dev cni0 && ip link set cni0 up
  cat >$here/cni/10-pods.conflist <<END
{ "cniVersion": "1.0.0", "name": "pods", "plugins": [
  { "type": "bridge", "bridge": "cni0", "isGateway": true, "ipam": { "type": "host-local", "subnet": "10.244.0.0/24" } }
] }
END
}

start_containerd() {
  cat >$here/containerd.toml <<END
version = 2
root = "$here/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "docker.io/library/pause:local"
  restrict_oom_score_adj = true
  cni = { bin_dir = "$programs/debian/usr/lib/cni", conf_dir = "$here/cni" }
END
  start containerd --config containerd.toml
}

# The first process of each pod, which sleeps and reaps orphans.
import_pause_image() (
  mkdir $here/pause && cd $here/pause
  tar --create --file layer.tar --directory "$programs/debian/usr/bin" catatonit
  cat >config.json <<END
{ "os": "linux", "architecture": "$(dpkg --print-architecture)", "config": { "Entrypoint": ["/catatonit", "-P"] },
  "rootfs": { "type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -c 1-64)"] } }
END
  echo '[{ "Config": "config.json", "RepoTags": ["pause:local"], "Layers": ["layer.tar"] }]' >manifest.json
  tar --create -- * | ctr --namespace k8s.io images import - >/dev/null
)

start_api_server() {
  start etcd --data-dir etcd --unsafe-no-fsync
  openssl ecparam -name prime256v1 -genkey -noout -out $here/accounts.key
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >$here/tokens.csv
  cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
clusters: [{ name: local, cluster: { server: "https://127.0.0.1:6443", certificate-authority: $here/certs/apiserver.crt } }]
users: [{ name: admin, user: { token: "$token" } }]
contexts: [{ name: local, context: { cluster: local, user: admin } }]
current-context: local
END
  start kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --bind-address 127.0.0.1 \
    --advertise-address $address --service-cluster-ip-range 10.96.0.0/24 --kubelet-preferred-address-types InternalIP \
    --token-auth-file tokens.csv --authorization-mode RBAC --service-account-issuer local \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key
}

start_controllers() {
  start kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
    --service-account-private-key-file accounts.key --root-ca-file certs/apiserver.crt \
    --flex-volume-plugin-dir $here/plugins --pvclaimbinder-sync-period 2s --kube-api-qps 200 --kube-api-burst 200
  start kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
}

start_kubelet() {
  cat >$here/kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
makeIPTablesUtilChains: false
clusterDNS: [$address]
clusterDomain: cluster.local
resolvConf: ""
volumePluginDir: $here/plugins
evictionHard: { memory.available: 10Mi }
imageGCHighThresholdPercent: 100
END
  start kubelet --config kubelet.yaml --kubeconfig "$KUBECONFIG" --node-ip $address
}

start_dns() {
  cat >$here/Corefile <<END
. {
  bind $address
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $KUBECONFIG local
    ttl 1
  }
}
END
  start coredns -conf Corefile
}

create_volumes() {
  for number in $(seq $volume_count); do
    mkdir -p "$here/volumes/volume-$number"
    cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: volume-$number }
spec:
  capacity: { storage: 100Gi }
  accessModes: [ReadWriteOnce, ReadWriteMany]
  local: { path: $here/volumes/volume-$number }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: Exists }] }] } }
END
  done | kubectl create --validate=false --filename - >/dev/null
}

isolate_files
isolate_settings
isolate_cgroups
mount --make-rshared /
start_network
start_containerd
start_api_server
await ctr version
import_pause_image
await kubectl get --raw /readyz
start_controllers
start_kubelet
start_dns
create_volumes
await kubectl wait --for condition=Ready node/node --timeout 60s
await kubectl get serviceaccount/default configmap/kube-root-ca.crt
echo "kubernetes.sh: ready after $SECONDS s; to enter it from another shell: docker/kubernetes.sh --enter $keeper COMMAND..." >&2
# Not `exec`: this shell has to reap the processes of pods that have ended.
"$@"
exit
