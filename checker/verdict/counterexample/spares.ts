/**
 * Removes the culprits that no `RemovalUnit` can remove, although the violation does not need them.
 */
import type { Json } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { possibleStarts } from '../../core/models/unknown-start.ts';
import type { ConfirmedCulprits } from './confirm.ts';
import { compareReturns } from './history-until.ts';
import { isRefuted, type RefuteContext } from './refute.ts';
import { listUnits, removeUnits } from './units.ts';
import { createValueLookup, type ValueLookup } from './values-used.ts';

/** Sets of operations must fit into a bit mask. */
const MAX_OPERATIONS = 30;
/** How many smaller sets of culprits are tried, and the steps for each. */
const MAX_TRIES = 100;
const MAX_STEPS = 20_000;

/**
 * Any write may be the reason why a cas failed, so a unit removes both or neither. A pending cas
 * likewise goes only with the value that it writes. This removes writes alone if
 * the other culprits have no order, whichever other operations took effect.
 *
 * @param wrong the violating operation, which always stays
 */
export function removeSpares(
  culprits: ConfirmedCulprits,
  wrong: Operation,
  context: RefuteContext,
): ConfirmedCulprits {
  const isSticky = ({ f, outcome }: Operation) => f === 'cas' && outcome !== 'ok';
  if (!culprits.minimal || !culprits.operations.some(isSticky)) return culprits;
  const valuesUsed = createValueLookup(context.model, culprits.operations);
  if (valuesUsed === null) return culprits;
  let tries = 0;
  const reduce = (operations: readonly Operation[]): ConfirmedCulprits => {
    let minimal = operations.length <= MAX_OPERATIONS;
    for (const rest of listSubsets(operations, valuesUsed)) {
      if (!rest.some(({ id }) => id === wrong.id)) continue;
      if (tries++ >= MAX_TRIES || !context.canContinue())
        return { ...culprits, operations, minimal: false };
      const isProof = isProofAlone(rest, wrong, context);
      if (isProof === null) minimal = false;
      const fewer = isProof && reduce(rest);
      // Without the write, a read that the proof needs may look superfluous.
      if (fewer && !hasSpareUnit(fewer.operations, context)) return fewer;
    }
    return { ...culprits, operations, minimal };
  };
  return reduce(culprits.operations);
}

/**
 * The culprits from each write on, and then without each one. A value that is read keeps a write.
 */
function* listSubsets(
  operations: readonly Operation[],
  valuesUsed: ValueLookup,
): Generator<readonly Operation[]> {
  const isWhole = (rest: readonly Operation[]) => {
    const written = new Set(rest.map((operation) => valuesUsed(operation).writes));
    const read = new Set(rest.map((operation) => valuesUsed(operation).requires));
    return operations.every((operation) => {
      const { writes } = valuesUsed(operation);
      return written.has(writes) || writes === undefined || !read.has(writes);
    });
  };
  for (const write of operations.slice(-MAX_OPERATIONS).filter(isPlainWrite).reverse()) {
    const rest = operations.filter(({ returnAt }) => returnAt >= write.callAt);
    if (rest.length < operations.length - 1 && isWhole(rest)) yield rest;
  }
  if (operations.length > MAX_OPERATIONS) return;
  for (const operation of operations) {
    const rest = operations.filter((other) => other !== operation);
    const { writes } = valuesUsed(operation);
    if (operation.f === 'cas' && operation.outcome === 'info' && isWhole(rest)) yield rest;
    else if (writes === undefined || !rest.some((other) => valuesUsed(other).requires === writes))
      yield rest;
  }
}

function isPlainWrite({ f, outcome }: Operation): boolean {
  return outcome === 'ok' && (f === 'write' || f === 'put' || f === 'delete');
}

function hasSpareUnit(operations: readonly Operation[], context: RefuteContext): boolean {
  const { model } = context;
  return listUnits(operations, model).some((unit) => {
    const rest = removeUnits(operations, [unit], model);
    return rest.length > 0 && isRefuted(rest, context) === true;
  });
}

