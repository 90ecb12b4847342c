import { onlyReads, TXN } from '../../../checker/core/history/steps.ts';
import { aside, asProof, phrase, type Words } from '../../../checker/core/models/phrase.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { plural } from '../../../checker/plural.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import { formatSeconds, NS_PER_MS } from '../../base/time.ts';
import type { NodeId, Observation } from '../../contract/system.ts';
import type { CatchUpRecord } from '../../nemesis/catch-ups.ts';
import type { MajorityRecord } from '../../nemesis/majorities.ts';
import type { RecoveryRecord } from '../../nemesis/recovery.ts';
import type { WriteService } from '../../nemesis/scenario/clients.ts';
import { endpointNames } from '../../nemesis/targets/links.ts';
import { findRecoveryMs } from '../findings/failure-sites.ts';
import type { Outage } from '../findings/finding.ts';
import type { PhaseRecord } from '../records/results.ts';
import type { Convergence } from './convergence.ts';

/** With fewer failed writes, it could be a coincidence. */
const MIN_FAILED_WRITES = 5;
/**
 * Clients sometimes only read. If the store answers that, so long a time without writes is not part
 * of an outage.
 */
const WITHOUT_WRITES_MS = 2000;

/** An outage that is certainly the store's own. */
const MIN_OUTAGE_MS = 30_000;
const MIN_OUTAGE_ELECTIONS = 4;

/** What each node was doing at the end of a run. */
export type NodeRoles = readonly {
  readonly node: number;
  /** Missing if the node did not answer, or cannot tell. */
  readonly role?: string;
  readonly term?: number;
  readonly isUp: boolean;
}[];

export function rolesOf(observations: readonly Observation[]): NodeRoles {
  return observations.map(({ node, status }) => {
    const { role, term } = status ?? {};
    return {
      node,
      isUp: status !== null,
      ...(role !== undefined && { role }),
      ...(term !== undefined && { term }),
    };
  });
}

/** The records that show whether the store served after all faults had healed. */
export interface ServiceRecords {
  readonly history: readonly HistoryEvent[];
  readonly phases: readonly PhaseRecord[];
  readonly reads: readonly string[];
  /** Default: the store was left alone from the start of the phase `healed` */
  readonly recoveries?: readonly RecoveryRecord[];
  /** Default: no node was seen to catch up */
  readonly catchUps?: readonly CatchUpRecord[];
  readonly unreadKeys: number;
  /** Null if the system cannot compare the states of its nodes. */
  readonly convergence: Convergence | null;
  readonly stuck?: Convergence['stuck'];
  readonly unrecovered?: Convergence['unrecovered'];
  readonly roles: NodeRoles;
  readonly nodeNames?: NodeNames;
  readonly electionTimeoutMs: number;
  /**
   * The planned warm-up. The time for which the run then waits for the store is not held against
   * it.
   */
  readonly warmUpMs?: number;
  /** Set if no fault was injected. */
  readonly isCalm?: boolean;
}

/**
 * How a store failed to serve before the first fault, or after the last one had healed. Empty if it
 * served.
 */
