import { beforeAll } from 'vitest';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { testClusterContract } from './testing/cluster-contract.ts';

let store: VirtualStore;
beforeAll(() => {
  store = new VirtualStore(
    {
      keys: { allowedExits: ['the lock is taken'] },
      offers: ['leads', 'delete', 'watch', 'faults', 'retireNode', 'enrollNode', 'promoteNode'],
      flaws: {
        answer: ({ key, value, replica }, proceed) => {
          if (key === 'exit') replica.exit(1, `${value}`);
          return proceed();
        },
      },
    },
    true,
  );
  return store.remove;
});

testClusterContract(() => store.load());
