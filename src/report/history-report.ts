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
import { describePromise, listLevelFacts, type PromiseWords } from '../run/findings/promise.ts';
import type { VerdictFile } from '../run/records/results.ts';
import { asset } from './assets.ts';
import { pageDataOf } from './data/collect.ts';
import { addModelWords } from './data/model-words.ts';
import { EVENT_NS, type ReportedOperation, reportedOperations } from './data/operations.ts';
import { type Violation, violationOf } from './data/violation.ts';
import { count, countNoun, durationOfMs, moment } from './format.ts';
import { h } from './html.ts';
import { renderPage } from './page.ts';
import { advice } from './sections/advice.ts';
import { anomalyFigure, otherAnomaliesSection } from './sections/cycle.ts';
import { pageHeadline } from './sections/headline.ts';
import { command, facts, section } from './sections/parts.ts';
import { historyTimeline } from './sections/timeline.ts';
import { badge } from './sections/verdict.ts';
import { unexplainedSection, violationSection } from './sections/violation.ts';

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

/** In longer histories, nobody follows the order, and it would make the page much larger. */
const MAX_ORDERED = 200_000;

const STUCK = 'The search found no order for one answer, and did not prove that there is none.';

const listMeanings = (promise: PromiseWords): Record<CheckResult['verdict'], string> => ({
  valid: promise.isOrder
    ? 'An order of the operations explains every answer.'
    : 'The store kept its promise.',
  violation: promise.isOrder
    ? `Clients got answers that ${promise.broken}.`
    : `The store broke its promise that ${promise.name}.`,
  inconclusive: 'This history proves nothing about the store.',
});

/**
 * Renders a checked history as a single HTML file without external resources: what went wrong, and
 * every operation on a timeline. Events of the process `nemesis` are shown there, too.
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

/** Like `renderReport`, but the timeline has only about `maxDrawn` operations near the violation. */
export function renderExcerpt(
  history: History,
  result: CheckResult,
  { name = 'history', command: again, remarks = [], model }: HistoryReportOptions,
  maxDrawn: number,
): string {
  const all = paired(history);
  const areEvents = all.clock === 'index';
  const orders = all.table.length > MAX_ORDERED ? [] : listOrders(result);
  const plain = reportedOperations(all);
  const operations =
    model === undefined ? plain : addModelWords(plain, collectModelWords(all, orders, model));
  const answeredAt = answerTimes(operations, result);
  const check = summarizeCheck(result, answeredAt);
  const promise = describePromise(check);
  const [first] = check.counterexamples;
  const wrong = first && (promise.isOrder ? '' : `${first.kind}: `) + first.explanation;
  const unexplained = result.verdict === 'inconclusive' ? result.unexplained : undefined;
  const doubt = unexplained?.explanation ?? result.exhausted;
  const why = wrong ?? doubt ?? (promise.isOrder ? 'the history is ' : '') + promise.name;
  const levels = listLevelFacts(result);
  const verdict = { verdict: result.verdict, sentence: `${result.verdict}: ${why}`, check };
  const violation = violationOf(operations, first ?? null);
  const stuck =
    unexplained && violationOf(operations, { violatingOperation: unexplained.operation });
  const drawn = chooseDrawn(operations, violation ?? stuck ?? null, check, maxDrawn);
  const excerpt = `The timeline shows ${count(drawn.length)} of ${count(operations.length)} operations. For all of them, check again with --report FILE.`;
  const data = pageDataOf(
    {
      nodes: [],
      concurrency: 0,
      areEvents,
      notes: listNotes(all.notes ?? [], areEvents),
      orders,
    },
    { ...verdict, ...NO_RUN },
    drawn,
    violation ?? stuck ?? null,
  );
  return renderPage({
    title: `${result.verdict}: ${name} · splitbrain`,
    styles: [asset('style/report.css')],
    scripts: [asset('browser/copy.js'), ...(data === null ? [] : [asset('browser/history.js')])],
    data: data && stuck ? { ...data, violationName: 'unexplained', isUnproven: true } : data,
    body: [
      h(
        'header',
        { class: 'masthead' },
        h('p', null, [h('strong', null, 'splitbrain'), ` ${name}`]),
      ),
      h('main', null, [
        h('header', { class: `verdict ${result.verdict}` }, [
          h('p', { class: 'kicker' }, [
            badge(result.verdict),
            h('span', null, stuck ? STUCK : listMeanings(promise)[result.verdict]),
          ]),
          h('h1', null, pageHeadline(verdict)),
          anomalyFigure(first?.anomaly, operations),
          levels.length > 0 && facts(levels),
          promise.isLinearizability && advice(adviseOnViolation(operations, violation, areEvents)),
          // The verdict rests on these, so they are beside it.
          remarks
            .filter((remark) => remark !== why)
            .map((remark) => h('p', { class: 'note' }, remark)),
          again !== undefined && command('Check it again', again),
        ]),
        violationSection(verdict, violation, { nodeLogs: [], messages: [] }, { areEvents }),
        stuck && unexplainedSection(stuck, { areEvents }),
        otherAnomaliesSection(result, operations),
        data !== null && historyTimeline(data),
        drawn.length < operations.length && h('p', { class: 'note' }, excerpt),
        section(
          'check',
          'Check',
          facts([
            ['Result', result.verdict],
            ['Model', result.model],
            ...(promise.fact[0] === 'Model' ? [] : [promise.fact]),
            [
              'Checked',
              `${count(result.operations)} operations on ${countNoun(result.partitions, 'object')}`,
            ],
            ['Took', durationOfMs(check.durationMs)],
          ]),
        ),
      ]),
    ],
  });
}

function chooseDrawn(
  operations: readonly ReportedOperation[],
  violation: Violation | null,
  { counterexamples }: CheckSummary,
  maxDrawn: number,
): readonly ReportedOperation[] {
  if (operations.length <= maxDrawn || violation === null) return operations;
  const named = new Set([
    ...violation.related.map(({ operation }) => operation.index),
    ...counterexamples.map(({ violatingOperation }) => violatingOperation),
  ]);
  const centre = operations.indexOf(violation.operation);
  return operations.filter(
    ({ index }, at) => 2 * Math.abs(at - centre) < maxDrawn || named.has(index),
  );
}

/** What only a run has. */
const NO_RUN: Pick<VerdictFile, 'faults' | 'phases' | 'invariants' | 'leaders' | 'clocks'> = {
  faults: [],
  phases: [],
  invariants: null,
  leaders: [],
  clocks: [],
};

/** How the operations on each object can be ordered, as far as there is an order. */
function listOrders({ results }: CheckResult): readonly (readonly number[])[] {
  return results.map(
    (one) => one.linearization ?? (one.counterexample ?? one.unexplained)?.linearizedPrefix ?? [],
  );
}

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
function adviseOnViolation(
  operations: readonly ReportedOperation[],
  violation: Violation | null,
  areEvents: boolean,
): VerdictFile['advice'] {
  if (violation === null) return undefined;
  const { operation: wrong, related } = violation;
  const others = related.filter(
    ({ isConflicting, operation }) => isConflicting && operation !== wrong,
  );
  const answers = operations
    .filter(({ key, endNs }) => key === wrong.key && endNs !== null)
    .sort((a, b) => (a.endNs ?? 0) - (b.endNs ?? 0))
    .map(toAnswerEvent);
  const answerTo = (one: ReportedOperation) => answers.filter(({ index }) => index === one.index);
  const contradicting = [...others.map(({ operation }) => operation), wrong].flatMap(answerTo);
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
    time: endNs ?? 0,
    ...(key !== null && { key }),
    ...(value !== undefined && { value }),
  };
}
