import { describe, expect, it } from 'vitest';
import { printPhrase, toPhrase } from '../../../../checker/core/models/phrase.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import type { Outage } from '../../findings/finding.ts';
import type { RunObservation } from '../../records/records.ts';
import { flawedRun } from '../../testing/flawed-run.ts';
import { runInFolder } from '../../testing/run-in-folder.ts';
import { findOutages, findTotalOutages } from './outages.ts';
import type { ServiceRecords } from './silences.ts';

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

const CRASH = { type: 'fault', fault: { id: 'f1', startNs: 9e9, endNs: 10e9 } };
const ROLES = { type: 'roles', roles: [{ node: 1, isUp: true, role: 'candidate', term: 7 }] };

interface Changes extends Partial<Pick<ServiceRecords, 'history' | 'phases'>> {
  readonly observed?: readonly object[];
  readonly electionTimeoutMs?: number;
  readonly isCalm?: boolean;
  readonly hasOnlyDriver?: boolean;
}

function makeRecords(changes: Changes) {
  const { observed = [], electionTimeoutMs = 200, isCalm, hasOnlyDriver, ...rest } = changes;
  const system = { evidence: ['state', 'traces'], hasOnlyDriver };
  const times = { durationMs: 100_000, operationTimeoutMs: 1000, electionTimeoutMs };
  return {
    config: { system, nodes: [1, 2, 3], ...times } as unknown as ServiceRecords['config'],
    history: writes(),
    observations: [...(isCalm ? [] : [CRASH]), ROLES, ...observed] as RunObservation[],
    phases: PHASES,
    reads: ['read'],
    ...rest,
  };
}

const problems = (changes: Changes) => findOutages(makeRecords(changes)).map(print);
const unread = (unreadKeys: number) => [{ type: 'final reads', unreadKeys }];

const print = ({ detail }: Outage) => printPhrase(toPhrase(detail));

it('a run without faults speaks of no last fault', () => {
  const [problem] = problems({ history: writes('timeout'), isCalm: true });
  expect(problem).toMatch(/^no write succeeded in a run without faults, although/);
});

