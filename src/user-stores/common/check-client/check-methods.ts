import { randomUUID } from 'node:crypto';
import type { Json } from '../../../../checker/core/history/event.ts';
import { valueText } from '../../../../checker/core/history/text.ts';
import type { WatchEvent } from '../../../../checker/other-criteria/watches/records.ts';
import { padNumber } from '../../../../workloads/register/large-values.ts';
import { createDelete, createWatch } from '../../../../workloads/register/register.ts';
import { UsageError } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';
import { type Ask, ignoreTimeout, type MethodTrial } from '../client/try-methods.ts';
import type { ClientFinding } from './check-client.ts';
import { trySlowWatch } from './check-slow-watch.ts';

const DELETES = 'a read after a delete returns null';
const WATCHES = 'a watch shows each kind of change, and resumes';

/** Checks `delete`, `watch` and large values, if the store has them. */
export async function checkMethods(
  trial: MethodTrial,
  maxValueBytes: number | undefined,
): Promise<readonly ClientFinding[]> {
  const tried = await trial.tryMethods();
  const findings: ClientFinding[] = [];
  const leaveOut = (name: string, problem: string) =>
    findings.push({ name, problem: `${problem}. Runs will not use this method.`, isWarning: true });
  const check = async (name: string, action: (connect: () => Ask) => Promise<void>) => {
    const problem = await trial.findProblem(action);
    findings.push({ name, problem: problem && `${problem}.` });
  };
  if (tried.ignoresDeletes) findings.push({ name: DELETES, problem: `${tried.delete}.` });
  else if (tried.delete) leaveOut(DELETES, tried.delete);
  if (tried.delete === null) findings.push({ name: DELETES, problem: null });
  if (tried.watch) leaveOut(WATCHES, tried.watch);
  if (tried.watch === null)
    await check(WATCHES, async (connect) => {
      await tryEvents(connect, tried.delete === null, trial);
      await trySlowWatch(connect, tried.delete === null, trial);
    });
  if (maxValueBytes !== undefined)
    await check(`a value of ${maxValueBytes} bytes is read back`, (connect) =>
      tryLargest(trial, connect(), maxValueBytes),
    );
  return findings;
}

async function tryLargest(trial: MethodTrial, ask: Ask, bytes: number): Promise<void> {
  const [key, text] = [randomUUID(), padNumber(1, bytes)];
  await ask({ f: 'write', key, value: text });
  const value = await trial.readUntil(ask, key, text);
  if (value === text) return;
  const what =
    typeof value === 'string' ? `another text, of ${value.length} bytes` : valueText(value);
  throw new Error(
    `read returned ${what}. With maxValueSize, values are strings: return them as they were written`,
  );
}

async function tryEvents(
  connect: () => Ask,
  mayDelete: boolean,
  trial: MethodTrial,
): Promise<void> {
  const prefix = randomUUID();
  const key = `${prefix}-1`;
  const write = connect();
  const first = await listen(connect(), prefix, null, trial);
  await write({ f: 'write', key: randomUUID(), value: 3 });
  await write({ f: 'write', key, value: 1 });
  const { position } = await first({ key, value: 1 }, 'after write(key, 1)');
  await write({ f: 'write', key, value: 2 });
  await first({ key, value: 2 }, 'after write(key, 2)');
  if (position !== undefined) {
    const resumed = await listen(connect(), prefix, position, trial);
    await resumed({ key, value: 2 }, `with 'after' set to the position of the value 1`);
  }
  if (!mayDelete) return;
  await write(createDelete(key));
  await first({ key, value: null }, 'after delete(key)');
}

/**
 * Opens a watch. Returns a function that waits for its next change, and throws unless that is the
 * wanted one.
 */
async function listen(ask: Ask, prefix: string, after: Json, { timeoutMs, machine }: MethodTrial) {
  const { stream } = await ask(createWatch(prefix, after));
  const next = async () =>
    stream && (await within(stream.next(), timeoutMs, machine).catch(ignoreTimeout));
  const ready = await next();
  const mayRepeat = ready?.type === 'ready' && ready.level === 'latest';
  let last: WatchEvent | undefined;
  return async (wanted: WatchEvent, when: string): Promise<WatchEvent> => {
    for (const endMs = machine.nowMs() + timeoutMs; machine.nowMs() < endMs; ) {
      const item = await next();
      if (item === undefined) break;
      if (item.type === 'end' || item.type === 'gap')
        throw new Error(
          `${when}, the watch ended: ${(item.type === 'end' && item.error) || 'no error'}`,
        );
      const events = item.type === 'events' ? item.events : [];
      const event = events.find(({ value }) => !(mayRepeat && value === last?.value));
      if (event === undefined) continue;
      last = event;
      if (event.key === wanted.key && event.value === wanted.value) return event;
      throw new UsageError(
        `${when}, watch yielded ${JSON.stringify(event)} instead of ${JSON.stringify(wanted)}. Yield only later changes of keys with the prefix, with keys and values as write gets them`,
      );
    }
    throw new Error(
      `${when}, watch yielded no event. Yield ready only once the store has confirmed the watch`,
    );
  };
}
