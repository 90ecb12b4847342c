import type { Completion, Invocation, Session, Workload } from '../workload.ts';
import { LOCK_LOST, LockGenerator } from './lock-generator.ts';

/**
 * Clients acquire and release locks. A process holds a lock once it has written itself as the
 * owner.
 */
export const lock: Workload = {
  name: 'lock',
  describe: 'Clients acquire and release several locks with compare-and-set.',
  model: 'lock',
  needs: 'cas',
  reads: [],
  writes: ['acquire', 'release'],
  impossibleErrors: {
    [LOCK_LOST]: 'it had acquired the lock, and only the holder may release a lock',
  },
  generator: (random, { keys }) => new LockGenerator(random, keys),
  client: (store, process) => ({ invoke: (operation) => perform(store, process, operation) }),
};

async function perform(
  store: Session,
  process: number,
  { f, key = '' }: Invocation,
): Promise<Completion> {
  const change = f === 'acquire' ? [null, process] : [process, null];
  const answer = { ...(await store.invoke({ f: 'cas', key, value: change })), value: null };
  const isLost = f === 'release' && answer.error === 'mismatch';
  return isLost ? { ...answer, error: LOCK_LOST } : answer;
}
