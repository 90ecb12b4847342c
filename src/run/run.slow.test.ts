import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../base/errors.ts';
import type { System } from '../contract/system.ts';
import { SIMULATED_KINDS } from '../nemesis/testing/offer.ts';
import { bundledSystem } from '../systems/index.ts';
import { runInFolder } from './testing/run-in-folder.ts';

const run = runInFolder();

describe('a run in the simulator', () => {
  it('is valid with all kinds of fault, and each had a measured effect (seed 7)', async () => {
    // This seed draws many faults, so that each kind happens several times.
    const { verdict } = await run({ seed: 7, faults: SIMULATED_KINDS, durationMs: 40_000 });
    expect(verdict.sentence).toMatch(/^valid: /);
    for (const kind of SIMULATED_KINDS)
      expect(verdict.effects[kind]?.effective, kind).toBeGreaterThan(0);
    expect(verdict.leaderChanges?.duringFaults).toBeGreaterThanOrEqual(2);
    expect(verdict.phases.map(({ name }) => name)).toEqual([
      'warm-up',
      'faults',
      'healed',
      'final',
    ]);
  });

  it('finds a violation with stale reads (seed 1)', async () => {
    const { verdict } = await run({ seed: 1, settings: { reads: 'stale' } });
    expect(verdict.sentence).toMatch(/^violation: not linearizable: process \d+ read/);
    expect(verdict.check?.counterexamples[0]?.key).toMatch(/^k\d+$/);
  });

  it('can stop at the first violation, and is the same run until then (seed 2)', async () => {
    const options = { seed: 2, settings: { reads: 'stale' }, durationMs: 30_000 } as const;
    const whole = await run(options);
    const reported: number[] = [];
    const onViolation = (foundNs: number) => void reported.push(foundNs);
    const stopped = await run({ ...options, stopOnViolation: true }, { onViolation });
    const { verdict, sentence, stream, check, phases } = stopped.verdict;
    expect(verdict).toBe('violation');
    expect(sentence).toMatch(/^violation: not linearizable: process \d+ read/);
    const foundNs = stream?.violation?.foundNs ?? Number.NaN;
    expect(reported).toEqual([foundNs]);
    expect(foundNs).toBeLessThan(10e9);
    expect(stream?.violation?.key).toBe(check?.counterexamples[0]?.key);
    expect(stream?.detail).toMatch(
      /^found a violation of key k\d+ after \d\.\d s of 30 s and stopped/,
    );
    // Operations that were in progress may still complete.
    expect(phases.at(-1)?.endNs).toBeLessThan(foundNs + 2e9);
    const upTo = ({ folder }: { readonly folder: string }) => {
      const lines = readFileSync(join(folder, 'history.jsonl'), 'utf8').trimEnd().split('\n');
      return lines.filter((line) => JSON.parse(line).time <= foundNs);
    };
    expect(upTo(stopped)).toEqual(upTo(whole));
    expect(upTo(stopped).length).toBeGreaterThan(100);
    expect(whole.verdict).not.toHaveProperty('stream');
  });

  it('is inconclusive if it is interrupted, and checks what was recorded', async () => {
    const stop = { stopped: false };
    const { verdict } = await run(
      { seed: 3 },
      {
        stop,
        onProgress: ({ elapsedMs }) => {
          if (elapsedMs > 8000) stop.stopped = true;
        },
      },
    );
    expect(verdict.sentence).toMatch(/^inconclusive: the run was interrupted/);
    expect(verdict.check?.operations).toBeGreaterThan(100);
    expect(verdict.phases.map(({ name }) => name)).toEqual(['warm-up', 'faults']);
  });

  it('is an error if the cluster breaks, and keeps the history', async () => {
    const { verdict, folder } = await run(
      { seed: 3 },
      {
        onCluster: (cluster) => {
          cluster.crash = () => Promise.reject(new Error('the engine is gone'));
          cluster.block = () => Promise.reject(new Error('the engine is gone'));
        },
      },
    );
    expect(verdict.sentence).toBe('error: the engine is gone');
    expect(verdict.check?.verdict).toBe('valid');
    expect(readdirSync(folder)).toContain('history.jsonl');
  });

  it('does not begin if the files of the system are wrong', async () => {
    const system: System = {
      ...bundledSystem('sim'),
      checkFiles: () => Promise.reject(new UsageError('compose.yaml:3: wrong')),
      makeCluster: () => expect.unreachable(),
    };
    await expect(run({ seed: 3 }, { system })).rejects.toThrow(UsageError);
  });

  it('is an error without operations if the cluster does not start', async () => {
    const { verdict } = await run(
      { seed: 3 },
      {
        onCluster: (cluster) => {
          cluster.start = () => Promise.reject(new Error('no engine'));
        },
      },
    );
    expect(verdict).toMatchObject({ verdict: 'error', sentence: 'error: no engine', phases: [] });
  });
});
