/** Chooses the entries of the logs that most likely show why a run has failed. */
import { findTopic } from '../../base/logs/entries.ts';
import { readKind } from '../../base/logs/lines.ts';
import type { OutputLine } from '../records/node-records.ts';
import type { Band } from './page-data.ts';

const LEVEL_WEIGHTS = { warning: 2, error: 4 };

type Fault = Pick<Band, 'nodes' | 'startNs' | 'endNs'>;

/**
 * The last moment at which a node is known to have been well. That is before the first sign of its
 * failure, and before the fault that it had last been through by then.
 *
 * @param node null if any node may be guilty
 */
export function findLastGoodNs(
  faults: readonly Fault[],
  node: number | null,
  firstSignNs: number,
): number {
  const last = faults
    .filter(({ nodes }) => node === null || nodes.length === 0 || nodes.includes(node))
    .filter(({ startNs }) => startNs <= firstSignNs)
    .toSorted((a, b) => a.endNs - b.endNs)
    .at(-1);
  return last?.startNs ?? firstSignNs;
}

/**
 * For `sort`: unusual entries first, and then the rarest ones. Warnings and errors count as rarer.
 */
export function byInterest(a: OutputLine, b: OutputLine): number {
  return Number(b.isUnusual ?? false) - Number(a.isUnusual ?? false) || weigh(a) - weigh(b);
}

/**
 * Sorts entries by how well they stand for all, and keeps one of each topic. They come in bursts:
 * what one node has logged after one event, such as a crash. The bursts take turns, so that a long
 * one does not push the others out.
 *
 * @param entries in the order of time
 * @param eventsNs when faults began and ended, and processes started
 * @param guilty among equally rare entries, those of this node come first
 */
export function rankEntries<T extends OutputLine>(
  entries: readonly T[],
  eventsNs: readonly number[],
  guilty: number | null,
): readonly T[] {
  const bursts = new Map<string, T[]>();
  for (const entry of entries) {
    const name = `${entry.node} ${eventsNs.filter((atNs) => atNs <= entry.atNs).length}`;
    bursts.set(name, bursts.get(name) ?? []);
    bursts.get(name)?.push(entry);
  }
  const topics = new Set<string>();
  const isNewTopic = ({ text }: T) => {
    const topic = findTopic(readKind(text, undefined));
    return !topics.has(topic) && topics.add(topic);
  };
  return [...bursts.values()]
    .flatMap((burst) => burst.sort(byInterest).map((entry, turn) => ({ entry, turn, burst })))
    .sort(
      (a, b) =>
        (a.turn + 1) * weigh(a.entry) - (b.turn + 1) * weigh(b.entry) ||
        Number(b.entry.node === guilty) - Number(a.entry.node === guilty) ||
        b.burst.length - a.burst.length,
    )
    .map(({ entry }) => entry)
    .filter(isNewTopic);
}

function weigh({ alike = 1, level }: OutputLine): number {
  return alike / (level ? LEVEL_WEIGHTS[level] : 1);
}
