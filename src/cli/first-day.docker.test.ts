import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { tryDocker } from '../runtimes/containers/engine/docker-cli.ts';
import {
  baseImage,
  ensurePulled,
  hasImage,
  toxiproxyImage,
} from '../runtimes/containers/engine/images.ts';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { ensureOwnImage } from '../runtimes/containers/project/images.ts';
import { nodeImageName } from '../systems/raft-kv/containers/node-image.ts';
import { command } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';
import { startNight } from './testing/night.ts';
import { type Registry, skipsRegistry, startRegistry } from './testing/registry.ts';

const WHAT = 'an engine without our images';
const isSkipped = (await skipsDocker(WHAT, 'skew', 'power-cut')) || (await skipsRegistry(WHAT));
const { results, leftBehind } = dockerRuns();
const waiting = { signal: new AbortController().signal, onDelay: () => {} };

describe.skipIf(isSkipped)(WHAT, () => {
  let registry: Registry;
  let copies: readonly string[];

  // The names of the images that we build depend on that of the base, so these are missing too.
  beforeAll(async () => {
    for (const image of [baseImage(), toxiproxyImage()]) await ensurePulled(image, waiting);
    registry = await startRegistry();
    const base = await registry.add(baseImage(), 'base');
    const toxiproxy = await registry.add(toxiproxyImage(), 'toxiproxy');
    copies = [base, toxiproxy];
    vi.stubEnv('SPLITBRAIN_BASE_IMAGE', base);
    vi.stubEnv('SPLITBRAIN_TOXIPROXY_IMAGE', toxiproxy);
    return () => void vi.unstubAllEnvs();
  });
  afterEach(async () => {
    const targets = ['clock', 'disk', 'network'] as const;
    const names = [nodeImageName(), ...targets.map((target) => ensureOwnImage(target, waiting))];
    const built = await Promise.all(names);
    await tryDocker(['rmi', '--no-prune', ...built, ...copies]);
  });
  afterAll(() => registry?.stop());

  it('passes doctor, which pulls and builds them', async () => {
    expect([await hasImage(baseImage()), await hasImage(toxiproxyImage())]).toEqual([false, false]);
    const { exitCode, stdout, stderr } = await command('doctor');
    expect(stdout.split('\n').filter((line) => !line.startsWith('ok '))).toEqual([]);
    expect(stdout).toContain('ok       power-cut');
    expect(stderr).toContain(`pulling ${baseImage()}`);
    expect(stderr).toContain('building an image for the network');
    expect(exitCode).toBe(0);
  });

  it('is accepted by a night, which pulls what is missing', async () => {
    const short = ['--budget', '1s', '--jobs', '1', '--json'];
    const { stdout } = await command('nightly', ...short, '--results', join(results, 'short'));
    expect(JSON.parse(stdout).page.leftOut['runs in containers']).toMatch(/budget is too short/);
    expect(await hasImage(toxiproxyImage())).toBe(true);
  });

  it('has runs in containers in its first night', { tags: 'nightly' }, async () => {
    const claims = `
  - { name: promise, set: { reads: index }, faults: [crash], evidence: { time: 15s, operations: 100, faults: { crash: 1 } } }
  - { name: broken, set: { reads: stale }, expect: violation }`;
    const file = join(results, 'splitbrain.yaml');
    writeFileSync(file, `name: raft-kv\nclaims:${claims}`);
    const args = ['--seed', '1', '--duration', '15s', '--system', file];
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
    expect(page.leftOut).toEqual({});
    const [promise] = page.claims;
    expect(promise.containerRuns).toBeGreaterThan(0);
    expect(promise.runs).toBeGreaterThan(promise.containerRuns);
    expect(await leftBehind()).toEqual([]);
  });
});
