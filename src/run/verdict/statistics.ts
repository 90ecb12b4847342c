import type { HistoryEvent } from '../../../checker/index.ts';
import type { WorkloadTraits } from '../../../workloads/own/own.ts';
import { NS_PER_MS, NS_PER_S } from '../../base/time.ts';
import type { RoundRecord } from '../../nemesis/nemesis.ts';
import type { RunConfig } from '../plan/config.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { PhaseRecord, VerdictFile } from '../records/results.ts';
import type { OperationsPart, PerformancePart } from '../records/verdict-parts/clients.ts';
import { measurePropagation } from './propagation.ts';

/** A shortfall is reported if the clients reached less than this share of the requested rate. */
const SHORTFALL_SHARE = 0.75;
/** The number of clients limits the rate if they are busy for this share of the time. */
const BUSY_SHARE = 0.8;

/** Faults and scenarios slow clients down on purpose, and the final reads have no target rate. */
const PACED_PHASES: readonly string[] = ['warm-up', 'healed'];

/** Shorter gaps between two answers are normal when few clients work. */
const MIN_GAP_NS = 1e9;

export function summarizeOperations(
  { run, history }: RunRecords,
  phases: readonly PhaseRecord[],
): OperationsPart {
  return {
    operations: countOperations(history),
    rateShortfall: rateShortfall(history, phases, run.config),
  };
}

export function summarizePerformance(
  { history, observations }: RunRecords,
  phases: readonly PhaseRecord[],
  workload: WorkloadTraits,
): PerformancePart {
  const messages = findLast(observations, 'messages')?.count;
  const propagation = measurePropagation(history, workload, messages);
  return {
    ...(propagation !== null && { propagation }),
    withoutServiceMs: withoutServiceMs(history, findPausesNs(history, phases, workload)),
    wallDurationMs: findLast(observations, 'end')?.wallDurationMs ?? null,
  };
}

/**
 * Says by how much clients missed a requested rate. Null if they reached it, or if the seed chose
 * the rate, because it is then only an upper limit.
 */
export function rateShortfall(
  history: readonly HistoryEvent[],
  phases: readonly PhaseRecord[],
  { rate, drawn = [], concurrency }: Pick<RunConfig, 'rate' | 'drawn' | 'concurrency'>,
): string | null {
  // Use the fastest phase, because a slow start or restart prolongs a phase for any concurrency.
  const [fastest] = phases
    .filter(({ name, startNs, endNs }) => PACED_PHASES.includes(name) && endNs > startNs)
    .sort((a, b) => measureRate(b) - measureRate(a));
  if (fastest === undefined || drawn.includes('rate')) return null;
  const achieved = Math.round(measureRate(fastest));
  if (achieved >= SHORTFALL_SHARE * rate) return null;
  const fact = `${achieved} operations per second instead of ${rate}`;
  if (countBusyClients(history, fastest) < BUSY_SHARE * concurrency) return fact;
  return `${fact}: the clients spent nearly all their time in successful operations. Raise --concurrency.`;
}

function measureRate({ okReads, okWrites, fail, info, startNs, endNs }: PhaseRecord): number {
  return ((okReads + okWrites + fail + info) * NS_PER_S) / (endNs - startNs);
}

/** The average number of clients busy with a successful operation. A mismatch is a success. */
function countBusyClients(
  history: readonly HistoryEvent[],
  { startNs, endNs }: PhaseRecord,
): number {
  const invokedNs = new Map<HistoryEvent['process'], number>();
  let busyNs = 0;
  for (const { process, type, error, time = 0 } of history) {
    const atNs = Math.min(Math.max(time, startNs), endNs);
    if (type === 'invoke') invokedNs.set(process, atNs);
    else if (type === 'ok' || error === 'mismatch')
      busyNs += atNs - (invokedNs.get(process) ?? atNs);
  }
  return busyNs / (endNs - startNs);
}

/** In how many rounds the scenario happened, and what went wrong in most of the others. */
export function countRounds(rounds: readonly RoundRecord[]): VerdictFile['rounds'] {
  const times = new Map<string, number>();
  for (const { problem } of rounds) {
    if (problem !== null) times.set(problem, (times.get(problem) ?? 0) + 1);
  }
  const [mostCommon] = [...times].sort(([, a], [, b]) => b - a);
  const blind = rounds.filter(({ unseen }) => unseen !== undefined).length;
  return {
    total: rounds.length,
    happened: rounds.filter(({ problem }) => problem === null).length - blind,
    ...(blind > 0 && { blind }),
    ...(mostCommon !== undefined && { problem: mostCommon[0] }),
  };
}

/**
 * How long clients got no answer, in ms: all gaps of at least a second between successful
 * operations, excluding the time in which no operation was pending.
 *
 * @param untilNs later events are ignored, because the clients then pause on purpose
 */
function withoutServiceMs(history: readonly HistoryEvent[], untilNs: number = Infinity): number {
  let lastNs = 0;
  let sumNs = 0;
  let pending = 0;
  let idleSinceNs = 0;
  for (const { process, type, time: atNs = 0 } of history) {
    if (process === 'nemesis' || atNs >= untilNs) continue;
    if (pending === 0 && atNs - idleSinceNs >= MIN_GAP_NS) lastNs += atNs - idleSinceNs;
    pending = Math.max(0, pending + (type === 'invoke' ? 1 : -1));
    idleSinceNs = atNs;
    if (type !== 'ok') continue;
    if (atNs - lastNs >= MIN_GAP_NS) sumNs += atNs - lastNs;
    lastNs = atNs;
  }
  return Math.round(sumNs / NS_PER_MS);
}

/**
 * When clients begin to pause on purpose: at the start of the final phase if the workload has a
 * weaker guarantee, and otherwise after the first successful final read.
 */
function findPausesNs(
  history: readonly HistoryEvent[],
  phases: readonly PhaseRecord[],
  { guarantee }: WorkloadTraits,
): number {
  const finalNs = phases.find(({ name }) => name === 'final')?.startNs ?? Infinity;
  if (guarantee !== undefined) return finalNs;
  const first = history.find(({ type, time = 0 }) => type === 'ok' && time > finalNs);
  return (first?.time ?? Infinity) + 1;
}

function countOperations(history: readonly HistoryEvent[]): OperationsPart['operations'] {
  const counts = { ok: 0, fail: 0, info: 0 };
  for (const { process, type } of history) {
    if (process !== 'nemesis' && type !== 'invoke') counts[type] += 1;
  }
  return counts;
}
