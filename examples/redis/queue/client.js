import { open } from '../client.js';

/** Takes the values that wait, and those that were handed out but never acknowledged. */
const DRAIN = `
  while redis.call('lmove', KEYS[2], KEYS[1], 'left', 'right') do end
  local values = redis.call('lrange', KEYS[1], 0, -1)
  redis.call('del', KEYS[1])
  return '[' .. table.concat(values, ',') .. ']'`;

/** Uses lists as reliable queues: a value stays in a second list until it is acknowledged. */
export async function connect(node) {
  const redis = open(node);
  // If the node is down, the error comes here, where it certainly has changed nothing.
  await redis.ask('PING');
  let acknowledged = Promise.resolve();
  const ask = (...words) => acknowledged.then(() => redis.ask(...words));
  return {
    enqueue: (key, value) => ask('RPUSH', key, JSON.stringify(value)),
    async dequeue(key) {
      const text = await ask('LMOVE', key, `${key}:taken`, 'LEFT', 'RIGHT');
      // Return the value even if the acknowledgement gets no answer: it may have arrived.
      if (text !== null) acknowledged = ask('LREM', `${key}:taken`, '1', text).catch(() => {});
      return JSON.parse(text);
    },
    drain: async (key) => JSON.parse(await ask('EVAL', DRAIN, '2', key, `${key}:taken`)),
    close: redis.close,
  };
}
