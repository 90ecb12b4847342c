/** Every change of the keys with this prefix. All keys share etcd's revisions, which are the positions. */
export async function* watchPrefix(url, prefix, { after, signal }) {
  // Keys are stored as JSON, so they begin with a quote.
  const range = { key: btoa(`"${prefix}`), range_end: btoa(`"${prefix}\xff`) };
  const request = { ...range, start_revision: after && after + 1, progress_notify: true };
  const body = JSON.stringify({ create_request: request });
  for await (const { result, error } of readLines(
    await fetch(url, { method: 'POST', body, signal }),
  )) {
    if (result?.compact_revision) yield { gap: true };
    else if (!result || result.canceled)
      throw new Error(error?.message ?? 'the watch was canceled');
    else if (result.created) yield { ready: 'every', oneOrder: true };
    else yield result.events?.map(toEvent) ?? { progress: Number(result.header.revision) };
  }
}

function toEvent({ type, kv }) {
  const decode = (text) => JSON.parse(Buffer.from(text, 'base64'));
  const value = type === 'DELETE' ? null : decode(kv.value);
  return { key: decode(kv.key), value, position: Number(kv.mod_revision) };
}

/** It reads only on demand, so that etcd notices a slow watcher. */
async function* readLines(response) {
  let rest = '';
  for await (const chunk of response.body) {
    const lines = Buffer.from(chunk).toString().split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop();
    for (const line of lines) yield JSON.parse(line);
  }
}
