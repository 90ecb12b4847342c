import { valueText } from '../../../checker/core/history/text.ts';
import { visible } from '../../../checker/core/history/visible.ts';
import { isRead } from '../../../workloads/workload.ts';
import { nodeName } from '../../base/network.ts';
import { listReplicas } from '../../base/roles.ts';
import { formatSeconds } from '../../base/time.ts';
import type { Advice } from '../../contract/trace-check.ts';
import { endpointNames } from '../../nemesis/targets/links.ts';
import { findLongestPause } from '../findings/failure-sites.ts';
import { type FindingLabel, OUTAGE, type Span } from '../findings/finding.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { ClueLine, PhaseRecord } from '../records/results.ts';
import { findLoop, type LoggedMessage, type Loop } from './loops.ts';
import { findCommonestError, type NodeRoles } from './service/service.ts';

/** The findings that a node without progress can cause. */
const STALLS: readonly FindingLabel['kind'][] = [
  OUTAGE,
  'no convergence',
  'unread keys',
  'unread nodes',
];
const MAX_TEXT = 240;

const RULE =
  'Nodes that can reach each other must make progress. A refusal or an acknowledgement changes what is sent next.';
const SERVICE_RULE = 'A store must serve again after all faults have healed.';

/**
 * Describes the message exchange that repeats during an outage, and who waits for whom. Null if the
 * records show neither.
 */
export function explainOutage(
  records: RunRecords,
  findings: readonly FindingLabel[],
  phases: readonly PhaseRecord[],
  reads: readonly string[],
  span?: Span,
): { readonly advice: Advice; readonly clues: readonly ClueLine[] } | null {
  if (!STALLS.some((kind) => kind === findings[0]?.kind)) return null;
  const healedNs = phases.find(({ name }) => name === 'healed')?.startNs ?? Infinity;
  const [fromNs, toNs] = findLongestPause(records.history, reads, span);
  const isWanted = (atNs: number) => atNs >= healedNs || (fromNs <= atNs && atNs <= toNs);
  const loop = findLoop(readMessages(records, isWanted), healedNs);
  if (loop === null) {
    const advice = findings[0]?.kind === OUTAGE ? adviseOnRoles(records, reads, healedNs) : null;
    return advice && { advice, clues: [] };
  }
  const { kind, isVote, request, reply } = loop;
  const { nodes, system } = records.run.config;
  const findNode = (name: string | undefined) =>
    nodes.find((node) => nodeName(node, system.nodeNames) === name);
  const tell = (message: LoggedMessage | undefined, text: string): readonly ClueLine[] => {
    const [node, to] = [message?.from, message?.to].map(findNode);
    if (message === undefined || node === undefined) return [];
    const { id: messageId } = message;
    const receiver = {
      ...(to !== undefined && { to }),
      ...(messageId !== undefined && { messageId }),
    };
    return [{ node, ...receiver, atNs: message.atNs, text, messages: [quote(message.body)] }];
  };
  const isRefused = kind === 'refused request' || kind === 'same refusal';
  const leaders = listLastRoles(records).filter(({ role }) => role === 'leader');
  // The roles were seen at the end, so they say nothing about an exchange that ended before.
  const isStuck =
    findings[0]?.kind === OUTAGE &&
    request.atNs >= healedNs &&
    !hasWritten(records, reads, healedNs);
  const leads = leaders.some(({ node }) => node === findNode(request.from));
  const awaited = leads ? request.from : isVote && leaders.length === 0 ? 'a leader' : null;
  const clients = isStuck && awaited !== null ? `, and clients wait for ${awaited}` : '';
  return {
    advice: {
      rule: RULE,
      loop: describeLoop(loop, hasLostFirstMessages(records)),
      waits: `${describeWait(loop)}${clients}.`,
      look: '',
    },
    clues: [
      ...tell(request, `sends ${request.to} the last of these ${loop.type} messages`),
      ...tell(reply, isRefused ? 'refuses it' : 'answers it'),
    ],
  };
}

function describeWait(loop: Loop): string {
  const { from, to } = loop.request;
  if (!loop.isAccepted) return `${from} waits for ${to} to ${describeRequest(loop)}`;
  const what = loop.kind === 'snapshot' ? 'that snapshot' : 'those entries';
  return `${to} has accepted ${what}, but ${from} does not act on the reply`;
}

/** What the sender of a repeated request wants its receiver to do. */
function describeRequest({ kind, type, isVote, previousIndex }: Loop): string {
  if (isVote) return 'grant its vote';
  if (kind === 'snapshot') return 'install the snapshot';
  if (previousIndex !== undefined) return `accept its log after entry ${previousIndex}`;
  return kind === 'entries' ? 'accept its entries' : `accept its ${type}`;
}

