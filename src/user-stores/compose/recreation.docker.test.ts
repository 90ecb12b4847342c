import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { BIN } from '../../cli/testing/command.ts';
import { dockerRuns } from '../../cli/testing/docker-runs.ts';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';

const isSkipped = await skipsDocker('upgrades and replacements');
const { results } = dockerRuns();
const STORE = fileURLToPath(new URL('testing/snapshot-store', import.meta.url));

/** Replaces n3, and then upgrades all nodes. */
function run(mistake: string) {
  const scenario = join(results, 'scenario.yaml');
  const steps = [
    { at: '2s', 'replace-node': 'n3' },
    { at: '9s', 'upgrade-node': 'n3' },
  ];
  const options = { seed: 1, duration: '20s', rate: 150, keys: 1, upgrade: 'release=1..2' };
  writeFileSync(scenario, JSON.stringify({ name: mistake, run: options, steps }));
  const target = ['--system', join(STORE, 'replicated'), '--set', `mistake=${mistake}`];
  const args = ['run', ...target, '--scenario', scenario, '--results', results, '--json'];
  return execa(process.execPath, [BIN, ...args], { reject: false });
}

describe.skipIf(isSkipped)('nodes that get new containers', () => {
  it('keep their data and their logs, and the page shows their releases', {
    tags: 'nightly',
  }, async () => {
    const { sentence, effects, report } = JSON.parse((await run('exits-when-retired')).stdout);
    expect(sentence).toMatch(/^valid: .*all nodes moved from 1 to 2$/);
    expect(effects['replace-node'].effective).toBe(1);
    expect(readFileSync(resolve(dirname(report), 'nodes/n3.log'), 'utf8')).toContain('no member');
    expect(readFileSync(report, 'utf8')).toContain('>release 2<');
  });

  it.each(['reads-only-new-format', 'joins-without-old-keys'])(
    'show the mistake %s',
    { tags: 'nightly' },
    async (mistake) => {
      expect(JSON.parse((await run(mistake)).stdout).verdict).toBe('violation');
    },
  );
});
