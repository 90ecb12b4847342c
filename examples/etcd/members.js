// The client of client.js, and what an operator does to the members of a cluster.
import { post } from './client.js';

export * from './client.js';

/** Hands leadership to this node. */
export async function lead({ leader, ...node }) {
  const { header } = await ask(node, 'maintenance/status');
  await ask(leader, 'maintenance/transfer-leadership', { targetID: header.member_id });
}

/**
 * The first step of a replacement. Each step looks first, because an earlier call may have worked.
 */
export async function retireNode({ node, ...peer }) {
  const member = await findMember(peer, node);
  if (member) await ask(peer, 'cluster/member/remove', { ID: member.ID });
  return true;
}

/** The new member begins as a learner, so no majority depends on it while it is empty. */
export async function enrollNode({ node, ...peer }) {
  const member = await findMember(peer, node);
  if (!member) await ask(peer, 'cluster/member/add', { peerURLs: [toUrl(node)], isLearner: true });
  return { ETCD_INITIAL_CLUSTER_STATE: 'existing' };
}

export async function promoteNode({ node, ...peer }) {
  const { ID, isLearner } = await findMember(peer, node);
  if (isLearner) await ask(peer, 'cluster/member/promote', { ID });
  // It answers a linearizable read only when it has caught up.
  await ask(node, 'kv/range', { key: 'AA==' });
  return true;
}

async function findMember(peer, node) {
  // Otherwise a peer that is cut off would answer with the members that it last knew.
  const { members } = await ask(peer, 'cluster/member/list', { linearizable: true });
  return members.find(({ peerURLs }) => peerURLs.includes(toUrl(node)));
}

const toUrl = ({ name }) => `http://${name}:2380`;

/** Gives up soon, so that another peer can be asked. */
function ask({ host, port }, path, body = {}) {
  return post(`http://${host}:${port}/v3/${path}`, body, AbortSignal.timeout(2000));
}
