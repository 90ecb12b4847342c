/** Turns transactions into operations on one object, for the checker of linearizability. */
import type { Json } from '../../../core/history/event.ts';
import { isList, sameJson } from '../../../core/history/json.ts';
import { APPEND, READ } from '../../../core/history/steps.ts';
import { defineModel } from '../../../core/models/define-model.ts';
import { type Model, REFUSED } from '../../../core/models/model.ts';
import type { Transactions } from '../transactions.ts';

/** A read, write or append. Its key is an index into `Transactions.keys`. */
export type StoreStep = readonly [kind: number, key: number, value: Json];

/** A transaction that did not fail. */
export interface Member {
  readonly row: number;
  readonly steps: readonly StoreStep[];
}

/** Returns the steps of a transaction, without reads of keys that nobody writes. */
export function listSteps(history: Transactions, row: number): StoreStep[] {
  const { firstSteps, keyNumbers, kinds, values, keys } = history;
  const steps: StoreStep[] = [];
  for (let at = firstSteps[row] as number; at < (firstSteps[row + 1] as number); at++) {
    const key = keyNumbers[at] as number;
    if (keys[key]?.kind !== READ) steps.push([kinds[at] as number, key, values[at] ?? null]);
  }
  return steps;
}

/** The keys that these transactions use. */
export function listKeys(members: readonly Member[]): number[] {
  return [...new Set(members.flatMap(({ steps }) => steps.map(([, key]) => key)))];
}

/**
 * Creates the model of a store with these keys. Its state is the list of their values. The input of
 * an operation is a list of `StoreStep`s, whose reads have their results.
 */
export function createStoreModel(history: Transactions, keys: readonly number[]): Model {
  const slots = new Map(keys.map((key, slot) => [key, slot]));
  const isListKey = (key: number) => history.keys[key]?.kind === APPEND;
  return defineModel({
    name: 'transactions',
    perKey: false,
    onlyValuesCount: true,
    init: (): readonly Json[] => keys.map((key) => (isListKey(key) ? [] : history.initialValue)),
    isPure: ({ input }) => (input as readonly StoreStep[]).every(([kind]) => kind === READ),
    step: (state, { input }) => {
      let next = state;
      for (const [kind, key, value] of input as readonly StoreStep[]) {
        const slot = slots.get(key) as number;
        const held = next[slot] as Json;
        if (kind !== READ) {
          next = next.with(slot, kind === APPEND && isList(held) ? [...held, value] : value);
        } else if (!sameJson(held, isListKey(key) ? (value ?? []) : value)) return REFUSED;
      }
      return next;
    },
  });
}

/**
 * Divides transactions into groups that share no key. Those without steps form one more group. Each
 * group is in the order of the calls.
 */
export function groupByKeys(members: readonly Member[]): Member[][] {
  const parents = new Map<number, number>();
  const findRoot = (key: number): number => {
    let root = key;
    for (let up = parents.get(root); up !== undefined; up = parents.get(root)) root = up;
    if (root !== key) parents.set(key, root);
    return root;
  };
  const findGroup = ({ steps }: Member) => findRoot(steps[0]?.[1] ?? -1);
  for (const member of members) {
    for (const [, key] of member.steps) {
      const [row, other] = [findGroup(member), findRoot(key)];
      if (row !== other) parents.set(Math.max(row, other), Math.min(row, other));
    }
  }
  const groups = new Map<number, Member[]>();
  for (const member of members) {
    const group = groups.get(findGroup(member));
    if (group === undefined) groups.set(findGroup(member), [member]);
    else group.push(member);
  }
  return [...groups.values()];
}
