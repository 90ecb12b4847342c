/** The tab Details: the whole proof of a failure, and all that was recorded around it. */
import { stripVTControlCharacters } from 'node:util';
import { visibleLines } from '../../../checker/core/history/visible.ts';
import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import { splitLine } from '../../base/logs/lines.ts';
import { keepOwnFrames } from '../../base/logs/stacks.ts';
import type { Advice } from '../../contract/trace-check.ts';
import { showSettings } from '../../contract/upgrade.ts';
import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import { isInvariant, WRONG_ANSWER_KINDS } from '../../run/findings/finding.ts';
import { describeLastStops } from '../../run/findings/life-wording.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { describeTrueSpeedTry } from '../../run/findings/speed-wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { linkEvent, paragraph, renderEvidence } from '../brief/brief.ts';
import type { ReportedOperation } from '../data/operations.ts';
import { findCitations } from '../diagnosis/cause.ts';
import { describeCircumstances } from '../diagnosis/circumstances.ts';
import type { RunEvidence } from '../diagnosis/diagnose.ts';
import { listUnusualEntries } from '../diagnosis/unusual-entries.ts';
import { formatEventId } from '../explorer/events.ts';
import type { Scene } from '../explorer/scene.ts';
import { count, endSentence, joinLine, joinWords } from '../format.ts';
import { type Html, h } from '../html.ts';
import { cycleFigure } from './cycle.ts';
import { renderSenders } from './senders.ts';
import { listWhatReached } from './what-reached.ts';

const MAX_SETTINGS = 4;
const MAX_REACHED = 12;
const MAX_UNUSUAL = 10;

const EARLIER_ANSWER =
  'The history shows only that these answers contradict each other. The wrong answer may be one of the earlier ones.';
const ISOLATION_HINT =
  'Compare the consistency level that your client requests with the level that was checked. If they match, look at how the store orders these operations.';
const NOT_RECORDED =
  'The recorded history does not contain the violating operation, so the picture cannot show it.';

/** A heading with its content; nothing without content. */
function block(title: string, ...content: Html[]): Html {
  return content.some(Boolean) && [h('h2', null, title), content];
}

export function renderRunDetails(evidence: RunEvidence): Html {
  const { run, verdict, scene, operations, source, simplest } = evidence;
  const { failure, check, advice } = verdict;
  const first = failure?.kind === 'answer' ? check?.counterexamples[0] : undefined;
  const isTransaction = first !== undefined && check?.consistency !== undefined;
  const named = first?.namedOperations ?? first?.conflictingOperations ?? [];
  const stops = describeLastStops(verdict);
  const { failsAtTrueSpeed } = simplest ?? {};
  const output =
    failure?.kind === 'exit'
      ? keepOwnFrames(failure.output.map((line) => stripVTControlCharacters(line)))
      : [];
  return [
    block(
      'What the records show',
      first
        ? renderProof(first, scene, operations)
        : paragraph(joinStatement(failure?.statement ?? { claim: verdict.summary })),
      first && scene.data.focus === null && paragraph(NOT_RECORDED),
      paragraph(
        advice?.loop,
        advice?.waits,
        ...(isTransaction ? [] : describeCircumstances(scene)),
        describeAnswers(verdict),
      ),
      renderSenders(scene, source, isTransaction ? [] : named),
      stops.length > 0 && paragraph(`Before it went wrong: ${stops.join('; ')}.`),
      failsAtTrueSpeed !== undefined && paragraph(describeTrueSpeedTry(failsAtTrueSpeed)),
      output.length > 0 &&
        h(
          'pre',
          null,
          visibleLines(
            output.map((line) => (/^\s/.test(line) ? line : joinLine(splitLine(line)))).join('\n'),
          ),
        ),
    ),
    renderAdvice(scene, operations, advice),
    block('Where to look', isTransaction && paragraph(ISOLATION_HINT, describeSettings(run))),
    !isTransaction && listWhatReached(scene, findCitations(scene, operations, advice), MAX_REACHED),
    renderUnusual(scene),
  ];
}

