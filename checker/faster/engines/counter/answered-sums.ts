import type { Operation } from '../../../core/history/operation.ts';
import { counter } from '../../../core/models/counter/counter.ts';
import { getAmount, getSumBefore, showsSum } from '../../../core/models/counter/facts.ts';
import { type Move, sortMoves } from '../../../core/models/counter/moves.ts';
import { replay } from '../../../replay.ts';
import type { Decision } from '../engine.ts';

/**
 * Looks for a linearization of a counter with `add-and-get` or `get-and-add`, whose adds all have
 * the same sign. Each add with an answer becomes a read of what the adds without one
 * have contributed. For example, if increments returned 1, 2 and 4, they become reads of 0, 0 and 1.
 *
 * @param decidePlain decides a history in which only reads show the sum
 * @returns the operations' ids in order; null if it finds no order, which proves nothing
 */
export function orderByAnswers(
  operations: readonly Operation[],
  decidePlain: (operations: readonly Operation[]) => Decision | null,
): number[] | null {
  const moves = sortMoves(operations);
  if (moves === null) return null;
  const reads = new Map<number, Operation>();
  let answered = 0;
  for (const { operation } of dropIdleMoves(moves)) {
    const output = getSumBefore(operation) - answered;
    reads.set(operation.id, { ...operation, f: 'read', input: undefined, outcome: 'ok', output });
    answered += getAmount(operation);
  }
  const plain = operations.flatMap((operation) =>
    showsSum(operation) ? (reads.get(operation.id) ?? []) : operation,
  );
  const decision = decidePlain(plain);
  if (decision?.verdict !== 'valid') return null;
  // Reads of the same value can be in any order, but the operations behind them cannot.
  const sorted = reads.keys();
  const order = decision.order.map((id) => (reads.has(id) ? (sorted.next().value as number) : id));
  return replay(operations, order, counter) === null ? order : null;
}

/**
 * In a prefix of a history, an add may have its answer although it is still running. It is assumed
 * to take effect if it fits into a gap before a completed operation.
 */
function dropIdleMoves(moves: readonly Move[]): Move[] {
  const kept: Move[] = [];
  let running: Move[] = [];
  for (const move of moves) {
    if (move.operation.outcome === 'info') {
      running.push(move);
      continue;
    }
    for (const inner of running) {
      if (inner.from >= (kept.at(-1)?.to ?? 0) && inner.to <= move.from) kept.push(inner);
    }
    running = [];
    kept.push(move);
  }
  return kept;
}
