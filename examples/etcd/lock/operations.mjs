import { defineModel, REFUSED } from 'splitbrain/checker';

// Each key is a counter that clients increment under a lock. If two get the same number, both held
// the lock.
export default defineModel({
  name: 'locked-counter',
  init: () => 0,
  isPure: ({ f }) => f === 'read',
  step(count, { f, output, outcome }) {
    const next = f === 'read' ? count : count + 1;
    return outcome === 'ok' && output !== next ? REFUSED : next;
  },
  describeOperation: ({ f, output = '?' }) =>
    f === 'read' ? `read ${output}` : `increment to ${output} under the lock`,
});

export function generate({ random }) {
  return { f: 'increment', value: { workMs: random.chance(15) ? 3000 : 0 } };
}