export function serviceProblems(records: ServiceRecords): readonly Outage[] {
  const { phases, unreadKeys, convergence, stuck, roles, warmUpMs = Infinity } = records;
  const phaseOf = (name: PhaseRecord['name']) => phases.find((phase) => phase.name === name);
  const warmUp = phaseOf('warm-up');
  const healed = findHealed(records);
  const final = phaseOf('final');
  if (healed === undefined || final === undefined) return [];
  const when = describeHealed(records);
  const planned = warmUp && { ...warmUp, endNs: Math.min(warmUp.endNs, warmUpMs * NS_PER_MS) };
  const before = planned === undefined ? [] : outagesIn(records, planned);
  const doing = `at the end, ${roles.map((role) => describeRole(role, records.nodeNames)).join(', ')}`;
  const outages: Outage[] = before.map((lastedNs) => ({
    of: 'writes',
    course: 'over',
    detail: `${describeOutage(lastedNs)} ${records.isCalm ? 'at the start of the run' : 'before the first fault'}`,
  }));
  const add = (of: Outage['of'], words: Words, how: Pick<Outage, 'course' | 'hasEnded'> = {}) =>
    outages.push({
      of,
      course: 'partial',
      ...how,
      detail: phrase`${words}${asProof('; ', doing)}`,
    });
  // The end of an outage settles nothing if it has cost the run its faults.
  const hasGivenUp = records.recoveries?.some((recovery) => recovery.hasGivenUp);
  const ended = hasGivenUp ? ({ hasEnded: true } as const) : ({ course: 'over' } as const);
  for (const lastedNs of outagesIn(records, healed)) {
    // Such an outage has not ended, so the length of the phase is not its length.
    const isEndless = lastedNs === healed.endNs - healed.startNs;
    const endless = `no write succeeded ${when}, although clients tried for ${formatSeconds(lastedNs, 0)}`;
    const course = hasStoppedWriting(records, healed) ? {} : ended;
    add('writes', isEndless ? endless : `${describeOutage(lastedNs)} ${when}`, course);
  }
  const lasted = formatSeconds(final.endNs - healed.startNs, 0);
  if (unreadKeys > 0) {
    add('reads', `${plural(unreadKeys, 'key')} could not be read for ${lasted} ${when}`);
  }
  if (convergence !== null && !convergence.reached && !convergence.diverged) {
    const why = phrase`${aside(' (')}${asProof('', convergence.detail)}${aside(')')}`;
    const detail = phrase`the nodes did not reach the same state within ${lasted}${why} ${when}${asProof('', `; ${doing}`)}`;
    outages.push({ of: 'convergence', course: 'partial', detail });
  }
  if (stuck !== undefined) add('reads', describeStuck(stuck));
  if (records.unrecovered !== undefined && outages.every(({ course }) => course === 'over')) {
    const { node, lastedMs, error } = records.unrecovered;
    const [name, time] = [
      nodeName(node, records.nodeNames),
      formatSeconds(lastedMs * NS_PER_MS, 0),
    ];
    add(
      'reads',
      `${name} answered no read for ${time} ${when} (${error}), although reads had been served in its role before`,
    );
  }
  return outages;
}

/**
 * The time after the last fault. It begins before its phase if the store had not recovered from the
 * last chain by then.
 */
function findHealed({
  phases,
  recoveries = [],
}: Pick<ServiceRecords, 'phases' | 'recoveries'>): PhaseRecord | undefined {
  const healed = phases.find(({ name }) => name === 'healed');
  const sinceNs = recoveries.at(-1)?.sinceNs ?? Infinity;
  return healed && { ...healed, startNs: Math.min(healed.startNs, sinceNs) };
}

/** Whether the last writes of a phase have all failed. */
function hasStoppedWriting(
  { history, reads }: Pick<ServiceRecords, 'history' | 'reads'>,
  { startNs, endNs }: Pick<PhaseRecord, 'startNs' | 'endNs'>,
): boolean {
  const last = history.filter(
    ({ process, type, f, time = 0 }) =>
      time >= startNs &&
      time <= endNs &&
      process !== 'nemesis' &&
      type !== 'invoke' &&
      !reads.includes(f),
  );
  const answered = last.findLastIndex(({ type, error }) => type === 'ok' || error === 'mismatch');
  const pauseMs = (endNs - (last[answered]?.time ?? startNs)) / NS_PER_MS;
  return last.length - 1 - answered >= MIN_FAILED_WRITES && pauseMs >= WITHOUT_WRITES_MS;
}

function describeHealed({ isCalm }: Pick<ServiceRecords, 'isCalm'>): string {
  return isCalm ? 'in the last part of the run' : 'after the last fault had healed';
}

function describeOutage(lastedNs: number): string {
  return `no write succeeded for ${formatSeconds(lastedNs, 0)}`;
}

function describeStuck({ lastedMs, errors }: NonNullable<Convergence['stuck']>): string {
  const lasted = formatSeconds(lastedMs * NS_PER_MS, 0);
  return `no read succeeded for ${lasted} after the last request to transfer leadership (${errors})`;
}

