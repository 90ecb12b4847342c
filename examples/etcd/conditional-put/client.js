export { leads } from '../client.js';

/** Does the operations of operations.mjs through etcd's JSON gateway. */
export function connect({ host, port, settings }) {
  async function ask(path, body) {
    const url = `http://${host}:${port}/v3/kv/${path}`;
    const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
    const answer = await response.json();
    // Says nothing about a put: etcd may still do it.
    if (!response.ok) throw new Error(answer.message);
    return answer;
  }
  return {
    async perform({ f, key: name, value: input }) {
      const key = btoa(name);
      if (f === 'read') {
        const serializable = settings.reads === 'serializable';
        return toEntry(await ask('range', { key, serializable }));
      }
      const { succeeded = false, responses } = await ask('txn', {
        compare: [{ key, target: 'VERSION', result: 'EQUAL', version: input.version }],
        success: [{ requestPut: { key, value: btoa(input.value) } }],
        failure: [{ requestRange: { key } }],
      });
      const version = succeeded ? input.version + 1 : toEntry(responses[0].response_range).version;
      return { isStored: succeeded, version };
    },
  };
}

function toEntry({ kvs: [entry] = [] }) {
  if (entry === undefined) return { version: 0, value: null };
  return { version: Number(entry.version), value: Number(atob(entry.value)) };
}
