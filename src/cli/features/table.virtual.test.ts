/**
 * Every feature with every command. `doctor` and the cells that are wrong have files of their own.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listFaultKinds } from '../../nemesis/kinds.ts';
import { readScenario } from '../../nemesis/scenario/read-scenario.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { workInTemporaryFolder } from '../testing/command.ts';
import { copyAsKilled, repeat, run, SHORT, share } from './testing/commands.ts';
import { combine, FEATURES, listFlags } from './testing/features.ts';

workInTemporaryFolder();

describe.each(Object.entries(FEATURES))('%s', (_, feature) => {
  const { bug, flaws } = feature;
  /** `check` and `report` run a user's model only if it is named. */
  const nameModel = ({ folder }: VirtualStore) =>
    feature.keys?.operations ? ['--model', join(folder, 'operations.mjs')] : [];

  test('a correct store passes run and check, and is not accused after a kill', async () => {
    const store = new VirtualStore(combine(feature));
    let verdict = await run(store, ...listFlags(feature));
    // Not every seed tears a power cut.
    for (let seed = 2; seed <= 10 && !feature.sign.test(JSON.stringify(verdict)); seed++) {
      expect(verdict.sentence).toMatch(/^valid: /);
      verdict = await run(store, ...listFlags(feature), '--seed', `${seed}`);
    }
    expect(verdict.sentence).toMatch(/^valid: /);
    expect(JSON.stringify(verdict)).toMatch(feature.sign);
    expect((await store.command('check', verdict.folder)).exitCode).toBe(0);
    const killed = await store.command('check', copyAsKilled(verdict.folder), ...nameModel(store));
    expect(killed.stdout).toMatch(/^inconclusive: /);
  });

  test('a flaw is found by run, check and report, and is shrunk', async () => {
    const store = new VirtualStore({ ...combine(feature), flaws });
    let failed = await run(store, ...listFlags(feature), '--seed', '1');
    // Not every seed tears a power cut.
    for (let seed = 2; seed <= 10 && failed.verdict !== 'violation'; seed++)
      failed = await run(store, ...listFlags(feature), '--seed', `${seed}`);
    expect(failed.sentence).toMatch(/^violation: /);

    // It is found by check and report, also after a kill.
    const checked = await store.command('check', failed.folder);
    expect([checked.exitCode, checked.stdout]).toEqual([
      1,
      expect.stringContaining(failed.summary ?? '?'),
    ]);
    // Where replicas may lag, only a run that has ended can call a write lost.
    const expected = feature === FEATURES['no-lost-writes'] ? 'inconclusive' : 'violation';
    const killed = [copyAsKilled(failed.folder), ...nameModel(store)];
    expect((await store.command('check', ...killed)).stdout).toMatch(new RegExp(`^${expected}: `));
    const page = readFileSync((await store.command('report', ...killed)).stdout, 'utf8');
    expect(page).toMatch(new RegExp(`<title>${expected}`, 'i'));

    // It is shrunk by shrink to the faults that it needs.
    const { stdout, stderr } = await store.command('shrink', failed.folder);
    expect(stdout, stderr).toMatch(/minimal .* in (\d) of \1 repetitions/);
    const kinds = listFaultKinds(
      readScenario(join(failed.folder, 'shrunk/scenario.yaml')).scenario,
    );
    expect(kinds.filter((kind) => kind !== 'upgrade-node')).toEqual(feature.faults);
  });

  // A night treats the flaws of all features alike, so the gate runs it for only one.
  const tags = feature === Object.values(FEATURES)[0] ? [] : ['nightly'];
  test('a flaw is named by a night, shared, reproduced and fixed', { tags }, async () => {
    const store = new VirtualStore({ ...combine(feature), flaws });

    // It gets one name and a short scenario in a night.
    const { page } = await store.night('15m', ...SHORT);
    expect(page.verdict).toBe('violation');
    expect(page.bugs).toMatchObject([{ name: bug, state: 'open', isNew: true }]);
    expect(page.bugs[0]?.simplest?.faults.filter((kind) => kind !== 'upgrade-node')).toEqual(
      feature.faults,
    );

    // It is shared with its feature and without innocent faults.
    const read = await share(store, bug);
    expect(read('issue.md')).toMatch(feature.step);
    expect(read('issue.md')).toMatch(/It occurred in (\d+) of \1 runs? with the attached scenario/);
    expect(read('issue.md') + read('scenario.yaml')).not.toMatch(/delayed messages|slow:/i);

    // It is reproduced by repeat and bisect in another build that has it.
    store.change({ build: 'second' });
    expect((await store.command('repeat', bug, '--bisect')).exitCode).toBe(1);
    expect(await repeat(store, bug, '--budget', '1s')).toBe('reproduced');

    // It is fixed for repeat, bisect and the next night once it is removed.
    store.change({ build: 'third', flaws: {} });
    expect(await repeat(store, bug, '--budget', '1s')).toBe('cannot tell yet');
    expect(await repeat(store, bug, '--budget', '3h')).toBe('fixed');
    expect((await store.command('repeat', bug, '--bisect')).exitCode).toBe(0);
    const { page: nextPage } = await store.night('150s', ...SHORT);
    expect(nextPage.sentence).toMatch(/^valid: /);
    expect(nextPage.bugs).toMatchObject([{ name: bug, state: 'fixed' }]);
  });
});
