import { guaranteeModels } from '../../../guarantees/index.ts';
import { namedModels } from '../../../models/index.ts';
import type { Doubt, Revision } from '../doubts.ts';
import { addFields, isObject, parseFields, type Reading } from '../reading.ts';
import { ACQUIRES, LOCKS, READS, REMOVALS, WITH_ANSWER, WRITES } from '../vocabulary.ts';
import { AnswerStats, type KindStats } from './answer-stats.ts';
import { isCountedChange, reviseFlags } from './flags.ts';

/** What a file must be read with, as far as its contents show. */
export interface RevisedReading {
  /** The `--fields` entries to add. Empty if the file was read as it should be. */
  readonly entries: readonly string[];
  /** The `--fields` value with these entries. */
  readonly fields: string | undefined;
  /** Other readings that the verdict must be compared with. */
  readonly doubts: readonly Doubt[];
  /** Whether the history was misread without these entries, and not just checked less strictly. */
  readonly corrects: boolean;
  /** The operations with answers that the model accepts, but does not check. */
  readonly unchecked: readonly string[];
  /** The model that will check the history. The answers for any but a built-in one stay as they are. */
  readonly model: string | undefined;
}

const SUM_AFTER = { fields: 'add-and-get=add', claim: 'add answers with the sum after it' };
const SUM_BEFORE = { fields: 'get-and-add=add', claim: 'add answers with the sum before it' };

/** The reading before any revision. */
export function startReading(
  fields: string | undefined,
  model: string | undefined,
): RevisedReading {
  return { entries: [], fields, doubts: [], corrects: false, unchecked: [], model };
}

/**
 * Decides what the flags and the answers of a history mean, once all of it has been read. If the
 * result has more `entries` than `earlier`, the files must be read again.
 */
export function reviseReading(
  files: readonly { readonly answers: AnswerStats }[],
  earlier: RevisedReading,
): RevisedReading {
  const { fields, model } = earlier;
  const stats = AnswerStats.merge(files.map(({ answers }) => answers));
  const reading = parseFields(fields);
  const names = namedModels.find(({ name }) => name === model)?.operationNames;
  const revisions = reviseFlags(stats, reading, names);
  for (const [f, kind] of names === undefined ? [] : stats.kinds) {
    const isNamed = reading.byOperation
      .get(f)
      ?.some(({ role, path }) => role === 'output' && path === '');
    if (READS.includes(f)) revisions.push({ doubts: suspectReads(kind, stats, reading) });
    else if (ACQUIRES.includes(f) && !reading.byOperation.has(f))
      revisions.push({ doubts: suspectAcquires(f, kind, stats) });
    else if (
      [...WRITES, ...REMOVALS].includes(f) &&
      !WITH_ANSWER.has(f) &&
      !isNamed &&
      reading.operations.get(f) !== f
    )
      revisions.push(reviseAnswers(f, kind, stats, names ?? []));
  }
  const added = revisions
    .flatMap((one) => one.fields ?? [])
    .filter((one) => !earlier.entries.includes(one));
  return {
    entries: [...earlier.entries, ...added],
    fields: added.length === 0 ? fields : addFields(fields, added.join(',')),
    doubts: [...earlier.doubts, ...revisions.flatMap(({ doubts }) => doubts)],
    corrects: revisions.some((one) => one.fields !== undefined && !one.isStricter),
    unchecked: [...stats.kinds].filter(([f, kind]) => isUnchecked(f, kind, model)).map(([f]) => f),
    model,
  };
}

/** Whether an operation answers with more than an acknowledgement, which the model passes over. */
function isUnchecked(f: string, { others, objects }: KindStats, model = ''): boolean {
  if (others.size + objects.length === 0) return false;
  if (guaranteeModels.some(({ name }) => name === model))
    return WRITES.includes(f) && others.size > 0;
  if (!namedModels.some(({ name }) => name === model)) return false;
  // A cas that a flag calls failed may have returned the value that it found.
  return f === 'cas' || (LOCKS.includes(f) && !(model === 'fenced-lock' && ACQUIRES.includes(f)));
}

/** Redis answers 0 if it did not grant a lock. Other stores count holds or free permits. */
function suspectAcquires(f: string, { zeros, others }: KindStats, { paths }: AnswerStats): Doubt[] {
  if (zeros === 0 || [...others].some((answer) => answer !== 1)) return [];
  const claim = `0 says that ${f} did not get the lock`;
  const fields = `${f}.answer=${paths.output}`;
  return [{ role: f, claim, fields, otherwise: `${f}.output=`, only: 'violation', isAnswer: true }];
}

