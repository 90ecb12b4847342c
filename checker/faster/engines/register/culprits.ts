import { NONE } from './columns.ts';
import type { BlockEnds, Conflict, ConflictingBlocks } from './conflict.ts';
import type { Register } from './register.ts';

/**
 * Returns the conflict's operations, plus those that a counterexample needs to stand on its own.
 * For a read of 1, it adds the write of 1. For an info write of 1, it adds an operation that saw
 * 1, which proves that the write took effect.
 *
 * @returns the operations' indexes, in ascending order
 */
export function collectCulprits(
  { columns, writers, required }: Register,
  conflict: Conflict,
): number[] {
  const culprits = new Set<number>();
  const todo = [...listOperations(conflict)];
  for (let at = todo.pop(); at !== undefined; at = todo.pop()) {
    if (at === NONE || culprits.has(at)) continue;
    culprits.add(at);
    const value = columns.valueRead[at] as number;
    if (value !== NONE) todo.push(writers.writerByVersion[value] as number);
    todo.push(required.provenBy.get(at) ?? NONE);
  }
  return [...culprits].sort((a, b) => a - b);
}

function listOperations(conflict: Conflict): readonly number[] {
  switch (conflict.kind) {
    case 'conflicting blocks': {
      const { first: ends, other } = conflict;
      return [ends.early, ends.late, other.early, other.late];
    }
    case 'wrong order':
      return [conflict.first, conflict.second];
    case 'replaced twice':
      return [conflict.first, conflict.other];
    case 'cas cycle':
      return conflict.members;
    case 'never written':
      return [conflict.reader];
  }
}

/**
 * Looks for a conflict with a smaller counterexample. The new conflict involves at least one of the
 * two blocks in `conflict` (a block is a write and all that builds on it). The simplest conflict is
 * a stale read: `write(1)`, then `write(2)`, then a read of 1.
 */
export function simplifyConflict(
  register: Register,
  conflict: ConflictingBlocks,
): ConflictingBlocks {
  let best = conflict;
  let fewest = Number.POSITIVE_INFINITY;
  for (const candidate of listCandidates(register, conflict)) {
    const { first: ends, other } = candidate;
    if (!precedes(register, ends.early, other.late)) continue;
    if (!precedes(register, other.early, ends.late)) continue;
    const count = collectCulprits(register, candidate).length;
    if (count < fewest) {
      best = candidate;
      fewest = count;
    }
  }
  return best;
}

function* listCandidates(
  register: Register,
  { first, other }: ConflictingBlocks,
): Generator<ConflictingBlocks> {
  const kind = 'conflicting blocks';
  for (const stale of [first, other]) {
    for (const ends of listAlternativeEnds(register, stale)) {
      const between = findWriteBetween(register, ends);
      if (between !== null) yield { kind, first: ends, other: between };
    }
  }
  for (const a of listAlternativeEnds(register, first)) {
    for (const b of listAlternativeEnds(register, other)) yield { kind, first: a, other: b };
  }
}

/**
 * Lists other choices for `early` and `late`, the two operations that represent one side of a
 * conflict. For example, a read of 1 may be replaced by the write of 1. Only operations that the
 * counterexample already contains are offered, so it does not grow.
 */
function listAlternativeEnds(
  { columns, writers }: Register,
  { first, early, late }: BlockEnds,
): BlockEnds[] {
  const value = columns.valueRead[late] as number;
  const writer = value === NONE ? NONE : (writers.writerByVersion[value] as number);
  const some = [writer, writers.writerByVersion[first] as number, late, early];
  const members = [...new Set(some)].filter((at) => at !== NONE);
  const starts = early === NONE ? [NONE] : members;
  const ends = [late, ...members.filter((at) => at !== late)];
  return starts.flatMap((start) => ends.map((end) => ({ first, early: start, late: end })));
}

/**
 * Finds the first plain write that ran entirely between the operations `ends.early` and
 * `ends.late`, other than the write `ends.first` that both build on. In "write(1), write(2), read
 * 1", it finds write(2).
 */
function findWriteBetween(
  { columns, required, writers }: Register,
  ends: BlockEnds,
): BlockEnds | null {
  const { calledAtReturn, valueRead } = columns;
  const from = ends.early === NONE ? 0 : (calledAtReturn[ends.early] as number);
  for (let at = from; at < ends.late; at++) {
    const first = writers.versionWritten[at] as number;
    const isWrite = required.isRequired[at] === 1 && valueRead[at] === NONE;
    if (!isWrite || first === ends.first || (calledAtReturn[at] as number) > ends.late) continue;
    return { first, early: at, late: at };
  }
  return null;
}

function precedes({ columns }: Register, a: number, b: number): boolean {
  return a === NONE || (columns.calledAtReturn[a] as number) <= b;
}
