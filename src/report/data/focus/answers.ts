import assert from 'node:assert/strict';
import { isList, sameJson } from '../../../../checker/core/history/json.ts';
import { visible } from '../../../../checker/core/history/visible.ts';
import type { Possibilities } from '../../../../checker/states.ts';
import { FAILED_WRITE } from '../../../run/findings/answers/advice.ts';
import { FAILED_WRITE_TOOK_EFFECT } from '../../../run/findings/answers/anomaly.ts';
import { findKind } from '../../../run/findings/catalogue.ts';
import type { CounterexampleSummary } from '../../../run/findings/check-summary.ts';
import type { Failure } from '../../../run/findings/failure.ts';
import { describePromise } from '../../../run/findings/promise.ts';
import type { VerdictFile } from '../../../run/records/results.ts';
import type { Disagreement } from '../../../run/verdict/convergence.ts';
import { isRead } from '../is-read.ts';
import type { ReportedOperation } from '../operations.ts';
import type { Focus } from '../page-data.ts';

/** More rows would push the nodes out of the first screen. */
export const MAX_STEPS = 9;
/** Of a contradiction among more operations, only the last ones are shown. */
const EXCERPT_STEPS = 6;
/** If a sentence proves the contradiction, more operations than this add nothing to it. */
const TOLD_STEPS = 4;

export type Operations = readonly ReportedOperation[];

export type Blame = Pick<CounterexampleSummary, 'violatingOperation'> &
  Partial<CounterexampleSummary>;

/** Whether an operation wrote the value that another one read, or that a cas expected. */
function isSource(write: ReportedOperation, read: ReportedOperation): boolean {
  const pick = ({ f, input = null }: ReportedOperation, at: number) =>
    f === 'cas' && isList(input) ? (input[at] ?? null) : input;
  const seen = read.f === 'cas' ? pick(read, 0) : (read.output ?? null);
  return (
    !isRead(write.f) && write !== read && write.outcome !== 'fail' && sameJson(pick(write, 1), seen)
  );
}

/**
 * Almost any refused write would explain a failed cas if it had taken effect. Unless a client saw
 * its value, it only distracts, so the first screen of a run leaves it to the list of findings.
 */
export function dropIdleCaveat(verdict: VerdictFile, operations: Operations): VerdictFile {
  const { check, advice, failure } = verdict;
  const [first, ...others] = check?.counterexamples ?? [];
  const wrong = operations.find(({ index }) => index === first?.violatingOperation);
  if (
    !check ||
    !first?.failedOperations ||
    wrong?.error !== 'mismatch' ||
    advice?.cause === FAILED_WRITE ||
    failure?.name === FAILED_WRITE_TOOK_EFFECT
  ) {
    return verdict;
  }
  const { caveat: _, ...statement } = first.statement ?? {};
  const counterexamples = [{ ...first, statement, failedOperations: [] }, ...others];
  return { ...verdict, check: { ...check, counterexamples } };
}

/**
 * Reduces the culprits to those that tell the story. A minimal set can still be large: it has every
 * write that might have explained the answer. The sentence needs only the last one of them.
 */
export function narrowBlame<T extends Blame>(operations: Operations, blame: T): T {
  const { violatingOperation, namedOperations = [], failedOperations = [], anomaly } = blame;
  const cycle = anomaly?.cycle.map(({ from }) => from) ?? [];
  if (cycle.length > 0) return { ...blame, conflictingOperations: cycle };
  const needed = new Set([violatingOperation, ...namedOperations, ...failedOperations]);
  const wanted = new Set([...needed, ...(blame.conflictingOperations ?? [])]);
  const found = operations.filter(({ index }) => wanted.has(index));
  const wrong = found.find(({ index }) => index === violatingOperation);
  const isTold =
    needed.size > 1 && (blame.statement?.claim ?? blame.statement?.proof) !== undefined;
  if (wrong === undefined || found.length <= (isTold ? TOLD_STEPS : MAX_STEPS)) {
    return { ...blame, conflictingOperations: [...wanted] };
  }
  const earlier = found.slice(0, found.indexOf(wrong));
  const source = earlier.findLast((operation) => isSource(operation, wrong));
  const others = isTold ? [source] : earlier.slice(1 - EXCERPT_STEPS);
  const shown = found.filter(
    (operation) =>
      operation !== wrong && (needed.has(operation.index) || others.includes(operation)),
  );
  const kept = [...shown.slice(1 - MAX_STEPS), wrong];
  return { ...blame, conflictingOperations: kept.map(({ index }) => index) };
}

