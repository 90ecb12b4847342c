import { describe, expect, it } from 'vitest';
import { printPhrase, toPhrase } from '../../../checker/core/models/phrase.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { Outage } from '../findings/finding.ts';
import { flawedRun } from '../testing/flawed-run.ts';
import { runInFolder } from '../testing/run-in-folder.ts';
import { findTotalOutages, type ServiceRecords, serviceProblems } from './service.ts';

const COUNTS = { okReads: 0, okWrites: 0, fail: 0, info: 0 };
const PHASES = [
  { name: 'healed', startNs: 10e9, endNs: 20e9, ...COUNTS },
  { name: 'final', startNs: 20e9, endNs: 50e9, ...COUNTS },
] as const;

/** One write ends each second, from 10 s on. */
function writes(error?: string): readonly HistoryEvent[] {
  const outcome = error === undefined ? { type: 'ok' } : { type: 'fail', error };
  return Array.from({ length: 10 }, (_, index) => {
    const time = (10 + index) * 1e9;
    return { index, time, process: 1, f: 'cas', key: 'x', value: [1, 2], ...outcome };
  }) as HistoryEvent[];
}

function problems(changes: Partial<ServiceRecords>): readonly string[] {
  const found = serviceProblems({
    history: writes(),
    phases: PHASES,
    reads: ['read'],
    unreadKeys: 0,
    convergence: { reached: true, diverged: false, detail: '' },
    roles: [{ node: 1, isUp: true, role: 'candidate', term: 7 }],
    electionTimeoutMs: 200,
    ...changes,
  });
  return found.map(print);
}

const print = ({ detail }: Outage) => printPhrase(toPhrase(detail));

it('a run without faults speaks of no last fault', () => {
  const [problem] = problems({ history: writes('timeout'), isCalm: true });
  expect(problem).toMatch(/^no write succeeded in the last part of the run, although/);
});

describe('a store of which nobody knows how soon it has to serve', () => {
  const warmUp = { name: 'warm-up', startNs: 0, endNs: 10e9, ...COUNTS, okWrites: 9 } as const;
  const phases = [warmUp, ...PHASES];
  const history = writes('no such table');

  it('must do something in 40 s, and the most frequent error is named', () => {
    expect(findTotalOutages({ history, phases }, 1_000).map(print)).toEqual([
      "no operation succeeded for 40 s after the last fault had healed; the most frequent error was 'no such table'",
    ]);
    expect(findTotalOutages({ history, phases: PHASES }, 1_000)).toEqual([]);
    expect(findTotalOutages({ history, phases }, 15_000)).toEqual([]);
  });

  it('is not blamed for the time before the final reads in which nobody asked it', () => {
    const recoveries = [{ sinceNs: 10e9, patienceMs: 30_000, tookNs: 1 }];
    const served = [warmUp, PHASES[0], { ...PHASES[1], endNs: 56e9 }];
    const findAfter = (askedNs: number) => {
      const read = { process: 9, f: 'read', value: null };
      const all = [
        { ...read, type: 'ok', time: 10e9 + 1 },
        ...writes('timeout').slice(1),
        { ...read, type: 'invoke', time: askedNs },
        { ...read, type: 'ok', time: 55e9 },
      ] as HistoryEvent[];
      return findTotalOutages({ history: all, phases: served, recoveries }, 1_000);
    };
    expect(findAfter(54e9)).toEqual([]);
    expect(findAfter(21e9)).toMatchObject([{ hasEnded: true }]);
  });

  it('serves if it answered anything at all', () => {
    const [healed, final] = PHASES;
    const served = [warmUp, healed, { ...final, okReads: 1 }];
    const read = { process: 9, f: 'read', value: null, time: final.startNs + 1 };
    const withRead = [
      ...history,
      { ...read, type: 'invoke' },
      { ...read, type: 'ok' },
    ] as typeof history;
    expect(findTotalOutages({ history: withRead, phases: served }, 1_000)).toEqual([]);
    expect(findTotalOutages({ history: writes('mismatch'), phases }, 1_000)).toEqual([]);
  });
});

describe('a store after the last fault', () => {
  it('serves if writes are answered, even by a mismatch', () => {
    expect(problems({})).toEqual([]);
    expect(problems({ history: writes('mismatch') })).toEqual([]);
  });

  it('does not serve if no write is answered, or keys cannot be read', () => {
    expect(problems({ history: writes('not_leader') })).toEqual([
      'no write succeeded after the last fault had healed, although clients tried for 10 s; at the end, n1 was candidate in term 7',
    ]);
    expect(problems({ unreadKeys: 2 })[0]).toMatch(/^2 keys could not be read for 40 s after/);
  });

  it('gets more time if its elections are slow', () => {
    expect(problems({ history: writes('not_leader'), electionTimeoutMs: 5000 })).toEqual([]);
  });

  it('serves if a few writes fail, and then clients only read', () => {
    const failed = writes('not_leader').map((event, i) => ({ ...event, time: 10e9 + i * 1e8 }));
    const reads = (error?: string) =>
      writes(error)
        .slice(1)
        .map((event) => ({ ...event, f: 'read' }));
    expect(problems({ history: [...failed, ...reads()] })).toEqual([]);
    expect(problems({ history: [...failed, ...reads('timeout')] })).toHaveLength(1);
    const both = [...writes('not_leader'), ...reads()].sort(
      (a, b) => (a.time ?? 0) - (b.time ?? 0),
    );
    expect(problems({ history: both })).toHaveLength(1);
  });

  it('does not serve if writes fail for a long time, even before the first fault', () => {
    const pause = [...writes().slice(0, 3), ...writes('not_leader').slice(3, 9)];
    const history = [...pause, ...writes().slice(9)];
    expect(problems({ history })[0]).toMatch(/^no write succeeded for 7 s after/);
    const warmUp = { name: 'warm-up', startNs: 0, endNs: 10e9, ...COUNTS } as const;
    const early = writes('not_leader').map((event) => ({
      ...event,
      time: (event.time ?? 0) - 10e9,
    }));
    const found = problems({ phases: [warmUp, ...PHASES], history: [...early, ...writes()] });
    expect(found).toEqual(['no write succeeded for 10 s before the first fault']);
  });

  it('does not serve if its nodes stay different', () => {
    const convergence = { reached: false, diverged: false, detail: 'n2 lags' };
    expect(problems({ convergence })[0]).toMatch(
      /^the nodes did not reach the same .* \(n2 lags\)/,
    );
  });

  it('is not judged in a run that had no time for it', () => {
    expect(problems({ phases: [], unreadKeys: 1 })).toEqual([]);
  });
});

describe('a run in the simulator', () => {
  const run = runInFolder();

  it('is a violation if the store never elects a leader (seed 1)', async () => {
    const rules = { raft: { adoptsTerm: () => false } };
    const { sentence } = await flawedRun({ seed: 1, durationMs: 36_000 }, { rules });
    expect(sentence).toMatch(
      /^violation: no service: no write succeeded after .* for 37 s; .* n1 was/,
    );
  });

  it('says nothing about service if clients hardly wrote (seed 1)', async () => {
    const { verdict } = await run({ seed: 1, rate: 1, concurrency: 1, durationMs: 10_000 });
    expect(verdict.verdict).toBe('inconclusive');
  });
});
