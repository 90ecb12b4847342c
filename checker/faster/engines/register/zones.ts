import type { Json } from '../../../core/history/event.ts';
import { isList } from '../../../core/history/json.ts';
import { ListRows, type Rows } from '../../../core/history/table/rows.ts';
import type { Model } from '../../../core/models/model.ts';
import { possibleStarts } from '../../../core/models/unknown-start.ts';
import { hasNoOrder, MAX_FOR_ALL_ORDERS } from '../../../verdict/counterexample/try-all-orders.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { findBlocks, findCasCycle, type WriteBlocks } from './blocks.ts';
import { buildColumns, INITIAL_VALUE, NONE } from './columns.ts';
import type { Conflict, ConflictingBlocks } from './conflict.ts';
import { collectCulprits, simplifyConflict } from './culprits.ts';
import { insertMismatches } from './insert-mismatches.ts';
import { findReaders, type Readers } from './readers.ts';
import { findRequired, findWriters, type Register } from './register.ts';

/**
 * If a register's initial value is unknown, at most this many candidates are tried. Each costs a
 * pass over the history.
 */
const MAX_INITIAL_VALUES = 64;

/** How many operations `hasAmbiguousReads` examines. Repeated values usually show up early. */
const MAX_EXAMINED_OPERATIONS = 64;

/**
 * Decides registers in linear time if every read identifies the write that it saw. That is, each
 * value that is read was written once, or is the initial value and was never written. Supports cas
 * and info operations. Based on Gibbons and Korach, "Testing Shared Memories" (1997), and Golab,
 * Li and Shah, "Analyzing Consistency Properties for Fun and Profit" (2011).
 *
 * A cas whose comparison failed is ignored at first. If the remaining operations are not
 * linearizable, neither is the whole history. Otherwise each failed cas is inserted into their
 * linearization. If a failed cas fits nowhere, the engine leaves the history undecided.
 */
export const zones: Engine = {
  name: 'zones',
  models: ['register', 'cas-register', 'etcd-log', 'kv', 'knossos-cas-register'],
  decide,
};

function decide(subject: Subject, initialValue: Json = null): Decision | null {
  const operations = subject.rows ?? new ListRows(subject.operations);
  if (hasAmbiguousReads(operations)) return null;
  const columns = buildColumns(operations, initialValue);
  if (columns === null) return null;
  const writers = findWriters(columns);
  const required = findRequired(columns, writers);
  if (required === null) return null;
  const register = { columns, writers, required };
  const result = linearize(register);
  if (result === null) return null;
  if ('kind' in result) return violation(register, result);
  const order = new Array<number>(result.length);
  for (let index = 0; index < order.length; index++) {
    order[index] = operations.ids[result[index] as number] as number;
  }
  return { verdict: 'valid', order };
}

/** Returns a linearization, the reason why there is none, or null if it finds neither. */
function linearize(register: Register): Int32Array | Conflict | null {
  if (register.required.problem !== null) return register.required.problem;
  const readers = findReaders(register);
  if ('kind' in readers) return readers;
  const blocks = findBlocks(register, readers);
  if (blocks === 'cas cycle') return findCasCycle(register);
  if ('kind' in blocks) return blocks;
  const firstVersions = orderBlocks(register, blocks);
  if ('kind' in firstVersions) return simplifyConflict(register, firstVersions);
  return insertMismatches(register, buildLinearization(register, readers, firstVersions));
}

function violation(register: Register, conflict: Conflict): Decision {
  const { operations } = register.columns;
  const culprits = collectCulprits(register, conflict).map((at) => operations.ids[at] as number);
  return { verdict: 'violation', culprits, explanation: null };
}

/**
 * Decides a register whose initial value is unknown, by running the `zones` engine once for each
 * candidate initial value.
 */
export function decideFromAnyValue(subject: Subject, model: Model): Decision | null {
  const values = possibleStarts(model, subject.operations) ?? [];
  const violations: Decision[] = [];
  for (const value of values.slice(0, MAX_INITIAL_VALUES)) {
    const decision = zones.decide(subject, value);
    if (decision?.verdict === 'valid') return decision;
    if (decision !== null) violations.push(decision);
  }
  if (violations.length < values.length) return null;
  // Operations that are a violation for one initial value may be fine for another. So report a
  // violation only if its operations have no linearization from any initial value.
  const holdsForAll = (decision: Decision) => {
    const ids = new Set(decision.verdict === 'violation' ? decision.culprits : []);
    const culprits = subject.operations.filter(({ id }) => ids.has(id));
    return culprits.length <= MAX_FOR_ALL_ORDERS && hasNoOrder(culprits, model);
  };
  return violations.find(holdsForAll) ?? null;
}

/**
 * True if, within the first few operations, some value is written twice and also read. This engine
 * cannot decide such a history, and this cheap test passes it on to the search early. The test
 * looks only at values that are integers from 0 to 31.
 */
