import type { CheckResult } from '../../../checker/index.ts';
import type { WrongEvent } from '../../../checker/watches/wrong-event.ts';
import { UNNAMED } from '../../run/findings/answers/anomaly.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import { describePromise, listLevelFacts } from '../../run/findings/promise.ts';
import { nameBadge } from '../../run/findings/symptom.ts';
import { examineHistory } from '../data/history-anomaly.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Scene } from '../explorer/scene.ts';
import { count, countNoun, endSentence, moment } from '../format.ts';
import { h } from '../html.ts';
import { cycleFigure } from '../sections/cycle.ts';
import { ISOLATION_HINT } from '../sections/next-steps.ts';
import { type Brief, CAUSE, linkFindings, paragraph, RECORDS } from './brief.ts';
import { renderCause, renderRule } from './cause.ts';
import { type Headline, toHeadline } from './headline.ts';
import { blame, findWrongOperation, wordCounterexample } from './wrong-answer.ts';

/** A checked history, with the part of it that the page draws. */
interface HistoryEvidence {
  readonly result: CheckResult;
  readonly check: CheckSummary;
  readonly scene: Scene;
  readonly operations: readonly ReportedOperation[];
  readonly drawn: readonly ReportedOperation[];
  /** When the final reads began, if a run has recorded the history. Otherwise Infinity. */
  readonly finalNs: number;
  readonly wrongEvent?: WrongEvent | null | undefined;
}

/** The first screen of a history. */
export function briefHistory(
  evidence: HistoryEvidence,
  options: { readonly command?: string; readonly remarks?: readonly string[] },
): Brief {
  const { result, check, scene, operations, drawn, finalNs, wrongEvent } = evidence;
  const verdict = wrongEvent ? 'violation' : result.verdict;
  const { command, remarks = [] } = options;
  const { headline, rest } = wordResult(evidence);
  const [first, ...others] = check.counterexamples;
  const promise = describePromise(check);
  const counterexamples = promise.isLinearizability ? check.counterexamples : [];
  const { anomaly, advice } = examineHistory(
    { result, counterexamples, operations, finalNs },
    (ns) => moment(ns, scene.data.areEvents),
  );
  const name = anomaly === UNNAMED ? promise.violation : nameBadge(anomaly);
  const cause = renderCause(scene, advice);
  const levels = listLevelFacts(result).map(([title, value]) => `${title}: ${value}.`);
  const excerpt = `The picture has ${count(drawn.length)} of ${count(operations.length)} operations. For all of them, check again with --report FILE.`;
  const why = result.unexplained?.explanation ?? result.exhausted;
  const notes = remarks.filter((remark) => remark !== why);
  return {
    verdict,
    kind:
      first === undefined
        ? (wrongEvent?.kind ?? verdict)
        : (first.anomaly?.name ?? first.kind ?? name),
    headline,
    columns: [
      [
        [
          verdict === 'valid' ? 'What was checked' : RECORDS,
          [paragraph(rest, ...levels), linkFindings(others.length)],
        ],
      ],
      [
        [CAUSE, [cause, cause && renderRule(advice)]],
        ['Where to look', [first?.anomaly && paragraph(ISOLATION_HINT)]],
      ],
    ],
    command: command === undefined ? undefined : ['Check it again', command],
    remarks: [
      // The verdict rests on these, so they are beside it.
      notes.length > 0 && [
        h('strong', null, 'About this history: '),
        endSentence(notes.join('; ')),
      ],
      drawn.length < operations.length && excerpt,
    ],
    figure: cycleFigure(first?.anomaly, operations),
  };
}

function wordResult({ result, check, scene, operations, wrongEvent }: HistoryEvidence): Headline {
  if (wrongEvent) return toHeadline(wrongEvent, 'A watch got a wrong event');
  if (check.counterexamples.length > 0) return wordCounterexample(check, scene);
  const { verdict, exhausted } = result;
  const promise = describePromise(check);
  if (verdict === 'valid') {
    const unknown = operations.filter(({ outcome }) => outcome === 'info').length;
    const headline = promise.isOrder
      ? `The history is ${promise.name}`
      : `The promise holds: ${promise.name}`;
    const rest = `${countNoun(result.operations, promise.unit)}${unknown === 0 ? '' : `, ${count(unknown)} of them with an unknown outcome`}. The verdict is about this history alone, and not about the store.`;
    return { headline, rest };
  }
  const stuck = findWrongOperation(scene);
  if (stuck === undefined)
    return toHeadline({ claim: exhausted ?? '' }, 'This history proves nothing about the store');
  return {
    headline: blame(scene, stuck, true, 'The search could not explain'),
    rest: `It did not prove that no order does. ${endSentence(exhausted ?? '')}`,
  };
}
