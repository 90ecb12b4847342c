/** Tells how a node has ended by itself, or has failed to start. */
import { visible } from '../../../../checker/core/history/visible.ts';
import { SETTLE_MS } from '../../../base/failed-restart.ts';
import { type NodeNames, nodeName } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { Failure } from '../../../run/findings/failure.ts';
import { UNCAUGHT } from '../../../run/findings/finding.ts';
import { countNoun, formatBody, joinWords } from '../../format.ts';
import type { NodeRecords } from '../../records/node-records.ts';
import type { ToldEvent } from './told-events.ts';

type Exit = Pick<
  Extract<Failure, { readonly kind: 'exit' }>,
  'node' | 'name' | 'isAtStart' | 'atNs'
>;

/**
 * A process that has lived this many times as long as the last one has not failed in the same way.
 */
const LONGER_LIFE = 3;

/** One process of a node. */
interface Life {
  /** Missing for the first one, if its start was not recorded. */
  readonly startNs: number | undefined;
  /** Set if it has ended by itself. */
  exitNs?: number;
  /** Set if a fault has ended it. */
  isStopped?: true;
}

function listLives({ processes }: NodeRecords, node: number): readonly Life[] {
  const lives: Life[] = [];
  for (const { node: own, atNs, event } of processes) {
    if (own !== node || event === 'failed write' || event === 'failed sync') continue;
    if (event === 'start' || lives.length === 0)
      lives.push({ startNs: event === 'start' ? atNs : undefined });
    const life = lives.at(-1) as Life;
    if (event === 'start' || life.exitNs !== undefined) continue;
    if (event === 'exit') life.exitNs = atNs;
    else life.isStopped = true;
  }
  return lives;
}

/**
 * The last starts of a node that have all failed, the earliest first. A restart policy may try many
 * times.
 */
function listFailedStarts(lives: readonly Life[]): readonly Life[] {
  const measure = ({ startNs = -Infinity, exitNs = Infinity }: Life) => exitNs - startNs;
  const last = lives.findLastIndex(({ exitNs }) => exitNs !== undefined);
  const failed = lives[last];
  if (failed === undefined || last < lives.length - 2) return [];
  const longestNs = Math.max(SETTLE_MS * NS_PER_MS, LONGER_LIFE * measure(failed));
  const good = lives.slice(0, last).findLastIndex((life) => !(measure(life) <= longestNs));
  return lives.slice(good + 1, last + 1);
}

/** The node of a failed restart, and the others whose starts were failing from then on. */
export function listFailedNodes(exit: Exit, records: NodeRecords): readonly number[] {
  const [first] = listFailedStarts(listLives(records, exit.node));
  const isFailing = (node: number) => {
    const lives = listLives(records, node);
    const { startNs = -Infinity, exitNs = -Infinity } = listFailedStarts(lives).at(-1) ?? {};
    const ownNs = (first?.exitNs ?? Infinity) - (first?.startNs ?? 0);
    const isShort = exitNs - startNs <= Math.max(SETTLE_MS * NS_PER_MS, LONGER_LIFE * ownNs);
    return isShort && exitNs >= (first?.startNs ?? Infinity);
  };
  const all = new Set([exit.node, ...records.processes.map(({ node }) => node)]);
  return [...all].filter((node) => node === exit.node || isFailing(node));
}

/**
 * The start, the last arrival and the end of the process that failed. Of many failed starts, the
 * first one counts.
 */
export function listLastEvents(
  exit: Exit,
  records: NodeRecords,
  names: NodeNames,
  runEndNs: number,
): ToldEvent[] {
  const { node, name, isAtStart, atNs: noticedNs = Infinity } = exit;
  const { output, messages } = records;
  const lives = listLives(records, node).filter(({ startNs = 0 }) => startNs <= noticedNs);
  const isFailing =
    isAtStart &&
    lives.slice(-2).some(({ exitNs }) => exitNs !== undefined) &&
    !lives.at(-1)?.isStopped;
  const attempts = isFailing ? listFailedStarts(lives) : [];
  const { startNs, exitNs } = attempts[0] ?? lives.at(-1) ?? {};
  const lastLine = lives.length === 0 ? output.findLast((line) => line.node === node) : undefined;
  const atNs = Math.min(exitNs ?? lastLine?.atNs ?? runEndNs, noticedNs);
  const common = { details: [], isDeciding: true, isWrong: false };
  const arrivals = messages.flatMap((sent, message) =>
    (sent.to === node ? (sent.arrivalsNs ?? []) : [])
      .filter((arrivedNs) => arrivedNs <= atNs && arrivedNs >= (startNs ?? -Infinity))
      .map((arrivedNs) => ({ ...sent, message, arrivedNs })),
  );
  const others = isAtStart ? listFailedNodes(exit, records).filter((other) => other !== node) : [];
  const remarks = [
    ...(attempts.length > 1 ? [countNoun(attempts.length - 1, 'later start')] : []),
    ...others.map((other) => nodeName(other, names)),
  ];
  const end = name === UNCAUGHT ? 'ends with an uncaught exception' : 'exits unexpectedly';
  return [
    ...(isAtStart && startNs !== undefined
      ? [{ ...common, node, atNs: startNs, text: 'starts again' }]
      : []),
    ...arrivals
      .sort((a, b) => a.arrivedNs - b.arrivedNs)
      .slice(-1)
      .map(({ from, body, atNs, message, arrivedNs }) => {
        const text = visible(`sends ${nodeName(node, names)} ${formatBody(body)}`);
        return { ...common, node: from, atNs, text, message, arrivedNs };
      }),
    {
      ...common,
      node,
      atNs,
      isWrong: true,
      isEnd: true,
      text: isAtStart ? 'fails to start' : end,
      ...(remarks.length > 0 && { remark: visible(`${joinWords(remarks, 'and')} failed too`) }),
    },
  ].sort((a, b) => a.atNs - b.atNs);
}
