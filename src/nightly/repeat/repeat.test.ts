import { expect, onTestFinished, test, vi } from 'vitest';
import { bundledSystem } from '../../systems/index.ts';
import { makeClaimReproducer } from '../bugs/reproducers.ts';
import { Runner } from '../runs/runner.ts';
import { lineOf, PROMISE, VALID } from '../testing/nights.ts';
import { repeatFailure } from './repeat.ts';

const reproducer = makeClaimReproducer(lineOf(1));
const ALWAYS_FAILED = { runs: 10, failed: 10, passed: 0, costMs: 10 };
const BUG = {
  name: 'bug',
  symptom: null,
  what: 'stale read',
  others: [],
  replays: [],
  folder: 'unused',
  evidence: {
    reproducers: [reproducer],
    samples: [{ reproducer: reproducer.id, version: 'old', ...ALWAYS_FAILED }],
    badVersions: ['old'],
    laterVersions: ['new'],
    version: 'new',
  },
};

test.each([
  ['prove a fix', false, 'fixed'],
  ['prove nothing while an open bug looks alike', true, 'cannot tell yet'],
])('enough passed runs of a changed store %s', async (_, hasTwin, result) => {
  const run = vi.spyOn(Runner.prototype, 'run').mockResolvedValue(VALID);
  onTestFinished(() => run.mockRestore());
  const outcome = await repeatFailure({
    subject: { ...BUG, hasTwin },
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
  const { runs } = outcome;
  expect(outcome).toMatchObject({
    result,
    isBlocked: hasTwin,
    proof: { needed: runs, passed: runs },
  });
});
