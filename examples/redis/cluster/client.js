import { Cluster } from 'ioredis';

export { leads } from '../client.js';

/** The driver starts with these nodes, and learns the addresses of all shards from them. */
export async function connectCluster({ nodes }) {
  const cluster = new Cluster(nodes.map(({ advertised }) => `redis://${advertised}`));
  cluster.on('error', () => {});
  return {
    read: async (key) => JSON.parse(await cluster.get(key)),
    write: (key, value) => cluster.set(key, JSON.stringify(value)),
    close: () => cluster.disconnect(),
  };
}
