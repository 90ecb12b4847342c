import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectToKeys, encode, post } from '../client.js';

export { leads, raftEvent } from '../client.js';

const LEASE_SECONDS = 10;

/**
 * A lock is a key that etcd deletes when its lease expires. Only the leader's clock decides when.
 */
export function connect(address) {
  const ask = (path, body) => post(`http://${address.host}:${address.port}/v3/${path}`, body);
  const keys = connectToKeys(address);
  const read = async (key) => (await keys.read(key)) ?? 0;

  /** Takes the lock, reads the counter and works. Returns the write that is left to do. */
  async function prepare(key, workMs, lease) {
    const lock = encode(`${key}/lock`);
    const createdAt = (createRevision) => [{ key: lock, target: 'CREATE', createRevision }];
    const { succeeded, header } = await ask('kv/txn', {
      compare: createdAt(0),
      success: [{ requestPut: { key: lock, lease } }],
    });
    if (!succeeded) throw new Error('another client holds the lock');
    const count = (await read(key)) + 1;
    await sleep(workMs);
    // The revision that created the lock is the fencing token.
    return {
      count,
      compare: address.settings.fencing === 'revision' ? createdAt(header.revision) : [],
    };
  }

  async function increment(key, workMs) {
    const startMs = performance.now();
    const { ID } = await ask('lease/grant', { TTL: LEASE_SECONDS }).catch(giveUp);
    try {
      const { count, compare } = await prepare(key, workMs, ID).catch(giveUp);
      // A careful client: by its own clock, half of the lease is left for the write.
      if (performance.now() - startMs > LEASE_SECONDS * 500) giveUp(new Error('too late to write'));
      const success = [{ requestPut: { key: encode(key), value: encode(count) } }];
      const { succeeded } = await ask('kv/txn', { compare, success });
      if (!succeeded) giveUp(new Error('the lock was lost'));
      await release(ID);
      return count;
    } catch (error) {
      // Otherwise the write may still be under way, and needs the lock.
      if (error.definite) await release(ID);
      throw error;
    }
  }

  /** If this fails, the lease has expired or will. */
  const release = (ID) => ask('lease/revoke', { ID }).catch(() => {});

  return { read, perform: ({ key, value }) => increment(key, value.workMs) };
}

/** For errors after which the counter has certainly not changed. */
function giveUp(error) {
  throw Object.assign(error, { definite: true });
}
