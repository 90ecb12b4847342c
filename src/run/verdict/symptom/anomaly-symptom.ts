import { valueText } from '../../../../checker/core/history/text.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { pairEvents } from '../../../../workloads/pair-events.ts';
import { listReplicas } from '../../../base/roles.ts';
import type { FaultRecord } from '../../../nemesis/fault-record.ts';
import {
  type AnomalyContext,
  type Isolation,
  nameProblems,
  STALE_READ,
  UNNAMED,
  UNWRITTEN_VALUE,
  VALUE_MODELS,
} from '../../findings/answers/anomaly.ts';
import { findKeyProblems, type KeyProblems } from '../../findings/answers/misses.ts';
import { type FoundSymptom, type Symptom, toSymptom } from '../../findings/symptom.ts';
import { recallFormerKind } from '../../migration/former-kind.ts';
import { ofType, type RunRecords } from '../../records/records.ts';
import { checkHistory } from '../check-history.ts';
import type { GatheredFacts } from '../gather-facts.ts';

/** Further keys rarely show anything new. */
const MAX_KEYS = 50;
const SECOND_CHECK_MS = 5000;

/** The name of some wrong answers. */
type Anomaly = Symptom & Pick<FoundSymptom, 'formerKind'>;

/** What the wrong answers of a history are called. */
export interface Anomalies {
  /** The name for all keys with a violation, taken together. */
  readonly whole: Anomaly;
  /** The name of each counterexample, in order. Null where it has no name of its own. */
  readonly each: readonly (Anomaly | null)[];
  /**
   * The sentence for a value that nobody wrote, if the check of its key has stopped at an earlier
   * answer.
   */
  readonly unwritten?: string | undefined;
}

/** Names the anomalies in the history of a run. */
export function nameAnomalies(records: RunRecords, gathered: GatheredFacts): Anomalies {
  const { facts, workload } = gathered;
  const { counterexamples: all = [], model = '' } = facts.check ?? {};
  const counterexamples = all.toSorted((a, b) => a.atNs - b.atNs);
  const nameOwn = (counterexample?: (typeof all)[number]) => {
    const name = counterexample?.anomaly?.name ?? counterexample?.kind;
    return name === undefined ? null : toSymptom(name);
  };
  const name = nameOwn(counterexamples[0]);
  if (name !== null) return { whole: name, each: all.map(nameOwn) };
  const keys = counterexamples.slice(0, MAX_KEYS).map(({ key }) => key ?? undefined);
  const events = records.history.filter(
    ({ process, key }) => process !== 'nemesis' && keys.includes(key),
  );
  const finalNs = facts.phases.find(({ name }) => name === 'final')?.startNs ?? Infinity;
  const nameByChecker = () =>
    isValidWithoutReads({ ...records, history: events }, workload, finalNs) ? STALE_READ : UNNAMED;
  if (records.run.operations !== undefined || !VALUE_MODELS.includes(model))
    return { whole: nameByChecker(), each: [] };
  const problems = keys.map((key) =>
    findKeyProblems(pairEvents(events.filter((event) => event.key === key)), workload.reads),
  );
  const repeats = ofType(records.observations, 'repeated').flatMap(({ requests }) => requests);
  const leaders = ofType(records.observations, 'leader').filter(({ node }) => node !== null);
  const { system, nodes } = records.run.config;
  const context: AnomalyContext = {
    finalNs,
    repeats,
    leaders,
    replicas: listReplicas(system, nodes),
    isolations: facts.faults.flatMap(listIsolations),
  };
  const nameKeys = (some: readonly KeyProblems[]): Anomaly | null => {
    const symptom = nameProblems(some, context);
    if (symptom === UNNAMED) return null;
    return { ...symptom, ...recallFormerKind(symptom.kind, some, repeats) };
  };
  const each = all.map(({ key }) => {
    const own = problems[keys.indexOf(key ?? undefined)];
    return own === undefined ? null : nameKeys([own]);
  });
  const [unwritten] = problems.flatMap((problem) => problem.unwritten ?? []);
  const isShown = all.some(
    (counterexample) => counterexample.violatingOperation === unwritten?.call.index,
  );
  return {
    whole: nameKeys(problems) ?? nameByChecker(),
    each,
    unwritten: unwritten && !isShown ? describeUnwritten(unwritten.answer) : undefined,
  };
}

/** A paused node is isolated too: it reaches nobody, and answers queued reads when it resumes. */
function listIsolations(fault: FaultRecord): readonly Isolation[] {
  const { kind, nodes, withoutMajority = [], startNs, endNs } = fault;
  if (startNs === null) return [];
  const isolated = kind === 'pause' ? nodes : withoutMajority;
  return isolated.map((node) => ({ node, fromNs: startNs, toNs: endNs ?? Infinity }));
}

function describeUnwritten({ process, f, key, value }: HistoryEvent): string {
  return `${UNWRITTEN_VALUE.kind}: a ${f} of ${key} by process ${process} has shown ${valueText(value)}.`;
}

/** Whether the history is valid once all reads but the final ones are removed. Suits any model. */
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
