import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { command, runFolder, temporaryFolder } from '../../cli/testing/command.ts';
import { startNight } from '../../cli/testing/night.ts';
import { runsIn } from '../../nightly/tally.ts';
import { planRun } from '../../run/plan/plan.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';
import { loadSystem } from '../load-system.ts';

const isSkipped = await skipsDocker('crash points', 'power-cut', 'crash points');
const STORE = fileURLToPath(new URL('testing/snapshot-store', import.meta.url));
const { path, remove } = temporaryFolder();
afterAll(remove);

async function run(steps: readonly string[], ...options: readonly string[]) {
  const results = mkdtempSync(join(path, 'run-'));
  const scenario = `${results}.yaml`;
  writeFileSync(scenario, `name: test\nsteps:\n${steps.map((step) => `  - ${step}\n`).join('')}`);
  const load = ['--seed', '1', '--rate', '100', '--keys', '20', '--concurrency', '3'];
  const flags = ['--system', STORE, '--scenario', scenario, '--results', results];
  const { stdout, stderr } = await command('run', ...flags, ...load, ...options);
  const read = (name: string) => readFileSync(join(runFolder(results), name), 'utf8');
  expect(stdout, stderr).toContain('report');
  return { verdict: JSON.parse(read('verdict.json')) as VerdictFile };
}

describe.skipIf(isSkipped)('a store that replaces its log by snapshots', () => {
  it('loses its data if it syncs late, although nobody names the point', {
    tags: 'nightly',
  }, async () => {
    const { verdict } = await run(
      ['ambush: { target: all, how: power-cut }'],
      ...['--set', 'mistake=syncs-late', '--duration', '3m', '--stop-on-violation'],
    );
    expect(verdict.sentence).toMatch(/^violation: not linearizable/);
    const struck = verdict.faults.flatMap(({ strikes = [] }) => strikes.map(({ point }) => point));
    expect(struck).toContainEqual(
      expect.stringMatching(/^(sync:snapshot-#|sync:\.|remove:\w+-#)$/),
    );
  });
});

describe.skipIf(isSkipped)('a store whose disk fails as a real one does', () => {
  const runAs = async (variant: string, duration: string, ...steps: readonly string[]) =>
    (await run(steps, '--set', `mistake=${variant}`, '--duration', duration, '--stop-on-violation'))
      .verdict;
  const FAILURE = [
    '{ disk-error: db, for: 2s }',
    '{ wait: 3s }',
    '{ wait-until: a write succeeds }',
    '{ wait: 1s, power-cut: db, for: 100ms }',
  ];
  const TEARS = "ambush: { target: db, point: 'sync:log-#', how: power-cut, torn: true }";

  /** On a busy machine, such a short run may have too few operations to be `valid`. */
  function expectNoLoss({ check, sentence }: VerdictFile): void {
    expect(sentence).toMatch(/^(valid|inconclusive)/);
    expect(check?.verdict).toBe('valid');
  }

  it('loses writes if it ignores a failed sync', { tags: 'nightly' }, async () => {
    const { sentence } = await runAs('ignores-failed-sync', '15s', ...FAILURE);
    expect(sentence).toMatch(/^violation: not linearizable/);
  });

  it('loses none if it exits then, although its next start trusts the page cache', {
    tags: 'nightly',
  }, async () => {
    expectNoLoss(await runAs('repairs-torn-log', '15s', ...FAILURE));
  });

  it('loses none if it repeats the write', { tags: 'nightly' }, async () => {
    expectNoLoss(await runAs('repeats-failed-write', '15s', ...FAILURE));
  });

  it('cannot start if it trusts a torn log', { tags: 'nightly' }, async () => {
    expect((await runAs('trusts-torn-log', '3m', TEARS)).sentence).toMatch(/^violation/);
  });

  it('is valid if it repairs the log, and each strike says what it kept', {
    tags: 'nightly',
  }, async () => {
    const verdict = await runAs('repairs-torn-log', '30s', TEARS);
    expectNoLoss(verdict);
    expect(verdict.faults[0]?.strikes?.[0]?.what).toMatch(
      /db kept \d of \d unsynced pages of log-0/,
    );
  });
});

describe.skipIf(isSkipped)('a store that lists the kinds that seeds may draw', () => {
  function copyStore(kinds: string, edit = (compose: string) => compose): string {
    const store = mkdtempSync(join(path, 'store-'));
    cpSync(STORE, store, { recursive: true });
    writeFileSync(join(store, 'splitbrain.yaml'), `electionTimeout: 300ms\nfaults: [${kinds}]\n`, {
      flag: 'a',
    });
    writeFileSync(
      join(store, 'compose.yaml'),
      edit(readFileSync(join(STORE, 'compose.yaml'), 'utf8')),
    );
    return store;
  }

  /** The options of a short run whose seed draws both kinds. */
  async function drawBothKinds(store: string, results = mkdtempSync(join(path, 'run-'))) {
    const system = await loadSystem(store);
    const seed = [1, 2, 3, 4, 5, 6, 7, 8, 9].find(
      (candidate) =>
        planRun({ seed: candidate, system, durationMs: 15_000 }).config.faults.length === 2,
    );
    return ['--system', store, '--seed', `${seed}`, '--duration', '15s', '--results', results];
  }

  it('goes on without crash points if a node starts only without them', {
    tags: 'nightly',
  }, async () => {
    // As sudo does it.
    const script =
      'grep -q NoNewPrivs:.1 /proc/self/status && exit 1; exec node /program/server.mjs';
    const store = copyStore('crash, ambush', (compose) =>
      compose.replace('[node, /program/server.mjs]', `[sh, -c, '${script}']`),
    );
    const { stdout } = await command('run', ...(await drawBothKinds(store)));
    expect(stdout).toMatch(/^valid: /m);
    expect(stdout).toMatch(
      /^ {2}left out .*ambush.*: db .* exited with our listener, and started without/m,
    );
  });

  it('has several clusters in a night', { tags: 'nightly' }, async () => {
    const results = mkdtempSync(join(path, 'night-'));
    const night = startNight(
      results,
      ['--system', copyStore('crash, ambush'), '--duration', '15s'],
      2,
    );
    await night.until('two runs go on', ({ running }) => running.length === 2);
    await night.until(
      'three have ended',
      ({ tallies }) => tallies.reduce((sum, tally) => sum + runsIn(tally), 0) >= 3,
    );
    const { stdout } = await night.finish();
    expect(stdout).toMatch(/^inconclusive: '.*' needs /m);
    expect(stdout).not.toMatch(/^error/m);
  });
});
