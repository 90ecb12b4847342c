import type { Json } from '../../history/event.ts';
import { beginsWith, isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Outlook } from '../hints.ts';
import { registerHolding } from '../register/facts.ts';
import { getObservedValue, hasAppend } from './appends.ts';

/** A list that an operation returned or compared with. */
interface Target {
  readonly list: readonly Json[];
  readonly operation: Operation;
  isLinearized: boolean;
  /** The number of its elements whose appends are used up. With any, it cannot be built anew. */
  lacking: number;
}

/** A value that is appended, and the targets that contain it. */
interface Element {
  /** How many of its appends are not linearized. Infinity if it is also part of a written list. */
  supply: number;
  /** In the order in which the targets' operations return. */
  readonly uses: { readonly target: Target; count: number }[];
  /** The highest `count` in `uses`. A larger supply suffices for every target. */
  maxCount: number;
}

/** Creates the look-ahead for a key of `kv`; null if nothing is appended. */
export function createAppendsOutlook(operations: readonly Operation[]): Outlook | null {
  return hasAppend(operations) ? new AppendsOutlook(operations) : null;
}

/**
 * Tells the search which appends a later answer still needs. Unlike `Growth`, it also works while a
 * delete or a put is pending.
 *
 * A later operation can find a list in only two ways. Either the current state is a prefix of the
 * list, or the list is built anew: a write replaces the state, and appends that are not linearized
 * yet add the other elements.
 */
class AppendsOutlook implements Outlook {
  refusedForAt: number = Number.NEGATIVE_INFINITY;
  /** For each operation, the element that it appends. */
  readonly #elements: readonly (Element | undefined)[];
  /** For each operation, the list that it returned or compared with. */
  readonly #targets: readonly (Target | undefined)[];

  constructor(operations: readonly Operation[]) {
    const byValue = new Map<JsonKey, Element>();
    this.#elements = operations.map(({ f, input = null }) => {
      if (f !== 'append') return undefined;
      const element = byValue.get(jsonKey(input)) ?? { supply: 0, uses: [], maxCount: 0 };
      byValue.set(jsonKey(input), element);
      element.supply += 1;
      return element;
    });
    for (const operation of operations) {
      const written = operation.f === 'append' ? undefined : registerHolding.sets(operation);
      for (const element of findElements(written, byValue)) element.supply = Infinity;
    }
    this.#targets = operations.map((operation) => {
      const list = getObservedValue(operation);
      return isList(list) ? { list, operation, isLinearized: false, lacking: 0 } : undefined;
    });
    const targets = this.#targets.filter((target) => target !== undefined);
    for (const target of targets.sort((a, b) => compareReturns(a.operation, b.operation))) {
      for (const element of findElements(target.list, byValue)) addUse(element, target);
    }
  }

  count(index: number, change: 1 | -1): void {
    const target = this.#targets[index];
    if (target !== undefined) target.isLinearized = change === 1;
    const element = this.#elements[index];
    if (element === undefined) return;
    const higher = Math.max(element.supply, element.supply - change);
    element.supply -= change;
    if (higher > element.maxCount) return;
    for (const use of element.uses) if (use.count === higher) use.target.lacking += change;
  }

  /** Refuses to use up an append that a later answer needs, unless it leads to that answer. */
  allows(next: Json, index: number): boolean {
    const element = this.#elements[index];
    if (element === undefined || element.supply > element.maxCount) return true;
    // The first such answer suffices. Comparing with all of them would make each step slow.
    const first = element.uses.find(({ target, count }) => {
      return count >= element.supply && !target.isLinearized && target.operation.outcome === 'ok';
    })?.target;
    if (first === undefined || beginsWith(first.list, next)) return true;
    this.refusedForAt = Math.max(this.refusedForAt, first.operation.returnAt);
    return false;
  }

  /**
   * After an unread list, every list has to be built anew. So the value of an append does not
   * matter if it appears only in lists that cannot be built anew.
   */
  isUnread(index: number): boolean {
    const uses = this.#elements[index]?.uses;
    return uses?.every(({ target }) => target.isLinearized || target.lacking > 0) ?? false;
  }
}

function findElements(list: Json | undefined, byValue: ReadonlyMap<JsonKey, Element>): Element[] {
  return isList(list) ? list.flatMap((value) => byValue.get(jsonKey(value)) ?? []) : [];
}

/** Notes one occurrence of the element in the target. Those of one target must come in a row. */
function addUse(element: Element, target: Target): void {
  let use = element.uses.at(-1);
  if (use?.target !== target) {
    use = { target, count: 0 };
    element.uses.push(use);
  }
  use.count += 1;
  element.maxCount = Math.max(element.maxCount, use.count);
  if (use.count === element.supply + 1) target.lacking += 1;
}

/** Subtracting would not do, because info operations return at Infinity. */
function compareReturns(a: Operation, b: Operation): number {
  return Number(a.returnAt > b.returnAt) - Number(a.returnAt < b.returnAt);
}
