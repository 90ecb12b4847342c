import type { HistoryEvent } from '../../../checker/index.ts';
import { nodeName } from '../../base/network.ts';
import { listReplicas } from '../../base/roles.ts';
import type { Advice, AnswerFacts, WrongRead } from '../../contract/trace-check.ts';
import {
  guessWrongState,
  type PastEvent,
  type StateGuesses,
} from '../../invariants/story/causes/wrong-state.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import {
  ACKNOWLEDGED_ALONE,
  adviceFor,
  adviceOnOrder,
  adviseOnError,
  findMissedWrite,
  isMismatch,
  ONCE_RULE,
} from '../findings/advice.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import type { RunRecords } from '../records/records.ts';
import type { ClueLine, StoryLine, VerdictFile } from '../records/results.ts';
import { gatherAnswerFacts } from './answer-facts.ts';
import { wordOperations } from './check-history.ts';
import { adviseOnDamage } from './damage.ts';
import type { LogOrderProblem } from './log-order.ts';
import { explainOutage } from './outage.ts';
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

/** Without faults, a replica is not further behind than this. */
const MAX_LAG_NS = 1e9;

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
  /** Null without a wrong answer. */
  readonly facts: AnswerFacts | null;
}

/** What led to a violation, as far as the records show it. */
export interface Explanation {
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
  // The cycle is the story of transactions.
  const answers =
    (check?.consistency ?? run.config.consistency)
      ? []
      : wrongAnswersOf(history, check, misordered);
  const lastNs = answers.at(-1)?.time;
  const alone = knowsWrites ? acknowledgedAlone(history, faults, reads, lastNs) : null;
  const facts = gatherAnswerFacts(records, answers, reads, faults);
  const onError = adviseOnError(findDoubtedErrors(history, check), answers, facts?.isCalm);
  const read =
    knowsWrites && (alone ?? onError) === null ? findStaleRead(history, answers, reads) : null;
  const violatedNs = check?.counterexamples[0]?.atNs ?? lastNs;
  const staleRead = read && facts && { ...read, facts };
  return { ...checked, answers, violatedNs, alone, onError, staleRead, facts };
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
  {
    faults,
    leaders,
    phases,
    findings = [],
  }: Pick<VerdictFile, 'faults' | 'leaders' | 'phases' | 'findings'>,
): Explanation {
  const { check, answers, alone, staleRead, reads } = contradiction;
  const outage = explainOutage(records, findings, phases, reads);
  if (outage !== null && (outage.clues.length > 0 || traced.advice === null))
    return { story: traced.story, ...outage };
  const last = answers.at(-1);
  const background =
    traced.story.length > 0
      ? markWrongClue(traced.story, traced.clues)
      : leadersBefore(leaders, last?.time);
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
  if (advice !== null && look !== null) return { ...advice, look };
  const hidden = { ...contradiction, answers };
  const { likely, possible } = guessFromState(hidden, faults, nodeNames);
  const [guess] = likely;
  if (guess === undefined) {
    // A cas depends on the state machine's comparison, whatever the faults were.
    const alternative = answers.at(-1)?.f === 'cas' ? possible.at(-1) : undefined;
    if (advice === null) return alternative ? { rule: ONCE_RULE, look: alternative } : null;
    return { ...advice, ...(alternative && { alternative }) };
  }
  if (advice === null || advice.rule === ONCE_RULE) return { rule: ONCE_RULE, look: guess };
  return mayLag(hidden)
    ? { ...advice, alternative: guess }
    : { rule: advice.rule, look: guess, alternative: advice.look };
}

/** Why the state behind a wrong answer was wrong, if the history and the faults point at a cause. */
function guessFromState(
  { answers, facts }: Contradiction,
  faults: readonly FaultRecord[],
  nodeNames: readonly string[] | undefined,
): StateGuesses {
  const { node, f, time = 0 } = answers.at(-1) ?? {};
  if (facts === null || facts.isOnlyBehind) return { likely: [], possible: [] };
  const startNs = faults.findLast(
    ({ kind, nodes, startNs }) =>
      restartsForCertain(kind) && nodes.some((one) => one === node) && (startNs ?? time) < time,
  )?.startNs;
  // Without traces, an old value in a read may as well come from a node that is catching up.
  const restart: PastEvent | undefined =
    (facts.isKeyLost || f === 'cas') && node !== undefined && typeof startNs === 'number'
      ? { name: nodeName(node, nodeNames), ageNs: time - startNs }
      : undefined;
  return guessWrongState(facts, { restart });
}

/** A node need not stop when its disk fails. */
function restartsForCertain(kind: FaultRecord['kind']): boolean {
  const { restartsNodes, failsDisks } = getFaultType({ kind });
  return restartsNodes === 'once' && !failsDisks;
}

/** Whether a read missed a write that another node had just acknowledged, without any fault. */
function mayLag({ answers, reads, facts }: Contradiction): boolean {
  const wrong = answers.at(-1);
  const write = findMissedWrite(answers, reads);
  if (!facts?.isCalm || wrong === undefined || write === undefined || isMismatch(wrong))
    return false;
  const isSameNode = wrong.node !== undefined && wrong.node === write.node;
  return !isSameNode && (wrong.time ?? 0) - (write.time ?? 0) < MAX_LAG_NS;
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
