import { LIST_LISTENING } from '../../../../runtimes/remote/listening-ports.ts';
import { TABLE } from '../../../../runtimes/remote/traffic.ts';

/** The shell scripts that run in a pod. They need only `sh`, `sleep`, `grep`, `rm` and `nft`. */

/** Faults end this long after the harness has last renewed them. */
export const LEASE_S = 10;
/** A pod lists its ephemeral containers for ever. So an agent waits this long for the next run. */
export const IDLE_S = 60;

/**
 * Has the run that holds the lease, the uptime at which it ends, and the id of the container that
 * is frozen, if one is. All containers of a pod share this folder.
 */
const LEASE_FILE = '/dev/shm/splitbrain';

const FUNCTIONS = `
read_lease() {
  read -r now _ </proc/uptime; now=\${now%.*}
  read -r owner until frozen 2>/dev/null <${LEASE_FILE}
}
list_processes() {
  for file in $(grep -ls "$1" /proc/[0-9]*/cgroup); do file=\${file#/proc/}; echo "\${file%/*}"; done
}
signal() { [ -z "$2" ] || kill "-$1" $(list_processes "$2") 2>/dev/null; }`;

/** The agent's own process. It resumes the store when the lease has ended. */
export const WATCHDOG: string = `${FUNCTIONS}
trap exit TERM
read_lease; last=$now
while sleep 1 & wait $!; do
  read_lease
  if [ "$now" -lt "\${until:-0}" ]; then last=$now; else signal CONT "$frozen"; fi
  [ "$now" -lt $((last + ${IDLE_S})) ] || break
done
nft delete table ${TABLE}; rm -f ${LEASE_FILE}`;

/** What `makeRenewal` prints if another run holds the lease. */
export const TAKEN = 'another run holds the lease';

/**
 * Takes or renews the lease, and puts faults in force. It prints the state of each process of the
 * frozen container, the line `ports`, and the output of `LIST_LISTENING`.
 *
 * @param frozen the id of the container to freeze; empty if none
 */
export function makeRenewal(owner: string, rules: string, frozen: string): string {
  return `(${FUNCTIONS}
read_lease
if [ "$owner" != ${owner} ] && [ "$now" -lt "\${until:-0}" ]; then echo '${TAKEN}'; exit 1; fi
[ "$frozen" = '${frozen}' ] || signal CONT "$frozen"
echo "${owner} $((now + ${LEASE_S})) ${frozen}" >${LEASE_FILE} || exit
signal STOP '${frozen}'
nft --file - <<'END' || exit
${rules}
END
[ -z '${frozen}' ] || for process in $(list_processes '${frozen}'); do grep -s ^State /proc/$process/status; done
echo; echo ports
${LIST_LISTENING}
)`;
}

/** Ends all faults of this run at once, and lets the next run take the lease. */
export function makeRelease(owner: string): string {
  return `(${FUNCTIONS}
read_lease
[ "$owner" = ${owner} ] || exit 0
signal CONT "$frozen"; nft delete table ${TABLE}; rm -f ${LEASE_FILE}
)`;
}
