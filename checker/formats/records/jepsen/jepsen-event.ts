import type { HistoryEvent, Json } from '../../../history/event.ts';
import { shapeProblem } from '../../../history/event-shape.ts';
import { nameOf } from '../../../history/json.ts';
import { areSteps, TXN } from '../../../history/steps.ts';

/**
 * Converts Jepsen's map of an operation to an event. `:type`, `:f` and `:process` lose the colon of
 * their values, and `:key` and `:error` become strings.
 *
 * @param position the event's position in the file, which is its index unless the map has one
 * @throws SyntaxError if the map is not an event
 */
export function jepsenEvent(map: Json, position: number): HistoryEvent {
  const fields = map as Readonly<Record<string, Json>>;
  const { ':index': index, ':process': process, ':type': type } = fields;
  if (process === undefined && fields[':valid?'] !== undefined) {
    throw new SyntaxError('this is a Jepsen results file; use history.edn from the same folder');
  }
  const { ':key': key, ':value': value, ':error': error } = fields;
  // Elle's own examples have no :f, and no :process if one transaction follows the other.
  const { ':f': f = areSteps(value) ? TXN : undefined } = fields;
  const event = {
    index: index ?? position,
    process: stripColon(process ?? (f === TXN || areSteps(value) ? 0 : process)),
    type: stripColon(type),
    // A composed nemesis has operations like [:clock :start].
    f: Array.isArray(f) ? nameOf(f) : stripColon(f),
    ...(key === undefined || key === null ? {} : { key: nameOf(key) }),
    ...(value === undefined ? {} : { value }),
    ...(error === undefined || error === null ? {} : { error: nameOf(stripColon(error)) }),
  };
  const problem = shapeProblem(event);
  if (problem !== null) throw new SyntaxError(problem);
  return event as HistoryEvent;
}

/** Turns `:read` into `read`. */
function stripColon<T extends Json | undefined>(value: T): T | string {
  return typeof value === 'string' ? value.replace(/^:/, '') : value;
}
