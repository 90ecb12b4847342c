import assert from 'node:assert/strict';
import type { HistoryEvent } from '../../../checker/index.ts';
import { pairEvents } from '../../../workloads/pair-events.ts';
import { nodeName } from '../../base/network.ts';
import { listReplicas } from '../../base/roles.ts';
import type { RepeatedRequest } from '../../contract/system.ts';
import type { Advice, TracedWrongRead } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import {
  aboutAnswer,
  adviseOnAnswer,
  adviseOnError,
  adviseOnOrder,
  cite,
  ONCE_RULE,
} from '../findings/answers/advice.ts';
import { LOST_WRITE } from '../findings/answers/anomaly.ts';
import { findKeyProblems } from '../findings/answers/misses.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import type { WrongAnswerFinding } from '../findings/finding.ts';
import type { Symptom } from '../findings/symptom.ts';
import type { RunRecords } from '../records/records.ts';
import type { ClueLine, StoryLine, VerdictFile } from '../records/results.ts';
import { wordOperations } from './check-history.ts';
import { adviseOnDamage } from './damage.ts';
import { explainOutage } from './outage.ts';
import { findExplainingRepeat } from './repeated-requests.ts';
import {
  acknowledgedAlone,
  addNamedAnswers,
  explainCutOffRead,
  findDoubtedErrors,
  findStaleRead,
  leadersBefore,
  markWrongClue,
  withAnswers,
  withRead,
  wrongAnswersOf,
} from './story.ts';

const MAJORITY_RULE = 'A write is acknowledged only when a majority has it on disk.';

/** What the checks of the history have found, and what they assumed about its operations. */
export interface CheckedAnswers {
  readonly check: CheckSummary | null;
  readonly misordered: readonly WrongAnswerFinding[];
  readonly reads: readonly string[];
  /** Whether all other operations are writes that must be linearizable. */
  readonly knowsWrites: boolean;
}

/** The answers that contradict each other, and the answers that may have caused that. */
export interface Contradiction extends CheckedAnswers {
  readonly answers: readonly HistoryEvent[];
  readonly violatedNs: number | undefined;
  /** A write that a node acknowledged while it was cut off. */
  readonly alone: HistoryEvent | null;
  /** Set if an operation that definitely failed seems to have taken effect. */
  readonly onError: Advice | null;
  readonly staleRead: TracedWrongRead | null;
}

/** What led to a violation, as far as the records show it. */
export interface RunExplanation {
  readonly story: readonly StoryLine[];
  readonly clues: readonly ClueLine[];
  readonly advice: Advice | null;
}

/** Finds the operations that contradict each other, and what happened around them. */
export function findContradiction(
  records: RunRecords,
  checked: CheckedAnswers,
  faults: readonly FaultRecord[],
): Contradiction {
  const { run, history } = records;
  const { check, misordered, reads, knowsWrites } = checked;
  // For transactions, the dependency cycle explains the violation, so no answers are listed.
  const answers =
    (check?.consistency ?? run.config.consistency)
      ? []
      : wrongAnswersOf(history, check, misordered);
  const lastNs = answers.at(-1)?.time;
  const alone = knowsWrites ? acknowledgedAlone(history, faults, reads, lastNs, answers) : null;
  const onError = adviseOnError(findDoubtedErrors(history, check), answers);
  const staleRead =
    knowsWrites && (alone ?? onError) === null ? findStaleRead(history, answers, reads) : null;
  const violatedNs = check?.counterexamples[0]?.atNs ?? lastNs;
  return { ...checked, answers, violatedNs, alone, onError, staleRead };
}

/**
 * Explains what led to a violation, and guesses its cause. No verdict depends on this.
 *
 * @param traced the explanation from the nodes' traces
 */
