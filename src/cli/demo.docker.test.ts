import { expect, test } from 'vitest';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { command } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';

const isSkipped = await skipsDocker('the demo in containers');
const { results, leftBehind } = dockerRuns();

test.skipIf(isSkipped)(
  'the demo catches its mistake in containers',
  { tags: 'nightly' },
  async () => {
    const flags = ['--cluster', 'docker', '--no-open', '--results', results];
    const { exitCode, stdout, stderr } = await command('demo', ...flags);
    expect(exitCode, stdout + stderr).toBe(0);
    expect(stdout).toMatch(/in containers.*^violation: not linearizable/ms);
    expect(await leftBehind()).toEqual([]);
  },
);
