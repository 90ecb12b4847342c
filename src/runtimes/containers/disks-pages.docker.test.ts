import { posix } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { RemoteShell } from '../remote/shell.ts';
import { Disks } from './disks.ts';
import { docker, tryDocker } from './engine/docker-cli.ts';
import { skipsDocker } from './machine/testing/skip.ts';
import { openShell } from './network/holders.ts';
import { ensureOwnImage } from './project/images.ts';

const isSkipped = await skipsDocker('unsynced pages', 'power-cut');
const project = `splitbrain-test-${process.pid}-pages`;

describe.skipIf(isSkipped)('the unsynced pages of a disk', () => {
  let disks: Disks;
  let shell: RemoteShell;
  let log: string;

  beforeAll(async () => {
    const waiting = { signal: new AbortController().signal, onDelay: () => {} };
    const image = await ensureOwnImage('disk', waiting);
    disks = await Disks.create({ project }, [{ node: 1, volume: 'data' }], { image, labels: {} });
    shell = openShell(`${project}-disks`);
    log = `/mnt/dev/${posix.basename(String(disks.volumes.get('data')?.driver_opts?.device))}/log`;
  });

  afterAll(async () => {
    disks?.close();
    shell?.close();
    await tryDocker(['rm', '--force', '--volumes', `${project}-disks`]);
  });

  const sync = () => shell.run(`sync ${log}`);
  const write = (letter: string, page: number, pages: number) =>
    shell.run(
      `head -c ${4 * pages}k /dev/zero | tr '\\0' ${letter} | dd of=${log} bs=4k seek=${page} iflag=fullblock conv=notrunc`,
    );
  /** One letter for each page. A dot stands for zeros. */
  const read = async () => (await shell.run(`tr '\\0' . <${log}`)).replace(/(.)\1{4095}/g, '$1');
  const drop = async () => disks.dropPages((await shell.run(`stat -c %Hd:%Ld:%i ${log}`)).trim());

  /** The disk then has `oooo`, and the cache `ooNNNNNN`. */
  async function prepare(): Promise<void> {
    await shell.run(`rm -f ${log}`);
    await write('o', 0, 4);
    await sync();
    await write('N', 2, 6);
  }

  async function tear(seed: number): Promise<string> {
    await prepare();
    const torn = await disks.cutPower(1, seed);
    const left = await read();
    expect(left).toMatch(/^oo[oN]{2}[.N]{0,4}$/);
    expect(torn).toEqual([
      { node: 1, path: 'log', unsyncedPages: 6, keptPages: left.split('N').length - 1 },
    ]);
    return left;
  }

  test('are kept in part by a torn cut, as its seed chooses', async () => {
    const all: string[] = [];
    for (let seed = 0; seed < 8; seed++) all.push(await tear(seed));
    expect(all).toContainEqual(expect.stringMatching(/\.N/));
    expect(all).toContainEqual(expect.stringMatching(/^ooN{3,5}$/));
    expect(await tear(3)).toBe(all[3]);
  });

  test.each(['cutPower', 'forgetDropped'] as const)(
    'can be read after a failed sync until %s, which keeps only those that were written again',
    async (end) => {
      await prepare();
      await drop();
      await write('N', 5, 1);
      await sync();
      expect(await read()).toBe('ooNNNNNN');
      await disks[end](1);
      expect(await read()).toBe('oooo.N..');
    },
  );

  test('can be restored after a failed sync', async () => {
    await prepare();
    await drop();
    await sync();
    await disks.restoreDropped(1);
    await disks.cutPower(1);
    expect(await read()).toBe('ooNNNNNN');
  });

  test('are written as by a default Linux', { tags: 'nightly' }, async () => {
    await disks.sync();
    await prepare();
    await sleep(45_000);
    await disks.cutPower(1);
    expect(await read()).toBe('ooNNNNNN');
  });
});

test.skipIf(isSkipped)(
  'a power cut shuts down no file system but that of its own device',
  async () => {
    const waiting = { signal: new AbortController().signal, onDelay: () => {} };
    const options = { image: await ensureOwnImage('disk', waiting), labels: {} };
    const container = `${project}-guard-disks`;
    onTestFinished(async () => void (await tryDocker(['rm', '--force', '--volumes', container])));
    const volumes = [1, 2].map((node) => ({ node, volume: `n${node}` }));
    const disks = await Disks.create({ project: `${project}-guard` }, volumes, options);
    onTestFinished(() => disks.close());
    const [own, other] = [...disks.volumes.values()].map(
      ({ driver_opts }) => `/mnt/dev/${posix.basename(String(driver_opts?.device))}`,
    );
    // The wrong file system is a scratch disk too, so a broken guard harms nothing else.
    await docker(['exec', container, 'mount', '--bind', `${other}`, `${own}`]);
    await expect(disks.cutPower(1)).rejects.toThrow(
      /is on device 7:\d+ instead of our loop device/,
    );
    await docker(['exec', container, 'touch', `${other}/alive`]);
  },
);
