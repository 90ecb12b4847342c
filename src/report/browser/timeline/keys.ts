import type { PageData } from '../../data/page-data.ts';
import { cell, endNsOf, make } from '../data.ts';

/** The choice of all keys. */
export const ALL_KEYS = -1;

/** How much of the run is shown around the violation of another key. */
const BEFORE_NS = 0.25e9;
const AFTER_NS = 0.05e9;

type Window = NonNullable<PageData['window']>;

/** The violating operation of a key, or the first of all. Null if there is none. */
export function violationOf({ violation, otherViolations }: PageData, key: number): number | null {
  if (key === ALL_KEYS || violation?.key === key) return violation?.operation ?? null;
  return otherViolations.find((other) => other.key === key)?.operation ?? null;
}

/** The part of the run that shows the violation of a key. Null if there is none. */
export function violationWindow(data: PageData, key: number): Window | null {
  const operation = violationOf(data, key);
  if (key === ALL_KEYS || key === data.violation?.key) return data.window;
  if (operation === null) return null;
  const startNs = cell(data.operations.startNs, operation);
  return { fromNs: startNs - BEFORE_NS, toNs: endNsOf(data, operation) + AFTER_NS };
}

/** The part of the run in which a key was used. */
export function windowOfKey(data: PageData, key: number): Window {
  const { key: keys, startNs } = data.operations;
  return {
    fromNs: cell(startNs, keys.indexOf(key)),
    toNs: endNsOf(data, keys.lastIndexOf(key)),
  };
}

/** Lists the keys, those with violations first. The one that the page explains is selected. */
export function fillKeys(select: HTMLSelectElement, data: PageData): void {
  const counts = new Map<number, number>();
  for (const key of data.operations.key) counts.set(key, (counts.get(key) ?? 0) + 1);
  const option = (value: number, text: string): void => {
    const element = make('option', text) as HTMLOptionElement;
    element.value = String(value);
    select.append(element);
  };
  option(ALL_KEYS, `all ${data.keys.length} keys`);
  const names = [...data.keys.entries()];
  const rank = (key: number): number =>
    key === data.violation?.key ? 2 : violationOf(data, key) === null ? 0 : 1;
  names.sort(([a, nameA], [b, nameB]) => {
    return rank(b) - rank(a) || nameA.localeCompare(nameB, 'en', { numeric: true });
  });
  for (const [key, name] of names) {
    const mark = rank(key) > 0 ? (data.isUnproven ? ' ? unexplained' : ' ✗ violation') : '';
    option(key, `${name}${mark}, ${counts.get(key) ?? 0} operations`);
  }
  select.value = String(data.violation?.key ?? ALL_KEYS);
}