export function explain(
  records: RunRecords,
  contradiction: Contradiction,
  traced: RunExplanation,
  {
    faults,
    leaders,
    phases,
    findings = [],
    failure,
    anomaly,
  }: Pick<VerdictFile, 'faults' | 'leaders' | 'phases' | 'findings' | 'failure'> & {
    readonly anomaly: Symptom | null;
  },
): RunExplanation {
  const { check, answers, alone, staleRead, reads } = contradiction;
  const span = failure?.kind === 'outage' ? failure.span : undefined;
  const outage = explainOutage(records, findings, phases, reads, span);
  if (outage !== null && (outage.clues.length > 0 || traced.advice === null))
    return { story: traced.story, ...outage };
  const last = answers.at(-1);
  const background =
    traced.story.length > 0
      ? markWrongClue(traced.story, traced.clues)
      : leadersBefore(leaders, last?.time);
  const named = addNamedAnswers(records.history, check, answers);
  const onDamage = adviseOnDamage(faults, last, records.run.config.system.nodeNames);
  // The traces explain the stale read, unless they show a wrong event before it.
  const isOnRead = staleRead !== null && !traced.clues.some(({ isWrong }) => isWrong);
  const onLast = onDamage ?? (isOnRead && traced.advice?.cause ? traced.advice : null);
  return {
    story: withAnswers(background, named, alone, makeAnswerWording(records, check)),
    clues: withRead(traced.clues, answers, staleRead),
    advice:
      (onLast && last ? aboutAnswer(onLast, last) : onDamage) ??
      traced.advice ??
      adviseOnAnswers(records, contradiction, { faults, leaders }, anomaly),
  };
}

function adviseOnAnswers(
  records: RunRecords,
  contradiction: Contradiction,
  { faults, leaders }: Pick<VerdictFile, 'faults' | 'leaders'>,
  anomaly: Symptom | null,
): Advice | null {
  const {
    run: { config },
    history,
  } = records;
  const { check, reads, knowsWrites, alone, onError } = contradiction;
  const { nodeNames } = config.system;
  const answers = hideProxies(contradiction.answers, config);
  const wrong = answers.at(-1);
  if (!knowsWrites || wrong === undefined) return null;
  if (onError !== null) return onError;
  if (alone !== null) {
    assert(alone.node !== undefined, 'only an answer with a node counts as acknowledged alone');
    const look = `${nodeName(alone.node, nodeNames)} acknowledged a write while a partition cut it off from a majority. So it probably does not wait for one.`;
    return cite('acknowledges alone', MAJORITY_RULE, look, alone);
  }
  if (check?.verdict !== 'violation') return adviseOnOrder(answers, reads, nodeNames);
  const ofKey = pairEvents(
    hideProxies(
      history.filter(({ key }) => key === wrong.key),
      config,
    ),
  );
  return (
    explainCutOffRead(history, answers, {
      faults,
      reads,
      nodeNames,
      ...(anomaly?.kind !== LOST_WRITE.kind && { leaders }),
    }) ??
    adviseOnRepeat(findExplainingRepeat(records, contradiction.answers, reads)) ??
    (anomaly && adviseOnAnswer(wrong, findKeyProblems(ofKey, reads), anomaly, { nodeNames }))
  );
}

function adviseOnRepeat(repeat: RepeatedRequest | undefined): Advice | null {
  const look =
    'The network duplicated a request, which explains this answer. So that request is probably executed twice (§8).';
  return repeat === undefined
    ? null
    : cite('executed twice', ONCE_RULE, look, { deliveredNs: repeat.atNs });
}

/** Returns a function that describes an answer in the words of the user's own model. */
function makeAnswerWording(
  { history, ownOperations }: RunRecords,
  check: CheckSummary | null,
): ((answer: HistoryEvent) => string | undefined) | undefined {
  if (ownOperations === undefined || check?.verdict !== 'violation') return undefined;
  const words = wordOperations(history, check, ownOperations);
  return ({ process, index }) => {
    const call = history.findLast((event) => event.process === process && event.index < index);
    return call && words.get(call.index)?.text;
  };
}

/** An answer that came through a proxy does not say which replica gave it. */
function hideProxies(
  events: readonly HistoryEvent[],
  { system, nodes }: RunRecords['run']['config'],
): readonly HistoryEvent[] {
  const replicas = listReplicas(system, nodes);
  if (replicas.length === nodes.length) return events;
  return events.map(({ node, ...rest }) => {
    return node !== undefined && replicas.includes(node) ? { ...rest, node } : rest;
  });
}
