import { namedModels } from '../../core/models/index.ts';
import { DEFAULT_MODEL } from '../../criteria.ts';
import { guaranteeModels } from '../../other-criteria/guarantees/index.ts';
import { toText } from '../reading/ending.ts';
import type { Reading } from '../reading/reading.ts';
import { entry, type FieldEntry } from '../reading/reading.ts';
import { ALL_OPERATIONS, WRITES } from '../reading/vocabulary.ts';
import type { Entries } from './entries.ts';
import { isCode, type SampledOperation } from './sample.ts';

/** Maps the file's word for an operation to its name, for registers: `GET` to `read`. */
export type OperationNames = Map<string, string>;

/** A model, and the entries that give the operations its names. */
export interface ModelVariant {
  /** Undefined for the default, or if the user chose one. */
  readonly model: string | undefined;
  /** The name of each word in that model. */
  readonly names: ReadonlyMap<string, string>;
  readonly entries: readonly FieldEntry[];
  readonly assumed: readonly string[];
}

/** What the operations of a file sent and answered. */
interface ValueFacts {
  readonly operations: readonly SampledOperation[];
  readonly input: string | undefined;
  readonly output: string | undefined;
  /** The words of the operations that read. */
  readonly reads: ReadonlySet<string>;
  /** The arguments, as texts. */
  readonly written: ReadonlySet<string>;
  /** The answers of reads. */
  readonly answers: readonly unknown[];
  /** Whether writes expect a version. */
  readonly hasVersions: boolean;
  /** Lists the fields that only the operations with this word fill. */
  readonly findOwn: (word: string) => string[];
}

/** Some models call the operations of a register by these names. */
const KV_NAMES: Readonly<Record<string, string>> = { read: 'get', write: 'put', remove: 'delete' };
const SET_NAMES: Readonly<Record<string, string>> = { write: 'add', delete: 'remove' };

/**
 * Completes `kinds` for codes and unknown words, and lists the models that have all operations.
 *
 * @param chosen the model that the user chose, if any
 */
export function nameOperations(
  facts: ValueFacts,
  kinds: OperationNames,
  entries: Entries,
  reading: Reading,
  chosen: string | undefined,
): ModelVariant[] {
  const models = namedModels.filter(({ name }) => name === (chosen ?? name) && name !== 'register');
  const plain = { model: undefined, names: kinds, entries: [], assumed: [] };
  const guarantee = guaranteeModels.find(({ name }) => name === chosen);
  if (guarantee !== undefined) {
    const renamed = [...kinds].filter(
      ([word, f]) =>
        f !== word && guarantee.operationNames.includes(f) && !reading.operations.has(word),
    );
    return [{ ...plain, entries: renamed.map(([word, f]) => entry(f, word)) }];
  }
  // Only the user knows the operations of another model.
  if (chosen !== undefined && !namedModels.some(({ name }) => name === chosen)) return [plain];
  const unknown = [...kinds].filter(([, f]) => !ALL_OPERATIONS.includes(f)).map(([word]) => word);
  const isIncrement = guessIncrement(facts, kinds, chosen);
  if (isIncrement) entries.others.push(entry('add.input', '1'));
  const unclear = unknown.filter((word) => {
    const f = isIncrement ? 'add' : guessOperation(word, facts, chosen);
    if (f !== null) kinds.set(word, f);
    return f === null;
  });
  // Codes that fit no write have been misread.
  const hasWrite = [...kinds.values()].some((f) => WRITES.includes(f) && f !== 'cas');
  if (!hasWrite && unclear.length === 0) unclear.push(...unknown.filter(isCode));
  if (unknown.length === 2 && kinds.size === 2 && isQueue(facts, kinds, chosen))
    for (const [word, f] of kinds) kinds.set(word, f === 'read' ? 'dequeue' : 'enqueue');
  if (unclear.length > 0) {
    entries.unclear.push(`the meaning of ${unclear.slice(0, 5).sort().join(', ')}, as in read=…`);
    return [plain];
  }
  const assumed = unknown.map((word) => `${word} is ${kinds.get(word)}`);
  if (isIncrement) assumed.push('each add adds 1');
  const areTexts = facts.answers.some((answer) => typeof answer === 'string');
  const isKv = [...kinds.keys()].some((word) => /^put$/i.test(word));
  const rate = (name: string) => {
    if (name === 'porcupine-kv')
      return Number(areTexts && [...kinds.values()].includes('append')) * 2;
    if (name === 'counter') return Number(!facts.answers.some(Array.isArray));
    return Number(name === 'kv' && isKv);
  };
  const candidates = chosen === 'register' ? namedModels.slice(0, 1) : models;
  const variants = candidates
    .toSorted((a, b) => rate(b.name) - rate(a.name))
    .flatMap(({ name, operations }) => {
      if (operations === undefined && chosen === undefined) return [];
      const toName = (word: string, f: string) =>
        [word.toLowerCase(), f, KV_NAMES[f] ?? f, (name === 'set' && SET_NAMES[f]) || f].find(
          (candidate) => operations?.has(candidate) ?? true,
        );
      const names = new Map(
        [...kinds].map(([word, f]) => [
          word,
          reading.operations.get(word) ?? toName(word, f) ?? '',
        ]),
      );
      if ([...names.values()].some((f) => !(operations?.has(f) ?? true))) return [];
      const renamed = [...names].filter(([word, f]) => f !== word && !reading.operations.has(word));
      const model = chosen === undefined && name !== DEFAULT_MODEL ? name : undefined;
      return { model, names, entries: renamed.map(([word, f]) => entry(f, word)), assumed };
    });
  return variants.length > 0 ? variants : [plain];
}

