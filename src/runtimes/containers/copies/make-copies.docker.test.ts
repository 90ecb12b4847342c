import { mkdirSync, mkdtempSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { dockerRuns } from '../../../cli/testing/docker-runs.ts';
import { docker } from '../engine/docker-cli.ts';
import { baseImage } from '../engine/images.ts';
import { RUN_LABEL } from '../engine/names.ts';
import { cleanRun } from '../leftovers/clean.ts';
import { skipsDocker } from '../machine/testing/skip.ts';
import { makeCopies } from './make-copies.ts';
import { planCopies } from './plan-copies.ts';

const isSkipped = await skipsDocker("copies of the user's files");
const { results } = dockerRuns();
const runId = `test-${process.pid}-copies`;
const labels = { [RUN_LABEL]: runId, splitbrain: '1' };

/** Writes these files to a new folder. `copy` copies these paths in it. */
function prepare(files: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(results, 'a,b '));
  const runFolder = join(folder, 'results', 'run');
  for (const [name, text] of Object.entries({ ...files, 'results/run/history': 'old' })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: 0o640 });
  }
  const copy = (...paths: string[]) => {
    const volumes = paths.map((path) => ({ type: 'bind', source: join(folder, path) }));
    const planned = planCopies({ services: { db: { volumes } }, volumes: {}, networks: {} });
    const project = `splitbrain-${runId}-${folder.slice(-6)}`;
    const { signal } = new AbortController();
    const options = {
      project,
      image: baseImage(),
      labels,
      disks: new Map(),
      users: new Map(),
      signal,
    };
    return makeCopies(planned, { ...options, folder, runFolder });
  };
  return { folder, copy };
}

describe.skipIf(isSkipped)('a copy', () => {
  afterAll(() => cleanRun(runId));

  test('has the files with their modes, and the folders that are mounted from it, but no results', async () => {
    const { volumes, paths, keyPrefix } = await prepare({ 'data/log': '12345' }).copy(
      '.',
      'new/n1',
    );
    expect(paths).toEqual([{ path: './', bytes: 5, services: ['db'] }]);
    expect(keyPrefix).toMatch(/^k[\da-f]{8}-$/);
    const list = 'cd /v; find . -mindepth 1 | sort; stat -c %a data/log';
    const listed = await docker([
      'run',
      '--rm',
      '-v',
      `${volumes[0]?.name}:/v`,
      baseImage(),
      'sh',
      '-c',
      list,
    ]);
    expect(listed.split('\n')).toEqual(['./data', './data/log', './new', './new/n1', '640']);
  });

  test('keeps the ACLs of a folder and of a file', { tags: 'nightly' }, async () => {
    const { folder, copy } = prepare({ 'data/log': '', conf: '' });
    const runIn = (source = '', script = '') =>
      docker(['run', '--rm', '-v', `${source}:/v`, '-w', '/v', baseImage(), 'bash', '-c', script]);
    // The image has no setfacl.
    const acl = String.raw`$'SCHILY.acl.access:=user::rw-\nuser:4321:rw-\ngroup::r--\nmask::rw-\nother::---'`;
    await runIn(
      folder,
      `tar -cf /t --format=pax --pax-option=${acl} conf data/log && tar -xpf /t --acls`,
    );
    const { volumes } = await copy('data', 'conf');
    const found = volumes.map(({ name }) => runIn(name, 'tar -c --acls . | grep -a user:4321'));
    expect(await Promise.all(found)).toEqual(['user:4321:rw-', 'user:4321:rw-']);
  });

  test('is refused past its size', async () => {
    const { folder, copy } = prepare({ 'a/one': '', 'b/two': '' });
    for (const name of ['a/one', 'b/two']) truncateSync(join(folder, name), 600 << 20);
    await expect(copy('a', 'b')).rejects.toThrow(
      'db can write to ./b. Each run copies such paths, but no more than 1 GiB',
    );
  });

  test('is refused if its files keep changing', { tags: 'nightly' }, async () => {
    const { folder, copy } = prepare({ 'data/log': '', 'data/large': 'x'.repeat(100 << 20) });
    const writer = setInterval(
      () => writeFileSync(join(folder, 'data/log'), 'x', { flag: 'a' }),
      1,
    );
    onTestFinished(() => clearInterval(writer));
    await expect(copy('data')).rejects.toThrow('its files keep changing');
  });
});
