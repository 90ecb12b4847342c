/**
 * Prints the address of every listening TCP socket. Linux lists these first. This uses only shell
 * builtins, so it works in any image with a shell.
 */
export const LIST_LISTENING = `for file in /proc/net/tcp /proc/net/tcp6; do
  [ -e $file ] && while read -r _ address _ state _; do
    case $state in 0A) echo $address ;; st) ;; *) break ;; esac
  done < $file
done; true`;

/**
 * The same with iproute2. It is cheaper, because `/proc` and `ss -l` search the connections of the
 * whole machine.
 */
export const LIST_SOCKETS = 'ss --tcp --numeric state listening';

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
  const sockets = [...output.matchAll(/(\w+):(\w+)/g)];
  return groupPorts(sockets, LOOPBACK, 16);
}

/** Reads what `LIST_SOCKETS` printed. */
export function parseSockets(output: string): ListeningPorts {
  const sockets = [...output.matchAll(/^\d+ +\d+ +(\S+):(\d+)/gm)];
  return groupPorts(sockets, /^(\[::ffff:)?127\.|^\[::1\]/, 10);
}

function groupPorts(
  sockets: readonly RegExpMatchArray[],
  loopback: RegExp,
  radix: number,
): ListeningPorts {
  const open = new Set<number>();
  const local = new Set<number>();
  for (const [, address = '', port = ''] of sockets) {
    (loopback.test(address) ? local : open).add(Number.parseInt(port, radix));
  }
  for (const port of open) local.delete(port);
  return { open, local };
}