/** Whether each value is read at most once, and mostly not while it is the last one written. */
function isQueue(facts: ValueFacts, kinds: OperationNames, model: string | undefined): boolean {
  const { operations, input = '', output = '', answers } = facts;
  if ([...kinds.values()].sort().join() !== 'read,write' || facts.hasVersions) return false;
  if (model !== undefined) return model === 'fifo-queue';
  const sent = operations.filter(({ word }) => kinds.get(word) === 'write');
  const filled = answers.filter(Boolean);
  const isInOrder =
    filled.length >= 2 &&
    filled
      .slice(0, 2)
      .every((answer) => sent.slice(0, 4).some(({ call }) => call.get(input) === answer));
  let last: unknown;
  const isOvertaken = operations.some(({ word, call, end }) => {
    if (kinds.get(word) === 'write') last = call.get(input);
    return kinds.get(word) === 'read' && Boolean(end?.get(output)) && end?.get(output) !== last;
  });
  return isInOrder && isOvertaken && new Set(filled).size >= 0.95 * filled.length;
}

/** Whether the only operation beside reads sends nothing, and answers are numbers above 1. */
function guessIncrement(
  facts: ValueFacts,
  kinds: OperationNames,
  model: string | undefined,
): boolean {
  const { operations, input = '', output = '' } = facts;
  const [[word, f] = [], ...more] = [...kinds].filter(([, name]) => name !== 'read');
  if (more.length > 0 || (f !== 'add' && ALL_OPERATIONS.includes(f))) return false;
  const sendsNothing = input === output || operations.every(({ call }) => !call.get(input));
  const grows = operations.some(({ end }) => Number(end?.get(output)) > 1);
  const own = operations.filter(
    (operation) => operation.word === word && operation.call.has(input),
  );
  const numbers = own.map(({ call }) => call.get(input)).filter(Boolean);
  // In a shared field, sums count up from 1. So could writes, but those would be called so.
  const areSums =
    f !== 'add' &&
    !isCode(word) &&
    2 * new Set(numbers).size > numbers.length &&
    numbers.every((number) => typeof number === 'number' && number <= operations.length);
  const isOwn = input === output && own.length > 0 && !areSums;
  return (
    word !== undefined && sendsNothing && !isOwn && grows && (model ?? 'counter') === 'counter'
  );
}

/** Tells from what an operation sends and gets what it does. Returns null if that is unclear. */
function guessOperation(word: string, facts: ValueFacts, model: string | undefined): string | null {
  const { operations, input = '', reads, written, answers, findOwn } = facts;
  const filled = answers.filter(Boolean);
  if (reads.has(word)) return filled.length > 0 || isCode(word) ? 'read' : null;
  const calls = operations.filter((operation) => operation.word === word).map(({ call }) => call);
  const sent = calls.map((call) => call.get(input)).filter(Boolean);
  const own = findOwn(word).filter((path) => calls.some((call) => call.get(path)));
  const isCompared = (path: string) =>
    calls.some((call) => written.has(toText(call.get(path) ?? '')));
  if (sent.length === 0) {
    if (own.length >= 2 && own.some(isCompared)) return 'cas';
    return reads.size > 0 && (isCode(word) || isFollowedByNothing(word, facts)) ? 'delete' : null;
  }
  // A cas sends a second value of the same sort.
  const compares = own.some((path) => {
    const second = calls.map((call) => call.get(path)).filter(Boolean);
    const isAlike = second.length > 0 && second.every((value) => typeof value === typeof sent[0]);
    return isAlike && (isCode(word) || isCompared(path));
  });
  if (compares) return 'cas';
  const others = filled.filter((answer) => !written.has(toText(answer)));
  const areNumbers = [...sent, ...filled].every((value) => typeof value === 'number');
  if (areNumbers && (model === 'counter' || 2 * others.length > filled.length)) return 'add';
  const tails = others.filter((answer) => typeof answer === 'string');
  const isAppended = sent
    .slice(0, 50)
    .some((value) => tails.some((answer) => typeof value === 'string' && answer.endsWith(value)));
  if (isAppended) return 'append';
  // An append may have changed the value before anybody read it.
  const isReadBack = sent.some(
    (value) =>
      filled.includes(value) ||
      tails.some((tail) => typeof value === 'string' && tail.startsWith(value)),
  );
  const isAlike = filled.every((answer) => typeof answer === typeof sent[0]);
  return isReadBack || (isCode(word) && isAlike) ? 'write' : null;
}

/** Whether reads mostly find no value right after this operation. */
function isFollowedByNothing(word: string, { operations, reads, output = '' }: ValueFacts) {
  const next = operations.filter(
    (operation, at) => reads.has(operation.word) && operations[at - 1]?.word === word,
  );
  return 3 * next.filter(({ end }) => !end?.get(output)).length > next.length;
}
