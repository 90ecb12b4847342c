/** Finds and describes the ways in which a store has failed to serve. */

import { aside, asProof, phrase, type Words } from '../../../../checker/core/models/phrase.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { plural } from '../../../../checker/plural.ts';
import { isRead } from '../../../../workloads/workload.ts';
import { type NodeNames, nodeName } from '../../../base/network.ts';
import { formatSeconds, NS_PER_MS } from '../../../base/time.ts';
import type { MajorityRecord } from '../../../nemesis/majorities.ts';
import { endpointNames } from '../../../nemesis/targets/links.ts';
import { findRecoveryMs } from '../../findings/failure-sites.ts';
import type { Outage, Span } from '../../findings/finding.ts';
import { planPhases } from '../../plan/phases.ts';
import { findLast, ofType } from '../../records/records.ts';
import type { PhaseName } from '../../records/results.ts';
import {
  findCommonestError,
  hasStoppedAnswering,
  isAnswer,
  MIN_FAILURES,
  WITHOUT_WRITES_MS,
} from './service.ts';
import { listSilences, type ServiceRecords, type Silence } from './silences.ts';

type TimedOutage = Outage & { readonly span: Span };

/**
 * All outages of a run that has reached its final reads. Total outages, in which nothing succeeded,
 * come first. A partial outage is left out if it overlaps one or if its wait was shortened.
 */
export function findOutages(records: ServiceRecords): readonly Outage[] {
  const healed = findHealed(records);
  const final = findPhase(records, 'final');
  if (healed === undefined || final === undefined) return [];
  const total = findTotalOutages(records);
  const hurriedNs = findLast(records.observations, 'short waits')?.atNs ?? Infinity;
  const isNews = ({ span }: TimedOutage) =>
    span.toNs <= hurriedNs && !total.some((other) => overlap(span, other.span));
  const refusals = findRefusedWrites(records, healed).filter(isNews);
  const ending = { fromNs: healed.fromNs, toNs: final.toNs };
  const atEnd = findFinalProblems(records, ending, refusals).filter(isNews);
  return [...total, ...refusals, ...atEnd.map(({ span, ...outage }) => outage)];
}

/**
 * The outages in which no operation succeeded.
 *
 * @param sinceNs time before this is ignored
 */
export function findTotalOutages(records: ServiceRecords, sinceNs = 0): readonly TimedOutage[] {
  // An operation that has never worked, such as a drain, says nothing about the others.
  const hasWorked = ({ failures, fromNs }: Silence) => {
    const tried = new Set(failures.map(({ f }) => f));
    return records.history.some(
      (event) => (event.time ?? 0) <= fromNs && tried.has(event.f) && isAnswer(event),
    );
  };
  return listSilences(records, undefined, sinceNs)
    .filter(hasWorked)
    .map((silence) => {
      const { fromNs, toNs, failures, hasEnded } = silence;
      const error = findCommonestError(failures, fromNs, toNs);
      const why =
        error === undefined ? '' : asProof('; ', `the most frequent error was '${error}'`);
      const claim = `no operation succeeded for ${describeLength(silence)} ${describeTime(records, silence)}`;
      return {
        of: 'writes',
        span: { fromNs, toNs },
        ...(mayBePartial(silence, records) && { course: 'partial' }),
        ...(hasEnded && { hasEnded }),
        detail: phrase`${claim}${why}${hasEnded ? '' : describeRoles(records)}`,
      };
    });
}

/**
 * Whether the store might have answered operations that nobody tried: clients only wrote, or only
 * read from a store that had already refused reads while it took writes.
 */
function mayBePartial({ fromNs, failures }: Silence, { history, reads }: ServiceRecords): boolean {
  const onlyReads = (event: HistoryEvent) => isRead(event, reads);
  if (!failures.some(onlyReads)) return history.some(onlyReads);
  return (
    failures.every(onlyReads) &&
    hasStoppedAnswering(history, onlyReads, { fromNs: 0, toNs: fromNs })
  );
}

/**
 * The periods in which the store accepted no write. In the planned warm-up and after the last
 * fault, a period counts after a few election timeouts. At any other time, it must last a whole
 * wait (`findWholeWaitMs`).
 */
