import type { NodeId } from '../../../../base/network.ts';
import type { Lab } from './lab.ts';
import { LabClient } from './lab-client.ts';

/**
 * MIT's Figure8: each leader accepts a command and dies, usually before it has replicated the
 * command, and sometimes after. At least three of five nodes are up, so that the next leader is
 * elected quickly.
 */
export async function figure8(
  lab: Lab,
  death: 'crash' | 'powerCut',
  rounds: number,
): Promise<void> {
  const { cluster, random } = lab;
  const down = new Set<NodeId>();
  for (let round = 0; round < rounds; round++) {
    const leaders = (await lab.statuses()).filter(({ role }) => role === 'leader');
    for (const { node } of leaders) lab.client.start(`round ${round}`, node, node);
    await lab.sleep(random.chance(10) ? random.between(0, 150) : random.between(0, 13));
    const leader = leaders.at(-1)?.node;
    if (leader !== undefined) {
      await cluster[death](leader);
      down.add(leader);
    }
    if (cluster.nodes.length - down.size < 3) {
      const node = random.pick([...down]);
      await cluster.restart(node);
      down.delete(node);
    } else if (leader === undefined) {
      await lab.sleep(50);
    }
  }
}

/** Client `i` appends values from `i` times this on, so that no two clients append the same. */
const VALUES_PER_CLIENT = 1_000_000;

/**
 * MIT's churn: three clients append while nodes crash, restart and are cut off. Returns the number
 * of acknowledged appends. At the end of the test, all of them must be in the list.
 */
export async function churn(lab: Lab, rounds: number): Promise<number> {
  return underLoad(lab, async () => {
    for (let round = 0; round < rounds; round++) {
      await disturbRandomNode(lab);
      await lab.sleep(200);
    }
  });
}

/**
 * Like `churn`, but the leaders also get random orders to change the members. Returns how many
 * orders they accepted.
 */
export async function membershipChurn(lab: Lab, rounds: number): Promise<number> {
  const { cluster, random } = lab;
  const any = (): NodeId => random.pick(cluster.nodes);
  const orders = [
    () => ({ type: 'addLearner', node: any() }) as const,
    () => ({ type: 'promote', node: any() }) as const,
    () => ({ type: 'replace', node: any(), by: any() }) as const,
    () => ({ type: 'setVoters', voters: cluster.nodes.filter(() => random.chance(60)) }) as const,
    () => ({ type: 'remove', node: any() }) as const,
    () => ({ type: 'transfer', to: null }) as const,
  ];
  let accepted = 0;
  await underLoad(lab, async () => {
    for (let round = 0; round < rounds; round++) {
      await disturbRandomNode(lab);
      for (let asked = 0; asked < 4; asked++) {
        const order = random.pick(orders)();
        const leaders = (await lab.statuses()).filter(({ role }) => role === 'leader');
        for (const { node } of leaders) if ((await cluster.order(node, order))?.ok) accepted += 1;
        await lab.sleep(50);
      }
    }
  });
  return accepted;
}

/** Sometimes cuts off, brings back or crashes a random node. */
async function disturbRandomNode(lab: Lab): Promise<void> {
  const { cluster, random } = lab;
  if (random.chance(20)) await lab.disconnect(random.pick(cluster.nodes));
  if (random.chance(50)) {
    const node = random.pick(cluster.nodes);
    await cluster.restart(node);
    await lab.connect(node);
  }
  if (random.chance(20)) await cluster.crash(random.pick(cluster.nodes));
}

/** Runs `act` while three clients append values. Returns the number of acknowledged appends. */
export async function underLoad(lab: Lab, act: () => Promise<void>): Promise<number> {
  let isOver = false;
  const clients = [1, 2, 3].map(async (i) => {
    const client = new LabClient(lab.cluster.client(i));
    let acknowledged = 0;
    for (let value = i * VALUES_PER_CLIENT; !isOver; value++) {
      const append = () => client.append(value, lab.cluster.nodes);
      const index = await lab.until('an append is answered', async () =>
        isOver ? 0 : await append(),
      );
      if (index === 0) break;
      lab.acknowledge(value);
      acknowledged += 1;
      // Each append hashes the whole list. Without this pause the test would be slower, but not
      // harder.
      await lab.sleep(10);
    }
    return acknowledged;
  });
  const { cluster } = lab;
  await act();
  await lab.connect(...cluster.nodes);
  for (const node of cluster.nodes) await cluster.restart(node);
  isOver = true;
  const counts = await Promise.all(clients);
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Entries between two snapshots, as in MIT's tests. */
export const SNAPSHOT_EVERY = 10;

/** How a node becomes unavailable, and whether its links are unreliable when it returns. */
export interface Absence {
  readonly by: 'disconnect' | 'crash' | 'powerCut';
  readonly isUnreliable: boolean;
}

/**
 * MIT's snapcommon: a follower, or every third time the leader, is unavailable while the others
 * write so many entries that they compact their logs. It may then need a snapshot.
 */
export async function snapshotsWhileAway(
  lab: Lab,
  { by, isUnreliable }: Absence,
  rounds: number,
): Promise<void> {
  const { cluster, random } = lab;
  const all = cluster.nodes.length;
  await lab.agree(all);
  for (let round = 0; round < rounds; round++) {
    const leader = await lab.leader();
    const victim = round % 3 === 1 ? leader : lab.nodeAfter(leader, 1);
    if (by === 'disconnect') await lab.disconnect(victim);
    else await cluster[by](victim);
    const entries = random.between(SNAPSHOT_EVERY, 3 * SNAPSHOT_EVERY);
    for (let i = 0; i < entries; i++) await lab.agree(all - 1);
    if (by === 'disconnect') await lab.connect(victim);
    else await cluster.restart(victim);
    if (isUnreliable) await blockRandomLinks(lab, victim);
    await lab.agree(all);
  }
}

/** Blocks random links of a node, each in one direction and for a few milliseconds. */
async function blockRandomLinks(lab: Lab, node: NodeId): Promise<void> {
  const { cluster, random } = lab;
  for (let i = 0; i < 30; i++) {
    const other = random.pick(cluster.nodes.filter((each) => each !== node));
    const carries = random.pick(['requests', 'replies'] as const);
    const [from, to] = random.chance(50) ? [node, other] : [other, node];
    const links = [{ from, to, carries }];
    await cluster.block(links);
    await lab.sleep(random.between(1, 10));
    await cluster.unblock(links);
  }
}
