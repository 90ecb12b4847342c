import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { docker } from '../engine/docker-cli.ts';
import { baseImage } from '../engine/images.ts';
import { skipsDocker } from '../machine/testing/skip.ts';
import { clean } from './clean.ts';
import { findRuns } from './engine-runs.ts';

const isSkipped = await skipsDocker('cleaning up after earlier versions');
const RUN_ID = `test-${process.pid}-released`;
const PREFIX = `splitbrain-${RUN_ID}`;

describe.skipIf(isSkipped)('clean', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-clean-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  test('saves and removes what the first release left behind: a volume with data and trace for each node', async () => {
    const harness = JSON.stringify({ pid: 1, startedAt: '1', scope: 'another machine' });
    const labels = [
      'splitbrain=1',
      `splitbrain.run=${RUN_ID}`,
      `splitbrain.harness=${harness}`,
      `splitbrain.folder=${folder}`,
    ].flatMap((label) => ['--label', label]);
    const start = (name: string, ...options: string[]) =>
      docker(['run', '--detach', '--name', `${PREFIX}-${name}`, ...labels, ...options]);
    const image = baseImage();
    await docker(['network', 'create', '--internal', ...labels, `${PREFIX}_n1`]);
    const trace = ['--label', 'splitbrain.trace=/data/trace.jsonl'];
    await docker(['volume', 'create', ...labels, ...trace, `${PREFIX}_n1`]);
    await start('n1-net', '--network', `${PREFIX}_n1`, image, 'sleep', 'infinity');
    const write = 'echo \'{"ev":"start"}\' > /data/trace.jsonl; echo started; sleep infinity';
    const own = ['--network', `container:${PREFIX}-n1-net`, '--volume', `${PREFIX}_n1:/data`];
    await start('n1', ...own, image, 'sh', '-c', write);
    await expect.poll(() => docker(['logs', `${PREFIX}-n1`])).toContain('started');
    await start('toxiproxy', image, 'true');
    await expect
      .poll(async () => (await findRuns(RUN_ID))[0]?.containers.get(`${PREFIX}-toxiproxy`))
      .toBe('exited');

    const { removed } = await clean();
    expect(removed.containers).toEqual(
      expect.arrayContaining(['n1', 'n1-net', 'toxiproxy'].map((name) => `${PREFIX}-${name}`)),
    );
    expect(readFileSync(join(folder, 'nodes', '1.jsonl'), 'utf8')).toBe('{"ev":"start"}\n');
    expect(await findRuns(RUN_ID)).toEqual([]);
  });
});
