import { getServers } from 'node:dns';
import { tryDocker } from '../engine/docker-cli.ts';
import { formatLabels } from '../engine/names.ts';

/** The names under which engines in a virtual machine show the user's machine to containers. */
export const MACHINE_NAMES: readonly string[] = [
  'host.docker.internal',
  'host.containers.internal',
  'host.lima.internal',
];

/**
 * Prints `address name` as in `/etc/hosts`. With the name servers of this machine, a container
 * knows no more than the machine does, and nothing needs to be sent to them.
 */
const PROGRAM = `const dns = require('node:dns');
const [servers, ...names] = process.argv.slice(1);
console.log(require('node:fs').readFileSync('/etc/hosts', 'utf8'));
setTimeout(() => process.exit(), 5000).unref();
for (const name of dns.getServers().join() === servers ? [] : names) {
  dns.resolve4(name, (_, all = []) => all.forEach((address) => console.log(address, name)));
}`;

/**
 * Asks a short-lived container for the addresses of names that only the engine may know, such as
 * `host.docker.internal`.
 *
 * @returns lines as in `/etc/hosts`. None if the container cannot run
 */
export async function askEngine(
  names: readonly string[],
  image: string,
  labels: Readonly<Record<string, string>>,
): Promise<string> {
  const { ok, stdout } = await tryDocker([
    ...['run', '--rm', '--cap-drop', 'ALL'],
    ...formatLabels(labels),
    ...[image, 'node', '--eval', PROGRAM, getServers().join(), ...new Set(names)],
  ]);
  return ok ? stdout : '';
}
