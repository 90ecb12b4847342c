import { KeyedGenerator, type Mix } from '../keyed-generator.ts';
import type { Completion, Invocation, Session, Workload } from '../workload.ts';

/** Small amounts, so that different additions have the same sum. This makes the check harder. */
const MAX_AMOUNT = 5;
/** How often an addition is attempted if others change the counter at the same time. */
const MAX_ATTEMPTS = 10;

const MIX: Mix = {
  read: 'read',
  change: ({ name: key }, _count, random) => ({
    f: 'add',
    key,
    value: random.between(1, MAX_AMOUNT),
  }),
};

/**
 * Clients add to counters and read them. To add, a client reads the counter and writes the sum with
 * compare-and-set. If an addition is lost or applied twice, every later read shows it.
 */
export const counter: Workload = {
  name: 'counter',
  describe: 'Clients add to several counters with compare-and-set, and read them.',
  model: 'counter',
  needs: 'cas',
  reads: ['read'],
  writes: ['add'],
  generator: (random, options) => new KeyedGenerator(random, options, MIX),
  client: (store) => ({
    invoke: (operation) => (operation.f === 'add' ? add(store, operation) : read(store, operation)),
  }),
};

/** A counter has no value until somebody adds to it. */
async function read(store: Session, operation: Invocation): Promise<Completion> {
  const answer = await store.invoke(operation);
  return answer.type === 'ok' ? { ...answer, value: answer.value ?? 0 } : answer;
}

async function add(store: Session, operation: Invocation): Promise<Completion> {
  const { key = '', value } = operation;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const before = await store.invoke({ f: 'read', key, value: null });
    if (before.type !== 'ok') return { ...before, value };
    const change = [before.value, Number(before.value ?? 0) + Number(value)];
    const answer = await store.invoke({ f: 'cas', key, value: change });
    if (answer.error !== 'mismatch') return { ...answer, value };
  }
  return { type: 'fail', value, error: 'other clients changed the counter during each attempt' };
}
