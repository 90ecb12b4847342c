import type { Json } from '../../history/event.ts';
import { isList, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { explainList } from '../list-append/explain.ts';
import type { Violation } from '../model.ts';
import type { Phrase } from '../phrase.ts';
import { explainRegister } from '../register/explain.ts';
import { isCountedDelete, registerHolding } from '../register/facts.ts';
import { hasAppend } from './appends.ts';
import { explainCountedDelete } from './counted-delete.ts';

/** Explains a violation by treating the key as a register or a list; null if neither works. */
export function explainKv(violation: Violation): Phrase | null {
  const { operations, violatingOperation } = violation;
  if (isCountedDelete(violatingOperation)) return explainCountedDelete(violation);
  if (!hasAppend(operations)) return explainRegister(violation);
  const { f, output = null } = violatingOperation;
  // Appends produce only lists. If the get returned something else, explain it without the appends.
  if (f === 'get' && output !== null && !isList(output)) {
    const others = operations.filter((operation) => operation.f !== 'append');
    const wasPut = others.some((write) => sameJson(registerHolding.sets(write) ?? null, output));
    if (wasPut) return explainRegister({ ...violation, operations: others });
  }
  // If the key started as a list, a repeated element may have been there from the start.
  return isList(violation.initialValue) ? null : explainRepeated(violation);
}

/** Explains a list that contains an element more often than the element was appended. */
function explainRepeated({
  operations,
  clock,
  violatingOperation: read,
}: Violation): Phrase | null {
  const { f, key, outcome, output = null } = read;
  if (f !== 'get' || outcome !== 'ok' || !isList(output)) return null;
  const happened = operations.filter((operation) => operation.outcome !== 'fail');
  const writesList = ({ f, input }: Operation) =>
    (f === 'put' || f === 'get-and-put' || f === 'cas') && isList(input) && input.length > 0;
  const elements = new Map(output.map((element) => [jsonKey(element), element]));
  for (const value of elements.values()) {
    const count = output.filter((item) => sameJson(item, value)).length;
    const appends = happened.filter(
      (operation) => operation.f === 'append' && sameJson(operation.input ?? null, value),
    ).length;
    if (count <= appends || count === 1) continue;
    if (happened.some((operation) => writesList(operation) && mentions(operation.input, value)))
      continue;
    const kind = appends === 0 ? 'never appended' : 'duplicate';
    return explainList({ key, clock, operations }, { kind, read, value, appends });
  }
  return null;
}

/** True if `value` is the element, or contains it at any depth. */
function mentions(value: Json | undefined, element: Json): boolean {
  if (value === undefined) return false;
  return (
    sameJson(value, element) || (isList(value) && value.some((item) => mentions(item, element)))
  );
}
