import { plural } from '../../../../checker/plural.ts';
import { isNode, type NodeNames, OTHER_SERVICES } from '../../../base/network.ts';
import type { ClientHost, NodeId, NodeStatus, TrafficCounters } from '../../../contract/system.ts';
import { type ClusterSnapshot, windows } from '../../cluster-snapshot.ts';
import { endpointName, type LinkStream } from '../../targets/links.ts';
import type { Effect } from '../fault-type.ts';

/** Messages on one stream while a fault was in force; null if unknown. */
interface Traffic {
  readonly stream: LinkStream;
  readonly offered: number | null;
  readonly arrived: number | null;
}

/**
 * The effect of a fault that stops streams: messages were sent on at least one of them, and none
 * arrived on any. Counters can be compared between two snapshots if the node answered both and did
 * not restart in between. The evidence says if some streams could not be measured.
 *
 * @param quietFromNs when all messages that were in flight before the fault have arrived
 * @param word what the fault did to the streams
 * @param held the streams on which older messages were waiting when the fault began
 */
export function stoppedEffect(
  streams: readonly LinkStream[],
  allSeen: readonly ClusterSnapshot[],
  quietFromNs: number,
  word: 'cut' | 'held',
  names: NodeNames,
  held: readonly LinkStream[] = [],
): Effect {
  if (streams.every(({ to }) => !isNode(to))) return stoppedAnswersEffect(streams, allSeen, word);
  const during = allSeen.filter(({ atNs }) => atNs >= quietFromNs);
  if (during.length < 2 && allSeen.length >= 2) {
    return {
      hadEffect: null,
      evidence: 'not measured: the links were slow, so older messages still arrived',
    };
  }
  const traffic = measureTraffic(streams, during);
  // If messages arrived although none were sent, they were in flight when the fault began.
  const open = traffic.filter((each) => (each.arrived ?? 0) > 0 && each.offered !== 0);
  const leaks = open.filter(({ stream }) => !held.includes(stream));
  if (leaks.length > 0)
    return { hadEffect: false, hasLeaked: true, evidence: leakPhrase(leaks, names) };
  if (open.length > 0)
    return {
      hadEffect: null,
      evidence: 'not measured: the messages that arrived may have been sent before the fault',
    };
  const hit = traffic.filter((each) => (each.offered ?? 0) > 0 && each.arrived === 0);
  const unknown = traffic.filter((each) => each.offered === null || each.arrived === null);
  if (unknown.length === traffic.length) return notMeasured(word);
  const lost = hit.reduce((sum, each) => sum + (each.offered ?? 0), 0);
  const outcome = word === 'held' ? 'held back until the fault ended' : 'sent, none arrived';
  const silence = streams.every(({ from, to }) => isNode(from) && isNode(to))
    ? `the nodes sent each other no messages on the ${word} links`
    : 'no messages were counted';
  const measured = hit.length === 0 ? silence : `${plural(lost, 'message')} ${outcome}`;
  const rest = unknown.length === 0 ? '' : '; some links not measured';
  return { hadEffect: hit.length > 0, evidence: `${measured}${rest}` };
}

/**
 * The effect of a fault that stops only answers to clients: requests reached the nodes meanwhile.
 * No counter shows an answer that got through, but the history does: see `compareWithHistory`.
 */
function stoppedAnswersEffect(
  streams: readonly LinkStream[],
  during: readonly ClusterSnapshot[],
  word: 'cut' | 'held',
): Effect {
  const counts = streams.flatMap((stream) => countOffered(stream, during) ?? []);
  if (counts.length === 0) return notMeasured(word);
  const total = counts.reduce((sum, count) => sum + count, 0);
  const outcome = word === 'held' ? 'held back' : 'dropped';
  return {
    hadEffect: total > 0,
    evidence: `${plural(total, 'message')} from clients arrived while the answers were ${outcome}`,
  };
}

/**
 * The effect of a fault that changes how messages travel: at least one was sent on these streams.
 */
export function passedEffect(
  streams: readonly LinkStream[],
  during: readonly ClusterSnapshot[],
  word: string,
): Effect {
  const sent = measureTraffic(streams, during).flatMap(({ offered }) => offered ?? []);
  if (sent.length === 0) return notMeasured(word);
  const total = sent.reduce((sum, offered) => sum + offered, 0);
  return { hadEffect: total > 0, evidence: `${plural(total, 'message')} sent on ${word} links` };
}

/** The effect of packet loss on these streams. Null if no node counts dropped packets. */
export function droppedEffect(
  streams: readonly LinkStream[],
  during: readonly ClusterSnapshot[],
): Effect | null {
  // Requests and replies share a counter.
  const links = new Map(streams.map((stream) => [`${stream.from}>${stream.to}`, stream]));
  const counts = [...links.values()].flatMap(({ from, to }) => {
    if (!isNode(to)) return [];
    const read = (seen: ClusterSnapshot) => seen.status(to)?.links?.[from]?.packetsDropped ?? null;
    return measureIncrease(to, during, read) ?? [];
  });
  if (counts.length === 0) return null;
  const total = counts.reduce((sum, count) => sum + count, 0);
  return { hadEffect: total > 0, evidence: `${plural(total, 'packet')} dropped` };
}

