import type { Result } from '../../checker/criteria.ts';
import type { HistoryEvent } from '../../checker/history/event.ts';
import { type History, paired } from '../../checker/history/operations.ts';
import type { Note } from '../../checker/history/paired.ts';
import { valueText } from '../../checker/history/text.ts';
import { visible } from '../../checker/history/visible.ts';
import type { CheckResult, Model } from '../../checker/index.ts';
import { collectModelWords } from '../../checker/models/model-words.ts';
import { adviceFor } from '../run/findings/advice.ts';
import { type CheckSummary, summarizeCheck } from '../run/findings/check-summary.ts';
import { describePromise, listLevelFacts } from '../run/findings/promise.ts';
import type { VerdictFile } from '../run/records/results.ts';
import { asset } from './assets.ts';
import {
  type Brief,
  linkFindings,
  nameGuess,
  paragraph,
  RECORDS,
  renderBrief,
  renderGuess,
} from './brief/brief.ts';
import { endSentence, splitHeadline } from './brief/sentence.ts';
import {
  type AnswerWords,
  blame,
  findWrongOperation,
  wordCounterexample,
} from './brief/wrong-answer.ts';
import { collectPageData } from './data/collect.ts';
import { type Blame, focusOnAnswers, nameWrongAnswer, narrowBlame } from './data/focus.ts';
import { findHistoryStates } from './data/model-states.ts';
import {
  addModelWords,
  EVENT_NS,
  type ReportedOperation,
  reportedOperations,
} from './data/operations.ts';
import { packData } from './data/packing.ts';
import { Scene } from './explorer/scene.ts';
import { View } from './explorer/view.ts';
import { circle, count, countNoun, durationOfMs, moment } from './format.ts';
import { h } from './html.ts';
import { renderPage } from './page.ts';
import { cycleFigure, otherAnomaliesSection } from './sections/cycle.ts';
import { answersTable } from './sections/findings.ts';
import { masthead } from './sections/frame.ts';
import { ISOLATION_HINT } from './sections/next-steps.ts';
import { facts, section } from './sections/parts.ts';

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
  return renderExcerpt(history, result, options, Number.POSITIVE_INFINITY);
}

/** Like `renderReport`, but the picture has only about `maxDrawn` operations near the violation. */
export function renderExcerpt(
  history: History,
  result: CheckResult,
  options: HistoryReportOptions,
  maxDrawn: number,
): string {
  const { name = 'history', model } = options;
  const all = paired(history);
  const areEvents = all.clock === 'index';
  const words = model === undefined ? new Map() : collectModelWords(all, [], model);
  const operations = addModelWords(reportedOperations(all), words);
  const check = summarizeCheck(result, answerTimes(operations, result));
  const [first] = check.counterexamples;
  const blamed = first ?? findStuck(result);
  const drawn = chooseDrawn(operations, blamed, check, maxDrawn);
  const { orders, possibilities } = findHistoryStates(
    all,
    result,
    first && narrowBlame(drawn, first),
    model,
  );
  const label = first === undefined ? 'unexplained' : nameWrongAnswer(check);
  const found = blamed === undefined ? null : focusOnAnswers(drawn, blamed, label, possibilities);
  const focus =
    found && first === undefined ? { ...found, title: 'The unexplained answer' } : found;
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
  const view = drawn.length === 0 ? null : new View(scene);
  const brief = briefHistory({ result, check, scene, operations, drawn }, options);
  const promise = describePromise(check);
  const answers = answersTable(check.counterexamples, areEvents);
  const checked = `${count(result.operations)} operations on ${countNoun(result.partitions, 'object')}`;
  return renderPage({
    title: `${result.verdict}: ${name} · splitbrain`,
    styles: [asset('style/report.css')],
    scripts: [asset('browser/copy.js'), ...(view === null ? [] : [asset('browser/history.js')])],
    data: [packData(scene.data)],
    body: [
      masthead(name, [...(answers ? [['findings', 'Findings'] as const] : []), ['check', 'Check']]),
      h('main', null, [
        renderBrief(brief, view),
        answers && section('findings', 'Findings', answers),
        otherAnomaliesSection(result, operations),
        section(
          'check',
          'Check',
          facts([
            ['Result', result.verdict],
            ['Model', result.model],
            ...(promise.fact[0] === 'Model' ? [] : [promise.fact]),
            ['Checked', checked],
            ...(result.exhausted === null ? [] : [['Ended early', result.exhausted] as const]),
            ['Took', durationOfMs(check.durationMs)],
          ]),
        ),
      ]),
    ],
  });
}

