import { DEFAULT_MODEL } from '../../../../checker/criteria.ts';
import { toText } from '../../../../checker/formats/reading/ending.ts';
import type { Reading } from '../../../../checker/formats/reading/reading.ts';
import { ALL_OPERATIONS } from '../../../../checker/formats/reading/vocabulary.ts';
import { namedModels } from '../../../../checker/models/index.ts';
import type { Entries } from './entries.ts';
import { isCode, type SampledOperation } from './sample.ts';

/** Maps the file's word for an operation to its name, for registers: `GET` to `read`. */
export type Kinds = Map<string, string>;

/** A model, and the entries that give the operations its names. */
export interface Variant {
  /** Undefined for the default, or if the user chose one. */
  readonly model: string | undefined;
  /** The name of each word in that model. */
  readonly names: ReadonlyMap<string, string>;
  readonly entries: readonly string[];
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
  /** Lists the fields that only the operations with this word fill. */
  readonly findOwn: (word: string) => string[];
}

/** Some models call the operations of a register by these names. */
const KV_NAMES: Readonly<Record<string, string>> = { read: 'get', write: 'put' };

/**
 * Completes `kinds` for codes and unknown words, and lists the models that have all operations.
 *
 * @param chosen the model that the user chose, if any
 */
export function nameOperations(
  facts: ValueFacts,
  kinds: Kinds,
  entries: Entries,
  reading: Reading,
  chosen: string | undefined,
): Variant[] {
  const models = namedModels.filter(({ name }) => name === (chosen ?? name) && name !== 'register');
  const plain = { model: undefined, names: kinds, entries: [], assumed: [] };
  // Only the user knows the operations of another model.
  if (chosen !== undefined && !namedModels.some(({ name }) => name === chosen)) return [plain];
  const unknown = [...kinds].filter(([, f]) => !ALL_OPERATIONS.includes(f)).map(([word]) => word);
  const isIncrement = guessIncrement(facts, kinds, chosen);
  if (isIncrement) entries.others.push('add.input=1');
  const unclear = unknown.filter((word) => {
    const f = isIncrement ? 'add' : guessOperation(word, facts, chosen);
    if (f !== null) kinds.set(word, f);
    return f === null;
  });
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
    .flatMap(({ name, operationNames }) => {
      if (operationNames === undefined && chosen === undefined) return [];
      const toName = (word: string, f: string) =>
        [word.toLowerCase(), f, KV_NAMES[f] ?? f].find(
          (one) => operationNames?.includes(one) ?? true,
        );
      const names = new Map(
        [...kinds].map(([word, f]) => [
          word,
          reading.operations.get(word) ?? toName(word, f) ?? '',
        ]),
      );
      if ([...names.values()].some((f) => !(operationNames?.includes(f) ?? true))) return [];
      const renamed = [...names].filter(([word, f]) => f !== word && !reading.operations.has(word));
      const model = chosen === undefined && name !== DEFAULT_MODEL ? name : undefined;
      return { model, names, entries: renamed.map(([word, f]) => `${f}=${word}`), assumed };
    });
  return variants.length > 0 ? variants : [plain];
}

/** Whether the only operation beside reads sends nothing, and answers are numbers above 1. */
function guessIncrement(facts: ValueFacts, kinds: Kinds, model: string | undefined): boolean {
  const { operations, input = '', output = '' } = facts;
  const [[word, f] = [], ...more] = [...kinds].filter(([, name]) => name !== 'read');
  if (more.length > 0 || (f !== 'add' && ALL_OPERATIONS.includes(f))) return false;
  const sendsNothing = input === output || operations.every(({ call }) => !call.get(input));
  const grows = operations.some(({ end }) => Number(end?.get(output)) > 1);
  const isOwn =
    input === output && operations.some((one) => one.word === word && one.call.has(input));
  return (
    word !== undefined && sendsNothing && !isOwn && grows && (model ?? 'counter') === 'counter'
  );
}

/** Tells from what an operation sends and gets what it does. Returns null if that is unclear. */
function guessOperation(word: string, facts: ValueFacts, model: string | undefined): string | null {
  const { operations, input = '', reads, written, answers, findOwn } = facts;
  const filled = answers.filter(Boolean);
  if (reads.has(word)) return filled.length > 0 || isCode(word) ? 'read' : null;
  const calls = operations.filter((one) => one.word === word).map(({ call }) => call);
  const sent = calls.map((call) => call.get(input)).filter(Boolean);
  if (sent.length === 0) return isCode(word) && reads.size > 0 ? 'delete' : null;
  // A cas sends a second value of the same sort.
  const compares = findOwn(word).some((path) => {
    const second = calls.map((call) => call.get(path)).filter(Boolean);
    const isAlike = second.length > 0 && second.every((value) => typeof value === typeof sent[0]);
    return isAlike && (isCode(word) || second.some((value) => written.has(toText(value))));
  });
  if (compares) return 'cas';
  const others = filled.filter((answer) => !written.has(toText(answer)));
  const areNumbers = [...sent, ...filled].every((value) => typeof value === 'number');
  if (areNumbers && (model === 'counter' || 2 * others.length > filled.length)) return 'add';
  const tails = others.filter((answer) => typeof answer === 'string');
  const isAppended = sent
    .slice(0, 50)
    .some((value) => tails.some((answer) => answer.endsWith(`${value}`)));
  if (isAppended) return 'append';
  const isReadBack = sent.some((value) => filled.includes(value));
  return isCode(word) || isReadBack ? 'write' : null;
}
