import { isList, sameJson } from '../../../checker/history/json.ts';
import { visible } from '../../../checker/history/visible.ts';
import type { Possibilities } from '../../../checker/states.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { DEFINITE_ERROR_RULE } from '../../run/findings/advice.ts';
import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import { FAILED_RESTART, OUTAGE, UNCAUGHT } from '../../run/findings/finding.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { readFindings } from '../../run/findings/stored-findings.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { formatBody } from '../format.ts';
import type { NodeRecords } from '../records/node-records.ts';
import { isRead } from './is-read.ts';
import type { ReportedOperation } from './operations.ts';
import type { Focus, Note, Step } from './page-data.ts';

/** More rows would push the nodes out of the first screen. */
const MAX_STEPS = 9;
/** Of a contradiction among more operations, only the last ones are shown. */
const EXCERPT_STEPS = 6;
/** If a sentence proves the contradiction, more operations than this add nothing to it. */
const TOLD_STEPS = 4;
/** How much of an outage is shown before its last exchange, so that some repetitions are visible. */
const REPETITIONS_NS = 0.3e9;
/** The picture of an outage begins at the end of a fault only if at least this much follows. */
const CALM_NS = 2e9;
/** How much is shown before a failure without steps, and before one whose steps are at one moment. */
const LAST_MOMENTS_NS = 3e9;
const LAST_EVENTS_NS = 0.3e9;
/** A shorter line may appear in a verdict by chance. */
const MIN_QUOTED_LENGTH = 12;
/** Lines within this time belong to one end of a node. */
const SAME_END_NS = 0.1e9;
const MAX_LAST_MESSAGES = 2;

type Operations = readonly ReportedOperation[];
export type Blame = Pick<CounterexampleSummary, 'violatingOperation'> &
  Partial<CounterexampleSummary>;

/** Whether the first reason for a verdict is what clients saw. */
export function isAboutAnswers(verdict: VerdictFile): boolean {
  const kind = readFindings(verdict)[0]?.kind ?? 'unknown';
  const hasCounterexample = (verdict.check?.counterexamples.length ?? 0) > 0;
  return hasCounterexample && (kind === 'counterexample' || kind === 'unknown');
}

/** Whether the checker's sentence gives a reason, and does not only list operations. */
export function hasReason(explanation = ''): boolean {
  return !/^no order (explains|of the operations on)/.test(explanation);
}

/** Whether an operation wrote the value that another one read, or that a cas expected. */
export function isSource(write: ReportedOperation, read: ReportedOperation): boolean {
  const pick = ({ f, input = null }: ReportedOperation, at: number) =>
    f === 'cas' && isList(input) ? (input[at] ?? null) : input;
  const seen = read.f === 'cas' ? pick(read, 0) : (read.output ?? null);
  return !isRead(write.f) && write.outcome !== 'fail' && sameJson(pick(write, 1), seen);
}

/**
 * Almost any refused write would explain a failed cas if it had taken effect. Unless a client saw its
 * value, it only distracts, so the first screen of a run leaves it to the list of findings.
 */
export function dropIdleCaveat(verdict: VerdictFile, operations: Operations): VerdictFile {
  const { check, advice } = verdict;
  const [first, ...others] = check?.counterexamples ?? [];
  const wrong = operations.find(({ index }) => index === first?.violatingOperation);
  if (
    !check ||
    !first?.failedOperations ||
    wrong?.error !== 'mismatch' ||
    advice?.rule === DEFINITE_ERROR_RULE
  ) {
    return verdict;
  }
  const explanation = first.explanation.replace(/, unless .*/, '.');
  const counterexamples = [{ ...first, explanation, failedOperations: [] }, ...others];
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
  const isTold = needed.size > 1 && hasReason(blame.explanation);
  if (wrong === undefined || found.length <= (isTold ? TOLD_STEPS : MAX_STEPS)) {
    return { ...blame, conflictingOperations: [...wanted] };
  }
  const earlier = found.slice(0, found.indexOf(wrong));
  const source = earlier.findLast((one) => isSource(one, wrong));
  const others = isTold ? [source] : earlier.slice(1 - EXCERPT_STEPS);
  const shown = found.filter(
    (one) => one !== wrong && (needed.has(one.index) || others.includes(one)),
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
    steps: [...positions].map(([index, at]) => {
      return { operation: at, isWrong: isCycle || index === violatingOperation };
    }),
    ...(hidden > 0 && { hiddenCulprits: hidden }),
    ...(isCycle && { isCycle }),
    verdict: isCycle ? 'in the cycle' : verdict,
    momentsNs: [],
    ...(isFitting && { possibilities: renumber(possibilities, positions) }),
  };
}