/** @param proof of a wrong event, or else of the counterexample */
export function renderHistoryDetails(
  first: CounterexampleSummary | undefined,
  {
    scene,
    operations,
    advice,
    proof,
  }: {
    scene: Scene;
    operations: readonly ReportedOperation[];
    advice: Advice | undefined;
    proof: Statement | null | undefined;
  },
): Html {
  return [
    block(
      'What the history shows',
      proof ? paragraph(joinStatement(proof)) : first && renderProof(first, scene, operations),
    ),
    renderAdvice(scene, operations, advice),
    block('Where to look', first?.anomaly && paragraph(ISOLATION_HINT)),
  ];
}

function renderProof(
  first: CounterexampleSummary,
  scene: Scene,
  operations: readonly ReportedOperation[],
): Html {
  const { explanation, anomaly } = first;
  const cycle = cycleFigure(anomaly, operations);
  const answers = (scene.data.focus?.steps ?? []).filter(
    (step) => 'operation' in step && scene.getOutcome(step.operation) !== 'info',
  );
  return [
    paragraph(endSentence(explanation), anomaly?.meaning),
    cycle,
    !cycle && answers.length > 1 && paragraph(EARLIER_ANSWER),
  ];
}

function joinStatement({ claim = '', proof = '' }: Statement): string {
  return [claim, proof].filter(Boolean).map(endSentence).join(' ');
}

/** The events that the cause rests on, and the rule. */
function renderAdvice(
  scene: Scene,
  operations: readonly ReportedOperation[],
  advice: Advice | undefined,
): Html {
  if (advice === undefined) return null;
  const { rule, look, note, contrast } = advice;
  const links = findCitations(scene, operations, advice)
    .toSorted((a, b) => a.atNs - b.atNs)
    .map(({ event, atNs, step }, at) => [
      at > 0 && ', ',
      linkEvent(
        formatEventId(event),
        step > 0 ? `step ${step}` : `the event at ${scene.formatTime(atNs)}`,
      ),
    ]);
  return [
    block('The probable cause', links.length > 0 && h('p', null, [look, ' See ', links, '.'])),
    block('The rule', paragraph(rule, contrast), note !== undefined && paragraph(note)),
  ];
}

function renderUnusual(scene: Scene): Html {
  const lines = listUnusualEntries(scene, MAX_UNUSUAL);
  const all = scene.data.records.output.filter(({ isUnusual }) => isUnusual).length;
  const href = `#tab=logs&only=unusual&event=${lines.at(-1)?.event}&details=closed`;
  return (
    lines.length > 0 &&
    block(
      'Unusual in the logs',
      renderEvidence({ title: 'No node had logged such lines before', isQuoted: true, lines }),
      h('p', null, h('a', { href }, `List all ${count(all)}`)),
    )
  );
}

function describeSettings({ config }: RunFile): string | undefined {
  const settings = showSettings(config).map(([name, value]) => `${name}=${value}`);
  return settings.length === 0 || settings.length > MAX_SETTINGS
    ? undefined
    : `The run had ${joinWords(settings, 'and')}.`;
}

/** What clients saw, if the diagnosis is about the nodes; and the other way round. */
function describeAnswers({
  check,
  invariants,
  failure,
  findings = [],
}: VerdictFile): string | undefined {
  if (failure?.kind === 'event') return 'The reads and writes alone are linearizable.';
  if (failure?.kind !== 'answer') {
    if (check?.verdict === 'violation')
      return `Clients also got answers that ${describePromise(check).broken}.`;
    const wrongKinds: readonly string[] = [...WRONG_ANSWER_KINDS, 'disagreement', 'wrong event'];
    const isRight =
      check?.verdict === 'valid' && !findings.some(({ kind }) => wrongKinds.includes(kind));
    return isRight ? 'No client got a wrong answer.' : undefined;
  }
  const broken = invariants?.findings.find(({ invariant }) => isInvariant(invariant));
  const answeredNs = check?.counterexamples[0]?.atNs ?? 0;
  if (broken === undefined || (broken.atNs ?? Infinity) > answeredNs) return undefined;
  return `Before that, '${broken.invariant}' was broken: ${broken.message}.`;
}
