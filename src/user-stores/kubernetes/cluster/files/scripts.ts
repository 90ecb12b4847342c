/** The shell scripts that find out where a store writes. They read no file's content. */

/** `/dev` belongs to one container, and is writable in any image. */
const MARK = '/dev/splitbrain-mark';
const DONE = '/dev/splitbrain-done';
const LIFE_S = 600;

/** The process of the container that searches. It ends when it is told to, or by itself. */
export function makeWait(owner: string): string {
  return `# ${owner}
trap exit TERM
i=0; while [ ! -e ${DONE} ] && [ $((i += 1)) -lt ${LIFE_S} ]; do sleep 1; done`;
}

/** Notes the time. Some shells compare only whole seconds, so it waits for the next one. */
export const SET_MARK: string = `: >${MARK} && sleep 1`;
export const FINISH: string = `: >${DONE}`;

/**
 * Prints `mount <path>` for each mount of a container, and `file <path>` for files that it writes:
 * those that are open for writing, and on each mount the first one that has changed since the mark.
 * On claims, any change since the start of the container counts.
 *
 * @param container its id
 * @param claims where it has mounted its claims
 */
export function makeSearch(container: string, claims: readonly string[]): string {
  const quoted = `' ${claims.join(' ').replaceAll("'", '')} '`;
  return `(
walk() {
  for path in "$1"/* "$1"/.[!.]*; do
    if [ -L "$path" ]; then continue; fi
    if [ -d "$path" ]; then
      case $path in */hsperfdata_*) continue; esac
      case $mounts in *" \${path#$root} "*) continue; esac
      if walk "$path"; then return 0; fi
    elif [ "$path" -nt "$since" ] && [ -f "$path" ]; then
      case $mounts in *" \${path#$root} "*) continue; esac
      echo "file \${path#$root}"; return 0
    fi
  done
  return 1
}
root=
for file in $(grep -ls '${container}' /proc/[0-9]*/cgroup); do
  process=\${file%/*}
  [ -d $process/root/dev ] || continue
  : \${root:=$process/root}
  for info in $(grep -lsE '^flags:.*[12]$' $process/fdinfo/*); do
    link=$process/fd/\${info##*/}
    [ -f $link ] && echo "file $(readlink $link 2>/dev/null || busybox readlink $link 2>/dev/null)"
  done
done
[ -n "$root" ] || { echo 'its processes cannot be seen'; exit 1; }
mounts=' '; writable=
while read -r _ _ _ _ point options _; do
  echo "mount $point"; mounts="$mounts$point "
  case $point in /proc | /proc/* | /sys | /sys/* | /dev | /dev/*) continue; esac
  case $options in rw*) writable="$writable $point"; esac
done <\${root%/*}/mountinfo || exit
for point in $writable; do
  case ${quoted} in *" $point "*) since=$root/dev/zero ;; *) since=${MARK}; esac
  walk "$root\${point%/}"
done
exit 0
)`;
}