function renumber(given: Possibilities, positions: ReadonlyMap<number, number>): Possibilities {
  const find = (id: number) => positions.get(id) ?? -1;
  return {
    spans: given.spans.map(({ since, states }) => ({
      ...(since && { since: { ...since, operation: find(since.operation) } }),
      states: states.map(visible),
    })),
    candidates: given.candidates.map(({ order, state, refused }) => ({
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

/** An event of the verdict, with its part in the failure. */
interface ToldEvent extends Note {
  readonly isDeciding: boolean;
  readonly isWrong: boolean;
}

/** The clues and the story of a verdict, each event once. */
function listToldEvents({ clues = [], story = [] }: VerdictFile, names: NodeNames): ToldEvent[] {
  const describeStates = ({ states = {} }: Partial<(typeof story)[number]> = {}) =>
    Object.entries(states).map(([node, lines]) => `${nodeName(+node, names)}: ${lines.join('; ')}`);
  const isSame = (a: Omit<Note, 'details'>, b: Omit<Note, 'details'>) =>
    a.node === b.node &&
    a.atNs === b.atNs &&
    (a.text.startsWith(b.text) || b.text.startsWith(a.text));
  const deciding = clues.map((clue) => ({
    ...clue,
    details: [...(clue.messages ?? []), ...describeStates(story.find((one) => isSame(one, clue)))],
    isDeciding: true,
  }));
  const others = story
    .filter((line) => !clues.some((clue) => isSame(clue, line)))
    .map((line) => ({
      ...line,
      details: [...(line.message === undefined ? [] : [line.message]), ...describeStates(line)],
      isDeciding: clues.length === 0 && (line.isWrong === true || line.isPremise === true),
    }));
  return [...deciding, ...others]
    .map(({ atNs, node, text, details, isDeciding, isWrong = false }) => {
      return {
        atNs,
        node,
        text: visible(text),
        details: details.map(visible),
        isDeciding,
        isWrong,
      };
    })
    .sort((a, b) => a.atNs - b.atNs);
}

/** Whether the first reason for a verdict is that a node has ended, or cannot start. */
export function hasNodeEnded(verdict: VerdictFile): boolean {
  const key = readFindings(verdict)[0]?.key;
  return key === FAILED_RESTART || key === UNCAUGHT;
}

/**
 * How a node has ended. The verdict has no time for that, but it quotes the node's output, which has
 * one. Empty if that line is not found.
 */
function listLastEvents(
  verdict: VerdictFile,
  records: NodeRecords | undefined,
  names: NodeNames,
): ToldEvent[] {
  const [reason = ''] = verdict.reasons;
  if (!hasNodeEnded(verdict) || records === undefined || verdict.clues !== undefined) return [];
  const words = reason.split('\n')[0]?.split(/[\s:,]+/) ?? [];
  const quoted = records.output.filter(
    ({ node, text }) =>
      text.trim().length >= MIN_QUOTED_LENGTH &&
      words.includes(nodeName(node, names)) &&
      reason.includes(text.trim()),
  );
  const endNs = quoted.at(-1)?.atNs ?? 0;
  const line = quoted.find(({ atNs }) => atNs >= endNs - SAME_END_NS);
  if (line === undefined) return [];
  const { node, atNs } = line;
  // The times of the output are rounded to milliseconds.
  const arrivals = records.messages
    .flatMap((message) =>
      message.to === node ? (message.arrivalsNs ?? []).map((atNs) => ({ ...message, atNs })) : [],
    )
    .filter((one) => Math.abs(one.atNs - atNs) < NS_PER_MS)
    .sort((a, b) => a.atNs - b.atNs)
    .slice(-MAX_LAST_MESSAGES);
  const common = { node, details: [], isDeciding: true };
  const isRestart = readFindings(verdict)[0]?.key === FAILED_RESTART;
  const text = isRestart ? 'fails to start' : 'ends with an uncaught exception';
  return [
    ...arrivals.map(({ atNs, from, body }) => {
      return {
        ...common,
        atNs,
        isWrong: false,
        text: visible(`gets from ${nodeName(from, names)}: ${formatBody(body)}`),
      };
    }),
    {
      ...common,
      atNs: Math.max(atNs, arrivals.at(-1)?.atNs ?? atNs),
      isWrong: true,
      isEnd: true,
      text,
    },
  ];
}

/** Chooses what the picture of a run opens on, and lists what the verdict tells of the nodes. */
export function focusOnRun(
  verdict: VerdictFile,
  operations: Operations,
  names: NodeNames,
  possibilities: Possibilities | null,
  records: NodeRecords | undefined,
): { readonly focus: Focus | null; readonly notes: readonly Note[] } {
  const ending = listLastEvents(verdict, records, names);
  const told = ending.length > 0 ? ending : listToldEvents(verdict, names);
  // The page has the calls and answers of clients already.
  const findOperation = ({ node, atNs }: Note, edge: 'startNs' | 'endNs') =>
    operations.findIndex((one) => one.node === node && one[edge] === atNs);
  const answered = new Map(told.map((event) => [event, findOperation(event, 'endNs')]));
  const notes = told.filter((one) => answered.get(one) === -1 && findOperation(one, 'startNs') < 0);
  const steps = told
    .filter(({ isDeciding }) => isDeciding)
    .flatMap((event): Step[] => {
      const { isWrong } = event;
      const operation = answered.get(event) ?? -1;
      if (operation >= 0) return [{ operation, isWrong }];
      return notes.includes(event) ? [{ note: notes.indexOf(event), isWrong }] : [];
    });
  const [counterexample] = verdict.check?.counterexamples ?? [];
  if (counterexample !== undefined && isAboutAnswers(verdict)) {
    const name = nameWrongAnswer(verdict.check);
    return { focus: focusOnAnswers(operations, counterexample, name, possibilities), notes };
  }
  if (hasStoppedWrites(verdict) || verdict.advice?.loop !== undefined) {
    return focusOnOutage(operations, notes, steps, verdict);
  }
  return { focus: focusOnEvents(verdict, steps, notes), notes };
}

function focusOnEvents(
  verdict: VerdictFile,
  all: readonly Step[],
  notes: readonly Note[],
): Focus | null {
  const hasEnded = hasNodeEnded(verdict);
  const common = { title: 'The failure', verdict: hasEnded ? '' : 'must not happen' };
  const steps = all.filter(({ isWrong }, at) => isWrong || at > all.length - MAX_STEPS);
  const timesNs = steps.flatMap((step) => ('note' in step ? (notes[step.note]?.atNs ?? []) : []));
  const atNs =
    timesNs.at(-1) ??
    verdict.invariants?.findings[0]?.atNs ??
    (hasEnded ? verdict.ending.atNs : null);
  if (atNs === null) return steps.length === 0 ? null : { ...common, steps, momentsNs: [] };
  const beforeNs =
    steps.length === 0 ? LAST_MOMENTS_NS : hasEnded || steps.length === 1 ? LAST_EVENTS_NS : 0;
  return { ...common, steps, momentsNs: [atNs - beforeNs, atNs] };
}

/** Other outages are about reads, or about nodes that do not reach the same state. */
function hasStoppedWrites(verdict: VerdictFile): boolean {
  const isOutage = readFindings(verdict)[0]?.key === OUTAGE;
  return isOutage && /no (write|operation) succeeded/.test(verdict.reasons[0] ?? '');
}

/** The last write that succeeded, the exchange that repeats, and a write that waits in vain. */
function focusOnOutage(
  operations: Operations,
  told: readonly Note[],
  exchange: readonly Step[],
  verdict: VerdictFile,
): { readonly focus: Focus; readonly notes: readonly Note[] } {
  const { faults } = verdict;
  const endNs = verdict.ending.atNs;
  const repeating = exchange.flatMap((step) => ('note' in step ? step.note : []));
  const notes = told.map((note, at) => {
    const [body] = repeating.includes(at) ? note.details : [];
    return body === undefined
      ? note
      : {
          ...note,
          text: `${note.text.replace(/ the last of these .*?(requests|messages)/, '')}: ${formatBody(body)}`,
        };
  });
  const repeatNs = notes[repeating[0] ?? -1]?.atNs;
  const common = { title: 'The outage', verdict: 'repeats', hasLoop: repeatNs !== undefined };
  const loop = repeating.map((note) => ({ note, isWrong: true }));
  const beforeNs = repeatNs === undefined ? [] : [repeatNs - REPETITIONS_NS];
  if (!hasStoppedWrites(verdict))
    return { focus: { ...common, steps: loop, momentsNs: beforeNs }, notes };
  const writes = operations.flatMap((one, at) => (isRead(one.f) ? [] : { ...one, at }));
  const done = writes
    .filter(({ outcome, error }) => outcome === 'ok' || error === 'mismatch')
    .sort((a, b) => (a.endNs ?? 0) - (b.endNs ?? 0));
  const pauses = [undefined, ...done]
    .map((last, at) => ({ last, fromNs: last?.endNs ?? 0, toNs: done[at]?.endNs ?? endNs }))
    .sort((a, b) => b.toNs - b.fromNs - (a.toNs - a.fromNs));
  const { last, fromNs = 0, toNs = endNs } = pauses[0] ?? {};
  // What matters is that it goes on after the last fault.
  const ended = faults.filter(
    (one) => (one.endNs ?? Infinity) < Math.min(toNs, repeatNs ?? toNs) - CALM_NS,
  );
  const calmNs = Math.max(fromNs, ...ended.map((one) => (one.endNs ?? 0) - REPETITIONS_NS));
  const inVain = writes.find(
    (one) => calmNs + REPETITIONS_NS < one.startNs && (one.endNs ?? Infinity) < toNs,
  );
  const startOf = (step: Step) =>
    ('note' in step ? notes[step.note]?.atNs : operations[step.operation]?.startNs) ?? 0;
  const steps: Step[] = [
    ...[calmNs === fromNs ? last : undefined, inVain].flatMap((one) =>
      one === undefined ? [] : { operation: one.at },
    ),
    ...loop,
  ];
  const focus: Focus = {
    ...common,
    steps: steps.sort((a, b) => startOf(a) - startOf(b)),
    momentsNs: [calmNs, toNs, ...beforeNs],
    outageNs: [fromNs, toNs],
  };
  return { focus, notes };
}
