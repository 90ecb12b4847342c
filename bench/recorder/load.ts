import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { NS_PER_MS } from '../../src/base/time.ts';
import { RunRecorder } from '../../src/run/clients/recorder.ts';
import type { Connection } from '../../src/user-stores/common/client/user-client.ts';
import type { Invocation, Session } from '../../workloads/workload.ts';

const KEYS = 100;

/**
 * Writes and reads in turn with all clients at the same time, each without a pause.
 *
 * @returns operations per second
 * @throws whatever an operation throws: a figure with failed operations in it would mean nothing
 */
export async function load(clients: readonly Connection[], operations: number): Promise<number> {
  let started = 0;
  const work = async (client: Connection): Promise<void> => {
    while (started < operations) {
      const number = started++;
      const key = `r${(number >> 1) % KEYS}`;
      await (number % 2 === 0 ? client.write(key, number) : client.read(key));
    }
  };
  const startMs = performance.now();
  await Promise.all(clients.map(work));
  return (operations * 1_000) / (performance.now() - startMs);
}

/**
 * The load on sessions as `splitbrain run` uses them: with time limits, and a history that is
 * written to disk event by event.
 *
 * @param folder for the history
 * @returns operations per second
 */
export async function loadInRun(
  sessions: readonly Session[],
  operations: number,
  folder: string,
): Promise<number> {
  const name = join(folder, randomUUID());
  const files = { history: `${name}.jsonl`, observations: `${name}-observations.jsonl` };
  const recorder = new RunRecorder(files, () => Math.round(performance.now() * NS_PER_MS));
  try {
    const clients = sessions.map((session, process) => recorded(session, process, recorder));
    return await load(clients, operations);
  } finally {
    recorder.close();
  }
}

function recorded(session: Session, process: number, recorder: RunRecorder): Connection {
  const invoke = async (operation: Invocation) => {
    recorder.invoke(process, operation);
    const outcome = await session.invoke(operation);
    recorder.complete(process, operation, outcome);
    if (outcome.type !== 'ok') throw new Error(`${operation.f} failed: ${outcome.error}`);
    return outcome.value;
  };
  return {
    read: (key) => invoke({ f: 'read', key, value: null }),
    write: (key, value) => invoke({ f: 'write', key, value }),
  };
}