/**
 * How a store failed to serve at all after the last fault had healed. Even a store whose needs
 * nobody knows, on a busy machine, should do something in so long a time. Empty if it did, or
 * clients never worked.
 */
export function findTotalOutages(
  records: Pick<ServiceRecords, 'history' | 'phases' | 'recoveries' | 'catchUps' | 'isCalm'>,
  electionTimeoutMs: number,
): readonly Outage[] {
  const { history, phases, recoveries = [] } = records;
  const phaseOf = (name: PhaseRecord['name']) => phases.find((phase) => phase.name === name);
  const warmUp = phaseOf('warm-up');
  const healed = phaseOf('healed');
  const calm = findHealed(records);
  const final = phaseOf('final');
  if (!(warmUp && healed && calm && final)) return [];
  if (warmUp.okReads + warmUp.okWrites === 0) return [];
  const leastMs = Math.max(MIN_OUTAGE_MS, MIN_OUTAGE_ELECTIONS * electionTimeoutMs);
  const last = listSilences(history, calm.startNs, final.endNs).at(-1);
  if (last !== undefined && last.fromNs <= healed.startNs)
    return standsStill(last, leastMs, records) ? [describeSilence(records, last)] : [];
  // One that has ended counts without the time in which nodes started, and only if it took a whole
  // wait.
  const { sinceNs = final.endNs, patienceMs = 0 } = recoveries.at(-1) ?? {};
  // Nobody asks the store while the run waits for data to spread, or for a fast clock to end.
  const asked = history.find(({ type, time = 0 }) => type === 'invoke' && time >= final.startNs);
  const idleMs = ((asked?.time ?? final.startNs) - final.startNs) / NS_PER_MS;
  const findLimitMs = ({ toNs }: Silence) =>
    Math.max(leastMs, patienceMs) + (toNs > final.startNs ? idleMs : 0);
  return listSilences(history, sinceNs, final.endNs)
    .slice(0, -1)
    .filter((silence) => silence.fromNs < final.startNs && silence.failures >= MIN_FAILED_WRITES)
    .filter((silence) => standsStill(silence, findLimitMs(silence), records))
    .map((silence) => ({ ...describeSilence(records, silence), hasEnded: true }));
}

/** The time between two answers of a store, and how many operations failed in it. */
interface Silence {
  readonly fromNs: number;
  readonly toNs: number;
  readonly failures: number;
}

/** The last one lasts until `endNs`. */
function listSilences(
  history: readonly HistoryEvent[],
  startNs: number,
  endNs: number,
): readonly Silence[] {
  const silences: Silence[] = [];
  let open = { fromNs: startNs, failures: 0 };
  for (const { process, type, error, time = 0 } of history) {
    if (time < startNs || process === 'nemesis' || type === 'invoke') continue;
    if (type === 'ok' || error === 'mismatch') {
      silences.push({ ...open, toNs: time });
      open = { fromNs: time, failures: 0 };
    } else open.failures += 1;
  }
  return [...silences, { ...open, toNs: endNs }];
}

/** Whether a time without answers has so long a part in which no node caught up. */
function standsStill(
  { fromNs, toNs }: Pick<Silence, 'fromNs' | 'toNs'>,
  leastMs: number,
  { catchUps = [] }: Pick<ServiceRecords, 'catchUps'>,
): boolean {
  const steps = catchUps.map(({ atNs }) => atNs).filter((atNs) => fromNs < atNs && atNs < toNs);
  return [...steps, toNs].some((atNs, i) => atNs - (steps[i - 1] ?? fromNs) >= leastMs * NS_PER_MS);
}

function describeSilence(
  records: Pick<ServiceRecords, 'history' | 'isCalm'>,
  { fromNs, toNs }: Silence,
): Outage {
  const when = describeHealed(records);
  const error = findCommonestError(records.history, fromNs, toNs);
  const why = error === undefined ? '' : asProof('; ', `the most frequent error was '${error}'`);
  const lasted = formatSeconds(toNs - fromNs, 0);
  return {
    of: 'writes',
    detail: phrase`no operation succeeded for ${lasted} ${when}${why}`,
  };
}

