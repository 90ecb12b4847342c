import { pairEvents } from '../../../../workloads/pair-events.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { RepeatedRequest } from '../../../contract/system.ts';
import { isMismatch } from '../../findings/advice.ts';
import type { Symptom } from '../../findings/symptom.ts';
import { ofType, type RunRecords } from '../../records/records.ts';
import type { LeaderRecord } from '../../records/results.ts';
import { WATCH_INTERVAL_MS } from '../../watch.ts';
import { listWrittenTexts } from '../answer-facts.ts';
import { checkHistory } from '../check-history.ts';
import type { GatheredFacts } from '../gather-facts.ts';
import { findKeyProblems, type KeyProblems, type Miss } from './misses.ts';

/** The models in which each write has its own value, which reads show. */
const VALUE_MODELS = ['cas-register', 'kv', 'list-append', 'set'];
/** Further keys rarely show anything new. */
const MAX_KEYS = 50;
const SECOND_CHECK_MS = 5000;

const STALE_READ: Symptom = { kind: 'stale read' };
const UNNAMED: Symptom = { kind: 'not linearizable' };

/** What besides the answers of a run helps to name their anomaly. */
interface AnomalyContext {
  /** When the final reads began. All nodes have had time to catch up by then. */
  readonly finalNs: number;
  readonly repeats: readonly RepeatedRequest[];
  /** Empty if the nodes cannot tell who leads. */
  readonly leaders: readonly LeaderRecord[];
}

