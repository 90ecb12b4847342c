import type { Server } from 'node:net';

/** Where to listen. Port 0 picks a free port. */
export interface Port {
  readonly host: string;
  readonly port: number;
}

/**
 * Listens. Resolves with the port when connections are accepted.
 *
 * @throws Error if the port is not available; the message names it
 */
export function listen(server: Server, { host, port }: Port): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const busy = error.code === 'EADDRINUSE' ? ': another process is listening there' : '';
      reject(
        new Error(`cannot listen on ${host}:${port}${busy} (${error.code})`, { cause: error }),
      );
    });
    server.listen({ host, port }, () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}
