import { toText } from '../reading/ending.ts';
import type { Reading } from '../reading/reading.ts';
import { ALL_OPERATIONS, READS, WRITES } from '../reading/vocabulary.ts';
import type { OperationNames } from './guess-operations.ts';
import { hasName, isCode, type SampledOperation } from './sample.ts';

/** The fields of arguments and answers, and the words of the operations that read. */
export interface ValueFields {
  readonly input: string | undefined;
  readonly output: string | undefined;
  readonly reads: ReadonlySet<string>;
}

/** A field that may hold the arguments or the answers. */
interface Candidate {
  readonly path: string | undefined;
  readonly isNamed: boolean;
  /** How well it fits by itself. */
  readonly score: number;
  /** Whether the other side fills it too: the calls of reads, or the completions of writes. */
  readonly isShared: boolean;
  readonly values: readonly string[];
}

export const INPUT: RegExp = /^(?:value|val|v|data|arg|args|argument|input|param)$/i;
export const OUTPUT: RegExp = /^(?:output|result|response|ret|returned|answer|out|reply)$/i;
const MAX_COMPARED_ANSWERS = 200;

/**
 * Chooses the pair of fields in which reads return what writes sent. If the operations have codes
 * instead of names, each is tried as the read.
 *
 * @param answered the operations without an error or a timeout
 */
export function findValueFields(
  all: readonly SampledOperation[],
  answered: readonly SampledOperation[],
  columns: readonly string[],
  key: string | undefined,
  kinds: OperationNames,
  { paths }: Reading,
  model: string | undefined,
): ValueFields {
  const words = [...kinds.keys()];
  const named = words.filter((word) => READS.includes(kinds.get(word)));
  const unknown =
    named.length > 0 ? [] : words.filter((word) => !ALL_OPERATIONS.includes(kinds.get(word)));
  // A cas may have fields of its own, and a delete sends nothing.
  const plain = words.filter(
    (word) => WRITES.includes(kinds.get(word)) && kinds.get(word) !== 'cas',
  );
  const given = (field: string) => paths.get(field) ?? paths.get('value');
  const list = (field: string) => (given(field) ? [given(field)] : [undefined, ...columns]);
  let best = { score: 0, input: given('input'), output: given('output'), reads: new Set(named) };
  const isCounter =
    model === 'counter' || (model === undefined && [...kinds.values()].includes('add'));
  const hypotheses = [...(unknown.some(isCode) ? [] : [named]), ...unknown.map((word) => [word])];
  for (const reads of hypotheses.map((some) => new Set(some))) {
    const outputs = list('output').map((path) => rateOutput(path, answered, reads));
    for (const input of list('input').map((path) => rateInput(path, all, reads, plain))) {
      const sent = new Set(input.values);
      for (const output of outputs) {
        // Without reads, nothing shows that one field holds both.
        if (reads.size === 0 && input.path === output.path) continue;
        const score =
          ratePair(input, output, isCounter ? null : sent) - (reads.size > named.length ? 0.1 : 0);
        // Codes could be the other way round, but a read mostly returns one of the last writes.
        const recent =
          unknown.length > 0 && score + 1 > best.score
            ? rateRecency(all, reads, key, input, output)
            : 0;
        if (score + recent > best.score)
          best = { score: score + recent, input: input.path, output: output.path, reads };
      }
    }
  }
  return best;
}

/**
 * Tests that a choice of fields keeps what writes wrote.
 *
 * @returns all fields that writes fill, if it may be in another of them. Otherwise none
 */
export function listPossibleInputs(
  all: readonly SampledOperation[],
  columns: readonly string[],
  kinds: OperationNames,
  { input, output = '', reads }: ValueFields,
): string[] {
  const writes = all.filter(({ word }) => {
    const f = kinds.get(word);
    return !reads.has(word) && f !== 'cas' && (WRITES.includes(f) || isCode(f));
  });
  const filled = columns.filter((path) => writes.some(({ call }) => call.get(path)));
  if (input === undefined) return filled;
  // Sums and appended texts are not what any write wrote.
  if (writes.some(({ word }) => !['write', 'put', 'enqueue'].includes(kinds.get(word) ?? '')))
    return [];
  const answers = all.flatMap(({ word, end }) =>
    reads.has(word) && end?.get(output) ? toText(end.get(output)) : [],
  );
  const countHits = (path: string) => {
    const sent = new Set(writes.map(({ call }) => toText(call.get(path))));
    return answers.filter((answer) => sent.has(answer)).length;
  };
  const hits = countHits(input);
  const isNamed = hasName(input, INPUT);
  if (isNamed && hits > 0) return [];
  const hasRival = filled.some(
    (path) => path !== input && (countHits(path) > hits || (hits === 0 && !isNamed)),
  );
  return hasRival ? filled : [];
}

/**
 * Recognizes a counter whose two operations have codes: one sends small numbers, and the other
 * gets numbers that grow far beyond those. Returns null for anything else.
 */
export function findCounter(
  answered: readonly SampledOperation[],
  columns: readonly string[],
  key: string | undefined,
  kinds: OperationNames,
): ValueFields | null {
  const words = [...kinds.keys()];
  if (words.length !== 2 || !words.every(isCode)) return null;
  // Ids and times grow too, but never repeat.
  const repeating = columns.filter((path) => {
    return new Set(answered.map(({ end }) => end?.get(path))).size < 0.9 * answered.length;
  });
  for (const read of words) {
    const readers = answered.filter(({ word }) => word === read);
    const adders = answered.filter(({ word }) => word !== read);
    const isInReads = (path: string) => readers.some(({ call }) => call.get(path));
    const isInAdds = (path: string) =>
      adders.every(({ call }) => typeof call.get(path) === 'number' && call.get(path));
    const amounts = repeating.filter((path) => adders.length > 0 && isInAdds(path));
    for (const input of amounts.toSorted((a, b) => Number(isInReads(a)) - Number(isInReads(b)))) {
      const outputs = isInReads(input) ? [input] : repeating;
      const output = outputs.find((path) => isSum(answered, read, key, input, path));
      if (output !== undefined) return { input, output, reads: new Set([read]) };
    }
  }
  return null;
}

