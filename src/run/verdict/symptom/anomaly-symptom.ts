import { pairEvents } from '../../../../workloads/pair-events.ts';
import { nameProblems, STALE_READ, UNNAMED, VALUE_MODELS } from '../../findings/answers/anomaly.ts';
import { findKeyProblems } from '../../findings/answers/misses.ts';
import type { Symptom } from '../../findings/symptom.ts';
import { ofType, type RunRecords } from '../../records/records.ts';
import { checkHistory } from '../check-history.ts';
import type { GatheredFacts } from '../gather-facts.ts';

/** Further keys rarely show anything new. */
const MAX_KEYS = 50;
const SECOND_CHECK_MS = 5000;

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
    findKeyProblems(pairEvents(events.filter((event) => event.key === key)), workload.reads),
  );
  const repeats = ofType(records.observations, 'repeated').flatMap(({ requests }) => requests);
  const leaders = ofType(records.observations, 'leader').filter(({ node }) => node !== null);
  const symptom = nameProblems(problems, { finalNs, repeats, leaders });
  return symptom === UNNAMED ? nameByChecker() : symptom;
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