/** How a bare majority failed to serve. */
export function describeStuckMajority(
  { nodes, lastedNs }: MajorityRecord,
  names: NodeNames,
): Outage {
  const majority = `${endpointNames(nodes, names)} were up and connected`;
  const detail = `${describeOutage(lastedNs)}, although ${majority}, and are a majority`;
  return { of: 'writes', detail };
}

/** How clients have fared since some time of a run that is going on. */
export function measureService(
  { history, reads }: Pick<ServiceRecords, 'history' | 'reads'>,
  startNs: number,
): WriteService {
  const recent = history.slice(history.findLastIndex(({ time = 0 }) => time < startNs) + 1);
  const open = new Set<HistoryEvent['process']>();
  let answered = 0;
  let unanswered = 0;
  let begun = 0;
  const writtenNs: number[] = [];
  const servers = new Set<NodeId>();
  let hasServed = false;
  for (const { process, type, f, value, error, node, time = 0 } of recent) {
    if (type === 'invoke') open.add(process);
    if (type === 'invoke' && !reads.includes(f)) begun += 1;
    if (type === 'invoke' || !open.delete(process)) continue;
    hasServed ||= type === 'ok';
    if (type === 'ok' && typeof node === 'number') servers.add(node);
    if (reads.includes(f)) continue;
    if (type === 'ok' || error === 'mismatch') {
      answered += 1;
      if (type === 'ok' && !(f === TXN && onlyReads(value))) writtenNs.push(time);
    } else unanswered += 1;
  }
  const endNs = recent.at(-1)?.time ?? startNs;
  return {
    answered,
    unanswered,
    pending: begun - answered - unanswered,
    written: writtenNs.length,
    writtenNs: writtenNs[0],
    hasStoppedWriting: hasStoppedWriting({ history: recent, reads }, { startNs, endNs }),
    hasServed,
    servers: [...servers],
  };
}

/** The most frequent error of the operations that ended in this time. A mismatch is an answer. */
export function findCommonestError(
  history: readonly HistoryEvent[],
  startNs: number,
  endNs: number = Infinity,
): string | undefined {
  const errors = new Map<string, number>();
  for (const { error, time = 0 } of history) {
    if (error === undefined || error === 'mismatch' || time < startNs || time > endNs) continue;
    errors.set(error, (errors.get(error) ?? 0) + 1);
  }
  return [...errors].sort(([, a], [, b]) => b - a)[0]?.[0];
}

/**
 * Finds the longest time in a phase in which clients tried to write, but no write was answered, and
 * the store stood still.
 */
function outagesIn(records: ServiceRecords, { startNs, endNs }: PhaseRecord): number[] {
  const { history, reads, electionTimeoutMs } = records;
  const limitMs = findRecoveryMs(electionTimeoutMs);
  let sinceNs = startNs;
  let unanswered = 0;
  let longestNs = 0;
  const end = (atNs: number) => {
    const silence = { fromNs: sinceNs, toNs: atNs };
    if (unanswered >= MIN_FAILED_WRITES && standsStill(silence, limitMs, records))
      longestNs = Math.max(longestNs, atNs - sinceNs);
    sinceNs = atNs;
    unanswered = 0;
  };
  let lastWriteNs = startNs;
  for (const { process, type, f, error, time = 0 } of history) {
    if (process === 'nemesis' || time < startNs || time > endNs) continue;
    if (!reads.includes(f)) {
      lastWriteNs = time;
      if (type === 'ok' || error === 'mismatch') end(time);
      else if (type !== 'invoke') unanswered += 1;
    } else if (type === 'ok' && time - lastWriteNs > WITHOUT_WRITES_MS * NS_PER_MS) {
      end(lastWriteNs);
      sinceNs = time;
    }
  }
  end(endNs);
  return longestNs === 0 ? [] : [longestNs];
}

function describeRole(
  { node, isUp, role = 'up', term }: NodeRoles[number],
  names: NodeNames,
): string {
  const name = nodeName(node, names);
  if (!isUp) return `${name} did not answer`;
  return `${name} was ${role}${term === undefined ? '' : ` in term ${term}`}`;
}