function notMeasured(word: string): Effect {
  return {
    hadEffect: null,
    evidence: `not measured: no node counted messages on the ${word} links`,
  };
}

function measureTraffic(
  streams: readonly LinkStream[],
  during: readonly ClusterSnapshot[],
): readonly Traffic[] {
  const isOther = ({ from, to }: LinkStream) => from === OTHER_SERVICES || to === OTHER_SERVICES;
  const ends = new Set(streams.filter(isOther).flatMap(({ from, to }) => [from, to]));
  // Each node has a single counter for all traffic stopped between it and the other services.
  const stopped = [...ends].flatMap((from): Traffic[] => {
    const stream = { from, to: OTHER_SERVICES, carries: 'requests' } as const;
    const offered = from === OTHER_SERVICES ? null : countOffered(stream, during);
    return offered ? [{ stream, offered, arrived: 0 }] : [];
  });
  const counted = streams
    .filter((stream) => !isOther(stream))
    .map((stream) => ({
      stream,
      offered: countOffered(stream, during),
      arrived: countArrived(stream, during),
    }));
  return [...counted, ...stopped];
}

/**
 * How many messages were sent. The harness counts client requests even while the node is down, so
 * only the intervals in which the node's own counter is known are used.
 */
function countOffered(
  { from, to, carries }: LinkStream,
  during: readonly ClusterSnapshot[],
): number | null {
  if (!isNode(to)) return isNode(from) ? countFromClient(to, from, during) : null;
  if (!isNode(from)) {
    return measureIncrease(to, during, (seen) => seen.observation(to)?.offeredByClients[from] ?? 0);
  }
  const field = carries === 'requests' ? 'requestsOffered' : 'repliesOffered';
  return measureIncrease(from, during, (seen) => readCounter(seen.status(from)?.links, to, field));
}

function countArrived(
  { from, to, carries }: LinkStream,
  during: readonly ClusterSnapshot[],
): number | null {
  if (!isNode(to)) return null;
  if (!isNode(from)) return countFromClient(from, to, during);
  const field = carries === 'requests' ? 'requestsReceived' : 'repliesReceived';
  const answered = measureIncrease(to, during, (seen) =>
    readCounter(seen.status(to)?.links, from, field),
  );
  if (answered !== null) return answered;
  // Counters outside a paused node can still show that nothing has arrived. They prove no leak,
  // because TCP keeps probing a receiver that does not read.
  const find = (seen: ClusterSnapshot) => seen.status(to) ?? seen.observation(to)?.silent ?? null;
  const read = (seen: ClusterSnapshot) => readCounter(find(seen)?.links, from, field);
  return measureIncrease(to, during, read, find) === 0 ? 0 : null;
}

/**
 * The requests that a node received from a client host. The node sends the same number of answers.
 */
function countFromClient(
  client: ClientHost,
  node: NodeId,
  during: readonly ClusterSnapshot[],
): number | null {
  return measureIncrease(node, during, (seen) => {
    const { clients } = seen.status(node) ?? {};
    return clients === undefined ? null : (clients[client] ?? 0);
  });
}

/** A link that was never used may be missing. Null if the node does not count its traffic. */
function readCounter(
  links: NodeStatus['links'],
  peer: NodeId,
  field: keyof TrafficCounters,
): number | null {
  return links === undefined ? null : (links[peer]?.[field] ?? 0);
}

/**
 * How far a counter rose while `node` answered. Null if it could not be compared.
 *
 * @param findProcess null if the counter is unknown at that time. Default: the node's status
 */
function measureIncrease(
  node: NodeId,
  during: readonly ClusterSnapshot[],
  count: (seen: ClusterSnapshot) => number | null,
  findProcess = (seen: ClusterSnapshot): Pick<NodeStatus, 'incarnation'> | null =>
    seen.status(node),
): number | null {
  let risen: number | null = null;
  for (const [first, second] of windows(during)) {
    const was = findProcess(first);
    const is = findProcess(second);
    if (was === null || is === null || was.incarnation !== is.incarnation) continue;
    const from = count(first);
    const to = count(second);
    if (from !== null && to !== null) risen = (risen ?? 0) + to - from;
  }
  return risen;
}

function leakPhrase(leaks: readonly Traffic[], names: NodeNames): string {
  const shown = leaks.slice(0, 3).map(({ stream, offered, arrived }) => {
    const of = offered === null ? '' : ` of ${offered}`;
    const from = endpointName(stream.from, names);
    const to = endpointName(stream.to, names);
    return `${arrived}${of} ${stream.carries} from ${from} to ${to} arrived`;
  });
  const more = leaks.length > 3 ? `, and messages on ${leaks.length - 3} more links` : '';
  return `${shown.join(', ')}${more}`;
}
