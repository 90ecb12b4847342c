import { type History, paired } from '../../checker/core/history/operations.ts';
import type { Note } from '../../checker/core/history/paired.ts';
import { valueText } from '../../checker/core/history/text.ts';
import { visible } from '../../checker/core/history/visible.ts';
import { collectModelWords } from '../../checker/core/models/model-words.ts';
import type { Result } from '../../checker/criteria.ts';
import type { CheckResult, Model } from '../../checker/index.ts';
import type { WrongEvent } from '../../checker/other-criteria/watches/wrong-event.ts';
import { UNNAMED } from '../run/findings/answers/anomaly.ts';
import { type CheckSummary, summarizeCheck } from '../run/findings/check-summary.ts';
import type { Diagnosis } from '../run/findings/diagnosis.ts';
import { describePromise, listLevelFacts } from '../run/findings/promise.ts';
import type { VerdictFile } from '../run/records/results.ts';
import { renderBrief, renderDiagnosis } from './brief/brief.ts';
import { briefHistory } from './brief/history-brief.ts';
import { collectPageData } from './data/collect.ts';
import { listDrawn, listWrongAnswers } from './data/findings.ts';
import { type Blame, focusOnAnswers, nameWrongAnswer, narrowBlame } from './data/focus/answers.ts';
import { completeOwnProof } from './data/focus/proof.ts';
import { addEvents, blameEvent, EVENT_LABELS } from './data/focus/wrong-event.ts';
import { examineHistory } from './data/history-anomaly.ts';
import { markLaterMisses } from './data/later-misses.ts';
import { findHistoryStates } from './data/model-states.ts';
import {
  addModelWords,
  EVENT_NS,
  type ReportedOperation,
  reportedOperations,
} from './data/operations.ts';
import { otherAnomaliesSection } from './details/cycle.ts';
import { renderHistoryDetails } from './details/details.ts';
import { diagnoseHistory, type HistoryEvidence } from './diagnosis/diagnose.ts';
import { labelSteps } from './diagnosis/steps.ts';
import { placeExplorer } from './explorer/explorer.ts';
import { Scene } from './explorer/scene.ts';
import { View } from './explorer/view.ts';
import { count, countNoun, durationOfMs, endSentence } from './format.ts';
import { type Html, h } from './html.ts';
import { renderFindings } from './sections/findings.ts';
import { renderFrame } from './sections/frame.ts';
import { facts } from './sections/parts.ts';

/** Additional information for the page of a history. */
export interface HistoryReportOptions {
  /** What readers call the history, such as the name of its file. Default: `history` */
  readonly name?: string;
  /** The command that checks it again. */
  readonly command?: string;
  /** Notes on how the history was read, as sentences. */
  readonly remarks?: readonly string[];
  /** A custom model, if it has `describeOperation` or `describeState`. */
  readonly model?: Model;
}

type PageOptions = HistoryReportOptions & { readonly wrongEvent?: WrongEvent | null | undefined };

/** How many operations a search that was stuck shows before the blamed one. */
const STUCK_STEPS = 4;

/**
 * Renders a checked history as a single HTML file without external resources: what went wrong, and
 * every operation in a picture. Events of the process `nemesis` are shown there, too.
 *
 * @throws HistoryError if the history is malformed
 */
export function renderReport(
  history: History,
  result: CheckResult,
  options: HistoryReportOptions = {},
): string {
  return prepareHistory(history, result, options, Number.POSITIVE_INFINITY).renderPage();
}

/** A checked history with its diagnosis. That is null unless the history is a violation. */
export interface PreparedHistory {
  readonly diagnosis: Diagnosis | null;
  renderPage(): string;
}

