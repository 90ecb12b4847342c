import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { skipsDocker } from '../runtimes/containers/engine/testing/engine.ts';
import { dockerRuns } from './testing/docker-runs.ts';
import { startNight } from './testing/night.ts';

const isSkipped = await skipsDocker('a night with Docker');
const { results, leftBehind } = dockerRuns();

describe.skipIf(isSkipped)('a night with Docker', { tags: 'nightly' }, () => {
  it('runs in both clusters', async () => {
    const claims = `
  - { name: promise, set: { reads: index }, faults: [crash], evidence: { time: 15s, operations: 100, faults: { crash: 1 } } }
  - { name: broken, set: { reads: stale }, expect: violation }`;
    const file = join(results, 'splitbrain.yaml');
    writeFileSync(file, `name: raft-kv\nclaims:${claims}`);
    const args = ['--seed', '1', '--duration', '15s', '--system', file, '--docker', 'always'];
    const night = startNight(results, [...args, '--json']);
    await night.until(
      'both claims are decided, and containers have run',
      ({ tallies }) =>
        tallies.some(({ foundAfter }) => foundAfter !== null) &&
        tallies.some(
          ({ runs, containerRuns, faults }) => containerRuns > 0 && runs.valid > 2 && faults.crash,
        ),
    );
    const { exitCode, stdout } = await night.finish();
    const { page } = JSON.parse(stdout);
    expect(page.sentence).toMatch(/^valid: /);
    expect(exitCode).toBe(0);
    const [promise] = page.claims;
    expect(promise.containerRuns).toBeGreaterThan(0);
    expect(promise.runs).toBeGreaterThan(promise.containerRuns);
    expect(await leftBehind()).toEqual([]);
  });
});
