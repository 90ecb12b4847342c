export async function ask({ host, port }, body) {
  const response = await fetch(`http://${host}:${port}`, {
    method: 'POST',
    body: JSON.stringify(body),
  });
  if (response.status === 503) throw Object.assign(new Error('read-only'), { definite: true });
  if (response.status === 409) throw Object.assign(new Error('conflict'), { definite: true });
  if (!response.ok) throw new Error('the primary does not answer');
  return await response.json();
}

export function connect(node) {
  return { read: (key) => ask(node, { key }), write: (key, value) => ask(node, { key, value }) };
}

export const faults = {
  'read-only': {
    inject: ({ exec }) => exec('touch /tmp/read-only'),
    heal: ({ exec }) => exec(['rm', '-f', '/tmp/read-only']),
    effect: (node) =>
      ask(node, { key: 'other', value: 1 }).then(
        () => false,
        ({ definite }) => definite,
      ),
  },
  broken: { inject: ({ exec }) => exec('echo no such thing >&2; exit 3'), effect: () => true },
};
