#!/bin/sh
# A Docker engine on a Debian machine that runs none, such as a CI job in a container:
#
#   docker/engine.sh start         installs what is missing, starts the engine, waits until it answers
#   docker/engine.sh start --new   the same with Debian forky's Engine 28, Compose 2, buildx and the containerd store
#   docker/engine.sh stop          stops the engine that `start` started, and no other
#
# Needs root. Where an engine answers already, `start` does nothing.
set -eu

run_folder=${SPLITBRAIN_ENGINE_FOLDER:-/run/splitbrain-engine}
pid_file=$run_folder/dockerd.pid
log_file=$run_folder/dockerd.log
packages='docker.io docker-compose iptables iproute2 debootstrap'
# The new engine's programs and images. Forky's runc needs a newer glibc, so it uses the installed one.
new_folder=/var/lib/splitbrain-engine
new_packages='docker.io containerd docker-compose docker-buildx'
plugins=/usr/local/lib/docker/cli-plugins
# Many small networks: a run takes one a node, and Docker's own pools hold about thirty.
networks='--bip 172.30.0.1/24 --default-address-pool base=172.30.64.0/18,size=26'
wait_s=60

say() { echo "engine.sh: $*" >&2; }

need_root() {
  [ "$(id -u)" = 0 ] || { say "$1 needs root; run: sudo docker/engine.sh $1"; exit 1; }
}

install_missing() {
  missing=
  for package in $packages; do
    dpkg-query --show --showformat='${Status}' "$package" 2>/dev/null | grep -q 'ok installed' ||
      missing="$missing $package"
  done
  [ -z "$missing" ] && return
  say "installing$missing"
  apt-get update -q >/dev/null
  # RUNLEVEL=1 keeps the package from starting an engine of its own with other settings.
  # shellcheck disable=SC2086
  RUNLEVEL=1 DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends -q $missing >/dev/null
}

# Unpacks the packages instead of installing them, so the machine's own stay as they are.
unpack_new() {
  [ -d "$new_folder/programs" ] && return
  say "downloading $new_packages"
  work=$new_folder/download
  rm -rf "$work"
  mkdir -p "$work/lists/partial"
  apt-get update -q >/dev/null
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | head -1)
  echo "deb $mirror forky main" >"$work/sources.list"
  set -- -q -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=- \
    -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work" -o APT::Sandbox::User=root
  # shellcheck disable=SC2086
  (cd "$work" && apt-get "$@" update && apt-get "$@" download $new_packages) >/dev/null
  for file in "$work"/*.deb; do dpkg-deb --extract "$file" "$work/programs"; done
  mv "$work/programs" "$new_folder/programs"
  rm -rf "$work"
}

# The plugins are linked to where every user's `docker` finds them, until `stop`.
choose_new() {
  unpack_new
  usr=$new_folder/programs/usr
  mkdir -p "$plugins"
  for plugin in docker-compose docker-buildx; do
    [ -e "$plugins/$plugin" ] || ln -sf "$usr/libexec/docker/cli-plugins/$plugin" "$plugins/"
  done
  PATH=$usr/sbin:$usr/bin:$usr/libexec/docker:$PATH
}

start() { # --new or nothing
  if command -v docker >/dev/null 2>&1 && docker info >/dev/null 2>&1; then
    say 'an engine answers already'
    [ $# = 0 ] || { say 'stop it before you start the new one'; exit 1; }
    return
  fi
  need_root start
  install_missing
  mkdir -p "$run_folder"
  if [ $# != 0 ]; then
    choose_new
    set -- --feature containerd-snapshotter=true --data-root "$new_folder/data"
  fi
  # shellcheck disable=SC2086
  setsid dockerd "$@" --pidfile "$pid_file" $networks >"$log_file" 2>&1 </dev/null &
  waited=0
  until docker info >/dev/null 2>&1; do
    waited=$((waited + 1))
    if [ "$waited" -gt "$wait_s" ]; then
      say "the engine did not start within $wait_s s; the end of $log_file:"
      tail -20 "$log_file" >&2
      exit 1
    fi
    sleep 1
  done
  say "the engine is up after about $waited s"
}

stop() {
  need_root stop
  if [ ! -f "$pid_file" ]; then
    say 'no engine was started here'
    return
  fi
  pid=$(cat "$pid_file")
  kill "$pid" 2>/dev/null || true
  waited=0
  while kill -0 "$pid" 2>/dev/null && [ "$waited" -lt "$wait_s" ]; do
    waited=$((waited + 1))
    sleep 1
  done
  rm -f "$pid_file"
  if [ -d "$plugins" ]; then find "$plugins" -lname "$new_folder/*" -delete; fi
  say 'the engine is stopped'
}

case $* in
  start) start ;;
  'start --new') start --new ;;
  stop) stop ;;
  *) sed -n '2,8s/^# \{0,1\}//p' "$0" >&2; exit 64 ;;
esac
