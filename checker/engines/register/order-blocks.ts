import type { Blocks } from './blocks.ts';
import { INITIAL_VALUE, NONE } from './columns.ts';
import type { ConflictingBlocks } from './conflict.ts';
import type { Readers } from './readers.ts';
import type { Register } from './register.ts';

/**
 * Orders the blocks by real time, with the method of Gibbons and Korach (1997).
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
export function orderBlocks(
  { columns, writers }: Register,
  { firstReturned, lastCalled }: Blocks,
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
    ...{ first, early: firstReturned[first] as number, late: lastCalled[first] as number },
  });
  const conflict = (one: number, other: number): ConflictingBlocks => ({
    ...{ kind: 'conflicting blocks', one: getEnds(one), other: getEnds(other) },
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
 * @param firstVersions the initial value and the plain writes, in linearization order, as indexes
 *   into `writerByVersion`
 */
export function buildLinearization(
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
