import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { skipsLoudly } from '../../base/testing/skip.ts';
import { docker } from '../../runtimes/containers/engine/docker-cli.ts';
import { freePort } from '../../store/server/host/network/testing/free-port.ts';
import { eventually, temporaryFolder } from './command.ts';

const PROGRAM = 'docker-registry';

/** A registry of images on loopback. */
export interface Registry {
  /**
   * Copies an image of the engine into it. Returns its name there, which the engine does not have.
   */
  add(image: string, name: string): Promise<string>;
  stop(): Promise<void>;
}

/** Whether to skip tests that need a registry, because its program is missing. It says so. */
export async function skipsRegistry(what: string): Promise<boolean> {
  if (process.env.SPLITBRAIN_REQUIRE_DOCKER !== undefined) return false;
  const { failed } = await execa(PROGRAM, ['--version'], { reject: false });
  return skipsLoudly(what, failed && `install ${PROGRAM}`);
}

/** Starts an empty registry. Docker needs no TLS for one on loopback. */
export async function startRegistry(): Promise<Registry> {
  const { path, remove } = temporaryFolder();
  const address = `127.0.0.1:${await freePort()}`;
  const storage = { filesystem: { rootdirectory: path } };
  const file = join(path, 'config.yml');
  writeFileSync(file, JSON.stringify({ version: '0.1', storage, http: { addr: address } }));
  const server = execa(PROGRAM, ['serve', file]);
  let log = '';
  server.stderr.on('data', (text) => {
    log += text;
  });
  await Promise.race([
    server,
    eventually('the registry listens', () => log.includes('listening on')),
  ]);
  return {
    add: async (image, name) => {
      const copy = `${address}/${name}:1`;
      await docker(['tag', image, copy]);
      await docker(['push', copy], { timeoutMs: 600_000 }).finally(() => docker(['rmi', copy]));
      return copy;
    },
    stop: async () => {
      server.kill();
      await server.catch(() => {});
      remove();
    },
  };
}
