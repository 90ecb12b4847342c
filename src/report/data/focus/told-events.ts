import { visible } from '../../../../checker/core/history/visible.ts';
import { type NodeNames, nodeName } from '../../../base/network.ts';
import type { ClueLine, VerdictFile } from '../../../run/records/results.ts';
import type { NodeRecords } from '../../records/node-records.ts';
import type { NodeNote } from '../page-data.ts';

/** An event of the verdict, with its part in the failure. */
export interface ToldEvent extends NodeNote {
  readonly isDeciding: boolean;
  readonly isWrong: boolean;
}

/** The clues and the story of a verdict, each event once. */
export function listToldEvents(
  { clues = [], story = [], failure }: VerdictFile,
  records: NodeRecords,
  names: NodeNames,
): ToldEvent[] {
  if (failure?.kind === 'log') {
    const { node, atNs, text } = failure;
    return [
      {
        node,
        atNs,
        text: 'logs a finding',
        details: [visible(text)],
        isDeciding: true,
        isWrong: true,
      },
    ];
  }
  const describeStates = ({ states = {} }: Partial<(typeof story)[number]> = {}) =>
    Object.entries(states).map(([node, lines]) => `${nodeName(+node, names)}: ${lines.join('; ')}`);
  // A clue may say more about a message than the story does.
  const isSame = (a: ClueLine, b: ClueLine) =>
    a.node === b.node &&
    a.atNs === b.atNs &&
    (a.text === b.text || (a.to !== undefined && a.to === b.to));
  const wrongNs = clues.findLast(({ isWrong }) => isWrong)?.atNs ?? Infinity;
  const deciding = clues.map((clue) => ({
    ...clue,
    links: {
      ...findMessage(records, clue, wrongNs),
      ...(clue.id !== undefined && { clue: clue.id }),
    },
    details: [
      ...(clue.messages ?? []),
      ...describeStates(story.find((line) => isSame(clue, line))),
    ],
    isDeciding: true,
  }));
  const others = story
    .filter((line) => !clues.some((clue) => isSame(clue, line)))
    .map((line) => ({
      ...line,
      links: {},
      details: [...(line.message === undefined ? [] : [line.message]), ...describeStates(line)],
      isDeciding: clues.length === 0 && (line.isWrong === true || line.isPremise === true),
    }));
  return [...deciding, ...others]
    .map(({ atNs, node, text, links, details, isDeciding, isWrong = false }) => {
      return {
        atNs,
        node,
        text: visible(text),
        ...links,
        details: details.map(visible),
        isDeciding,
        isWrong,
      };
    })
    .sort((a, b) => a.atNs - b.atNs);
}

/** The message that a clue stands for, and its last arrival that can have mattered. */
function findMessage(
  { messages, messageIds = [] }: NodeRecords,
  { messageId }: ClueLine,
  untilNs: number,
): Pick<NodeNote, 'message' | 'arrivedNs'> {
  const message = messageId === undefined ? -1 : messageIds.indexOf(messageId);
  if (message < 0) return {};
  const arrivalsNs = messages[message]?.arrivalsNs ?? [];
  const arrivedNs = arrivalsNs.findLast((arrivalNs) => arrivalNs <= untilNs) ?? arrivalsNs[0];
  return { message, ...(arrivedNs !== undefined && { arrivedNs }) };
}
