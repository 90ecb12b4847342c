import type { HistoryEvent, Json } from '../../checker/core/history/event.ts';
import { Random } from '../../src/base/random.ts';
import type { Invocation, Workload } from '../workload.ts';

const CLIENTS = 3;

/**
 * Lets three clients take turns on a store that answers at once, and then does the final
 * operations.
 *
 * @param answer the value of the store's `ok`
 * @returns the kinds of the wrong answers, or else the doubt, or else `valid`
 */
export async function drive(
  workload: Workload,
  answer: (operation: Invocation) => Json,
): Promise<string> {
  const generator = workload.generator(new Random(1), { keys: 2 });
  const store = {
    invoke: async (invocation: Invocation) => ({ type: 'ok' as const, value: answer(invocation) }),
  };
  const history: HistoryEvent[] = [];
  const record = (event: Omit<HistoryEvent, 'index'>) =>
    history.push({ index: history.length, ...event });
  const perform = async (process: number, operation: Invocation) => {
    record({ process, type: 'invoke', ...operation });
    const completion = await (workload.client?.(store, process) ?? store).invoke(operation);
    record({ process, ...operation, ...completion });
    generator.completed(operation, completion);
  };
  for (let turn = 0; turn < 600; turn++)
    await perform(turn % CLIENTS, generator.next(turn % CLIENTS));
  record({ process: 'nemesis', type: 'info', f: 'phase', value: 'final' });
  let last = generator.finalOperations();
  for (; last.length > 0; last = generator.remainingOperations?.() ?? []) {
    for (const operation of last) await perform(CLIENTS, operation);
  }
  const kinds = workload.guarantee?.check(history, String).map(({ kind }) => kind) ?? [];
  return kinds.join(', ') || (workload.guarantee?.findDoubt?.(history) ?? 'valid');
}