/**
 * The operations that contradict each other; null if the history lacks the violating one.
 *
 * @param possibilities those of the culprits that `narrowBlame` leaves
 */
export function focusOnAnswers(
  operations: Operations,
  blame: Blame,
  verdict: string,
  possibilities: Possibilities | null,
): Focus | null {
  const { violatingOperation, conflictingOperations = [], anomaly } = blame;
  const shown = new Set(narrowBlame(operations, blame).conflictingOperations);
  const positions = new Map<number, number>();
  for (const [at, { index }] of operations.entries())
    if (shown.has(index)) positions.set(index, at);
  if (!positions.has(violatingOperation)) return null;
  const isCycle = (anomaly?.cycle.length ?? 0) > 0;
  const hidden = isCycle ? 0 : conflictingOperations.filter((index) => !shown.has(index)).length;
  // A run with a custom model has saved those of all its culprits.
  const mentioned = [
    ...(possibilities?.spans.flatMap(({ since }) => since?.operation ?? []) ?? []),
    ...(possibilities?.candidates.flatMap(({ order, refused }) => [...order, refused]) ?? []),
  ];
  const isFitting = possibilities !== null && mentioned.every((index) => positions.has(index));
  return {
    title: 'The contradiction',
    steps: [...positions]
      .map(([index, at]) => ({ operation: at, isWrong: isCycle || index === violatingOperation }))
      .sort((a, b) => Number(a.isWrong) - Number(b.isWrong)),
    ...(hidden > 0 && { hiddenCulprits: hidden }),
    ...(isCycle && { isCycle }),
    verdict: isCycle ? 'in the cycle' : verdict,
    momentsNs: [],
    ...(isFitting && { possibilities: renumber(possibilities, positions) }),
  };
}

/**
 * The last reads on which two nodes disagree, after the writes of their values. Nobody knows which
 * one is right.
 */
export function focusOnDispute(
  operations: Operations,
  { key, answers }: Pick<Disagreement, 'key' | 'answers'>,
): Focus | null {
  const positions = answers.map(({ node, value }) =>
    operations.findLastIndex(
      (operation) =>
        operation.node === node &&
        operation.outcome === 'ok' &&
        sameJson(operation.output ?? null, operation.key === key ? value : [['r', key, value]]),
    ),
  );
  if (positions.includes(-1)) return null;
  const findSource = (at: number) =>
    operations.findLastIndex(
      (operation) =>
        operation.key === key && isSource(operation, operations[at] as ReportedOperation),
    );
  const sources = [...new Set(positions.map(findSource))].filter((at) => at >= 0);
  const steps = [
    ...sources.sort((a, b) => a - b).map((operation) => ({ operation })),
    ...positions.sort((a, b) => a - b).map((operation) => ({ operation, isWrong: true })),
  ];
  return { title: 'The contradiction', steps, verdict: 'disagrees', momentsNs: [] };
}

/**
 * An answer that no correct store gives, after the operations that show that. Null if the history
 * lacks it.
 */
export function focusOnCited(
  operations: Operations,
  { name, cited }: Extract<Failure, { kind: 'cited' }>,
): Focus | null {
  const positions = cited.map((event) =>
    operations.findIndex(({ index, endIndex }) => index === event || endIndex === event),
  );
  if (positions.length === 0 || positions.includes(-1)) return null;
  const steps = positions.map((operation, at) => ({
    operation,
    isWrong: at === positions.length - 1,
  }));
  const focus = { title: 'The wrong answer', steps, verdict: 'wrong answer', momentsNs: [] };
  if (findKind(name) === 'wrong answer') return focus;
  return {
    ...focus,
    title: 'The contradiction',
    verdict: 'expected a later entry',
    isAboutLog: true,
  };
}

function renumber(given: Possibilities, positions: ReadonlyMap<number, number>): Possibilities {
  const find = (id: number) => {
    const position = positions.get(id);
    assert(position !== undefined, 'the possibilities mention only operations that are shown');
    return position;
  };
  return {
    spans: given.spans.map(({ since, states }) => ({
      ...(since && { since: { ...since, operation: find(since.operation) } }),
      states: states.map(visible),
    })),
    candidates: given.candidates.map(({ order, state, refused, ...rest }) => ({
      ...rest,
      order: order.map(find),
      state: visible(state),
      refused: find(refused),
    })),
  };
}

/** What the picture calls a wrong answer. */
export function nameWrongAnswer(check: VerdictFile['check']): string {
  return describePromise(check).isOrder ? 'impossible' : 'wrong answer';
}