/** Whether most reads return about the sum of the amounts before them, and more than any amount. */
function isSum(
  answered: readonly SampledOperation[],
  read: string,
  key: string | undefined,
  input: string,
  output: string,
): boolean {
  const totals = new Map<unknown, number>();
  let largest = 0;
  let reads = 0;
  let hits = 0;
  for (const { word, call, end } of answered) {
    const total = totals.get(call.get(key ?? '')) ?? 0;
    if (word !== read) {
      largest = Math.max(largest, Number(call.get(input)));
      totals.set(call.get(key ?? ''), total + Number(call.get(input)));
    } else if (total > largest) {
      const seen = Number(end?.get(output));
      reads += 1;
      hits += Number(seen > largest && Math.abs(seen - total) <= largest + total / 4);
    }
  }
  return 2 * hits > reads && hits > 1;
}

/** @param sent the arguments; null for a counter, whose reads return sums instead */
function ratePair(input: Candidate, output: Candidate, sent: ReadonlySet<string> | null): number {
  const isOne = input.path === output.path;
  // A field that every operation has, such as the node, seems to be read back.
  if (isOne && !input.isNamed && (input.isShared || input.values.length === 0)) return 0;
  const hits = output.values.filter((value) => sent?.has(value)).length;
  // An object that is never read back is a struct around the value.
  if (hits === 0 && output.values.some((value) => value.startsWith('{'))) return 0;
  if (sent === null) return input.score + output.score + (isOne ? -2 : input.isShared ? -3 : 0);
  const isChance = !isOne && output.isShared && !output.isNamed;
  const readBack = isChance ? 0 : (3 * hits) / Math.max(1, output.values.length);
  return input.score + output.score + readBack + (isOne ? 0.3 : input.isShared ? -3 : 0);
}

/** Returns the share of answers that equal the last value sent for their key. */
function rateRecency(
  all: readonly SampledOperation[],
  reads: ReadonlySet<string>,
  key: string | undefined,
  input: Candidate,
  output: Candidate,
): number {
  const last = new Map<unknown, unknown>();
  let answers = 0;
  let hits = 0;
  for (const { word, call, end } of all.slice(0, MAX_COMPARED_ANSWERS)) {
    const value = reads.has(word) ? end?.get(output.path ?? '') : call.get(input.path ?? '');
    if (!value) continue;
    if (!reads.has(word)) last.set(call.get(key ?? ''), value);
    else {
      answers += 1;
      hits += Number(last.get(call.get(key ?? '')) === value);
    }
  }
  return hits / Math.max(1, answers);
}

function rateInput(
  path: string | undefined,
  all: readonly SampledOperation[],
  reads: ReadonlySet<string>,
  plain: readonly string[],
): Candidate {
  const writes = all.filter(({ word }) => !reads.has(word));
  const isOwn =
    plain.length > 0 && !all.some(({ word, call }) => plain.includes(word) && call.get(path ?? ''));
  const filled = isOwn ? [] : writes.map(({ call }) => call.get(path ?? '')).filter(Boolean);
  const isShared = all.some(({ word, call }) => reads.has(word) && call.get(path ?? ''));
  const name = rateName(path, INPUT, /^in/i) - rateName(path, OUTPUT, OUTPUT);
  const score =
    filled.length === 0 ? name / 4 : name + Number(!isShared) + (2 * filled.length) / writes.length;
  // A cas may send `[from, to]`.
  const values = filled.flatMap((value) =>
    Array.isArray(value) && value.length === 2 ? [value, value[1]] : [value],
  );
  return { path, isNamed: name >= 2, score, isShared, values: values.map(toText) };
}

function rateOutput(
  path: string | undefined,
  answered: readonly SampledOperation[],
  reads: ReadonlySet<string>,
): Candidate {
  const find = ({ call, end }: SampledOperation) =>
    (call === end || call.get(path ?? '') !== end?.get(path ?? '')) && end?.get(path ?? '');
  const filled = answered
    .filter(({ word }) => reads.size === 0 || reads.has(word))
    .map(find)
    .filter(Boolean);
  const isShared =
    reads.size === 0 || answered.some((operation) => !reads.has(operation.word) && find(operation));
  const name = Math.max(rateName(path, OUTPUT, OUTPUT), rateName(path, INPUT, OUTPUT) - 0.5);
  const values = filled.slice(0, MAX_COMPARED_ANSWERS).map(toText);
  // Sums vary more than the numbers of nodes, and less than ids.
  const distinct = new Set(answered.map(find)).size;
  const variety = distinct === answered.length && distinct > 9 ? 0 : Math.min(distinct, 10) / 20;
  const isMisplaced = reads.size === 0 && name === 0;
  const score = filled.length === 0 || isMisplaced ? name / 4 : name + Number(!isShared) + variety;
  return { path, isNamed: name >= 1.5, score, isShared, values: reads.size === 0 ? [] : values };
}

/** Rates a path by its last name and by the names around it. A property beats its object. */
function rateName(path: string | undefined, last: RegExp, around: RegExp): number {
  if (path === undefined) return 0;
  const parents = path.split('.').slice(0, -1);
  return (hasName(path, last) ? 3 : 0) + (parents.some((name) => around.test(name)) ? 0.75 : 0);
}