/** A checked history, with the part of it that the page draws. */
interface HistoryEvidence {
  readonly result: CheckResult;
  readonly check: CheckSummary;
  readonly scene: Scene;
  readonly operations: readonly ReportedOperation[];
  readonly drawn: readonly ReportedOperation[];
}

function briefHistory(evidence: HistoryEvidence, options: HistoryReportOptions): Brief {
  const { result, check, scene, operations, drawn } = evidence;
  const { command, remarks = [] } = options;
  const { kind, headline, rest } = wordResult(evidence);
  const [first, ...others] = check.counterexamples;
  const promise = describePromise(check);
  const advice = first && promise.isLinearizability ? adviseOnViolation(evidence) : undefined;
  const levels = listLevelFacts(result).map(([title, value]) => `${title}: ${value}.`);
  const excerpt = `The picture has ${count(drawn.length)} of ${count(operations.length)} operations. For all of them, check again with --report FILE.`;
  const blamed = circle(scene.findStepNumber(findWrongOperation(scene) ?? -1));
  const why = result.unexplained?.explanation ?? result.exhausted;
  return {
    verdict: result.verdict,
    kind,
    headline,
    columns: [
      [
        result.verdict === 'valid' ? 'What was checked' : RECORDS,
        [paragraph(rest, ...levels), linkFindings(others.length)],
      ],
      [nameGuess(advice), first?.anomaly ? [paragraph(ISOLATION_HINT)] : renderGuess(advice)],
    ],
    command: command === undefined ? undefined : ['Check it again', command],
    remarks: [
      // The verdict rests on these, so they are beside it.
      ...remarks
        .filter((remark) => remark !== why)
        .map((remark) => endSentence(remark.replace(/^this operation/, blamed))),
      drawn.length < operations.length && excerpt,
    ],
    figure: cycleFigure(first?.anomaly, operations),
  };
}

function wordResult({ result, check, scene, operations, drawn }: HistoryEvidence): AnswerWords {
  const [first] = check.counterexamples;
  if (first !== undefined) return wordCounterexample(check, first, scene, drawn);
  const { verdict: kind, exhausted } = result;
  const promise = describePromise(check);
  if (kind === 'valid') {
    const unknown = operations.filter(({ outcome }) => outcome === 'info').length;
    const what = promise.isOrder
      ? `The history is ${promise.name}`
      : `The promise holds: ${promise.name}`;
    const rest = `${countNoun(result.operations, promise.unit)}${unknown === 0 ? '' : `, ${count(unknown)} of them with an unknown outcome`}. The verdict is about this history alone, and not about the store.`;
    return { kind, headline: what, rest };
  }
  const stuck = findWrongOperation(scene);
  if (stuck === undefined) {
    const { headline, rest } = splitHeadline(exhausted ?? '');
    return { kind, headline: headline || 'This history proves nothing about the store', rest };
  }
  return {
    kind,
    headline: blame(scene, stuck, true, 'The search could not explain'),
    rest: `It did not prove that no order does. ${endSentence(exhausted ?? '')}`,
  };
}

/** The answer at which an inconclusive search was stuck, with the last operations that it had ordered. */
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
    name: visible(value === undefined || value === null ? f : `${f} ${valueText(value)}`),
    atNs: areEvents ? at * EVENT_NS : at,
  }));
}

const READS = ['read', 'get'];

/** What the violation of a history points at. */
function adviseOnViolation({ scene, operations, drawn }: HistoryEvidence): VerdictFile['advice'] {
  const { focus, areEvents } = scene.data;
  const wrong = drawn[findWrongOperation(scene) ?? -1];
  if (wrong === undefined) return undefined;
  const others = (focus?.steps ?? [])
    .flatMap((step) => ('operation' in step && drawn[step.operation]) || [])
    .filter((operation) => operation !== wrong);
  const answers = operations
    .filter(({ key }) => key === wrong.key)
    .sort((a, b) => (a.endNs ?? a.startNs) - (b.endNs ?? b.startNs))
    .map(toAnswerEvent);
  const answerTo = (one: ReportedOperation) => answers.filter(({ index }) => index === one.index);
  const contradicting = [...others, wrong].flatMap(answerTo);
  const at = (ns: number) => moment(ns, areEvents);
  return adviceFor(answers, contradicting, READS, { momentOf: at }) ?? undefined;
}

function toAnswerEvent(operation: ReportedOperation): HistoryEvent {
  const { index, process, f, key, input, output, outcome, endNs } = operation;
  const value = output ?? input;
  return {
    index,
    process,
    type: outcome,
    f,
    time: endNs ?? operation.startNs,
    ...(key !== null && { key }),
    ...(value !== undefined && { value }),
  };
}
