import { plural } from '../../../checker/plural.ts';
import { advise } from '../../base/diagnosis.ts';
import { nodeName } from '../../base/network.ts';
import { hasClients, listNodesWithClients, listReplicas } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import { makeLead } from '../../nemesis/faults/transfer.ts';
import type { SystemRecord } from '../plan/config.ts';
import { TIMEOUTS_PER_WAIT } from '../plan/whole-wait.ts';
import type { Convergence, UnrecoveredNode } from '../verdict/convergence.ts';
import type { Client } from './client.ts';
import { type AloneOptions, readAlone } from './read-alone.ts';
import { type KeyReads, type ReadOptions, readKeys } from './read-keys.ts';

/**
 * A node that refuses reads for this many seconds does so on purpose, not because it has just
 * started.
 */
const REFUSAL_S = 5;
const MAX_ERRORS = 3;

/** What is needed to read all keys from each node. */
export interface EachNodeOptions extends ReadOptions {
  readonly system: SystemRecord;
  /** Set if missing reads are tried again while all other clients pause. */
  readonly alone?: Pick<AloneOptions, 'steering'> | undefined;
  /** Default: all. */
  readonly nodes?: readonly NodeId[];
  /**
   * Whether a node that answers no read counts as unrecovered. Default: no, because the node may
   * never have served.
   */
  readonly owesService?: ((node: NodeId, how: 'refuses' | 'is silent') => boolean) | undefined;
}

/** What one node has answered. */
export interface NodeView extends Pick<KeyReads, 'answers'> {
  readonly node: NodeId;
  /** Whether it was made the leader first. */
  readonly isLeader: boolean;
  /** Why some answers are missing; null if none is. */
  readonly problem: string | null;
  /** Set if the node stopped answering, rather than the time running out. */
  readonly isSilent?: true;
  readonly unrecovered?: UnrecoveredNode | undefined;
}

/**
 * Reads every key through every node. A follower may pass reads on, so each node is also read while
 * it leads, if leadership can be transferred and the nodes do not report their states. All answers
 * go into the history.
 */
export async function readThroughEachNode(
  options: EachNodeOptions,
): Promise<Convergence & { readonly views: readonly NodeView[] }> {
  const { cluster, system, clients, nodes = cluster.nodes } = options;
  let views: NodeView[] = [];
  const refusing: NodeId[] = [];
  const queue = [...listNodesWithClients(system, nodes)];
  const teams = Math.min(queue.length, clients.length);
  const drain = async (first: Client, index: number) => {
    const team = clients.filter((_, i) => i % teams === index);
    for (let node = queue.shift(); node !== undefined; node = queue.shift()) {
      await first.pause(options.stop);
      const refuses = await first.lendTo(node, () => isRefused(first, options));
      if (refuses && !options.owesService?.(node, 'refuses')) refusing.push(node);
      else views.push(await readThrough(node, { ...options, clients: team }));
    }
  };
  await Promise.all(clients.slice(0, teams).map(drain));
  views.sort((a, b) => a.node - b.node);
  if (options.alone) views = await completeViews(views, { ...options, ...options.alone });
  const { abilities, evidence } = system;
  const transfers =
    abilities.includes('transfer') && evidence.includes('leader') && !evidence.includes('state');
  if (transfers) views.push(...(await readThroughEachLeader(options)));
  const problems = views.flatMap(({ problem }) => problem ?? []);
  const isReached = problems.length === 0;
  const detail = isReached ? describeSuccess(refusing, transfers, options) : problems.join('; ');
  const unrecovered = views.find((view) => view.unrecovered)?.unrecovered;
  return {
    reached: isReached,
    diverged: false,
    detail,
    views,
    ...(unrecovered && { unrecovered }),
  };
}

/** Gets more answers from the silent nodes. They still count as having missed their deadline. */
async function completeViews(
  views: readonly NodeView[],
  options: EachNodeOptions & AloneOptions,
): Promise<NodeView[]> {
  const copies = views.map((view) => ({
    view,
    doors: [view.node],
    answers: new Map(view.answers),
  }));
  await readAlone(
    copies.filter(({ view }) => view.isSilent),
    options,
  );
  return copies.map(({ view, answers }) => {
    if (!view.isSilent || answers.size < options.reads.length) return { ...view, answers };
    const name = nodeName(view.node, options.system.nodeNames);
    const problem = `${name} answered reads only after all other clients had stopped`;
    return { ...view, answers, problem };
  });
}

/**
 * Finds out whether the leadership transfers have left the store unable to serve. No further
 * transfer is requested meanwhile.
 *
 * @returns the errors if no node answers in time; null if one does
 */
