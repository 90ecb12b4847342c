import { findCertainSpan } from '../../base/fault-times.ts';
import { nodeName } from '../../base/network.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { Violation } from '../data/violation.ts';
import { duration, moment, operationText, phaseName } from '../format.ts';
import type { Fact } from './parts.ts';

const ACTIVE = 'Active faults';
const ENDED = 'Faults that had just ended';
const LEADER = 'Leader';
const LAST_LEADER = 'Last known leader';
/** The names of the facts about leaders, as they were seen every 0.25 s. */
export const LEADER_FACTS: readonly string[] = [LEADER, LAST_LEADER];

/** The effects of a fault, such as a restart, last longer than the fault. */
const RECENT_NS = 1e9;

/** A part of the run; both ends are the same for a single moment. */
interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

type NameOf = (node: number | null) => string;

/**
 * What the cluster was going through when the first violation happened; empty if that is unknown.
 */
export function situationFacts(
  verdict: VerdictFile,
  ofClients: Violation | null,
  nodeNames?: readonly string[],
): Fact[] {
  const violation = isAboutRule(verdict) ? null : ofClients;
  const span = spanOf(verdict, violation);
  if (span === null) return [];
  const nameOf = (node: number | null) => nodeName(node ?? 0, nodeNames);
  return [
    ['When', whenText(verdict, span)],
    ...faultFacts(verdict, span),
    ...leaderFacts(verdict, span, nameOf),
    ...answeredByFacts(violation, nameOf),
    ...missedEntryFacts(violation, nameOf),
  ];
}

/** Whether the headline is a broken rule, although clients may have seen a violation too. */
function isAboutRule({ findings }: VerdictFile): boolean {
  return findings?.[0]?.kind === 'trace finding';
}

function spanOf(verdict: VerdictFile, violation: Violation | null) {
  const { check, invariants, ending } = verdict;
  if (violation !== null) {
    const { startNs, endNs } = violation.operation;
    return { fromNs: startNs, toNs: endNs ?? ending.atNs };
  }
  const finding = invariants?.findings.find(({ atNs }) => atNs !== null);
  const answeredNs = isAboutRule(verdict) ? undefined : check?.counterexamples[0]?.atNs;
  const atNs = answeredNs ?? finding?.atNs ?? null;
  return atNs === null ? null : { fromNs: atNs, toNs: atNs };
}

function whenText({ phases }: VerdictFile, { toNs }: Span): string {
  const phase = phases.findLast(({ startNs }) => startNs <= toNs);
  return `${moment(toNs)}${phase ? ` (phase: ${phaseName(phase.name)})` : ''}`;
}

/** The active faults, and those that had just ended. If none is active, the last one is named. */
function faultFacts({ faults }: VerdictFile, { fromNs, toNs }: Span): Fact[] {
  const begun = faults.flatMap((fault) => {
    const { id, what, startNs, endNs } = fault;
    if (startNs === null || startNs > toNs) return [];
    // The description says who led when the fault began.
    const certain = findCertainSpan(fault);
    const agoNs = fromNs - (endNs ?? toNs);
    if (certain === null || certain.fromNs > toNs) {
      return [
        { name: `${id}, requested at ${moment(startNs)} and not yet certain: ${what}`, agoNs },
      ];
    }
    const healing =
      certain.toNs < toNs && agoNs <= 0 ? `, healing since ${moment(certain.toNs)}` : '';
    return [{ name: `${id} at ${moment(certain.fromNs)} ${what}${healing}`, agoNs }];
  });
  const active = begun.filter(({ agoNs }) => agoNs <= 0);
  if (active.length === 0) {
    const [last] = begun.sort((a, b) => a.agoNs - b.agoNs);
    const text = last && `none; the last one, ${last.name}, ended ${duration(last.agoNs)} earlier`;
    return [[ACTIVE, text ?? 'none so far']];
  }
  const recent = begun.filter(({ agoNs }) => agoNs > 0 && agoNs <= RECENT_NS);
  const ended = recent.map(({ name, agoNs }) => `${name}, ended ${duration(agoNs)} earlier`);
  return [
    [ACTIVE, active.map(({ name }) => name).join('; ')],
    ...(ended.length === 0 ? [] : [[ENDED, ended.join('; ')] as const]),
  ];
}

function leaderFacts({ leaders }: VerdictFile, { toNs }: Span, nameOf: NameOf): Fact[] {
  const last = leaders.findLast(({ atNs }) => atNs <= toNs);
  if (last === undefined) return [];
  if (last.node === null) {
    const next = leaders.find(({ atNs, node }) => atNs > toNs && node !== null);
    const until =
      next === undefined
        ? ''
        : ` until ${nameOf(next.node)} said that it led at ${moment(next.atNs)}`;
    return [[LEADER, `none was seen from ${moment(last.atNs)}${until}`]];
  }
  return [[LAST_LEADER, `${nameOf(last.node)}${last.term === null ? '' : `, term ${last.term}`}`]];
}

function answeredByFacts(violation: Violation | null, nameOf: NameOf): Fact[] {
  if (violation === null || violation.operation.node === null) return [];
  const { node, term, logIndex } = violation.operation;
  const details = [
    term === null ? '' : `, term ${term}`,
    logIndex === null ? '' : `, log index ${logIndex}`,
  ];
  return [['Answered by', `${nameOf(node)}${details.join('')}`]];
}

/** Names the write that the answer does not include, if log indices are recorded. */
function missedEntryFacts(violation: Violation | null, nameOf: NameOf): Fact[] {
  if (violation === null || violation.operation.logIndex === null) return [];
  const { node, logIndex } = violation.operation;
  for (const { operation: write, relation } of violation.related) {
    if (relation !== 'replacer' || write.logIndex === null || write.logIndex <= logIndex) continue;
    const missed = `${operationText(write)} is log entry ${write.logIndex}`;
    return [
      ['Probable cause', `${nameOf(node)} answered as of log entry ${logIndex}, but ${missed}`],
    ];
  }
  return [];
}
