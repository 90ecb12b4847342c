import {
  CONSISTENCIES,
  type Consistency,
  DEFAULT_CONSISTENCY,
  implies,
  listLevels,
} from './consistency.ts';
import { decide } from './decide.ts';
import {
  hasTime,
  judgeReplay,
  type TransactionCheck,
  type TransactionDecision,
} from './decision.ts';
import { addProcessEdges } from './graph/dependencies.ts';
import { Graph, WW } from './graph/graph.ts';
import { findComponents } from './graph/paths.ts';
import { findRows } from './graph/rows.ts';
import { replayInOrder } from './replay/replay.ts';
import { Interleaving } from './search/interleaving.ts';
import type { Transactions } from './transactions.ts';

/** If each transaction has one key and one step, these levels are equal to others. */
const EQUAL_FOR_SINGLE_OPERATIONS: Partial<Record<Consistency, Consistency>> = {
  'strong-snapshot-isolation': 'strict-serializable',
  'strong-session-serializable': 'sequential',
  'strong-session-snapshot-isolation': 'sequential',
  'snapshot-isolation': 'serializable',
  'read-atomic': 'read-committed',
};
/** Each of these implies the next, so one of them is the weakest that fails. */
const CHAIN: readonly Consistency[] = [
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'snapshot-isolation',
  'read-committed',
];

const GAVE_UP = {
  verdict: 'inconclusive',
  reason:
    'values repeat, and the search for an order reached its limit of time or memory; write each value only once',
} as const;

/**
 * Decides one level. What is valid at a stronger level is valid here, and may be easier to show.
 */
export function decideLevel(task: TransactionCheck, level: Consistency): TransactionDecision {
  // The check for causal consistency takes a pass over the history for each process.
  const first = level === 'causal' ? decide({ ...task, isQuick: true }, 'sequential') : null;
  if (first?.verdict === 'valid') return first;
  const suspects = first === null ? [] : listFindings(first);
  const decision = decide({ ...task, suspects }, level);
  if (decision.verdict !== 'inconclusive' || level === DEFAULT_CONSISTENCY) return decision;
  // Repeated values leave a level undecided, but real time may still give an order that replays.
  const untilMs = task.history.isSingle ? (task.nowMs() + task.untilMs) / 2 : task.untilMs;
  const strict = decide({ ...task, untilMs, isQuick: true }, DEFAULT_CONSISTENCY);
  return strict.verdict === 'valid' ? strict : searchRepeated(task, level, decision);
}

function listFindings(decision: TransactionDecision) {
  return decision.verdict === 'violation' ? decision.findings : [];
}

/** Searches single operations whose level is still undecided, usually because values repeat. */
function searchRepeated(
  task: TransactionCheck,
  level: Consistency,
  decision: TransactionDecision,
): TransactionDecision {
  const equal = EQUAL_FOR_SINGLE_OPERATIONS[level] ?? level;
  if (decision.verdict !== 'inconclusive' || !task.history.isSingle) return decision;
  if (!implies('sequential', equal)) return decision;
  const found = decideSequential(task);
  return found.verdict === 'valid' || equal === 'sequential' ? found : decision;
}

/** The decisions for all levels. */
export class Levels {
  /** The levels to name in a result, strongest first. */
  readonly named: readonly Consistency[];
  /** The levels for which a check ran, with its result. */
  readonly checked: Map<Consistency, TransactionDecision> = new Map();
  readonly #isSingle: boolean;
  readonly #hasLists: boolean;

