import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { operationsOf } from '../data/operations.ts';
import type { ReportInput } from '../report.ts';
import type { HistoryShape } from './history.ts';
import { syntheticRun, validRun } from './runs.ts';

type Check = NonNullable<VerdictFile['check']>;

function checkOf(input: ReportInput): Check {
  if (input.verdict.check === null) throw new Error('this run has no check');
  return input.verdict.check;
}

/** The first successful read after a time that returned a written value. */
function findRead(events: readonly HistoryEvent[], fromNs: number): HistoryEvent {
  const read = events.find(
    (e) => e.type === 'ok' && e.f === 'read' && (e.time ?? 0) > fromNs && e.value !== null,
  );
  if (!read) throw new Error('the history has no such read');
  return read;
}

/** During the first partition, a read returns a value that was overwritten before. */
export function violationRun(shape: Partial<HistoryShape> = {}): ReportInput {
  const input = validRun(shape);
  const read = findRead(input.events, 13.2e9);
  const operations = operationsOf(input.events).filter((op) => op.key === read.key);
  const invoke = input.events.findLast(
    (e) => e.type === 'invoke' && e.process === read.process && e.index < read.index,
  );
  const done = operations.filter(
    (op) => op.f !== 'read' && op.outcome === 'ok' && (op.endNs ?? 0) < (invoke?.time ?? 0),
  );
  const stale = done.at(-3);
  if (!stale || !invoke) throw new Error('too few writes before the read');
  const value = Array.isArray(stale.input) ? (stale.input[1] ?? null) : (stale.input ?? null);
  const events = input.events.map((e) => (e === read ? { ...e, value, node: 3, term: 2 } : e));
  const prefix = operations.filter((op) => op.outcome === 'ok' && op.startNs < (invoke.time ?? 0));
  const counterexample = {
    key: read.key ?? null,
    explanation: `The read of ${read.key} by process ${read.process} returned ${JSON.stringify(value)}, but ${JSON.stringify(value)} had been overwritten before the read began: no moment between its call and its return has that value.`,
    partialLinearization: prefix.map((op) => op.index),
    violatingOperation: invoke.index,
    atNs: read.time ?? 0,
  };
  const verdict: VerdictFile = {
    ...input.verdict,
    verdict: 'violation',
    sentence: `Not linearizable: ${counterexample.explanation}`,
    check: { ...checkOf(input), verdict: 'violation', counterexamples: [counterexample] },
  };
  return {
    ...input,
    run: syntheticRun({ settings: { reads: 'stale' }, concurrency: input.run.config.concurrency }),
    verdict,
    events,
  };
}

/** No fault had an effect, and the checker ran out of memory. */
export function inconclusiveRun(): ReportInput {
  const input = validRun({ operations: 800 });
  const faults = input.verdict.faults.map((fault) => ({
    ...fault,
    hadEffect: false,
    leaderChanged: false,
  }));
  const verdict: VerdictFile = {
    ...input.verdict,
    verdict: 'inconclusive',
    sentence: 'Nothing was proven: the checker ran out of memory, and no partition had an effect.',
    reasons: [
      'Nothing was proven: the checker ran out of memory, and no partition had an effect.',
      'check of key k2: 512 MB were not enough',
      'partition: none of 2 had an effect',
    ],
    faults,
    effects: { partition: { injected: 2, effective: 0 } },
    invariants: { events: 41_200, unread: [], diskFailures: [], starts: {}, findings: [] },
    convergence: { reached: false, detail: 'n4 stayed at index 811 of 903' },
    check: { ...checkOf(input), verdict: 'inconclusive', exhausted: 'memory (512 MB)' },
  };
  return { ...input, verdict };
}

/** The cluster did not start, so there is no history and no check. */
export function errorRun(): ReportInput {
  const input = validRun({ operations: 0 });
  const verdict: VerdictFile = {
    ...input.verdict,
    verdict: 'error',
    sentence: 'The cluster did not start: n4 exited with code 1.',
    reasons: [
      'The cluster did not start: n4 exited with code 1.',
      'n4: cannot open /data/wal: permission denied',
    ],
    operations: { ok: 0, fail: 0, info: 0 },
    phases: [],
    faults: [],
    effects: {},
    leaderChanges: { total: 0, duringFaults: 0 },
    leaders: [],
    clocks: [],
    invariants: { events: 41_200, unread: [], diskFailures: [], starts: {}, findings: [] },
    convergence: { reached: false, detail: 'the run ended before it' },
    check: null,
  };
  return {
    ...input,
    run: syntheticRun({ cluster: 'docker' }),
    verdict,
    events: [],
    scenario: null,
  };
}
