/**
 * Prints the address of every listening TCP socket. Linux lists these first. This uses only shell
 * builtins, because starting a program several times a second would cost more than everything else.
 */
export const LIST_LISTENING = `for file in /proc/net/tcp /proc/net/tcp6; do
  [ -e $file ] && while read -r _ address _ state _; do
    case $state in 0A) echo $address ;; st) ;; *) break ;; esac
  done < $file
done; true`;

/** The ports on which a node listens. */
export interface ListeningPorts {
  /** Others can reach these. */
  readonly open: ReadonlySet<number>;
  /** Only the node itself can reach these. */
  readonly local: ReadonlySet<number>;
}

/** 127.x.x.x, its IPv6 form, or ::1. Linux prints each group of four bytes in reverse. */
const LOOPBACK = /^(?:0{16}FFFF0000)?.{6}7F$|^0{24}01000000$/;

/** Reads what `LIST_LISTENING` printed. */
export function parseListening(output: string): ListeningPorts {
  const open = new Set<number>();
  const local = new Set<number>();
  for (const line of output.split('\n')) {
    const [address = '', port = ''] = line.trim().split(':');
    if (port === '') continue;
    (LOOPBACK.test(address) ? local : open).add(Number.parseInt(port, 16));
  }
  for (const port of open) local.delete(port);
  return { open, local };
}