function findRefusedWrites(records: ServiceRecords, healed: Span): readonly TimedOutage[] {
  const { config, history, observations, reads } = records;
  const isWrite = (event: HistoryEvent) => !isRead(event, reads);
  // An outage that ended is not dismissed if it made the run give up its remaining faults.
  const hasGivenUp = ofType(observations, 'recovery').some(({ hasGivenUp }) => hasGivenUp);
  const word = (span: Span, hasEnded: boolean): TimedOutage => {
    const [length, when] = [describeLength(span), describeTime(records, span)];
    // Such an outage has not ended, so the length of the phase is not its length.
    const claim =
      span.fromNs === healed.fromNs && span.toNs === healed.toNs
        ? `no write succeeded ${when}, although clients tried for ${length}`
        : `no write succeeded for ${length} ${when}`;
    return {
      of: 'writes',
      span: { fromNs: span.fromNs, toNs: span.toNs },
      course: hasEnded && !hasGivenUp ? 'over' : 'partial',
      ...(hasEnded && { hasEnded }),
      detail: phrase`${claim}${span.toNs > healed.fromNs ? describeRoles(records) : ''}`,
    };
  };
  // The extra time for which a run waits for a slow start is not held against the store.
  const plannedNs = planPhases(config.durationMs).warmUpMs * NS_PER_MS;
  const { fromNs = 0, toNs = 0 } = findPhase(records, 'warm-up') ?? {};
  const early = findWritePause(records, { fromNs, toNs: Math.min(toNs, plannedNs) });
  const late = findWritePause(records, healed);
  const others = listSilences(records, isWrite).filter((span) => !(late && overlap(span, late)));
  return [
    ...(early ? [{ ...word(early, true), course: 'over' as const }] : []),
    ...others.map((silence) => word(silence, silence.hasEnded)),
    ...(late ? [word(late, !hasStoppedAnswering(history, isWrite, healed))] : []),
  ];
}

/** The outages in which the final reads or the wait for convergence timed out. */
function findFinalProblems(
  records: ServiceRecords,
  span: Span,
  refusals: readonly Outage[],
): readonly TimedOutage[] {
  const { config, observations } = records;
  const { unreadKeys = 0, delayedKeys = 0 } = findLast(observations, 'final reads') ?? {};
  const convergence = findLast(observations, 'convergence');
  const [length, when] = [describeLength(span), describeTime(records, span)];
  const outages: TimedOutage[] = [];
  const add = (of: Outage['of'], words: Words) =>
    outages.push({
      of,
      span,
      course: 'partial',
      detail: phrase`${words}${describeRoles(records)}`,
    });
  const describeMs = (lastedMs: number) => formatSeconds(lastedMs * NS_PER_MS, 0);
  if (unreadKeys > 0)
    add('reads', `${plural(unreadKeys, 'key')} could not be read for ${length} ${when}`);
  else if (delayedKeys > 0)
    add(
      'reads',
      `${plural(delayedKeys, 'key')} could be read only after all other clients had stopped`,
    );
  if (convergence === undefined) return outages;
  const { reached, diverged, detail, stuck, unrecovered } = convergence;
  if (config.system.evidence.includes('state') && !reached && !diverged) {
    const why = phrase`${aside(' (')}${asProof('', detail)}${aside(')')}`;
    add(
      'convergence',
      phrase`the nodes did not reach the same state within ${length}${why} ${when}`,
    );
  }
  if (stuck !== undefined) {
    add(
      'reads',
      `no read succeeded for ${describeMs(stuck.lastedMs)} after the last request to transfer leadership (${stuck.errors})`,
    );
  }
  if (unrecovered && [...refusals, ...outages].every(({ course }) => course === 'over')) {
    const { node, lastedMs, error } = unrecovered;
    add(
      'reads',
      `${nodeName(node, config.system.nodeNames)} answered no read for ${describeMs(lastedMs)} ${when} (${error}), although reads had been served in its role before`,
    );
  }
  return outages;
}

/** How a bare majority failed to serve. */
export function describeStuckMajority(
  { nodes, lastedNs }: Pick<MajorityRecord, 'nodes' | 'lastedNs'>,
  names: NodeNames,
): Outage {
  const majority = `${endpointNames(nodes, names)} were up and connected`;
  const detail = `no write succeeded for ${formatSeconds(lastedNs, 0)}, although ${majority}, and are a majority`;
  return { of: 'writes', detail };
}

