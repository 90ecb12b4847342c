import type { Json } from '../../../../checker/core/history/event.ts';
import { type TransactionStep, TXN } from '../../../../checker/core/history/steps.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { type EventPair, pairEvents } from '../../../../workloads/pair-events.ts';
import { isRead } from '../../../../workloads/workload.ts';
import { LOST_WRITE, MISSED_WRITE, STALE_READ } from '../../findings/answers/anomaly.ts';
import type { CounterexampleSummary } from '../../findings/check-summary.ts';
import { locateAnswer } from '../../findings/failure-sites.ts';
import { type Symptom, toSymptom } from '../../findings/symptom.ts';
import type { RunRecords } from '../../records/records.ts';
import type { FailureSite } from '../../records/results.ts';
import { checkHistory, type HistoryCheckOptions } from '../check-history.ts';
import type { GatheredFacts } from '../gather-facts.ts';
import { nameAnomalies } from './anomaly-symptom.ts';

/** Data that were still wrong at the end of a run. */
export interface LastingAnomaly {
  /** The kind of its symptom. Never a kind that says only that a read was stale. */
  readonly kind: Symptom['kind'];
  readonly counterexample: CounterexampleSummary;
  readonly site: FailureSite;
}

/**
 * Finds out whether the data of a run with wrong answers stayed wrong. The check of a key stops at
 * its first wrong answer, which may be temporary, so this checks only the writes and last reads.
 */
export function findLastingAnomaly(
  records: RunRecords,
  gathered: GatheredFacts,
  { checked: _, ...limits }: HistoryCheckOptions,
): LastingAnomaly | null {
  const { facts, workload } = gathered;
  const finalNs = facts.phases.find(({ name }) => name === 'final')?.startNs;
  if (finalNs === undefined) return null;
  const all = facts.check?.counterexamples ?? [];
  if (workload.guarantee !== undefined) {
    const counterexample = all.find(({ atNs }) => atNs > finalNs);
    if (!counterexample?.kind) return null;
    const site = locateAnswer(counterexample, records.history, records.run.config);
    return { ...toSymptom(counterexample.kind), counterexample, site };
  }
  // A consistency model spans all keys, so the check cannot be limited to the violated ones.
  const keys = facts.check?.consistency ? null : new Set(all.map(({ key }) => key));
  const isSuspect = ({ key }: HistoryEvent) => !keys || keys.has(null) || keys.has(key ?? null);
  const pairs = pairEvents(records.history.filter(isSuspect));
  const reduced = { ...records, history: dropPassingAnswers(pairs, workload.reads, finalNs) };
  // This check decides whether a known bug explains the run, so it gets as much time as the first.
  const { check } = checkHistory(reduced, workload, limits);
  const [counterexample] = check?.counterexamples ?? [];
  if (counterexample === undefined) return null;
  const { kind } = nameAnomalies(reduced, { ...gathered, facts: { ...facts, check } }).whole;
  const isAboutReads = keys === null || kind === STALE_READ.kind || kind === MISSED_WRITE.kind;
  const site = locateAnswer(counterexample, reduced.history, records.run.config);
  return { kind: isAboutReads ? LOST_WRITE.kind : kind, counterexample, site };
}

/** The history of the writes, and of the last answer of each node to each final read. */
function dropPassingAnswers(
  pairs: readonly EventPair[],
  reads: readonly string[],
  finalNs: number,
): readonly HistoryEvent[] {
  const writes: HistoryEvent[] = [];
  const lastReads = new Map<string, readonly HistoryEvent[]>();
  for (const { call, answer } of pairs) {
    const { key, value, time = 0 } = call;
    if (!isRead(call, reads)) {
      writes.push(...(answer ? [call, answer] : [call]).map(dropWhatWasSeen));
    } else if (time >= finalNs && answer?.type === 'ok') {
      // A driver does not say which node answered, so any later answer replaces a driver's answer.
      lastReads.delete(JSON.stringify([key, value, null]));
      lastReads.set(JSON.stringify([key, value, answer.node]), [call, answer]);
    }
  }
  return [...writes, ...[...lastReads.values()].flat()]
    .sort((a, b) => a.index - b.index)
    .map((event, index) => ({ ...event, index }));
}

/** A write may also have read: in a step of its transaction, or in a comparison that failed. */
function dropWhatWasSeen(event: HistoryEvent): HistoryEvent {
  if (event.error === 'mismatch') return { ...event, error: 'refused' };
  if (event.f !== TXN) return event;
  const steps = event.value as readonly TransactionStep[];
  return { ...event, value: steps.filter(([f]) => f !== 'r') as Json };
}
