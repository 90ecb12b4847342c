/** Lists every finding of a run or a history, each with what the picture draws for it. */

import { visible } from '../../../checker/core/history/visible.ts';
import type { NodeNames } from '../../base/network.ts';
import { brokenAtNs } from '../../contract/trace-check.ts';
import type { TraceLine } from '../../invariants/events.ts';
import { textOf } from '../../invariants/story/wording.ts';
import { nameRule } from '../../run/findings/catalogue.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import type { Failure } from '../../run/findings/failure.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { shortenExplanation } from '../format.ts';
import type { NodeRecords } from '../records/node-records.ts';
import { focusOnAnswers, MAX_STEPS, nameWrongAnswer, type Operations } from './focus/answers.ts';
import { focusOnRun } from './focus/run.ts';
import { getAt } from './get-at.ts';
import type { DrawnFinding, Focus } from './page-data.ts';

/** One row of the tab Findings. */
export interface ListedFinding {
  /** Findings of one kind are listed together. */
  readonly kind: string;
  readonly atNs: number | null;
  readonly text: string;
  /** How many later ones like it are not listed. */
  readonly more?: number;
  readonly traceEvents?: readonly object[];
  /** `first` if the page leads with it. Null if there is nothing to draw. */
  readonly drawn: DrawnFinding | 'first' | null;
}

/** The findings that have a picture of their own, in the order of their numbers. */
export function listDrawn(findings: readonly ListedFinding[]): readonly DrawnFinding[] {
  return findings.flatMap(({ drawn }) => (drawn === 'first' ? [] : (drawn ?? [])));
}

/** @param leads whether the page leads with the first of them */
export function listWrongAnswers(
  check: CheckSummary | null,
  operations: Operations,
  leads: boolean,
): readonly ListedFinding[] {
  const { counterexamples = [] } = check ?? {};
  const listIds = (counterexample: (typeof counterexamples)[number]) => [
    ...[
      counterexample.conflictingOperations,
      counterexample.namedOperations,
      counterexample.failedOperations,
    ].flatMap((ids) => ids ?? []),
    counterexample.violatingOperation,
    ...(counterexample.anomaly?.cycle.map(({ from }) => from) ?? []),
  ];
  // One pass finds the operations of all of them, because a history may have thousands.
  const wanted = new Set(counterexamples.flatMap(listIds));
  const positions = new Map<number, number>();
  for (const [at, { index }] of operations.entries())
    if (wanted.has(index)) positions.set(index, at);
  const draw = (counterexample: (typeof counterexamples)[number]): DrawnFinding | null => {
    const own = [...new Set(listIds(counterexample))]
      .flatMap((id) => positions.get(id) ?? [])
      .sort((a, b) => a - b);
    const few = own.flatMap((at) => operations[at] ?? []);
    const focus = focusOnAnswers(few, counterexample, nameWrongAnswer(check), null);
    if (focus === null) return null;
    const steps = focus.steps.map((step) =>
      'operation' in step ? { ...step, operation: getAt(own, step.operation) } : step,
    );
    return {
      focus: { ...focus, steps },
      notes: [],
      caption: toCaption(counterexample.explanation),
    };
  };
  return counterexamples.map((counterexample, at) => ({
    kind: counterexample.kind ?? describePromise(check).violation,
    atNs: counterexample.atNs,
    text: counterexample.explanation,
    drawn: leads && at === 0 ? 'first' : draw(counterexample),
  }));
}

/** What the findings of a run are drawn from. */
interface RunRecords {
  readonly verdict: VerdictFile;
  readonly operations: Operations;
  readonly names: NodeNames;
  readonly records: NodeRecords;
}

/** The one that the page leads with comes first. */
export function listRunFindings(run: RunRecords): readonly ListedFinding[] {
  const { verdict, operations } = run;
  const all = [
    ...listWrongAnswers(verdict.check, operations, verdict.failure?.kind === 'answer'),
    ...listBrokenRules(run),
    ...listOtherReasons(run),
  ];
  return all.sort((a, b) => Number(b.drawn === 'first') - Number(a.drawn === 'first'));
}

function listBrokenRules({ verdict, names }: RunRecords): readonly ListedFinding[] {
  const leads = verdict.findings?.[0]?.kind === 'trace finding';
  return (verdict.invariants?.findings ?? []).map((finding, at) => {
    const { invariant, message: text, events, atNs, more } = finding;
    const notes = events
      .toSorted((a, b) => a.time - b.time)
      .slice(-MAX_STEPS)
      .map((event) => ({
        atNs: (atNs ?? 0) + event.time - brokenAtNs(finding),
        node: event.node,
        text: visible(textOf(event as TraceLine, true, names) ?? 'traces an event'),
        details: [visible(JSON.stringify(event))],
      }));
    const steps = notes.map((_, note) => ({ note, isWrong: note === notes.length - 1 }));
    const focus: Focus = { title: 'The failure', verdict: 'must not happen', steps, momentsNs: [] };
    const own =
      atNs === null || notes.length === 0 ? null : { focus, notes, caption: toCaption(text) };
    return {
      kind: nameRule(invariant),
      atNs,
      text,
      traceEvents: events,
      ...(more && { more }),
      drawn: leads && at === 0 ? 'first' : own,
    };
  });
}

function listOtherReasons(run: RunRecords): readonly ListedFinding[] {
  const { verdict, operations } = run;
  const { reasons, findings = [] } = verdict;
  return reasons.flatMap((text, at): ListedFinding[] => {
    const { kind = 'unknown' } = findings[at] ?? {};
    if (kind === 'counterexample' || kind === 'trace finding') return [];
    const row = { kind: kind === 'unknown' ? 'other' : kind, text };
    if (verdict.verdict !== 'violation') return [{ ...row, atNs: null, drawn: null }];
    const failure = at === 0 ? verdict.failure : verdict.laterFailures?.[at];
    if (failure === undefined) return [{ ...row, atNs: null, drawn: at === 0 ? 'first' : null }];
    const { focus, notes } = drawFailure(failure, run);
    const wrong = focus?.steps.at(-1);
    const answerNs = wrong && 'operation' in wrong && operations[wrong.operation]?.endNs;
    const atNs =
      ('atNs' in failure && failure.atNs) || (failure.kind !== 'outage' && answerNs) || null;
    const own = focus && { focus, notes, caption: toCaption(text) };
    return [{ kind: failure.name ?? row.kind, text, atNs, drawn: at === 0 ? 'first' : own }];
  });
}

/** Its focus is null if the records do not say when it happened. */
function drawFailure(
  failure: Failure,
  { verdict, operations, names, records }: RunRecords,
): Pick<DrawnFinding, 'focus' | 'notes'> {
  if (failure.kind === 'other') return { focus: null, notes: [] };
  // These parts of a verdict are about its first finding.
  const { advice, clues, story, sites, ...rest } = verdict;
  return focusOnRun({ ...rest, invariants: null, failure }, operations, names, null, records);
}

function toCaption(text: string): string {
  return visible(shortenExplanation(text.split('\n')[0] ?? ''));
}
