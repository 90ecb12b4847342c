import { toText } from '../reading/ending.ts';
import { getLastName, isObject } from '../reading/reading.ts';
import type { Entries } from './entries.ts';
import type { ValueFields } from './find-value-fields.ts';
import type { OperationNames } from './guess-operations.ts';
import { hasName, listValues, type SampledOperation } from './sample.ts';

/** The operations of a file, and what is known about their fields. */
export interface OperationSample extends ValueFields {
  readonly all: readonly SampledOperation[];
  /** Those without an error or a timeout. */
  readonly answered: readonly SampledOperation[];
  readonly kinds: OperationNames;
  readonly entries: Entries;
}

/** Where a put has the version that it expects, and a get the version that it found. */
export interface VersionFields {
  readonly sent: string;
  readonly seen: string | undefined;
}

export const VERSION: RegExp = /^ver(?:sion)?$/i;
/** Fewer reads may agree with their writes by chance. */
const MIN_READ_BACKS = 3;

/**
 * Finds the value in a pair of structs that both have a value and a version, as `Input` and `Output`
 * may. Their shape decides, because a short history may have no read that returns a written value.
 */
export function findVersionedValues(
  columns: readonly string[],
  { paths }: Entries,
): Pick<ValueFields, 'input' | 'output'> | null {
  const structs = columns.filter((path) => hasName(path, VERSION)).map(getParent);
  const values = columns.filter(
    (path) =>
      getParent(path) !== '' &&
      /^value$/i.test(getLastName(path)) &&
      structs.includes(getParent(path)),
  );
  const input = values.find((path) => getParent(path) === getParent(paths.get('f') ?? ''));
  const output = values.find((path) => path !== input);
  return values.length === 2 && input !== undefined ? { input, output } : null;
}

function getParent(path: string): string {
  return path.slice(0, -getLastName(path).length);
}

/**
 * Finds the fields of puts that expect a version, which counts from 0 for each key.
 *
 * @param columns the fields that have no role yet
 */
export function findVersionFields(
  sample: OperationSample,
  columns: readonly string[],
): VersionFields | null {
  const { all, answered, input = '', output, reads } = sample;
  const isPut = ({ word, call }: SampledOperation) => !reads.has(word) && call.has(input);
  const calls = all.filter(isPut).map(({ call }) => call);
  const ends = all.flatMap(({ word, end }) => (reads.has(word) ? [end] : []));
  const versions = columns.filter(
    (path) => hasName(path, VERSION) && listValues([...calls, ...ends], path).every(isCount),
  );
  const [inInput, inOutput] = [input, output].map((value) =>
    versions.find((path) => findStruct(sample, value).some((struct) => path.startsWith(struct))),
  );
  if (inInput !== undefined && inOutput !== undefined && inInput !== inOutput)
    return { sent: inInput, seen: inOutput };
  const sent = versions.find((path) => calls.some((call) => call.get(path)));
  const seen = versions.find((path) => ends.some((end) => end?.get(path)));
  if (sent === undefined) return null;
  // A version that never is 0, or that gets repeat, is the one that the put created.
  const hasFirst = answered.some((operation) => isPut(operation) && !operation.call.get(sent));
  const pairs = listReadBacks(sample);
  const same = pairs.filter(([put, get]) => put.call.get(sent) === get.end?.get(seen ?? ''));
  return hasFirst && 2 * same.length <= pairs.length ? { sent, seen } : null;
}

/**
 * Lists the fields that belong to the input or output of operations, so that a verdict without them
 * could be wrong. Their names do not count. Such a field is in the same struct as the argument or
 * the answer, or only some kinds of operation fill it, or reads return it with the value.
 *
 * @param columns the fields that have no role
 */
export function listOperationFields(sample: OperationSample, columns: readonly string[]): string[] {
  const { all, answered, input, output, kinds } = sample;
  const [inputs, outputs] = [findStruct(sample, input), findStruct(sample, output)];
  const pairs = listReadBacks(sample);
  const isPlainWrite = ({ word }: SampledOperation) => kinds.get(word) === 'write';
  return columns.filter((path) => {
    const isInput = inputs.some((struct) => path.startsWith(struct) && !outputs.includes(struct));
    // Elsewhere, a field that only failed operations fill describes their errors.
    const operations = isInput ? all : answered;
    const filling = operations.filter((operation) => readField(operation, path));
    const values = filling.map((operation) => readField(operation, path));
    if (values.length === 0 || values.some(isStruct)) return false;
    // The choice of a reading tries a flag as an answer, but a plain write has none.
    if (values.every((value) => value === true))
      return isInput || (filling.every(isPlainWrite) && !operations.every(isPlainWrite));
    if (countKinds(filling) < countKinds(operations)) return true;
    // Neither a constant nor an id of each operation relates one operation to another.
    const distinct = new Set(operations.map((operation) => toText(readField(operation, path))));
    if (distinct.size === 1 || distinct.size === operations.length) return false;
    const isInStruct = [...inputs, ...outputs].some((struct) => path.startsWith(struct));
    return isInStruct || followsValue(pairs, path);
  });
}

function countKinds(operations: readonly SampledOperation[]): number {
  return new Set(operations.map(({ word }) => word)).size;
}

/**
 * Finds the outermost object around a value that is less than a whole record: `Input.` for
 * `Input.Value`. The list is empty if there is none.
 */
function findStruct({ entries, input, output }: OperationSample, value = ''): string[] {
  const has = (struct: string, role: string) => entries.paths.get(role)?.startsWith(struct);
  const isRecord = (struct: string) =>
    ['callAt', 'time', 'type'].some((role) => has(struct, role)) ||
    (has(struct, 'process') && input?.startsWith(struct) && output?.startsWith(struct));
  const structs = [...value.matchAll(/\./g)].map(({ index }) => value.slice(0, index + 1));
  return structs.filter((struct) => !isRecord(struct)).slice(0, 1);
}

type ReadBack = readonly [write: SampledOperation, read: SampledOperation];

/** Pairs each read with the latest write of the value that it returned. */
function listReadBacks(sample: OperationSample): ReadBack[] {
  const { answered, input = '', output = '', reads, entries } = sample;
  const writes = new Map<string, SampledOperation>();
  return answered.flatMap((operation): ReadBack[] => {
    const { word, call, end } = operation;
    const value = reads.has(word) ? end?.get(output) : call.get(input);
    const id = toText([call.get(entries.paths.get('key') ?? '') ?? null, value ?? null]);
    if (!reads.has(word)) writes.set(id, operation);
    const write = reads.has(word) && value ? writes.get(id) : undefined;
    return write === undefined ? [] : [[write, operation]];
  });
}

/** Whether reads mostly have the write's own tag, or its successor, as with an etag or a revision. */
function followsValue(pairs: readonly ReadBack[], path: string): boolean {
  const tags = pairs.map((pair) => pair.map((operation) => readField(operation, path) ?? 0));
  const same = tags.filter(([sent, seen]) => seen === sent);
  const next = tags.filter(([sent, seen]) => isCount(sent) && seen === Number(sent) + 1);
  return [same, next].some(
    (hits) =>
      4 * hits.length >= 3 * pairs.length &&
      new Set(hits.map(([sent]) => sent)).size >= MIN_READ_BACKS,
  );
}

function readField({ call, end }: SampledOperation, path: string): unknown {
  return call.get(path) || end?.get(path) || null;
}

function isStruct(value: unknown): boolean {
  return isObject(value) && !Array.isArray(value);
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
