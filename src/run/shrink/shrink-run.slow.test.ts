import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { evidenceIn } from '../../../bench/mutants/evidence.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { flawedStore } from '../../systems/raft-kv/raft-kv.ts';
import { planRun } from '../plan/plan.ts';
import { simulate } from '../simulate/simulate.ts';
import { runInFolder } from '../testing/run-in-folder.ts';
import { shrinkRun } from './shrink-run.ts';

const run = runInFolder();
const STARTED = new Date('2026-01-02T03:04:05Z');
const stop = { stopped: false };

/** A server forgets in a crash whom it voted for. */
const system = flawedStore({
  rules: { raft: { persistentState: (state) => ({ ...state, votedFor: null }) } },
});

test('a forgotten vote takes one crash, whatever else happened (seed 1)', async () => {
  const options = { seed: 1, system };
  const plan = planRun({ ...options, durationMs: 30_000, faults: ['crash', 'partition', 'pause'] });
  const { folder, verdict } = await run(options, plan);
  expect(evidenceIn(verdict)).toEqual(['one vote per term']);
  const request = { folder, plan, verdict, store: { node: 'x' }, startedAt: STARTED, stop };
  const simplest = await shrinkRun(request);
  expect(simplest?.verdict.faults.map(({ kind }) => kind)).toEqual(['crash']);
  expect(simplest?.run.config).toMatchObject({ concurrency: 2, keys: 1, durationMs: 10_000 });
  const about = JSON.parse(readFileSync(join(folder, 'shrunk/shrunk.json'), 'utf8'));
  const before = faultActions(plan.scenario).length;
  expect(about).toMatchObject({ faults: { before, left: 1 }, isMinimal: true });
  expect(join(folder, about.run)).toBe(simplest?.folder);

  // The scenario alone repeats the run.
  const file = join(folder, 'shrunk/scenario.yaml');
  const results = join(folder, 'shrunk');
  expect(simplest?.run.command).toBe(
    `npx splitbrain run --node x --scenario ${file} --results ${results}`,
  );
  const { seed } = JSON.parse(readFileSync(join(results, 'scenario.json'), 'utf8')).run;
  const again = await simulate(planRun({ seed, system, scenario: file }));
  expect(again.reasons).toEqual(simplest?.verdict.reasons);
});

test('a stopped search counts, and a run that does not fail again has no simplest one', async () => {
  const options = { seed: 1, system, faults: ['crash'] as const, durationMs: 10_000 };
  const { folder, verdict } = await run(options);
  const plan = planRun(options);
  const request = { folder, plan, store: {}, startedAt: STARTED };
  let looks = 0;
  const soon = {
    get stopped() {
      return ++looks > 2_000;
    },
  };
  const early = await shrinkRun({ ...request, verdict, stop: soon });
  const about = JSON.parse(readFileSync(join(folder, 'shrunk/shrunk.json'), 'utf8'));
  expect([early?.verdict.verdict, about.isMinimal]).toEqual(['violation', false]);
  const other = {
    ...verdict,
    invariants: null,
    findings: [{ kind: 'no service', key: 'no service' }],
    symptoms: [{ kind: 'outage', what: 'no service' }],
  } as const;
  expect(await shrinkRun({ ...request, verdict: other, stop })).toBeNull();
});
