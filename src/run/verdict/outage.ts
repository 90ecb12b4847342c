import type { HistoryEvent } from '../../../checker/index.ts';
import { nodeName } from '../../base/network.ts';
import { formatSeconds } from '../../base/time.ts';
import type { Advice } from '../../contract/trace-check.ts';
import { type FindingLabel, OUTAGE } from '../findings/finding.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { ClueLine, PhaseRecord } from '../records/results.ts';
import { findLoop, type LoggedMessage, type Loop } from './loops.ts';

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
const QUESTIONS: Readonly<Record<Loop['kind'] | 'vote', string>> = {
  snapshot:
    'Does the receiver install the snapshot and say so? Does the sender then continue with the entry after it (nextIndex and matchIndex in Raft)?',
  'refused request':
    'What does the sender do with this refusal? A Raft leader must lower nextIndex, or send a snapshot if it no longer has those entries. If the request is right, why is it refused?',
  'same refusal':
    'The requests differ, but none fits. What does the sender do with this refusal? A Raft leader must go back to an entry that the follower has, or send a snapshot.',
  entries:
    'Does the receiver acknowledge these entries? Does the sender then continue after them (nextIndex and matchIndex in Raft)?',
  vote: 'Why is this vote refused? A voter compares the terms of the last entries first, and their indexes only if the terms are equal. It may vote again in each new term.',
};

/** Names the exchange that repeats during an outage. Null without an outage, or without one. */
export function explainOutage(
  records: RunRecords,
  findings: readonly FindingLabel[],
  phases: readonly PhaseRecord[],
  reads: readonly string[],
): { readonly advice: Advice; readonly clues: readonly ClueLine[] } | null {
  if (!STALLS.some((kind) => kind === findings[0]?.kind)) return null;
  const healedNs = phases.find(({ name }) => name === 'healed')?.startNs ?? Infinity;
  const [fromNs, toNs] = findLongestPause(records.history, reads);
  const isWanted = (atNs: number) => atNs >= healedNs || (fromNs <= atNs && atNs <= toNs);
  const loop = findLoop(readMessages(records, isWanted), healedNs);
  if (loop === null) return null;
  const { kind, isVote, request, reply } = loop;
  const { nodes, system } = records.run.config;
  const tell = (message: LoggedMessage | undefined, text: string): readonly ClueLine[] => {
    const node = nodes.find((one) => nodeName(one, system.nodeNames) === message?.from);
    if (message === undefined || node === undefined) return [];
    return [{ node, atNs: message.atNs, text, messages: [quote(message.body)] }];
  };
  return {
    advice: { rule: RULE, loop: describeLoop(loop), look: QUESTIONS[isVote ? 'vote' : kind] },
    clues: [
      ...tell(request, `sends the last of these requests to ${request.to}`),
      ...tell(reply, 'answers'),
    ],
  };
}

function describeLoop({ kind, type, count, firstNs, request, reply }: Loop): string {
  const { from, to, atNs } = request;
  const times = `${count.toLocaleString('en')} times`;
  const what = {
    snapshot: `${from} sent ${to} the same snapshot ${times}`,
    'refused request': `${from} sent ${to} the same ${type}, and ${to} refused it ${times}`,
    'same refusal': `${from} kept sending ${type}, and ${to} refused it ${times} with the same reply`,
    entries: `${from} sent ${to} entries from the same index ${times}`,
  }[kind];
  const silence = reply === undefined ? ' The last one got no reply.' : '';
  return `${what}, between ${formatSeconds(firstNs, 1)} and ${formatSeconds(atNs, 1)}.${silence}`;
}

/** Shortens long values first, so that the numbers after them remain. */
function quote(body: unknown): string {
  const text = JSON.stringify(body, (name, value: unknown) => {
    const isData = name !== '' && (Array.isArray(value) || typeof value === 'string');
    return isData && JSON.stringify(value).length > MAX_TEXT / 6 ? '…' : value;
  });
  return text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text;
}

/** The longest time without a successful write. */
export function findLongestPause(
  history: readonly HistoryEvent[],
  reads: readonly string[],
): readonly [fromNs: number, toNs: number] {
  let longest: readonly [number, number] = [0, 0];
  let lastNs = 0;
  for (const { type, f, time = 0 } of history) {
    if (time - lastNs > longest[1] - longest[0]) longest = [lastNs, time];
    if (type === 'ok' && !reads.includes(f)) lastNs = time;
  }
  return longest;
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
      const { from, to, body, repeated } = JSON.parse(line);
      if (repeated !== true) yield { atNs, from, to, body };
    } catch {
      // A kill has cut off the last line.
    }
  }
}