/** Like `renderReport`, but the picture has only about `maxDrawn` operations near the violation. */
export function prepareHistory(
  history: History,
  result: CheckResult,
  options: PageOptions,
  maxDrawn: number,
): PreparedHistory {
  const { model, wrongEvent, command } = options;
  const all = paired(history);
  const areEvents = all.clock === 'index';
  const words = model === undefined ? new Map() : collectModelWords(all, [], model);
  const operations = addEvents(addModelWords(reportedOperations(all), words), wrongEvent);
  const summary = summarizeCheck(result, answerTimes(operations, result));
  const finalNs =
    all.notes?.find(({ f, value }) => f === 'phase' && value === 'final')?.at ?? Infinity;
  const counterexamples = describePromise(summary).isLinearizability ? summary.counterexamples : [];
  const { anomaly, advise } = examineHistory({
    result,
    counterexamples,
    operations,
    finalNs,
  });
  const proof = completeOwnProof(summary, operations, anomaly.kind);
  const symptom = proof === null ? UNNAMED : anomaly;
  const { check, isReplaced } = proof ?? { check: summary, isReplaced: false };
  const [first] = check.counterexamples;
  const stuck = first === undefined ? findStuck(result) : undefined;
  const blamed = wrongEvent ? blameEvent(wrongEvent) : (first ?? stuck);
  const drawn = chooseDrawn(operations, blamed, check, maxDrawn);
  const drawnIds = drawn === operations ? null : new Set(drawn.map(({ index }) => index));
  const { orders, possibilities } = findHistoryStates(
    all,
    result,
    first && narrowBlame(drawn, first),
    model,
    (id) => drawnIds?.has(id) ?? true,
  );
  const label = wrongEvent
    ? EVENT_LABELS[wrongEvent.kind]
    : stuck
      ? 'unexplained'
      : nameWrongAnswer(check);
  const found =
    blamed === undefined
      ? null
      : focusOnAnswers(drawn, blamed, label, isReplaced ? null : possibilities);
  const focus = found && stuck ? { ...found, title: 'The unexplained answer' } : found;
  const moments = listNotes(all.notes ?? [], areEvents);
  const material = {
    nodes: [],
    concurrency: 0,
    areEvents,
    operations: drawn,
    orders,
    moments,
    focus,
  };
  const scene = new Scene(collectPageData(material, { ...NO_RUN, check }));
  const advice = advise((ns) => scene.formatTime(ns));
  const diagnosis = diagnoseHistory({
    check,
    scene,
    operations: drawn,
    symptom,
    advice,
    wrongEvent,
    command,
  });
  const diagnosed = { check, scene, operations, drawn, advice, diagnosis };
  return { diagnosis, renderPage: () => renderHistory(result, diagnosed, options) };
}

interface DiagnosedHistory extends Pick<HistoryEvidence, 'check' | 'scene' | 'advice'> {
  readonly operations: readonly ReportedOperation[];
  /** The operations that the scene has. */
  readonly drawn: readonly ReportedOperation[];
  readonly diagnosis: Diagnosis | null;
}

function renderHistory(
  result: CheckResult,
  { check, scene, operations, drawn, advice, diagnosis }: DiagnosedHistory,
  { name = 'history', wrongEvent, command, remarks = [] }: PageOptions,
): string {
  const [first] = check.counterexamples;
  const findings = listWrongAnswers(check, drawn, !wrongEvent);
  const marked = markLaterMisses(labelSteps(scene.data, diagnosis), check, operations);
  const data = { ...marked, others: listDrawn(findings) };
  const view = drawn.length === 0 ? null : new View(new Scene(data));
  const brief = diagnosis ?? briefHistory(result, scene, operations, command);
  const caveat = describeReading(result, remarks, drawn.length, operations.length);
  const details =
    diagnosis &&
    renderHistoryDetails(first, { scene, operations: drawn, advice, proof: wrongEvent });
  const anomalies = otherAnomaliesSection(result, operations);
  return renderFrame({
    verdict: diagnosis ? 'violation' : result.verdict,
    title: name,
    subject: name,
    header: 'title' in brief ? renderDiagnosis(brief, caveat) : renderBrief(brief, caveat),
    tabs: [
      {
        id: 'timeline',
        name: 'Timeline',
        content: view
          ? placeExplorer(view, 'timeline')
          : h('p', null, 'No operation was recorded.'),
      },
      { id: 'details', name: 'Details', content: details },
      { id: 'events', name: 'Events', content: view && placeExplorer(view, 'events') },
      {
        id: 'findings',
        name: 'Findings',
        count: findings.length,
        content: (findings.length > 0 || anomalies) && [renderFindings(findings, scene), anomalies],
      },
      { id: 'check', name: 'Check', content: renderCheck(result, diagnosis !== null) },
    ],
    view,
  });
}

