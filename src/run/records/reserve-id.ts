import { createHash } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * Reserves a run's id on this machine. Containers are named after the id, so runs with different
 * results folders must not share one. The reservation is an abstract socket, which leaves nothing
 * behind if the process is killed. Only Linux has those; elsewhere, every id counts as free.
 *
 * @returns a function that releases the id; null if another run has it
 */
export async function reserveId(runId: string): Promise<(() => void) | null> {
  if (process.platform !== 'linux') return () => {};
  const name = `\0splitbrain-${createHash('sha256').update(runId).digest('hex')}`;
  const server = createServer((socket) => socket.destroy()).unref();
  const release = () => void server.close();
  return await new Promise((resolve) => {
    server.on('error', ({ code }: NodeJS.ErrnoException) =>
      resolve(code === 'EADDRINUSE' ? null : release),
    );
    server.listen(name, () => resolve(release));
  });
}
