import { randomUUID } from 'node:crypto';
import type { Json } from '../../../../checker/core/history/event.ts';
import type { Write } from '../../../../checker/other-criteria/watches/accesses.ts';
import { checkWatches } from '../../../../checker/other-criteria/watches/check-watches.ts';
import type { WatchRecord } from '../../../../checker/other-criteria/watches/records.ts';
import { createDelete, createWatch } from '../../../../workloads/register/register.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import { UsageError } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';
import { type Ask, ignoreTimeout, type MethodTrial } from '../client/try-methods.ts';

const FIX =
  "Runs would report that as a violation. Yield the value that each change wrote. If the store may skip values or look them up later, yield { ready: 'latest' } without oneOrder, and look up the values of all updates alike";

/**
 * Makes several changes before it reads a watch, as the slow watcher of a run does. A client that
 * promises more than its store gives would otherwise pass, and then have the store blamed.
 *
 * @throws UsageError if the events break a rule of watches
 */
export async function trySlowWatch(
  connect: () => Ask,
  mayDelete: boolean,
  { timeoutMs, machine }: MethodTrial,
): Promise<void> {
  const prefix = `${randomUUID()}-`;
  const { stream } = await connect()(createWatch(prefix));
  const records: WatchRecord[] = [{ watch: 1, time: 0, type: 'open' }];
  const readItem = async (time: number) => {
    const item = stream && (await within(stream.next(), timeoutMs, machine).catch(ignoreTimeout));
    const events = item?.type === 'events' ? item.events : [];
    const short = events.map((event) => ({ ...event, key: event.key.replace(prefix, '') }));
    if (item)
      records.push({ ...item, ...(item.type === 'events' && { events: short }), watch: 1, time });
    return item === undefined || item.type === 'end' || item.type === 'gap' ? null : events;
  };
  await readItem(0);
  const writes = await writeAll(connect(), prefix, mayDelete);
  const last = writes.at(-1) as Write;
  for (const endMs = machine.nowMs() + timeoutMs; machine.nowMs() < endMs; ) {
    const events = await readItem(last.returnAt);
    if (events === null || events.some(({ value }) => value === last.value)) break;
  }
  const { wrong } = checkWatches({ writes, reads: [] }, records);
  if (wrong === null) return;
  const changes = writes.map(({ key, value }) =>
    value === null ? `delete ${key}` : `${key} = ${value}`,
  );
  throw new UsageError(`after the changes ${changes.join(', ')}, ${wrong.claim}. ${FIX}`);
}

/** The last change has a key of its own, so that no earlier event can show its value. */
async function writeAll(ask: Ask, prefix: string, mayDelete: boolean): Promise<readonly Write[]> {
  const writes: Write[] = [];
  const change = async (key: string, value: Json, operation?: Invocation) => {
    const id = writes.length;
    const done = ask(operation ?? { f: 'write', key: prefix + key, value }).then(() => 2 * id + 2);
    // A client need not have cas.
    const returnAt = await (operation?.f === 'cas' ? done.catch(() => Infinity) : done);
    writes.push({ id, process: 0, key, value, callAt: 2 * id + 1, returnAt });
  };
  await change('b', 1);
  await change('b', 2, { f: 'cas', key: `${prefix}b`, value: [1, 2] });
  await change('a', 3);
  await change('b', 4);
  await change('b', 5);
  if (mayDelete) await change('b', null, createDelete(`${prefix}b`));
  await change('b', 6);
  await change('c', 7);
  return writes;
}
