/**
 * The one rule for an outage: no fault was in force, all nodes had started, clients kept trying and
 * could reach all of them, and nothing succeeded for a whole wait. It reads only the records, so it
 * does not matter what the run was waiting for.
 */
import type { HistoryEvent } from '../../../../checker/index.ts';
import { listNodesWithClients } from '../../../base/roles.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { latestRecords } from '../../../nemesis/nemesis.ts';
import type { Span } from '../../findings/finding.ts';
import type { RunConfig } from '../../plan/config.ts';
import { findWholeWaitMs, TIMEOUTS_PER_WAIT } from '../../plan/whole-wait.ts';
import { findLast, ofType, type RunObservation } from '../../records/records.ts';
import type { PhaseRecord } from '../../records/results.ts';
import { isAnswer, MIN_FAILURES } from './service.ts';

/** Clients count as idle if they have left any node unasked for this share of a whole wait. */
const IDLE_SHARE = 1 / 3;
/** An operation fails only after its timeout, and its client pauses before the next one. */
const EDGE_SHARE = 2 / TIMEOUTS_PER_WAIT;

/** The records that show whether a store has served. The run may still be in progress. */
export interface ServiceRecords {
  readonly config: RunConfig;
  readonly history: readonly HistoryEvent[];
  readonly observations: readonly RunObservation[];
  readonly phases: readonly PhaseRecord[];
  /** The operations that change nothing. */
  readonly reads: readonly string[];
}

/** At least a whole wait in which the store answered no selected operation, without an excuse. */
export interface Silence extends Span {
  readonly failures: readonly HistoryEvent[];
  /** Whether such an operation was answered later. */
  readonly hasEnded: boolean;
}

/**
 * Applies the outage rule to the operations that `counts` selects, by default all of them.
 *
 * @param sinceNs time before this is ignored
 */
export function listSilences(
  records: ServiceRecords,
  counts: (event: HistoryEvent) => boolean = () => true,
  sinceNs = 0,
): readonly Silence[] {
  const waitNs = findWholeWaitMs(records.config) * NS_PER_MS;
  const isLong = ({ fromNs, toNs }: Span) => toNs - fromNs >= waitNs;
  // The wait restarts whenever a node that is catching up makes progress.
  const steps = ofType(records.observations, 'catch-up').map(({ atNs }) => ({
    fromNs: atNs,
    toNs: atNs,
  }));
  return listGaps(records.history, counts, waitNs).flatMap((gap) =>
    subtract(gap, [{ fromNs: -Infinity, toNs: sinceNs }, ...listExcuses(records, waitNs)])
      .filter(isLong)
      .flatMap((calm) => listEfforts({ ...gap, ...calm }, records, waitNs))
      .filter(({ failures }) => failures.length >= MIN_FAILURES)
      .filter((silence) => subtract(silence, steps).some(isLong)),
  );
}

/** The long gaps between answers. The time before the first answer is start-up, not a gap. */
function listGaps(
  history: readonly HistoryEvent[],
  counts: (event: HistoryEvent) => boolean,
  minNs: number,
): readonly Silence[] {
  const gaps: Silence[] = [];
  let fromNs = Infinity;
  const failures: HistoryEvent[] = [];
  const close = (toNs: number, hasEnded: boolean) => {
    if (toNs - fromNs >= minNs) gaps.push({ fromNs, toNs, failures: [...failures], hasEnded });
    fromNs = toNs;
    failures.length = 0;
  };
  for (const event of history) {
    if (event.process === 'nemesis' || event.type === 'invoke' || !counts(event)) continue;
    if (isAnswer(event)) close(event.time ?? 0, true);
    else failures.push(event);
  }
  close(failures.at(-1)?.time ?? 0, false);
  return gaps;
}

/** The times in which a fault was in force or a node was starting. */
function listExcuses({ observations, phases }: ServiceRecords, waitNs: number): readonly Span[] {
  const healedNs = phases.find(({ name }) => name === 'healed')?.startNs ?? Infinity;
  const faults = latestRecords(ofType(observations, 'fault').map(({ fault }) => fault)).flatMap(
    ({ startNs: fromNs, endNs, damage }) => {
      if (fromNs === null) return [];
      // A damaged node may stay down until all faults are healed.
      const toNs = (damage ? null : endNs) ?? (fromNs < healedNs ? healedNs : Infinity);
      return { fromNs, toNs };
    },
  );
  // The last recovery begins when the runtime has no more node to wait for.
  const startedNs = findLast(observations, 'recovery')?.sinceNs ?? 0;
  const hasWaited = startedNs - healedNs > waitNs / TIMEOUTS_PER_WAIT;
  return [
    ...faults,
    ...ofType(observations, 'absence'),
    ...(hasWaited ? [{ fromNs: healedNs, toNs: startedNs }] : []),
  ];
}

/** The parts of a span that none of the others touches. */
function subtract({ fromNs, toNs }: Span, others: readonly Span[]): readonly Span[] {
  const parts: Span[] = [];
  let freeNs = fromNs;
  for (const other of others.toSorted((a, b) => a.fromNs - b.fromNs)) {
    if (other.fromNs >= toNs) break;
    if (other.fromNs > freeNs) parts.push({ fromNs: freeNs, toNs: other.fromNs });
    freeNs = Math.max(freeNs, other.toNs);
  }
  return [...parts, { fromNs: freeNs, toNs }];
}

/**
 * The parts of a silence in which clients kept trying. If clients were steered away from some
 * nodes, or the records do not say, operations must have failed on every node.
 */
function listEfforts(
  silence: Silence,
  { config, observations }: ServiceRecords,
  waitNs: number,
): readonly Silence[] {
  const nodes = listNodesWithClients(config.system, config.nodes);
  const steering = ofType(observations, 'steering');
  const isFree = (time: number) => steering.findLast(({ atNs }) => atNs <= time)?.reachesAll;
  const efforts: HistoryEvent[][] = [];
  let askedNs = nodes.map(() => -Infinity);
  for (const failure of silence.failures) {
    const { time = 0, node } = failure;
    if (time < silence.fromNs || time > silence.toNs) continue;
    const isNew = time - Math.min(...askedNs) > IDLE_SHARE * waitNs;
    if (isNew) efforts.push([]);
    efforts.at(-1)?.push(failure);
    // A driver chooses its own nodes, so it cannot be steered away from any of them.
    const standsForAll = isNew || config.system.hasOnlyDriver || isFree(time);
    askedNs = askedNs.map((lastNs, i) => (standsForAll || nodes[i] === node ? time : lastNs));
  }
  const snap = ({ time = 0 }: Pick<HistoryEvent, 'time'> = {}, edgeNs: number) =>
    Math.abs(time - edgeNs) <= EDGE_SHARE * waitNs ? edgeNs : time;
  return efforts.map((failures) => ({
    fromNs: snap(failures[0], silence.fromNs),
    toNs: snap(failures.at(-1), silence.toNs),
    failures,
    hasEnded: silence.hasEnded,
  }));
}
