import { expect, it } from 'vitest';
import { thisProcess } from '../base/process-identity.ts';
import type { MarkedRun } from '../nightly/self-checks.ts';
import type { RunFile, VerdictFile } from '../run/records/results.ts';
import { formatRunTable } from './list.ts';
import { normalize } from './testing/transcript.ts';

function listed(changes: Partial<MarkedRun>, config: object = {}): MarkedRun {
  const run = {
    runId: 'sim-register-seed5',
    startedAt: new Date(2026, 0, 2, 3, 4, 5).toISOString(),
    config: { seed: 5, cluster: 'sim', system: {}, settings: {}, ...config },
  } as unknown as RunFile;
  return {
    folder: 'results/sim-register-seed5',
    run,
    verdict: null,
    problem: null,
    bugs: [],
    isSelfCheck: false,
    ...changes,
  };
}

const verdict = (verdict: string, text: string) =>
  ({ verdict, sentence: `${verdict}: ${text}`, summary: text }) as VerdictFile;

it('list shows each run in a row', () => {
  const runs = [
    listed(
      { verdict: verdict('valid', '12 operations are linearizable') },
      { settings: { reads: 'stale' } },
    ),
    listed(
      { verdict: verdict('violation', 'x') },
      { system: { settingsNotes: { expectedViolation: { option: '--reads stale' } } } },
    ),
    listed({ run: null, problem: 'run.json is damaged' }),
  ];
  expect(formatRunTable(runs, 60)).toMatchInlineSnapshot(`
    [
      "run                 verdict     result",
      "sim-register-seed5  valid       12 operations are lineariza…",
      "sim-register-seed5  violation   with --reads stale: x",
      "sim-register-seed5  unreadable  run.json is damaged",
    ]
  `);
});

it('list says whether a run without a verdict is still running or was killed', () => {
  const harness = thisProcess();
  const running = listed({});
  const withHarness = (pid: number) =>
    ({ ...running, run: { ...running.run, harness: { ...harness, pid } } }) as MarkedRun;
  const [, alive, killed] = formatRunTable(
    [withHarness(harness.pid), withHarness(2 ** 30)],
    Infinity,
  );
  expect(alive).toContain(`  running  process ${process.pid}`);
  expect(normalize(killed ?? '')).toMatchInlineSnapshot(
    `"sim-register-seed5  killed   for its verdict, run: splitbrain report results/sim-register-seed5"`,
  );
});

it('list does not call the run of a self-check a violation', () => {
  const [, row] = formatRunTable(
    [listed({ verdict: verdict('violation', 'x'), isSelfCheck: true })],
    80,
  );
  expect(row).toBe('sim-register-seed5  self-check  failed on purpose: x');
});
