import type { Lab } from './lab.ts';

/** MIT's unreliable network loses a tenth of all messages and delays the others. */
const UNRELIABLE = { dropPercent: 10, duplicatePercent: 0, reorderMs: 26 };
/** With long reordering, replies may take this long on two thirds of the links. */
const LONG_REORDER_MS = 2200;

/** Makes all links between nodes unreliable until the end of the test. */
export async function makeUnreliable(lab: Lab): Promise<void> {
  await lab.cluster.disturb(lab.links, UNRELIABLE);
}

/**
 * Elections as in the paper. With pre-vote and check-quorum there is hardly ever a leader if
 * replies are late: an election needs two rounds of replies, and a leader without replies steps
 * down.
 */
export const PAPER_ELECTIONS = { preVote: false, checkQuorum: false };

/**
 * MIT's UnreliableAgree: several concurrent commands, round after round. Returns how many were
 * acknowledged.
 */
export async function unreliableAgree(lab: Lab, rounds: number): Promise<number> {
  await makeUnreliable(lab);
  let acknowledged = 0;
  for (let round = 0; round < rounds; round++) {
    const leader = await lab.leader();
    const answers = await Promise.all([1, 2, 3, 4, 5].map(() => lab.appendOnce(leader)));
    acknowledged += answers.filter((isDone) => isDone).length;
  }
  return acknowledged;
}

/**
 * MIT's Figure8Unreliable: leaders accept a command and are disconnected, usually before it is
 * replicated. After a fifth of the rounds, many replies take so long that they belong to old terms.
 * Returns how many commands were acknowledged.
 */
export async function figure8Unreliable(lab: Lab, rounds: number): Promise<number> {
  const { cluster, random } = lab;
  await makeUnreliable(lab);
  const answers: Promise<boolean>[] = [];
  for (let round = 0; round < rounds; round++) {
    if (round >= rounds / 5) await delayRandomReplies(lab);
    const statuses = (await cluster.observe()).flatMap(({ status }) => status ?? []);
    const leaders = statuses.filter(({ role }) => role === 'leader').map(({ node }) => node);
    for (const leader of leaders) answers.push(lab.appendOnce(leader));
    await lab.sleep(random.chance(10) ? random.between(0, 100) : random.between(0, 13));
    const leader = leaders.at(-1);
    if (leader !== undefined && random.chance(50)) await lab.disconnect(leader);
    if (lab.connected.length < 3) {
      await lab.connect(random.pick(cluster.nodes.filter((node) => !lab.isConnected(node))));
    }
  }
  return (await Promise.all(answers)).filter((isDone) => isDone).length;
}

/** From now on, replies may take long on random links. */
async function delayRandomReplies({ cluster, links, random }: Lab): Promise<void> {
  for (const { from, to } of links) {
    const reorderMs = random.int(3) < 2 ? LONG_REORDER_MS : UNRELIABLE.reorderMs;
    await cluster.disturb([{ from, to, carries: 'replies' }], { ...UNRELIABLE, reorderMs });
  }
}
