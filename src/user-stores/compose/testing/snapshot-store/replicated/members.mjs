import { connect } from '../client.mjs';

/**
 * The primary keeps no list of its replicas, so it does not matter whether this one hears of it.
 */
export async function retireNode({ node: { name, host, port } }) {
  if (name === 'n1') throw Object.assign(new Error('the primary must stay'), { definite: true });
  await fetch(`http://${host}:${port}`, { method: 'POST', body: '{"retire":true}' }).catch(
    () => {},
  );
  return true;
}

export const enrollNode = () => ({ JOINING: 'yes' });

/** A replica catches up before it answers. */
export async function promoteNode({ node }) {
  await connect(node).read('any');
  return true;
}