export async function findLastingError(options: EachNodeOptions): Promise<string | null> {
  const { cluster, system, clients, reads, patienceMs, stop } = options;
  const untilNs = cluster.clock.nowNs() + patienceMs * NS_PER_MS;
  const [client] = clients;
  const [read] = reads;
  if (client === undefined || read === undefined) return null;
  const errors = new Set<string>();
  using _ = beginWait('any node to answer again', cluster.clock, patienceMs);
  while (cluster.clock.nowNs() < untilNs && !stop.stopped) {
    for (const node of listNodesWithClients(system, cluster.nodes)) {
      client.pinTo(node);
      const answer = await client.doUntilOk(read, cluster.clock.nowNs() + 1000 * NS_PER_MS, stop);
      if (answer?.type === 'ok') return null;
      if (answer?.error !== undefined) errors.add(answer.error);
    }
  }
  return stop.stopped ? null : [...errors].slice(0, MAX_ERRORS).join('; ');
}

function describeSuccess(
  refusing: readonly NodeId[],
  canTransfer: boolean,
  { cluster, system }: EachNodeOptions,
): string {
  const names = [...refusing].sort((a, b) => a - b).map((node) => nodeName(node, system.nodeNames));
  const servesAll = cluster.nodes.every((node) => hasClients(system, node));
  const all = `every key was read through every node${servesAll ? '' : ' with clients'}`;
  if (names.length === 0) return canTransfer ? `${all}, also while it led` : all;
  const refusals = new Intl.ListFormat('en-GB').format(names);
  return canTransfer
    ? `${all} while it led; at other times, ${refusals} refused`
    : `${all} except ${refusals}, which refused`;
}

/**
 * Whether a client's node refuses reads. Replicas of some stores do, and then there is nothing to
 * compare. A message may get lost, so the node must refuse in a majority of the one-second tries.
 */
async function isRefused(
  client: Client,
  { cluster, reads, stop }: EachNodeOptions,
): Promise<boolean> {
  const [read] = reads;
  if (read === undefined) return false;
  let refused = 0;
  for (let second = 0; second < REFUSAL_S; second++) {
    const patienceNs = cluster.clock.nowNs() + 1000 * NS_PER_MS;
    const last = await client.doUntilOk(read, patienceNs, stop);
    if (last?.type === 'ok') return false;
    if (last?.isRefused === true) refused += 1;
  }
  return refused > REFUSAL_S / 2;
}

async function readThroughEachLeader(options: EachNodeOptions): Promise<NodeView[]> {
  const { cluster, system, patienceMs, stop, nodes = cluster.nodes } = options;
  const views: NodeView[] = [];
  const [front = 1] = listNodesWithClients(system, cluster.nodes);
  for (const node of listReplicas(system, nodes)) {
    const limitMs = options.isHurried?.() ? patienceMs / TIMEOUTS_PER_WAIT : patienceMs;
    const untilNs = cluster.clock.nowNs() + limitMs * NS_PER_MS;
    const failure = await makeLead(cluster, node, untilNs, stop);
    if (failure !== null) {
      // The other nodes would most likely take as long.
      const problem = `${nodeName(node, system.nodeNames)} could not be made the leader (${failure})`;
      return [...views, { node, isLeader: true, answers: new Map(), problem }];
    }
    const view = await readThrough(hasClients(system, node) ? node : front, options);
    views.push({ ...view, node, isLeader: true });
  }
  return views;
}

/** Reads every key through one node. */
export async function readThrough(node: NodeId, options: EachNodeOptions): Promise<NodeView> {
  const { cluster, reads, system, patienceMs } = options;
  const { answers, isLate, error } = await readKeys(node, options);
  const withProblem = (problem: string | null) => ({ node, isLeader: false, answers, problem });
  if (answers.size === reads.length) return withProblem(null);
  const name = nodeName(node, system.nodeNames);
  const keys = plural(reads.length, 'key');
  if (isLate)
    return withProblem(`time ran out after ${answers.size} of ${keys} were read through ${name}`);
  const known = (await cluster.inspect?.())?.[node - 1];
  // The advice applies only to a user's own client, whose timeouts and errors the user controls.
  const advice = system.canSetTimeouts ? advise({ ...known, name, error }, 'read') : '';
  const problem = `${name} did not answer reads of ${reads.length - answers.size} of ${keys} (${error})`;
  const advised = advice === '' ? problem : `${problem}.${advice.slice(0, -1)}`;
  const view = { ...withProblem(advised), isSilent: true as const };
  const isUnrecovered = answers.size === 0 && options.owesService?.(node, 'is silent');
  return isUnrecovered ? { ...view, unrecovered: { node, lastedMs: patienceMs, error } } : view;
}
