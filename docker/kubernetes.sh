#!/usr/bin/env bash
# A real Kubernetes with one node, for tests. It has no route out, changes no setting of the machine, and leaves nothing.
#
#   docker/kubernetes.sh COMMAND...              starts a cluster, runs the command in it, and ends with the command
#   docker/kubernetes.sh --enter PID COMMAND...  runs a command in the cluster that the process PID keeps up
#   docker/kubernetes.sh --install               only installs what is missing
#
# The command gets KUBECONFIG (context `local`), `kubectl`, and `import-images IMAGE...`, which copies images from
# the Docker engine. Needs root on Debian, containerd and micromamba. docker/README.md has more.
set -euo pipefail

scripts=$(dirname "$(realpath "$0")")/kubernetes
programs=${XDG_CACHE_HOME:-$HOME/.cache}/splitbrain/kubernetes-1.34
conda_packages=(kubernetes-server=1.34 kubernetes-client=1.34 etcd coredns)
debian_packages=(containernetworking-plugins catatonit)
environment=(
  KUBECONFIG=/run/kubernetes/kubeconfig KUBECACHEDIR=/run/kubernetes/cache
  "PATH=/run/kubernetes/bin:$PATH" SPLITBRAIN_TEST_CLUSTER=1
)

say() { echo "kubernetes.sh: $*" >&2; }

need() { # program, fix
  command -v "$1" >/dev/null || { say "$1 is missing; $2"; exit 1; }
}

install_missing() (
  [ "$(id -u)" = 0 ] || { say 'the cluster needs root'; exit 1; }
  need containerd 'install it with: apt-get install containerd'
  need ip 'install it with: apt-get install iproute2'
  mkdir -p "$programs"
  exec 9<"$programs" && flock 9
  [ -f "$programs/installed" ] && return
  need micromamba 'it installs Kubernetes from conda-forge'
  need apt-get 'it installs the network plugins from Debian'
  say "installing Kubernetes into $programs"
  cd "$programs" && rm -rf conda debian
  micromamba create --quiet --yes --prefix "$PWD/conda" --channel conda-forge "${conda_packages[@]}" >&2
  download() { apt-get download -qq -o APT::Sandbox::User=root "${debian_packages[@]}"; }
  download 2>/dev/null || { apt-get update -qq && download; }
  for package in *.deb; do dpkg-deb --extract "$package" debian && rm "$package"; done
  touch installed
)

# The cgroup of this process in each hierarchy, as a folder.
own_cgroups() {
  while IFS=: read -r _ controllers path; do
    if [ -n "$controllers" ]; then filter=(--types cgroup --options "$controllers"); else filter=(--types cgroup2); fi
    if root=$(findmnt --noheadings --first-only --output TARGET "${filter[@]}"); then echo "$root${path%/}"; fi
  done </proc/self/cgroup
}

# A cgroup can be removed only after its processes have ended, which takes a moment.
remove_cgroups() {
  for cgroup in "$@"; do
    for _ in $(seq 100); do
      [ -d "$cgroup" ] || break
      find "$cgroup" -depth -type d -delete 2>/dev/null || sleep 0.1
    done
  done
}

run_in_new_cluster() {
  install_missing
  cgroups=()
  for parent in $(own_cgroups); do
    # Those of a script that was killed.
    for old in "$parent"/splitbrain-kubernetes-*; do [ -d "/proc/${old##*-}" ] || remove_cgroups "$old"; done
    cgroups+=("$parent/splitbrain-kubernetes-$$")
  done
  trap 'kill -KILL $(jobs -p) 2>/dev/null || true; wait 2>/dev/null; remove_cgroups "${cgroups[@]}"' EXIT
  (
    for cgroup in "${cgroups[@]}"; do
      mkdir "$cgroup"
      for file in cpuset.cpus cpuset.mems; do
        if [ -f "$cgroup/$file" ] && [ -f "$cgroup/../$file" ]; then cat "$cgroup/../$file" >"$cgroup/$file"; fi
      done
      echo $BASHPID >"$cgroup/cgroup.procs"
    done
    # When the first process of a pid namespace dies, the kernel kills all others.
    exec setpriv --pdeathsig KILL unshare --net --mount --pid --ipc --uts --cgroup --fork --mount-proc --kill-child \
      env --default-signal "${environment[@]}" "$scripts/node.sh" "$programs" $$ "$@"
  ) <&0 &
  wait $!
}

enter() { # pid, command
  first=$(pgrep --parent "$(pgrep --parent "$1" --exact unshare)" 2>/dev/null) ||
    { say "process $1 keeps no cluster up; start one with: docker/kubernetes.sh sleep infinity"; exit 1; }
  exec nsenter --target "$first" --net --mount --pid --ipc --uts env --chdir "$PWD" "${environment[@]}" "${@:2}"
}

case ${1-} in
  --install) install_missing ;;
  --enter) enter "${@:2}" ;;
  '' | -*) sed -n '2,9s/^# \{0,1\}//p' "$0" >&2; exit 64 ;;
  *) run_in_new_cluster "$@" ;;
esac