/** Decides what the answers of an operation that changes the object say. */
function reviseAnswers(
  f: string,
  kind: KindStats,
  stats: AnswerStats,
  names: readonly string[],
): Revision {
  const { count, filled, zeros, trues } = kind;
  const isCounted = isCountedChange(f, names);
  if (isCounted && trues > 0) {
    const fields = `${f}.answer=${stats.paths.output}`;
    const hasNo = [...stats.kinds].some(
      ([name, one]) => isCountedChange(name, names) && one.falses > 0,
    );
    // A true that never varies may only confirm the operation.
    const claim = `true says that ${f} changed something`;
    return hasNo
      ? { fields, isStricter: true, doubts: [] }
      : { doubts: [{ role: f, claim, fields }] };
  }
  // Redis's clients may keep a count as text.
  const areBits =
    kind.others.size > 0 && [...kind.others].every((one) => one === '0' || one === '1');
  if (isCounted && areBits) return { fields: `${f}.answer=${stats.paths.output}`, doubts: [] };
  const others = [...kind.others].filter((answer) => !isCounted || answer !== 1);
  // The first sum that `get-and-add` returns is 0.
  const isFirstSum = zeros > 0 && names.includes('get-and-add') && (filled > 0 || count === 1);
  if (others.length === 0 && !isFirstSum) {
    // Go writes 0 where there is no answer. If it does so for writes, it does so for deletes.
    const isInWrites = [...stats.kinds].some(
      ([name, one]) => name !== f && WRITES.includes(name) && one.zeros > 0,
    );
    const isNone = zeros > 0 && filled === 0 && (!isCounted || isInWrites);
    if (isNone) return { fields: `${f}.output=`, doubts: [] };
    // Two adds of 1 that both answer 1 may be echoes, or a lost update.
    const hasOwnField = stats.hasWholeOperations && stats.paths.input !== stats.paths.output;
    const mayBeSums = names.includes('add-and-get') && hasOwnField && filled > trues;
    return { doubts: mayBeSums ? [{ role: f, ...SUM_AFTER }] : [] };
  }
  const [first, second] = names.filter((name) => WITH_ANSWER.get(name)?.includes(f));
  if (first === undefined) return { doubts: [] };
  const unchecked: Doubt = {
    role: f,
    claim: `the answer of ${f} means something else`,
    fields: `${f}=${f},${f}.output=`,
    only: 'violation',
  };
  const areNumbers = others.every((answer) => typeof answer === 'number');
  if (second !== undefined) return areNumbers ? reviseSums(kind, unchecked) : { doubts: [] };
  const known = others.filter((answer) => stats.written.has(answer));
  // The first put has nothing to replace, but does get a revision.
  const areAllFilled = filled === count && first === 'get-and-put';
  if (areAllFilled || 2 * known.length <= others.length) return { doubts: [] };
  const fields = `${first}=${f}`;
  // Revisions and counts are small numbers too.
  const doubt = { ...unchecked, isUnlikely: true, ...(areNumbers && { otherwise: fields }) };
  return { fields, doubts: [doubt] };
}

/** An add answers with the sum after it, or with the sum before it, which begins at 0. */
function reviseSums({ zeros }: KindStats, unchecked: Doubt): Revision {
  const [{ fields }, other] = zeros > 0 ? [SUM_BEFORE, SUM_AFTER] : [SUM_AFTER, SUM_BEFORE];
  const doubt: Doubt = { ...unchecked, ...other, otherwise: fields };
  return { fields, doubts: [doubt, unchecked] };
}

/** Lists how the answers of reads may have been misread. Each would show as a violation. */
function suspectReads(kind: KindStats, stats: AnswerStats, reading: Reading): Doubt[] {
  const alike = { role: 'null', only: 'violation', isAnswer: true } as const;
  const zero = kind.zeros > 0 ? '0' : kind.emptyTexts > 0 ? '""' : null;
  // A recorder that can write null has no need for another word.
  const hasNulls = kind.count > kind.filled + kind.zeros + kind.emptyTexts + kind.falses;
  if (
    zero !== null &&
    stats.hasWholeOperations &&
    !hasNulls &&
    !stats.isZeroWritten &&
    reading.nulls === null
  ) {
    const claim = `${zero} stands for no value`;
    return [{ ...alike, claim, fields: `null=${zero}`, otherwise: 'null=' }];
  }
  const fields = findInnerValue(kind.objects, stats);
  if (fields === null || reading.paths.has('output')) return [];
  const claim = 'only a property of the answer is the value';
  return [{ ...alike, role: 'output', claim, fields, otherwise: `output=${stats.paths.output}` }];
}

/**
 * Recognizes structs around values: a write of `{"value":7}` or 7, and an answer like
 * `{"value":7,"found":true}`. Returns the `--fields` entries that open them.
 */
function findInnerValue(answers: readonly object[], stats: AnswerStats): string | null {
  const { written, writtenObjects, paths } = stats;
  const shapes = new Set(writtenObjects.map((one) => Object.keys(one).sort().join()));
  if (answers.every((one) => shapes.has(Object.keys(one).sort().join()))) return null;
  for (const [name, value] of answers.flatMap(Object.entries)) {
    if (!value || value === true || isObject(value) || name.includes(',')) continue;
    const output = `output=${paths.output}.${name},optional=output`;
    if (written.has(value)) return output;
    const [inner] = writtenObjects.flatMap(Object.entries).find(([, one]) => one === value) ?? [];
    if (inner !== undefined && !inner.includes(','))
      return `input=${paths.input}.${inner},${output}`;
  }
  return null;
}
