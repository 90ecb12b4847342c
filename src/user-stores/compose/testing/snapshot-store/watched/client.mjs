import { setTimeout as sleep } from 'node:timers/promises';
import { ask, connect as connectToKeys } from '../client.mjs';

export function connect(node) {
  return {
    ...connectToKeys(node),
    delete: (key) => ask(node, { key, value: null }),
    async *watch(prefix, { after = null, signal }) {
      let answer = await ask(node, { watch: { prefix, after, isFirst: true } });
      yield { ready: answer.level, oneOrder: true };
      for (;;) {
        if (answer.events?.length !== 0) yield answer.events ?? { gap: true };
        await sleep(100, null, { signal });
        answer = await ask(node, { watch: { prefix, after: answer.after } });
      }
    },
  };
}
