import { keyText, momentText, valueText } from '../../core/history/text.ts';
import { visible } from '../../core/history/visible.ts';
import { type Access, NO_KEY, type Write } from './accesses.ts';
import type { Problem } from './problem.ts';
import { type DeliveredStream, type Delivery, isEvent, type Mark } from './streams.ts';

/** An event or a progress mark, as a page shows it. @internal */
export interface ShownEvent {
  readonly watch: number | string;
  readonly node?: number;
  readonly time: number;
  /** Null for a mark, and in a history without keys. */
  readonly key: string | null;
  readonly text: string;
}

/** Something that a watch must not deliver. @internal */
export interface WrongEvent {
  /** Nights store it, so its words never change. */
  readonly kind:
    | 'missing event'
    | 'repeated event'
    | 'misplaced event'
    | 'made-up event'
    | 'contradicted event';
  /** What arrived, and why that is wrong. Both are phrases. */
  readonly claim: string;
  readonly proof: string;
  readonly event: ShownEvent;
  /** The events that it contradicts. */
  readonly others: readonly ShownEvent[];
  /** The ids of the writes that all these show or lack, and of a read that disagrees. */
  readonly operations: readonly number[];
}

/** Of a long chain of writes, only the first ones are shown. */
const MAX_PATH = 4;

type Item = Delivery | Mark;
type Fact = Item | Access | undefined;
type Wording = readonly [WrongEvent['kind'], claim: string, proof: string, ...shown: Fact[]];

/** Words a problem, and chooses what a page shows of it. */
export function explainProblem(problem: Problem, nameNode: (node: number) => string): WrongEvent {
  const name = ({ watch, request: { node } }: DeliveredStream) =>
    `watch ${visible(String(watch))}${node === undefined ? '' : ` on ${nameNode(node)}`}`;
  const { wrong } = problem;
  const [kind, claim, proof, ...facts] = word(problem, name);
  const items = facts.filter(isItem);
  const writes = [wrong, ...items].map(({ write }) => write);
  const ids = [...writes, ...facts].flatMap((fact) =>
    fact === undefined || isItem(fact) ? [] : fact.id,
  );
  return {
    kind,
    claim: `${name(wrong.stream)} ${claim}`,
    proof,
    event: show(wrong),
    others: items.map(show),
    operations: [...new Set(ids)],
  };
}

/** The whole sentence, without its kind. */
export function describeWrongEvent({ claim, proof }: WrongEvent): string {
  return `${claim}: ${proof}`;
}

