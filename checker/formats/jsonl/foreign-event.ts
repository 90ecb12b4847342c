import type { RecordedEvent } from '../../history/event.ts';
import { outcomeAfter } from '../../history/timed-operation.ts';
import { findingIn } from '../../models/failures.ts';
import type { Clients } from '../reading/clients.ts';
import { endingOf, errorIn, kindOf, wordOf } from '../reading/ending.ts';

type Fields = { -readonly [K in keyof RecordedEvent]?: unknown };

const COMPLETION = /^(?:ok|fail|info)$/i;
const CALL = /^(?:invoke|invoked|invocation|call|called|begin|start|started|request)$/i;
/** The operation has ended. Other members may say how. */
const RETURN = /^(?:return|returned|end|ended|response|reply|completion)$/i;
/** These may have any text. */
const OF_OPERATIONS = ['f', 'key', 'value', 'input', 'output', 'process'];
const CAPITALS = /^[A-Z_-]+$/;

/**
 * Gives an event our `type` if it has another name, such as `start` or `timeout`. Names that are not known stay, and
 * are refused later.
 *
 * @returns what cannot be interpreted, if it is a text
 */
export function eventIn(object: object, clients: Clients): readonly unknown[] | string {
  const event = object as Fields & { readonly input?: unknown; readonly output?: unknown };
  const { type, f, process } = event;
  if (typeof type !== 'string' || typeof f !== 'string') return [event];
  // `value` may repeat the argument.
  const value = isCall(type) ? event.input : event.output;
  if (value !== undefined) event.value = value ?? event.value ?? null;
  if (CAPITALS.test(type)) event.f = inOurCase(f);
  const client = process as RecordedEvent['process'];
  const name = clients.nameOf(client);
  if (name !== client) event.process = name;
  // A call that returned with an error, or with an answer such as `acquired: false`, did not succeed.
  const hasFailed = /^ok$/i.test(type) && (errorIn(event.error) !== undefined || saysMore(event));
  if (!hasFailed && (isCall(type) || COMPLETION.test(type))) {
    event.type = isCall(type) ? 'invoke' : type.toLowerCase();
    if (event.type === 'fail') event.error ??= findingAmong(event);
    return [event];
  }
  const isReturn = hasFailed || RETURN.test(type);
  if (!isReturn && wordOf(type, false) === null) return [event];
  const ending = endingOf(event, isReturn ? 'type' : undefined);
  if (typeof ending === 'string') return ending;
  const { error, outcome = outcomeAfter(String(event.f), error) } = ending;
  event.type = outcome === 'mismatch' ? 'fail' : outcome;
  event.error = outcome === 'mismatch' ? 'mismatch' : error;
  clients.end(client, event as RecordedEvent);
  return [event];
}

/** What another member than `error` says about the object, such as `reason: "NotFound"`. */
function findingAmong(event: Fields): string | undefined {
  const values = Object.entries(event).filter(([name]) => !OF_OPERATIONS.includes(name));
  return values.map(([, value]) => value).find(isFinding);
}

function isFinding(value: unknown): value is string {
  return typeof value === 'string' && findingIn(value) !== null;
}

/** Whether other members than the type say how an operation ended. */
function saysMore(event: Fields): boolean {
  for (const name in event) {
    if (name === 'type' || name === 'error') continue;
    const value = event[name as keyof Fields] ?? null;
    if (value !== null && kindOf(name, value) !== undefined) return true;
  }
  return false;
}

/** Whether an event with this type is the beginning of an operation. */
export function isCall(type: unknown): boolean {
  return typeof type === 'string' && CALL.test(type);
}

/** Constants of a program are in capitals: `WRITE`. */
export function inOurCase(f: string): string {
  return typeof f === 'string' && CAPITALS.test(f) ? f.toLowerCase() : f;
}
