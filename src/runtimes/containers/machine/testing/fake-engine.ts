import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { withFakeDocker } from '../../engine/testing/fake-docker.ts';

/**
 * Runs `work` with a `docker` that behaves like a rootless engine: it passes all trials but the
 * power cut.
 *
 * @param cases of a shell's `case "$*"`, which come before the usual ones
 */
export async function withRootlessEngine(
  cases: string,
  work: (folder: string) => Promise<void>,
): Promise<void> {
  const server = createServer((socket) => socket.end('splitbrain')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const script = `case "$*" in
    ${cases}
    version*) echo 28.0.4 ;;
    'compose version'*) echo 2.38.2 ;;
    port*) echo 127.0.0.1:${(server.address() as AddressInfo).port} ;;
    exec*relay) while read -r line; do echo ready; echo done; done ;;
    exec*) while read -r line; do :; done ;;
    *'date +%s'*) echo 5; echo 86405 ;;
    *loop-control*) printf "docker: no such device\\n\\nRun 'docker run --help' for more\\n" >&2; exit 125 ;;
    'run --rm --interactive'*clock*) exec /bin/sh -c '/bin/sed -u "s#/splitbrain/listen .*#true#" | /bin/sh' ;;
    'run --rm --interactive'*) exec /bin/sh ;;
  esac`;
  await withFakeDocker(script, work).finally(() => server.close());
}
