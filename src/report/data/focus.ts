import { visible } from '../../../checker/history/visible.ts';
import type { Possibilities } from '../../../checker/states.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import { FAILED_RESTART, OUTAGE, UNCAUGHT } from '../../run/findings/finding.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { readFindings } from '../../run/findings/stored-findings.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { formatBody } from '../format.ts';
import { isRead } from './is-read.ts';
import type { ReportedOperation } from './operations.ts';
import type { Focus, Note, Step } from './page-data.ts';

/** More rows would push the nodes out of the first screen. */
const MAX_STEPS = 9;
/** Of a contradiction among more operations, only the last ones are shown. */
const EXCERPT_STEPS = 6;
/** How much of an outage is shown before its last exchange, so that some repetitions are visible. */
const REPETITIONS_NS = 0.3e9;
/** How much is shown of a run that a node has ended. */
const LAST_MOMENTS_NS = 3e9;

type Operations = readonly ReportedOperation[];
type Blame = Pick<CounterexampleSummary, 'violatingOperation'> & Partial<CounterexampleSummary>;

/** Whether the first reason for a verdict is what clients saw. */
export function isAboutAnswers(verdict: VerdictFile): boolean {
  const kind = readFindings(verdict)[0]?.kind ?? 'unknown';
  const hasCounterexample = (verdict.check?.counterexamples.length ?? 0) > 0;
  return hasCounterexample && (kind === 'counterexample' || kind === 'unknown');
}

/** The operations that contradict each other; null if the history lacks the violating one. */
export function focusOnAnswers(
  operations: Operations,
  blame: Blame,
  verdict: string,
  possibilities: Possibilities | null = null,
): Focus | null {
  const { violatingOperation, namedOperations = [], failedOperations = [], anomaly } = blame;
  const cycle = anomaly?.cycle.map(({ from }) => from) ?? [];
  const culprits = cycle.length > 0 ? cycle : (blame.conflictingOperations ?? []);
  const needed = new Set([violatingOperation, ...namedOperations, ...failedOperations, ...cycle]);
  const wanted = new Set([...needed, ...culprits]);
  const found = operations.flatMap((one, at) => (wanted.has(one.index) ? { ...one, at } : []));
  const wrong = found.find(({ index }) => index === violatingOperation);
  if (wrong === undefined) return null;
  const isWhole = found.length <= MAX_STEPS || cycle.length > 0;
  const last = found.filter(({ at }) => at <= wrong.at).slice(-EXCERPT_STEPS);
  const shown = isWhole
    ? found
    : found.filter((one) => needed.has(one.index) || last.includes(one)).slice(-MAX_STEPS);
  if (!shown.includes(wrong)) shown.unshift(wrong);
  const isWrong = (index: number) =>
    cycle.length > 0 ? cycle.includes(index) : index === violatingOperation;
  const positions = new Map(found.map(({ index, at }) => [index, at]));
  return {
    title: 'The contradiction',
    steps: shown.map(({ index, at }) => ({ operation: at, isWrong: isWrong(index) })),
    ...(shown.length < found.length && { culprits: found.length }),
    verdict: cycle.length > 0 ? 'in the cycle' : verdict,
    momentsNs: [],
    ...(isWhole && possibilities && { possibilities: renumber(possibilities, positions) }),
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

/** Chooses what the picture of a run opens on, and lists what the verdict tells of the nodes. */
export function focusOnRun(
  verdict: VerdictFile,
  operations: Operations,
  names: NodeNames,
  possibilities: Possibilities | null,
): { readonly focus: Focus | null; readonly notes: readonly Note[] } {
  const told = listToldEvents(verdict, names);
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
  const key = readFindings(verdict)[0]?.key;
  if (counterexample !== undefined && isAboutAnswers(verdict)) {
    const name = nameWrongAnswer(verdict.check);
    return { focus: focusOnAnswers(operations, counterexample, name, possibilities), notes };
  }
  if (key === OUTAGE || verdict.advice?.loop !== undefined) {
    return focusOnOutage(operations, notes, steps, verdict.ending.atNs);
  }
  return { focus: focusOnEvents(verdict, steps, key), notes };
}

function focusOnEvents(verdict: VerdictFile, all: readonly Step[], key?: string): Focus | null {
  const common = { title: 'The failure', verdict: 'must not happen' };
  const steps = all.filter(({ isWrong }, at) => isWrong || at >= all.length - MAX_STEPS + 1);
  if (steps.length > 0) return { ...common, steps, momentsNs: [] };
  const hasEnded = key === UNCAUGHT || key === FAILED_RESTART;
  const atNs = verdict.invariants?.findings[0]?.atNs ?? (hasEnded ? verdict.ending.atNs : null);
  if (atNs === null) return null;
  return { ...common, steps, momentsNs: [Math.max(0, atNs - LAST_MOMENTS_NS), atNs] };
}

/** The last write that succeeded, the exchange that repeats, and a write that waits in vain. */
function focusOnOutage(
  operations: Operations,
  told: readonly Note[],
  exchange: readonly Step[],
  endNs: number,
): { readonly focus: Focus; readonly notes: readonly Note[] } {
  const repeating = exchange.flatMap((step) => ('note' in step ? step.note : []));
  const notes = told.map((note, at) => {
    const [body] = repeating.includes(at) ? note.details : [];
    return body === undefined ? note : { ...note, text: `${note.text}: ${formatBody(body)}` };
  });
  const repeatNs = notes[repeating[0] ?? -1]?.atNs;
  const writes = operations.flatMap((one, at) => (isRead(one.f) ? [] : { ...one, at }));
  const done = writes
    .filter(({ outcome, error }) => outcome === 'ok' || error === 'mismatch')
    .sort((a, b) => (a.endNs ?? 0) - (b.endNs ?? 0));
  const pauses = [undefined, ...done]
    .map((last, at) => ({ last, fromNs: last?.endNs ?? 0, toNs: done[at]?.endNs ?? endNs }))
    .sort((a, b) => b.toNs - b.fromNs - (a.toNs - a.fromNs));
  const { last, fromNs = 0, toNs = endNs } = pauses[0] ?? {};
  const inVain = writes.findLast((one) => fromNs < one.startNs && (one.endNs ?? Infinity) < toNs);
  const startOf = (step: Step) =>
    ('note' in step ? notes[step.note]?.atNs : operations[step.operation]?.startNs) ?? 0;
  const steps: Step[] = [
    ...[last, inVain].flatMap((one) => (one === undefined ? [] : { operation: one.at })),
    ...repeating.map((note) => ({ note, isWrong: true })),
  ];
  const focus: Focus = {
    title: 'The outage',
    steps: steps.sort((a, b) => startOf(a) - startOf(b)),
    verdict: 'repeats',
    momentsNs: [fromNs, toNs, ...(repeatNs === undefined ? [] : [repeatNs - REPETITIONS_NS])],
    outageNs: [fromNs, toNs],
  };
  return { focus, notes };
}