function word(problem: Problem, name: (stream: DeliveredStream) => string): Wording {
  const { wrong } = problem;
  const when = momentText('time', listTimes(problem));
  const got = `got ${describe(wrong)}`;
  const at = when(wrong.time);
  const tellOrigin = (origin: Delivery | Write) =>
    isItem(origin)
      ? `${name(origin.stream)} got it${locate(origin)}`
      : `process ${visible(String(origin.process))} began that write at ${when(origin.callAt)}${origin.position === undefined ? '' : `, and got position ${origin.position}`}`;
  switch (problem.rule) {
    case 'other key':
      return ['made-up event', got, 'it had not asked for that key'];
    case 'no write': {
      const { write, similar } = problem;
      if (similar !== undefined) {
        const proof = `${valueText(similar.value)} was written, but a string is not equal to the number or other value that it spells. Events must use the same values as the history`;
        return ['made-up event', `${got} at ${at}`, proof, similar];
      }
      const why = write?.hasFailed
        ? 'that write had failed, which means that it had no effect'
        : write && `that write began only at ${when(write.callAt)}`;
      return ['made-up event', `${got} at ${at}`, why ?? 'no client wrote that', write];
    }
    case 'early':
      return [
        'made-up event',
        `${got} at ${at}`,
        'that write depends on one that had not begun by then',
      ];
    case 'twice': {
      const { earlier } = problem;
      const first =
        earlier.stream === wrong.stream
          ? 'it arrived'
          : `it resumed after this event of ${name(earlier.stream)}, which arrived`;
      return [
        'repeated event',
        `${got} again`,
        `${first}${locate(earlier)} at ${when(earlier.time)}, and${locate(wrong)} at ${at}`,
        earlier,
      ];
    }
    case 'not after':
      return [
        isEvent(wrong) ? 'repeated event' : 'misplaced event',
        `${got}${locate(wrong)}`,
        `it had asked only for what comes after position ${valueText(wrong.stream.after)}`,
      ];
    case 'split':
      return [
        'misplaced event',
        `${got} in a later batch than ${describe(problem.earlier)}`,
        `both have position ${valueText(wrong.position)}, so they are one transaction`,
        problem.earlier,
      ];
    case 'falls':
      return [
        'misplaced event',
        `${got}${locate(wrong)} too late`,
        `it already had ${describe(problem.earlier)}${locate(problem.earlier)}`,
        problem.earlier,
      ];
    case 'two positions':
      return [
        'misplaced event',
        `${got}${locate(wrong)}, but that write has another`,
        tellOrigin(problem.other),
        problem.other,
      ];
    case 'cycle': {
      const { earlier, path } = problem;
      return [
        'misplaced event',
        `${got} after ${describe(earlier)}`,
        explainOrder(path, when),
        earlier,
        ...path.slice(0, MAX_PATH),
      ];
    }
    case 'missing': {
      const { missed } = problem;
      const previous = findPrevious(wrong, missed.key);
      const way = `${previous ? ` from ${describe(previous)}${locate(previous)}` : ''} to ${describe(wrong)}${locate(wrong)}`;
      return [
        'missing event',
        `never got ${describe(missed)}`,
        `${tellOrigin(missed)}, but this watch went on${way} at ${at}`,
        missed,
        previous,
      ];
    }
    case 'read': {
      const { process, value, callAt } = problem.read;
      const proof = `by the events, that replaced ${valueText(value)}, which process ${visible(String(process))} still found at ${when(callAt)}`;
      return [
        'contradicted event',
        `${got} at ${at}, but the store kept an older value`,
        proof,
        problem.read,
      ];
    }
  }
}

function explainOrder(path: readonly Write[], when: (at: number) => string): string {
  const [first, last] = [path[0], path.at(-1)] as [Write, Write];
  if (first.returnAt < last.callAt)
    return `its write had finished at ${when(first.returnAt)}, and the other began only at ${when(last.callAt)}`;
  return 'other events and answers show the two writes in the opposite order';
}

/** The event before this item: of any key if they share one order, and else of this key. */
function findPrevious({ stream, index }: Item, key: string): Delivery | undefined {
  return stream.events.findLast(
    (event) => event.index < index && (stream.hasOneOrder || event.key === key),
  );
}

function listTimes(problem: Problem): number[] {
  const facts: readonly (Fact | string)[] = Object.values(problem).flat();
  return facts.flatMap((fact) =>
    typeof fact !== 'object' ? [] : isItem(fact) ? fact.time : [fact.callAt, fact.returnAt],
  );
}

function isItem(fact: Fact): fact is Item {
  return fact !== undefined && 'stream' in fact;
}

function describe(change: Item | Write): string {
  if (!('key' in change)) return 'a progress mark';
  if (change.key === NO_KEY) return change.value === null ? 'the delete' : valueText(change.value);
  const key = keyText(change.key);
  return change.value === null ? `the delete of ${key}` : `${key} = ${valueText(change.value)}`;
}

function locate({ position }: Item): string {
  return typeof position === 'number' ? ` with position ${position}` : '';
}

function show(item: Item): ShownEvent {
  const {
    watch,
    request: { node },
  } = item.stream;
  const what = isEvent(item)
    ? `event ${item.value === null ? 'deleted' : valueText(item.value)}`
    : 'progress';
  const key = isEvent(item) && item.key !== NO_KEY ? item.key : null;
  const text = typeof item.position === 'number' ? `${what}, position ${item.position}` : what;
  return { watch, ...(node !== undefined && { node }), time: item.time, key, text };
}