/** What the verdict rests on, and what the picture leaves out. */
function describeReading(
  result: CheckResult,
  remarks: readonly string[],
  drawn: number,
  all: number,
): Html {
  const why = result.unexplained?.explanation ?? result.exhausted;
  const notes = remarks.filter((remark) => remark !== why);
  const sentences = [
    ...listLevelFacts(result).map(([title, value]) => `${title}: ${value}.`),
    ...(notes.length > 0 ? [`About this history: ${endSentence(notes.join('; '))}`] : []),
    ...(drawn < all
      ? [
          `The picture shows ${count(drawn)} of ${count(all)} operations. To see all of them, check again with --report FILE.`,
        ]
      : []),
  ];
  return sentences.join(' ');
}

function renderCheck(result: CheckResult, isViolation: boolean): Html {
  const { fact } = describePromise(result);
  return facts([
    ['Result', isViolation ? 'violation' : result.verdict],
    ['Model', result.model],
    ...(fact[0] === 'Model' ? [] : [fact]),
    [
      'Checked',
      `${count(result.operations)} operations on ${countNoun(result.partitions, 'object')}`,
    ],
    ...(result.exhausted === null ? [] : [['Ended early', result.exhausted] as const]),
    ['Took', durationOfMs(Math.round(result.durationMs))],
  ]);
}

/**
 * The answer at which an inconclusive search was stuck, with the last operations that it had
 * ordered.
 */
function findStuck({ verdict, unexplained }: CheckResult): Blame | undefined {
  if (verdict !== 'inconclusive' || unexplained === undefined) return undefined;
  const conflictingOperations = unexplained.linearizedPrefix.slice(-STUCK_STEPS);
  return { violatingOperation: unexplained.operation, conflictingOperations };
}

function chooseDrawn(
  operations: readonly ReportedOperation[],
  blamed: Blame | undefined,
  { counterexamples }: CheckSummary,
  maxDrawn: number,
): readonly ReportedOperation[] {
  if (operations.length <= maxDrawn || blamed === undefined) return operations;
  const { conflictingOperations = [], namedOperations = [], failedOperations = [] } = blamed;
  const named = new Set([
    ...[conflictingOperations.slice(-maxDrawn), namedOperations, failedOperations].flat(),
    ...counterexamples.map(({ violatingOperation }) => violatingOperation),
  ]);
  const centre = operations.findIndex(({ index }) => index === blamed.violatingOperation);
  return operations.filter(
    ({ index }, at) => 2 * Math.abs(at - centre) < maxDrawn || named.has(index),
  );
}

/** What only a run has. */
const NO_RUN: Pick<VerdictFile, 'faults' | 'phases' | 'leaders' | 'clocks'> = {
  faults: [],
  phases: [],
  leaders: [],
  clocks: [],
};

/** When the violating operations were answered. */
function answerTimes(
  operations: readonly ReportedOperation[],
  { wrongAnswers = [], results }: Result,
): (operation: number) => number {
  const ids = new Set([
    ...wrongAnswers.map(({ operation }) => operation),
    ...results.map(({ counterexample }) => counterexample?.violatingOperation),
  ]);
  const ends = operations
    .filter(({ index }) => ids.has(index))
    .map(({ index, startNs, endNs }) => [index, endNs ?? startNs] as const);
  const endOf = new Map(ends);
  return (operation) => endOf.get(operation) ?? 0;
}

function listNotes(notes: readonly Note[], areEvents: boolean) {
  return notes.map(({ at, f, value }) => ({
    name: visible(describeNote(f, value)),
    atNs: areEvents ? at * EVENT_NS : at,
  }));
}

/** The nemesis of a run records each fault in words, beside data that would not fit into a line. */
function describeNote(f: string, value: Note['value'] = null): string {
  const { phase, what } = Object(value) as Record<string, unknown>;
  if (typeof what !== 'string') return value === null ? f : `${f} ${valueText(value)}`;
  return phase === 'end' ? `end of ${f} (${what})` : `${f} (${what})`;
}