/** The symptom of a history that breaks its promise. All keys with a violation count, not only the first. */
export function nameAnomaly(records: RunRecords, gathered: GatheredFacts): Symptom {
  const { facts, workload } = gathered;
  const { counterexamples: all = [], model = '' } = facts.check ?? {};
  const counterexamples = all.toSorted((a, b) => a.atNs - b.atNs);
  const name = counterexamples[0]?.anomaly?.name ?? counterexamples[0]?.kind;
  // The code in `write skew (G2-item)` depends on which edges the cycle happens to have.
  if (name !== undefined) return { kind: name.replace(/ \(.*/, '') };
  const keys = counterexamples.slice(0, MAX_KEYS).map(({ key }) => key ?? undefined);
  const events = records.history.filter(
    ({ process, key }) => process !== 'nemesis' && keys.includes(key),
  );
  const finalNs = facts.phases.find(({ name }) => name === 'final')?.startNs ?? Infinity;
  const nameByChecker = () =>
    isValidWithoutReads({ ...records, history: events }, workload, finalNs) ? STALE_READ : UNNAMED;
  if (records.run.operations !== undefined || !VALUE_MODELS.includes(model)) return nameByChecker();
  const problems = keys.map((key) =>
    findKeyProblems(
      events.filter((event) => event.key === key),
      workload.reads,
    ),
  );
  const repeats = ofType(records.observations, 'repeated').flatMap(({ requests }) => requests);
  const leaders = ofType(records.observations, 'leader').filter(({ node }) => node !== null);
  const symptom = nameProblems(problems, { finalNs, repeats, leaders });
  return symptom === UNNAMED ? nameByChecker() : symptom;
}

/** Names the anomaly that explains most of what is wrong with the keys of a run. */
export function nameProblems(
  problems: readonly KeyProblems[],
  { finalNs, repeats, leaders }: AnomalyContext,
): Symptom {
  if (problems.some((key) => key.hasUnwrittenValue)) return { kind: 'value never written' };
  const misses = problems.flatMap((key) => key.misses);
  const isRepeated = misses.length > 0 && misses.every((miss) => isWrittenAgain(miss, repeats));
  if (isRepeated || problems.some((key) => key.hasDuplicateElement)) {
    return { kind: 'write executed twice' };
  }
  const isSeen = misses.some(({ missed }) => missed.some(({ sightings }) => sightings.length > 0));
  // One wrong read is all that a rare stale read leaves, so a loss needs a second answer.
  const confirmed = misses.filter(
    (miss) => miss.sighting.call.f === 'cas' || isMissedAgain(miss, misses),
  );
  // A node that answers reads from an old copy still gets a cas and the final reads right.
  const isLasting = confirmed.some(
    ({ sighting: { call } }) => call.f === 'cas' || (call.time ?? 0) >= finalNs,
  );
  // Without a read that agrees, a cas may just have compared wrongly.
  const isRead = misses.some(({ sighting }) => sighting.call.f !== 'cas');
  if (isRead && isSeen && isLasting) return { kind: 'lost write', detail: 'that clients had seen' };
  const failed = problems.flatMap((key) => key.failed);
  if (failed.length > 0) {
    const isCompared = failed.every(({ answer }) => answer !== null && isMismatch(answer));
    return { kind: 'failed write took effect', ...(isCompared && { detail: 'after a mismatch' }) };
  }
  if (!isRead) return UNNAMED;
  if (isSeen) return nameStaleReads(misses, leaders);
  // Nobody saw the write, and only one read missed it: it may be lost, or the read may be stale.
  if (confirmed.length === 0) return { kind: 'missed write' };
  const isOnlyCas = misses.every(({ missed }) => missed.every(({ call }) => call.f === 'cas'));
  return { kind: 'lost write', detail: isOnlyCas ? 'of a cas' : 'that nobody saw' };
}

function nameStaleReads(misses: readonly Miss[], leaders: readonly LeaderRecord[]): Symptom {
  const isFromOther = ({ sighting: { answer } }: Miss) => {
    // The observer may see a new leader only at its next look.
    const untilNs = (answer.time ?? 0) + WATCH_INTERVAL_MS * NS_PER_MS;
    const leader = leaders.findLast(({ atNs }) => atNs <= untilNs);
    return leader !== undefined && answer.node !== undefined && answer.node !== leader.node;
  };
  return misses.every(isFromOther)
    ? { ...STALE_READ, detail: 'from a node that does not lead' }
    : STALE_READ;
}

function isMissedAgain(miss: Miss, misses: readonly Miss[]): boolean {
  const sharesWrite = (other: Miss) => other.missed.some((write) => miss.missed.includes(write));
  return misses.some((other) => other !== miss && sharesWrite(other));
}

function isSeenLater({ sighting, missed }: Miss): boolean {
  return missed.some(({ sightings }) =>
    sightings.some(({ call }) => call.index > sighting.answer.index),
  );
}

/** Whether the old value's request was still open, or delivered again, after it had taken effect. */
function isWrittenAgain(miss: Miss, repeats: readonly RepeatedRequest[]): boolean {
  const { source, missed, sighting } = miss;
  if (source === undefined || isSeenLater(miss)) return false;
  const overwrittenNs = Math.max(...missed.map(({ call }) => call.time ?? 0));
  const { type, time = 0 } = source.answer ?? { type: 'info' };
  if (type === 'info' || time > overwrittenNs) return true;
  return repeats.some(
    ({ atNs, text }) =>
      atNs <= (sighting.answer.time ?? 0) &&
      listWrittenTexts(text).includes(JSON.stringify(source.value)),
  );
}

/** For any model: whether only the reads before the final ones make the history wrong. */
function isValidWithoutReads(
  records: RunRecords,
  workload: GatheredFacts['workload'],
  finalNs: number,
): boolean {
  if (workload.reads.length === 0) return false;
  const history = pairEvents(records.history)
    .filter(({ call }) => !workload.reads.includes(call.f) || (call.time ?? 0) >= finalNs)
    .flatMap(({ call, answer }) => (answer === null ? [call] : [call, answer]))
    .sort((a, b) => a.index - b.index)
    .map((event, index) => ({ ...event, index }));
  const { check, refusal } = checkHistory({ ...records, history }, workload, {
    timeLimitMs: SECOND_CHECK_MS,
  });
  return check === null ? refusal === undefined : check.verdict === 'valid';
}
