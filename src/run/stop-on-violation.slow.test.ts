import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { repetitions } from '../../checker/testing/random-cases.ts';
import { runInFolder } from './testing/run-in-folder.ts';

const run = runInFolder();

const historyOf = ({ folder }: { readonly folder: string }) =>
  readFileSync(join(folder, 'history.jsonl'), 'utf8');

describe('a run in the simulator with stopOnViolation', () => {
  it.each(repetitions([1, 2, 3]))(
    'runs to the end if there is no violation, and is the same run as without it (seed %i)',
    async (seed) => {
      const options = { seed, nodes: 3 };
      const checked = await run({ ...options, stopOnViolation: true });
      const { sentence, stream, check, phases } = checked.verdict;
      expect(sentence).toMatch(/^valid: /);
      expect(stream).toMatchObject({ verdict: 'valid', keys: check?.partitions, givenUp: null });
      expect(phases.at(-1)?.name).toBe('final');
      expect(historyOf(checked)).toBe(historyOf(await run(options)));
    },
  );

  it('finds the same violations as without it, but earlier (seeds 1 to 8)', async () => {
    let violations = 0;
    let earlier = 0;
    for (let seed = 1; seed <= 8; seed++) {
      const options = { seed, nodes: 3, settings: { reads: 'stale' } };
      const whole = await run(options);
      const stopped = await run({ ...options, stopOnViolation: true });
      expect(stopped.verdict.verdict, `seed ${seed}`).toBe(whole.verdict.verdict);
      expect(stopped.verdict.reasons.join(), `seed ${seed}`).not.toContain('bug');
      if (whole.verdict.verdict !== 'violation') continue;
      violations += 1;
      if (stopped.verdict.operations.ok < whole.verdict.operations.ok / 2) earlier += 1;
    }
    expect(violations).toBeGreaterThanOrEqual(4);
    expect(earlier).toBeGreaterThanOrEqual(3);
  });

  it('stops at the same event each time (seed 1)', async () => {
    const options = { seed: 1, settings: { reads: 'stale' }, stopOnViolation: true } as const;
    const first = await run(options);
    const second = await run(options);
    expect(first.verdict.verdict).toBe('violation');
    expect(historyOf(second)).toBe(historyOf(first));
    expect(second.verdict.stream).toEqual(first.verdict.stream);
  });

  it('is inconclusive if it is interrupted first, and keeps the result so far (seed 3)', async () => {
    const stop = { stopped: false };
    const { verdict } = await run(
      { seed: 3, stopOnViolation: true },
      {
        stop,
        onProgress: ({ elapsedMs }) => {
          if (elapsedMs > 8000) stop.stopped = true;
        },
      },
    );
    expect(verdict.sentence).toMatch(/^inconclusive: the run was interrupted/);
    expect(verdict.stream).toMatchObject({ verdict: 'valid', violation: null });
  });

  it('is an error without checked keys if the cluster does not start', async () => {
    const { verdict } = await run(
      { seed: 3, stopOnViolation: true },
      {
        onCluster: (cluster) => {
          cluster.start = () => Promise.reject(new Error('no engine'));
        },
      },
    );
    expect(verdict.sentence).toBe('error: no engine');
    expect(verdict.stream?.keys).toBe(0);
  });
});
