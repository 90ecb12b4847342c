import { visible } from '../../../../checker/history/visible.ts';
import { type NodeNames, nodeName } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { FAILED_RESTART, UNCAUGHT } from '../../../run/findings/finding.ts';
import { readFindings } from '../../../run/findings/stored-findings.ts';
import type { VerdictFile } from '../../../run/records/results.ts';
import { formatBody } from '../../format.ts';
import type { NodeRecords } from '../../records/node-records.ts';
import type { Note } from '../page-data.ts';

/** A shorter line may appear in a verdict by chance. */
const MIN_QUOTED_LENGTH = 12;
/** Lines within this time belong to one end of a node. */
const SAME_END_NS = 0.1e9;
const MAX_LAST_MESSAGES = 2;

/** An event of the verdict, with its part in the failure. */
interface ToldEvent extends Note {
  readonly isDeciding: boolean;
  readonly isWrong: boolean;
}

/** The clues and the story of a verdict, each event once. */
export function listToldEvents(
  { clues = [], story = [] }: VerdictFile,
  names: NodeNames,
): ToldEvent[] {
  const describeStates = ({ states = {} }: Partial<(typeof story)[number]> = {}) =>
    Object.entries(states).map(([node, lines]) => `${nodeName(+node, names)}: ${lines.join('; ')}`);
  const isSame = (a: Omit<Note, 'details'>, b: Omit<Note, 'details'>) =>
    a.node === b.node &&
    a.atNs === b.atNs &&
    (a.text.startsWith(b.text) || b.text.startsWith(a.text));
  const deciding = clues.map((clue) => ({
    ...clue,
    details: [...(clue.messages ?? []), ...describeStates(story.find((one) => isSame(one, clue)))],
    isDeciding: true,
  }));
  const others = story
    .filter((line) => !clues.some((clue) => isSame(clue, line)))
    .map((line) => ({
      ...line,
      details: [...(line.message === undefined ? [] : [line.message]), ...describeStates(line)],
      isDeciding: clues.length === 0 && (line.isWrong === true || line.isPremise === true),
    }));
  return [...deciding, ...others]
    .map(({ atNs, node, text, details, isDeciding, isWrong = false }) => {
      return {
        atNs,
        node,
        text: visible(text),
        details: details.map(visible),
        isDeciding,
        isWrong,
      };
    })
    .sort((a, b) => a.atNs - b.atNs);
}

/** Whether the first reason for a verdict is that a node has ended, or cannot start. */
export function hasNodeEnded(verdict: VerdictFile): boolean {
  const key = readFindings(verdict)[0]?.key;
  return key === FAILED_RESTART || key === UNCAUGHT;
}

/**
 * How a node has ended. The verdict has no time for that, but it quotes the node's output, which has
 * one. Empty if that line is not found.
 */
export function listLastEvents(
  verdict: VerdictFile,
  records: NodeRecords | undefined,
  names: NodeNames,
): ToldEvent[] {
  const [reason = ''] = verdict.reasons;
  if (!hasNodeEnded(verdict) || records === undefined || verdict.clues !== undefined) return [];
  const words = reason.split('\n')[0]?.split(/[\s:,]+/) ?? [];
  const quoted = records.output.filter(
    ({ node, text }) =>
      text.trim().length >= MIN_QUOTED_LENGTH &&
      words.includes(nodeName(node, names)) &&
      reason.includes(text.trim()),
  );
  const endNs = quoted.at(-1)?.atNs ?? 0;
  const line = quoted.find(({ atNs }) => atNs >= endNs - SAME_END_NS);
  if (line === undefined) return [];
  const { node, atNs } = line;
  // The times of the output are rounded to milliseconds.
  const arrivals = records.messages
    .flatMap((message) =>
      message.to === node ? (message.arrivalsNs ?? []).map((atNs) => ({ ...message, atNs })) : [],
    )
    .filter((one) => Math.abs(one.atNs - atNs) < NS_PER_MS)
    .sort((a, b) => a.atNs - b.atNs)
    .slice(-MAX_LAST_MESSAGES);
  const common = { node, details: [], isDeciding: true };
  const isRestart = readFindings(verdict)[0]?.key === FAILED_RESTART;
  const text = isRestart ? 'fails to start' : 'ends with an uncaught exception';
  return [
    ...arrivals.map(({ atNs, from, body }) => {
      return {
        ...common,
        atNs,
        isWrong: false,
        text: visible(`gets from ${nodeName(from, names)}: ${formatBody(body)}`),
      };
    }),
    {
      ...common,
      atNs: arrivals.at(-1)?.atNs ?? atNs,
      isWrong: true,
      isEnd: true,
      text,
    },
  ];
}