/**
 * Whether no order explains the answers of `needed` until `wrong`, with any of the other writes.
 * Null if these are too many to try.
 */
function isProofAlone(
  needed: readonly Operation[],
  wrong: Operation,
  { subject, model }: RefuteContext,
): boolean | null {
  const answered = needed.filter((operation) => compareReturns(operation, wrong) <= 0);
  const pending = needed.filter(
    (operation) => !answered.includes(operation) && operation.callAt <= wrong.returnAt,
  );
  const isAlone = canOrder(answered, pending, model);
  if (isAlone !== false) return isAlone === null ? null : false;
  // The write may be needed to explain another answer, which must not look wrong.
  const earlier = answered.filter(({ id }) => id !== wrong.id);
  if (canOrder(earlier, pending, model) === false) return false;
  // A plain write before all answers that depend on the state hides the writes before it.
  const startAt =
    answered.find((operation) => !isPlainWrite(operation))?.callAt ?? Number.POSITIVE_INFINITY;
  const first = answered.findLast(
    (operation) => isPlainWrite(operation) && operation.returnAt < startAt,
  );
  const ids = new Set(answered.map(({ id }) => id));
  const optional = subject.operations.filter(
    (operation) =>
      operation.callAt <= wrong.returnAt &&
      operation.returnAt >= (first?.callAt ?? Number.NEGATIVE_INFINITY) &&
      !ids.has(operation.id) &&
      !model.isPure(operation),
  );
  const isExplained = canOrder(answered, optional, model);
  return isExplained === null ? null : !isExplained;
}

/** A state that `canOrder` has reached. A register has few, so each step is computed only once. */
interface StateNode {
  readonly state: Json;
  /**
   * The state after each operation. Null if the model refuses it, and undefined until it is tried.
   */
  readonly next: (StateNode | null)[];
  /** The sets of remaining operations that were tried from here, as bit masks. */
  readonly tried: Set<number>;
}

/** Tries all orders in which each optional operation takes effect in time, or not at all. */
function canOrder(
  needed: readonly Operation[],
  optional: readonly Operation[],
  model: Model,
): boolean | null {
  const all = [...needed, ...optional];
  const starts = all.length > MAX_OPERATIONS ? null : possibleStarts(model, all);
  if (starts === null) return null;
  const neededBits = 2 ** needed.length - 1;
  const before = all.map(({ callAt }) =>
    all.reduce((bits, { returnAt }, at) => (returnAt < callAt ? bits | (1 << at) : bits), 0),
  );
  const nodes = new Map<string, StateNode>();
  const findNode = (state: Json): StateNode => {
    const key = JSON.stringify(state);
    const node = nodes.get(key) ?? { state, next: [], tried: new Set() };
    nodes.set(key, node);
    return node;
  };
  const follow = ({ state }: StateNode, at: number) => {
    const next = model.step(state, all[at] as Operation);
    return next === REFUSED ? null : findNode(next);
  };
  let steps = 0;
  const canFinish = (node: StateNode, left: number): boolean => {
    if ((left & neededBits) === 0) return true;
    if (steps >= MAX_STEPS || node.tried.has(left)) return false;
    node.tried.add(left);
    steps += 1;
    for (let bits = left; bits !== 0; bits &= bits - 1) {
      const at = 31 - Math.clz32(bits & -bits);
      const earlier = before[at] as number;
      if (earlier & left & neededBits) continue;
      if (node.next[at] === undefined) node.next[at] = follow(node, at);
      const next = node.next[at];
      if (next && canFinish(next, left & ~(1 << at) & ~earlier)) return true;
    }
    return false;
  };
  if (starts.some((state) => canFinish(findNode(state), 2 ** all.length - 1))) return true;
  return steps >= MAX_STEPS ? null : false;
}
