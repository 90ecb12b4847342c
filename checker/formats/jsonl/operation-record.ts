import { eventsOf, type TimedOperation } from '../../history/timed-operation.ts';
import { Clients } from '../reading/clients.ts';
import { endingOf } from '../reading/ending.ts';
import { isEtcdRecord, operationsOfEtcd } from '../records/json/etcd-record.ts';
import { eventIn, inOurCase } from './foreign-event.ts';

/** Fields that only events have. To ignore one would change the operation. */
const OF_EVENTS = ['value', 'time'];
/** What programs write as the time of a return that never came, such as the zero of Go's clock and the largest integer. */
const NEVER = /^(?:|0001-01-01T00:00:00(?:\.0+)?Z?|92233720368547(?:75807|76000))$/;

/**
 * The events in an object of a file: the object itself; or those of a whole operation, which has the times of its
 * call and its return. Times stay as they are written.
 *
 * @param position how many events come before it
 * @param clients those of the file so far
 * @returns what is wrong with the operation, if it is a text
 */
export function eventsIn(
  object: unknown,
  position: number,
  clients: Clients = new Clients(),
): readonly unknown[] | string {
  if (typeof object !== 'object' || object === null) return [object];
  if (isEtcdRecord(object)) {
    const operations = operationsOfEtcd(object);
    return typeof operations === 'string' ? operations : operations.flatMap(eventsOf);
  }
  if (!('callAt' in object)) return eventIn(object, clients);
  const wrong = OF_EVENTS.find((name) => name in object);
  if (wrong !== undefined) {
    return `expected an operation with callAt to have input and output, got ${wrong}, which only events have`;
  }
  const ending = endingOf(object);
  if (typeof ending === 'string') return ending;
  const one = object as TimedOperation;
  const { f, key, input, output, callAt } = one;
  const { outcome } = ending;
  // Only as a value, null has a meaning.
  const client = one.process ?? undefined;
  clients.areUnnamed = client === undefined && clients.areUnnamed !== false;
  const process = client === undefined ? undefined : clients.nameOf(client);
  const returnAt = isNever(one.returnAt, callAt) ? undefined : one.returnAt;
  if (returnAt === undefined && (outcome === 'ok' || outcome === 'mismatch')) {
    return `expected returnAt to be set, because it is ${outcome}`;
  }
  // An answer counts only if it is known when it came.
  const error = returnAt === undefined && outcome === 'fail' ? undefined : ending.error;
  const events = eventsOf(
    { f: inOurCase(f), input, output, callAt, process, key, returnAt, outcome, error },
    position,
  );
  if (client !== undefined) clients.end(client, events[1]);
  return events;
}

/** A zero is a time that was never set, unless the call was at zero too. */
function isNever(returnAt: unknown, callAt: unknown): boolean {
  if (returnAt === 0) return callAt !== 0;
  if (typeof returnAt === 'string') return NEVER.test(returnAt);
  return returnAt === null || returnAt === undefined || returnAt === -1;
}
