import type { HistoryEvent } from '../../../checker/index.ts';
import { listReplicas } from '../../base/roles.ts';
import type { Advice, WrongRead } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { ACKNOWLEDGED_ALONE, adviceFor, adviceOnOrder, adviseOnError } from '../findings/advice.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import type { RunRecords } from '../records/records.ts';
import type { ClueLine, StoryLine, VerdictFile } from '../records/results.ts';
import { wordOperations } from './check-history.ts';
import { adviseOnDamage } from './damage.ts';
import type { LogOrderProblem } from './log-order.ts';
import {
  acknowledgedAlone,
  addNamedAnswers,
  explainCutOffRead,
  findDoubtedErrors,
  findStaleRead,
  leadersBefore,
  withAnswers,
  withRead,
  wrongAnswersOf,
} from './story.ts';

/** What the checks of the history have found, and what they assumed about its operations. */
export interface CheckedAnswers {
  readonly check: CheckSummary | null;
  readonly misordered: readonly LogOrderProblem[];
  readonly reads: readonly string[];
  /** Whether all other operations are writes that must be linearizable. */
  readonly knowsWrites: boolean;
}

/** The answers that contradict each other, and those that may be their cause. */
export interface Contradiction extends CheckedAnswers {
  readonly answers: readonly HistoryEvent[];
  readonly violatedNs: number | undefined;
  /** A write that a node acknowledged while it was cut off. */
  readonly alone: HistoryEvent | null;
  /** Set if an operation that failed for certain seems to have happened. */
  readonly onError: Advice | null;
  readonly staleRead: WrongRead | null;
}

/** What led to a violation, as far as the records show it. */
export interface Explanation {
  readonly story: readonly StoryLine[];
  readonly clues: readonly ClueLine[];
  readonly advice: Advice | null;
}

/** Finds the operations that contradict each other, and what happened around them. */
export function findContradiction(
  { run, history }: RunRecords,
  checked: CheckedAnswers,
  faults: readonly FaultRecord[],
): Contradiction {
  const { check, misordered, reads, knowsWrites } = checked;
  // The cycle is the story of transactions.
  const answers =
    (check?.consistency ?? run.config.consistency)
      ? []
      : wrongAnswersOf(history, check, misordered);
  const lastNs = answers.at(-1)?.time;
  const alone = knowsWrites ? acknowledgedAlone(history, faults, reads, lastNs) : null;
  const onError = adviseOnError(findDoubtedErrors(history, check), answers);
  const staleRead =
    knowsWrites && (alone ?? onError) === null ? findStaleRead(history, answers, reads) : null;
  const violatedNs = check?.counterexamples[0]?.atNs ?? lastNs;
  return { ...checked, answers, violatedNs, alone, onError, staleRead };
}

/**
 * Tells what led to a violation, and guesses its cause. No verdict depends on this.
 *
 * @param traced what the nodes' traces tell
 */
export function explain(
  records: RunRecords,
  contradiction: Contradiction,
  traced: Explanation,
  { faults, leaders }: Pick<VerdictFile, 'faults' | 'leaders'>,
): Explanation {
  const { check, answers, alone, staleRead } = contradiction;
  const last = answers.at(-1);
  const background = traced.story.length > 0 ? traced.story : leadersBefore(leaders, last?.time);
  const named = addNamedAnswers(records.history, check, answers);
  return {
    story: withAnswers(background, named, alone, makeAnswerWording(records, check)),
    clues: withRead(traced.clues, answers, staleRead),
    advice:
      adviseOnDamage(faults, last, records.run.config.system.nodeNames) ??
      traced.advice ??
      adviseOnAnswers(records, contradiction, faults),
  };
}

function adviseOnAnswers(
  { run: { config }, history }: RunRecords,
  contradiction: Contradiction,
  faults: readonly FaultRecord[],
): Advice | null {
  const { check, reads, knowsWrites, alone, onError } = contradiction;
  if (!knowsWrites) return null;
  if (onError !== null) return onError;
  if (alone !== null) return ACKNOWLEDGED_ALONE;
  const { nodeNames } = config.system;
  const answers = hideProxies(contradiction.answers, config);
  const isOrder = answers.length > 0 && check?.verdict !== 'violation';
  if (isOrder) return adviceOnOrder(answers, reads, nodeNames);
  const advice = adviceFor(hideProxies(history, config), answers, reads, { nodeNames });
  const look = explainCutOffRead(history, answers, { faults, reads, nodeNames });
  return advice && { ...advice, ...(look !== null && { look }) };
}

/** Words an answer as the user's own model does. */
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