/** Explains an outage that never ended, from the nodes' last roles and the clients' errors. */
function adviseOnRoles(
  records: RunRecords,
  reads: readonly string[],
  healedNs: number,
): Advice | null {
  const roles = listLastRoles(records);
  // Only the store knows which nodes a shard needs.
  if (findLast(records.observations, 'shard leaders') !== undefined) return null;
  if (roles.length === 0 || healedNs === Infinity || hasWritten(records, reads, healedNs))
    return null;
  const name = ({ node }: NodeRoles[number]) => nodeName(node, records.run.config.system.nodeNames);
  const list = (some: NodeRoles) =>
    endpointNames(
      some.map(({ node }) => node),
      records.run.config.system.nodeNames,
    );
  const silent = roles.filter(({ isUp }) => !isUp);
  const leaders = roles.filter(({ role }) => role === 'leader');
  const advise = (waits: string) => ({ rule: SERVICE_RULE, waits, look: '' });
  if (2 * silent.length >= roles.length) {
    return advise(`Clients wait for ${list(silent)}, which did not answer at the end.`);
  }
  const [leader] = leaders;
  if (leader === undefined) {
    if (roles.some(({ isUp, role = 'unknown' }) => isUp && role === 'unknown')) return null;
    return advise('Clients wait for a leader, but no node claimed to be the leader at the end.');
  }
  if (leaders.length > 1) {
    return advise(
      `Clients wait for ${list(leaders)}, which each claimed to be the leader at the end.`,
    );
  }
  const answers = records.history.filter(({ node }) => node === leader.node);
  const error = findCommonestError(answers, healedNs);
  if (error === undefined) return null;
  return advise(
    `Clients wait for ${name(leader)}, which claimed to be the leader at the end. Its most frequent error was ${visible(valueText(error))}.`,
  );
}

function listLastRoles({ run, observations }: RunRecords): NodeRoles {
  const replicas = listReplicas(run.config.system, run.config.nodes);
  return (findLast(observations, 'roles')?.roles ?? []).filter(({ node }) =>
    replicas.includes(node),
  );
}

function hasWritten({ history }: RunRecords, reads: readonly string[], sinceNs: number): boolean {
  return history.some(
    (event) => event.type === 'ok' && (event.time ?? 0) >= sinceNs && !isRead(event, reads),
  );
}

function describeLoop(
  { kind, type, isVote, count, firstNs, request, reply }: Loop,
  isCut: boolean,
): string {
  const { from, to, atNs } = request;
  const times = `${isCut ? 'at least ' : ''}${count.toLocaleString('en')} times`;
  const what = {
    snapshot: `${from} sent ${to} the same snapshot ${times}`,
    'refused request': `${from} sent ${to} ${isVote ? '' : 'the same '}${type}, and ${to} refused it ${times}`,
    'same refusal': `${from} kept sending ${type}, and ${to} refused it ${times} with the same reply`,
    entries: `${from} sent ${to} entries from the same index ${times}`,
  }[kind];
  const silence = reply === undefined ? ' The last one got no reply.' : '';
  const [first, last] = [firstNs, atNs].map((ns) => formatSeconds(ns, 1));
  const when = isCut ? `from ${first} or earlier to ${last}` : `between ${first} and ${last}`;
  return `${what}, ${when}.${silence}`;
}

/** A run with heavy traffic keeps only its last messages. Message ids start at 1. */
function hasLostFirstMessages(records: RunRecords): boolean {
  const [first] = readMessages(records, () => true);
  return (first?.id ?? 1) > 1;
}

/** Shortens long values first, so that the numbers after them remain. */
function quote(body: unknown): string {
  const text = JSON.stringify(body, (name, value: unknown) => {
    const isData = name !== '' && (Array.isArray(value) || typeof value === 'string');
    return isData && JSON.stringify(value).length > MAX_TEXT / 6 ? '…' : value;
  });
  return text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text;
}

function* readMessages(
  { observations, readMessageLog }: RunRecords,
  isWanted: (atNs: number) => boolean,
): Generator<LoggedMessage> {
  const startNs = findLast(observations, 'start')?.traceNs ?? 0;
  for (const line of readMessageLog?.() ?? []) {
    const atNs = Number(/^{"time":([\d.e+]+)/.exec(line)?.[1]) - startNs;
    if (!isWanted(atNs)) continue;
    try {
      const { from, to, id, body, repeated } = JSON.parse(line);
      if (repeated !== true) yield { atNs, from, to, id, body };
    } catch {
      // A kill has cut off the last line.
    }
  }
}