  constructor(
    task: TransactionCheck,
    decideOne: (task: TransactionCheck, level: Consistency) => TransactionDecision,
  ) {
    const { history, nowMs, untilMs } = task;
    this.named = listLevels(history.isSingle);
    this.#isSingle = history.isSingle;
    this.#hasLists = history.hasLists;
    const levels = CONSISTENCIES.filter((level) => this.#findEqual(level) === level);
    for (const [at, level] of levels.entries()) {
      if (this.#findValid(level) !== undefined) continue;
      // A level may take a third of the time that is left, because most take none.
      const share = 1 / Math.min(3, levels.length - at);
      const own = { ...task, untilMs: nowMs() + share * (untilMs - nowMs()), wantsExamples: true };
      const suspects = [...this.checked.values()].flatMap(listFindings);
      const decision = decideOne({ ...own, suspects }, level);
      const isSearched = level === 'sequential' && decideOne === decide;
      this.checked.set(level, isSearched ? searchRepeated(own, level, decision) : decision);
    }
  }

  /** Returns the decision for a level, and the level whose check led to it. */
  get(wanted: Consistency): readonly [Consistency, TransactionDecision] {
    const level = this.#findEqual(wanted);
    const own = this.checked.get(level);
    if (own !== undefined && own.verdict !== 'inconclusive') return [level, own];
    const weaker = [...this.checked].find(
      ([other, { verdict }]) => verdict === 'violation' && this.#implies(level, other),
    );
    return this.#findValid(level) ?? weaker ?? [level, own as TransactionDecision];
  }

  /** The level that the verdict of the whole check is about. */
  get decisive(): Consistency {
    const chain = this.#isSingle ? this.named : CHAIN;
    return chain.findLast((level) => this.#has(level, 'violation')) ?? DEFAULT_CONSISTENCY;
  }

  get strongestValid(): Consistency[] {
    const valid = this.named.filter((level) => this.#has(level, 'valid'));
    return valid.filter(
      (level) => !valid.some((other) => other !== level && implies(other, level)),
    );
  }

  get weakestViolated(): Consistency[] {
    const failed = this.named.filter((level) => this.#has(level, 'violation'));
    return failed.filter(
      (level) => !failed.some((other) => other !== level && implies(level, other)),
    );
  }

  /** The levels below `causal` demand one order of the appends to a list, and `causal` does not. */
  #implies(level: Consistency, other: Consistency): boolean {
    return level === 'causal' && this.#hasLists ? other === level : implies(level, other);
  }

  #has(level: Consistency, verdict: TransactionDecision['verdict']): boolean {
    return this.get(level)[1].verdict === verdict;
  }

  /** Returns the level that stands for all that are equal to this one. */
  #findEqual(level: Consistency): Consistency {
    if (this.#isSingle) return EQUAL_FOR_SINGLE_OPERATIONS[level] ?? level;
    return level === 'sequential' ? 'strong-session-serializable' : level;
  }

  #findValid(level: Consistency): readonly [Consistency, TransactionDecision] | undefined {
    return [...this.checked].find(
      ([other, { verdict }]) => verdict === 'valid' && this.#implies(other, level),
    );
  }
}

/**
 * Decides whether single operations are sequentially consistent. Unlike the dependency graph, this
 * allows repeated values, but it can take exponential time.
 */
function decideSequential(task: TransactionCheck): TransactionDecision {
  const { history, nowMs, untilMs } = task;
  const { table, firstSteps, keyNumbers } = history;
  const all = findRows(table.length, (row) => firstSteps[row] !== firstSteps[row + 1]);
  const keys = history.keys.map((): number[] => []);
  for (const row of all) keys[keyNumbers[firstSteps[row] as number] as number]?.push(row);
  // One key alone is much easier to decide. A hard one leaves time for those after it.
  const orders: Int32Array[] = [];
  for (const [at, rows] of keys.entries()) {
    const ownMs = (untilMs - nowMs()) / Math.min(2, keys.length - at);
    const found = new Interleaving(history, rows).search({ ...task, untilMs: nowMs() + ownMs });
    if (found instanceof Int32Array) orders.push(found);
    else if (found !== null) return { verdict: 'violation', findings: [found] };
    if (!hasTime(task)) return GAVE_UP;
  }
  if (orders.length < keys.length) return GAVE_UP;
  const found = mergeOrders(history, orders) ?? new Interleaving(history, all).search(task);
  if (found instanceof Int32Array)
    return judgeReplay(found, replayInOrder(history, 'sequential', found), null);
  return found === null ? GAVE_UP : { verdict: 'violation', findings: [found] };
}

/** Merges the orders of all keys. Null if they contradict the order of some process. */
function mergeOrders({ table }: Transactions, orders: readonly Int32Array[]): Int32Array | null {
  const graph = new Graph(table.length, false, 0);
  for (const order of orders)
    for (let at = 1; at < order.length; at++)
      graph.add(order[at - 1] as number, order[at] as number, WW);
  const rows = Int32Array.from(orders.flatMap((order) => [...order])).sort();
  addProcessEdges(graph, table, rows, false);
  const { hasCycle, order } = findComponents(graph, rows);
  return hasCycle ? null : order;
}