/**
 * The longest period of a phase in which clients tried to write but no write was answered.
 * Undefined unless it includes enough time for several elections in which no node was catching up.
 */
function findWritePause(records: ServiceRecords, { fromNs, toNs }: Span): Span | undefined {
  const { config, history, observations, reads } = records;
  const limitNs = findRecoveryMs(config.electionTimeoutMs) * NS_PER_MS;
  const catchUps = ofType(observations, 'catch-up').map(({ atNs }) => atNs);
  let sinceNs = fromNs;
  let unanswered = 0;
  let longest: Span | undefined;
  const standsStill = (untilNs: number) => {
    const steps = [...catchUps.filter((atNs) => sinceNs < atNs && atNs < untilNs), untilNs];
    return steps.some((atNs, i) => atNs - (steps[i - 1] ?? sinceNs) >= limitNs);
  };
  const end = (atNs: number) => {
    const isLongest = longest === undefined || atNs - sinceNs > longest.toNs - longest.fromNs;
    if (unanswered >= MIN_FAILURES && isLongest && standsStill(atNs))
      longest = { fromNs: sinceNs, toNs: atNs };
    sinceNs = atNs;
    unanswered = 0;
  };
  let lastWriteNs = fromNs;
  for (const event of history) {
    const { process, type, time = 0 } = event;
    if (process === 'nemesis' || time < fromNs || time > toNs) continue;
    if (!isRead(event, reads)) {
      lastWriteNs = time;
      if (isAnswer(event)) end(time);
      else if (type !== 'invoke') unanswered += 1;
    } else if (type === 'ok' && time - lastWriteNs > WITHOUT_WRITES_MS * NS_PER_MS) {
      end(lastWriteNs);
      sinceNs = time;
    }
  }
  end(toNs);
  return longest;
}

function findPhase({ phases }: ServiceRecords, name: PhaseName): Span | undefined {
  const phase = phases.find((candidate) => candidate.name === name);
  return phase && { fromNs: phase.startNs, toNs: phase.endNs };
}

/**
 * The period after the last fault. It begins before the `healed` phase if the store had not
 * recovered from the last chain by then.
 */
function findHealed(records: ServiceRecords): Span | undefined {
  const healed = findPhase(records, 'healed');
  const sinceNs = findLast(records.observations, 'recovery')?.sinceNs ?? Infinity;
  return healed && { ...healed, fromNs: Math.min(healed.fromNs, sinceNs) };
}

function overlap(a: Span, b: Span): boolean {
  return a.fromNs < b.toNs && b.fromNs < a.toNs;
}

function describeLength({ fromNs, toNs }: Span): string {
  return formatSeconds(toNs - fromNs, 0);
}

/**
 * Says when a span began, relative to the faults. Partitions that only serve to elect a damaged
 * node do not count.
 */
function describeTime(records: ServiceRecords, { fromNs }: Span): string {
  const healedNs = findPhase(records, 'healed')?.fromNs ?? Infinity;
  const finalNs = findPhase(records, 'final')?.fromNs ?? Infinity;
  const startsNs = ofType(records.observations, 'fault').flatMap(({ fault: { startNs } }) =>
    startNs !== null && startNs <= healedNs ? startNs : [],
  );
  if (fromNs >= finalNs) return 'during the final reads';
  if (startsNs.length === 0) return 'in a run without faults';
  if (startsNs.every((startNs) => startNs <= fromNs)) return 'after the last fault had healed';
  return startsNs.some((startNs) => startNs <= fromNs)
    ? 'between two faults'
    : 'before the first fault';
}

function describeRoles({ config: { system }, observations }: ServiceRecords): Words {
  const roles = (findLast(observations, 'roles')?.roles ?? []).map((seen) => {
    const { node, isUp, role = 'up', term } = seen;
    // Without traces, a term is counted by splitbrain, or is only the last one that a message showed.
    const inTerm =
      term !== undefined && system.evidence.includes('traces') ? ` in term ${term}` : '';
    return `${nodeName(node, system.nodeNames)} ${isUp ? `was ${role}${inTerm}` : 'did not answer'}`;
  });
  return roles.length === 0 ? '' : phrase`${asProof('; ', `at the end, ${roles.join(', ')}`)}`;
}
