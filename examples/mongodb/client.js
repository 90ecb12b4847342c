import { MongoClient } from 'mongodb';

/**
 * Uses the driver as an application does: it finds the primary, follows a failover, and retries.
 * No error is `definite`, because the attempt before a retry may have succeeded.
 */
export async function connectCluster({ nodes, settings }) {
  const hosts = nodes.map((node) => node.advertised).join(',');
  const client = new MongoClient(`mongodb://${hosts}/?replicaSet=rs0&w=${settings.w}`);
  const registers = client.db('splitbrain').collection('registers');

  /**
   * Returns the old value. MongoDB skips an update that changes nothing, and then even a former
   * primary confirms it. So each update also counts up `version`.
   */
  async function update(_id, value) {
    const version = { $add: [{ $ifNull: ['$version', 0] }, 1] };
    const change = [{ $set: { value, version } }];
    const old = await registers.findOneAndUpdate({ _id }, change, { upsert: true });
    return old?.value ?? null;
  }

  await client.connect();
  return {
    async read(_id) {
      const found = await registers.findOne({ _id }, { readConcern: { level: 'linearizable' } });
      return found?.value ?? null;
    },
    write: (key, value) => update(key, { $literal: value }),
    async cas(key, from, to) {
      const isFrom = { $eq: [{ $ifNull: ['$value', null] }, { $literal: from }] };
      const old = await update(key, { $cond: [isFrom, { $literal: to }, '$value'] });
      return JSON.stringify(old) === JSON.stringify(from);
    },
    close: () => client.close(),
  };
}

/** Joins the nodes, and returns when they have a primary. */
export async function setup({ host, port, nodes }) {
  const members = nodes.map((node, _id) => ({ _id, host: node.advertised }));
  const settings = { electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500 };
  try {
    await command({ host, port }, { replSetInitiate: { _id: 'rs0', members, settings } });
  } catch (error) {
    if (error.codeName !== 'AlreadyInitialized') throw error;
  }
  if (!(await leads({ host, port }))) throw new Error('not the primary');
}

export async function leads(node) {
  return (await command(node, { hello: 1 })).isWritablePrimary;
}

/** By address, because `leads` is called several times a second. */
const directClients = new Map();

/** Asks one node, whichever is the primary. */
function command({ host, port }, body) {
  const url = `mongodb://${host}:${port}/?directConnection=true&serverSelectionTimeoutMS=1000`;
  if (!directClients.has(url)) directClients.set(url, new MongoClient(url));
  return directClients.get(url).db('admin').command(body);
}
