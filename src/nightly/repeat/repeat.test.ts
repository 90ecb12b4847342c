import { expect, onTestFinished, test, vi } from 'vitest';
import { bundledSystem } from '../../systems/index.ts';
import { makeClaimReproducer } from '../bugs/reproducers.ts';
import { Runner } from '../runs/runner.ts';
import { lineOf, PROMISE, VALID, VIOLATION } from '../testing/nights.ts';
import { repeatFailure } from './repeat.ts';

const reproducer = makeClaimReproducer(lineOf(1));
const ALWAYS_FAILED = { runs: 10, failed: 10, passed: 0, costMs: 10 };
const BUG = {
  name: 'bug',
  version: { version: 'new', commit: null },
  isVague: false,
  identify: () => 'unknown' as const,
  replays: [],
  evidence: {
    reproducers: [reproducer],
    samples: [{ reproducer: reproducer.id, version: 'old', ...ALWAYS_FAILED }],
    badVersions: ['old'],
    laterVersions: ['new'],
    version: 'new',
  },
};

test.each([
  ['verify a fix', VALID, {}, 'fixed'],
  ['verify it beside a known bug', VIOLATION, { identify: () => 'other bug' as const }, 'fixed'],
  ['verify nothing beside a new failure', VIOLATION, {}, 'cannot tell yet'],
  [
    'verify nothing about a rule that they did not check',
    VALID,
    { evidence: { ...BUG.evidence, uses: { 'log matching': 1 } } },
    'cannot tell yet',
  ],
])('passed runs of a changed store %s', async (_, first, changes, result) => {
  const run = vi
    .spyOn(Runner.prototype, 'run')
    .mockResolvedValue(VALID)
    .mockResolvedValueOnce(first);
  onTestFinished(() => run.mockRestore());
  const outcome = await repeatFailure({
    subject: { ...BUG, ...changes },
    claims: [PROMISE],
    systems: [bundledSystem('sim')],
    source: { definition: null },
    jobs: 1,
    results: 'unused',
    budgetMs: 3_600_000,
    measureMs: 0,
    stop: { stopped: false },
    commandOf: () => '',
    onProgress: () => {},
  });
  expect(outcome.result).toBe(result);
  if (result !== 'fixed') expect(outcome.isBlocked).toBe(true);
});