describe('the rule for an outage', () => {
  const ok = (second: number, f = 'read') => ({ process: 1, type: 'ok', f, time: second * 1e9 });
  /** Twice a second, a read or a write fails at one of these nodes. */
  const fail = (from: number, to: number, nodes = [1, 2, 3], fs = ['read', 'cas']) =>
    Array.from({ length: 2 * (to - from) }, (_, i) => ({
      process: 1,
      type: 'fail',
      f: fs[i % fs.length],
      error: 'no such table',
      node: nodes[i % nodes.length],
      time: (from + (i + 0.5) / 2) * 1e9,
    }));
  const fault = (from: number, to: number, more = {}) => ({
    type: 'fault',
    fault: { id: 'f2', startNs: from * 1e9, endNs: to * 1e9, ...more },
  });
  const STALL = [ok(20), ...fail(20, 60), ok(60)];
  const find = (history: readonly object[], changes: Changes = {}) =>
    findTotalOutages(makeRecords({ history: history as HistoryEvent[], phases: [], ...changes }));

  it('names the length, the time and the most frequent error', () => {
    expect(find(STALL).map(print)).toEqual([
      "no operation succeeded for 40 s after the last fault had healed; the most frequent error was 'no such table'",
    ]);
    expect(find(STALL)).toMatchObject([{ hasEnded: true, span: { fromNs: 20e9, toNs: 60e9 } }]);
    expect(find(STALL, { observed: [fault(70, 71)] }).map(print)[0]).toContain(
      'between two faults',
    );
    expect(find(STALL.slice(0, -1))[0]).not.toHaveProperty('hasEnded');
  });

  it.each<[string, readonly object[], Changes?]>([
    ['it is shorter than a wait', [ok(20), ...fail(20, 49), ok(49)]],
    ['elections are slow', STALL, { electionTimeoutMs: 15_000 }],
    ['the store has never served', STALL.slice(1)],
    [
      'a cas was compared',
      [ok(20), ...fail(20, 40), { ...fail(40, 41)[0], error: 'mismatch' }, ...fail(41, 60)],
    ],
    ['the operation has never worked', [ok(20), ...fail(20, 60, undefined, ['drain'])]],
    ['a fault was in force', STALL, { observed: [fault(35, 36)] }],
    ['a damaged node may be down', STALL, { observed: [fault(5, 6, { damage: {} })] }],
    ['a node was starting', STALL, { observed: [{ type: 'absence', fromNs: 0, toNs: 35e9 }] }],
    [
      'the runtime waited for its nodes',
      STALL,
      { phases: PHASES, observed: [{ type: 'recovery', sinceNs: 35e9 }] },
    ],
    ['a node caught up', STALL, { observed: [{ type: 'catch-up', atNs: 40e9 }] }],
    ['clients paused in the middle', [ok(20), ...fail(20, 35), ...fail(50, 65), ok(65)]],
    ['nobody asked at its end', [ok(20), ...fail(20, 45), ok(55)]],
    ['clients were kept from a node', [ok(20), ...fail(20, 25), ...fail(25, 60, [1, 2]), ok(60)]],
  ])('finds none if %s', (_, history, changes) => {
    expect(find(history, changes)).toEqual([]);
  });

  it('counts the part after a fault, and clients that could have asked the other nodes', () => {
    expect(find(STALL, { observed: [fault(15, 25)] })).toMatchObject([{ span: { fromNs: 25e9 } }]);
    const early = [{ type: 'catch-up', atNs: 25e9 }];
    expect(find(STALL, { observed: early })).toMatchObject([{ span: { fromNs: 20e9 } }]);
    const observed = [{ type: 'steering', atNs: 0, reachesAll: true }];
    expect(find([ok(20), ...fail(20, 60, [1])], { observed })).toHaveLength(1);
  });

  it('takes a failure that names no node for one of all nodes only if a driver chooses them', () => {
    const unnamed = fail(20, 60, [1]).map((event, i) => ({
      ...event,
      node: i % 2 ? 1 : undefined,
    }));
    const history = [ok(20), ...unnamed];
    const observed = [{ type: 'steering', atNs: 0, reachesAll: false }];
    expect(find(history, { observed })).toEqual([]);
    expect(find(history, { observed, hasOnlyDriver: true })).toHaveLength(1);
  });

  it('calls it partial if the store might have answered what nobody tried', () => {
    const only = (f: string, from = 20) => fail(from, 60, undefined, [f]);
    const refused = [ok(10), ...fail(10, 20, undefined, ['read']), ok(20, 'cas')];
    expect(find([ok(19, 'cas'), ok(20), ...only('cas')])).toMatchObject([{ course: 'partial' }]);
    expect(find([...refused, ...only('read')])).toMatchObject([{ course: 'partial' }]);
    expect(find([ok(20), ...only('read')])[0]).not.toHaveProperty('course');
  });
});

it('a wait that was shortened proves nothing', () => {
  expect(problems({ observed: [...unread(2), { type: 'short waits', atNs: 20e9 }] })).toEqual([]);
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
    expect(problems({ observed: unread(2) })[0]).toMatch(
      /^2 keys could not be read for 40 s after/,
    );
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
      time: ((event.time ?? 0) - 10e9) / 2,
    }));
    const found = problems({ phases: [warmUp, ...PHASES], history: [...early, ...writes()] });
    expect(found).toEqual(['no write succeeded for 5 s before the first fault']);
  });

  it('does not serve if its nodes stay different', () => {
    const convergence = { type: 'convergence', reached: false, diverged: false, detail: 'n2 lags' };
    expect(problems({ observed: [convergence] })[0]).toMatch(
      /^the nodes did not reach the same .* \(n2 lags\)/,
    );
  });

  it('is not judged in a run that had no time for it', () => {
    expect(problems({ phases: [], observed: unread(1) })).toEqual([]);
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