function hasAmbiguousReads(operations: Rows): boolean {
  const count = Math.min(operations.length, MAX_EXAMINED_OPERATIONS);
  // Each variable is a set of register values, stored as a bit mask.
  let written = 0;
  let repeated = 0;
  let read = 0;
  for (let at = 0; at < count; at++) {
    const { f, input, output, outcome } = operations.at(at);
    const isCas = f === 'cas' && isList(input);
    if (outcome === 'ok') {
      if (f === 'read' || f === 'get') read |= toBit(output);
      else if (isCas) read |= toBit(input[0]);
    }
    const newValue = isCas ? input[1] : f === 'write' || f === 'put' ? input : undefined;
    const bit = outcome === 'mismatch' ? 0 : toBit(newValue);
    repeated |= written & bit;
    written |= bit;
    if ((repeated & read) !== 0) return true;
  }
  return false;
}

function toBit(value: Json | undefined): number {
  return typeof value === 'number' && value >= 0 && value < 32 && (value | 0) === value
    ? 1 << value
    : 0;
}

/**
 * Orders the blocks by real time, with the method of Gibbons and Korach (1997). A block is a write,
 * the cas operations that build on it, and the reads of their values.
 *
 * A block's "zone" is the time between its first return and its last call. There are two cases:
 *
 * - Forward zone: write(1) returns at time 10, and a read of 1 is called at 20. The register must
 *   hold this block's values all the way from 10 to 20.
 * - Backward zone: all operations of the block overlap, so the last call precedes the first return.
 *   The whole block can take effect at any one moment between the two.
 *
 * Two blocks conflict if their forward zones overlap, or if the backward zone of one block lies
 * inside the forward zone of the other.
 *
 * @returns the ids of the blocks in order, or two conflicting blocks
 */
function orderBlocks(
  { columns, writers }: Register,
  { firstReturned, lastCalled }: WriteBlocks,
): Int32Array | ConflictingBlocks {
  const { calledAtReturn } = columns;
  const count = calledAtReturn.length;
  /**
   * The blocks in which one operation returned before another was called (a forward zone). Entry n
   * is the block whose first return came after exactly n calls, or NONE.
   */
  const forward = new Int32Array(count + 1).fill(NONE);
  /**
   * The blocks in which all operations overlap (a backward zone). Each is stored at the index of
   * its operation that was called last. The other entries are NONE.
   */
  const backward = new Int32Array(count).fill(NONE);
  const getEnds = (first: number) => ({
    first,
    early: firstReturned[first] as number,
    late: lastCalled[first] as number,
  });
  const conflict = (block: number, other: number): ConflictingBlocks => ({
    kind: 'conflicting blocks',
    first: getEnds(block),
    other: getEnds(other),
  });
  let blocks = 1;
  for (let version = 1; version < writers.writerByVersion.length; version++) {
    if (firstReturned[version] === NONE) continue;
    blocks += 1;
    const start = calledAtReturn[firstReturned[version] as number] as number;
    const end = lastCalled[version] as number;
    if (start > end) backward[end] = version;
    else if (forward[start] === NONE) forward[start] = version;
    else return conflict(forward[start] as number, version);
  }
  const order = new Int32Array(blocks);
  order[0] = INITIAL_VALUE;
  let ordered = 1;
  let lastForward = INITIAL_VALUE;
  const isAfterLastForward = (version: number) =>
    (calledAtReturn[firstReturned[version] as number] as number) >
    (lastCalled[lastForward] as number);
  for (let position = 0; position <= count; position++) {
    const beginning = forward[position] as number;
    if (beginning !== NONE) {
      if (!isAfterLastForward(beginning)) return conflict(lastForward, beginning);
      lastForward = beginning;
      order[ordered++] = beginning;
    }
    const instant = backward[position] ?? NONE;
    if (instant === NONE) continue;
    if (!isAfterLastForward(instant)) return conflict(lastForward, instant);
    order[ordered++] = instant;
  }
  return order;
}

/**
 * Lists each write followed by the operations that build on it. For example: write(1), the reads of
 * 1, cas(1, 2), the reads of 2, and then the next plain write.
 *
 * @param firstVersions the initial value and the plain writes, in linearization order, as indexes
 *   into `writerByVersion`
 */
function buildLinearization(
  { required, writers }: Register,
  readers: Readers,
  firstVersions: Int32Array,
): Int32Array {
  const { versionWritten, writerByVersion } = writers;
  const order = new Int32Array(required.isRequired.length);
  let count = 0;
  for (const first of firstVersions) {
    if (writerByVersion[first] !== NONE) order[count++] = writerByVersion[first] as number;
    for (let version = first; ; ) {
      let read = readers.firstCalled[version] as number;
      for (; read !== NONE; read = readers.next[read] as number) order[count++] = read;
      const cas = readers.replacedBy[version] as number;
      if (cas === NONE) break;
      order[count++] = cas;
      version = versionWritten[cas] as number;
    }
  }
  return order.subarray(0, count);
}
