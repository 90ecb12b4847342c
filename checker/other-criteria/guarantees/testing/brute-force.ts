/** The guarantees as docs/reference/models.md defines them. This shares no code with the models. */
import type { CheckVerdict } from '../../../result.ts';
import type { Play } from './plays.ts';

const select = (plays: readonly Play[], f: string, ...types: Play['type'][]) =>
  plays.filter((play) => play.f === f && types.includes(play.type));

/** Follows each element through all reads, like Jepsen. */
export function judgeSet(plays: readonly Play[]): CheckVerdict {
  const reads = select(plays, 'read', 'ok');
  const adds = select(plays, 'add', 'ok', 'info');
  const copies = (read: Play, element: number) =>
    (read.output as number[]).filter((item) => item === element).length;
  for (const element of new Set([
    ...adds.map((add) => add.input),
    ...reads.flatMap((read) => read.output),
  ] as number[])) {
    const own = adds.filter(({ input }) => input === element);
    for (const read of reads) {
      if (copies(read, element) > own.filter(({ start }) => start < read.end).length)
        return 'violation';
    }
    const present = reads.filter((read) => copies(read, element) > 0);
    const absent = reads.filter((read) => copies(read, element) === 0);
    const known = Math.min(...[...own, ...present].map(({ end }) => end));
    const lastAbsent = Math.max(...absent.map(({ start }) => start));
    if (known < lastAbsent && present.every(({ start }) => start < lastAbsent)) return 'violation';
  }
  const isTested = adds.some((add) => reads.some((read) => add.end < read.start));
  return isTested ? 'valid' : 'inconclusive';
}

/** Tries each write, and the empty register, as the source of each answer. */
export function judgeRegister(plays: readonly Play[]): CheckVerdict {
  const reads = select(plays, 'read', 'ok');
  const acknowledged = select(plays, 'write', 'ok');
  const sources = [{ input: null, start: -1, end: -1 }, ...select(plays, 'write', 'ok', 'info')];
  for (const read of reads) {
    const isReplaced = (source: Pick<Play, 'end'>) =>
      acknowledged.some(({ start, end }) => source.end < start && end < read.start);
    const possible = sources.filter(
      ({ input, start }) => input === read.output && start < read.end,
    );
    if (possible.every((source) => read === reads.at(-1) && isReplaced(source))) return 'violation';
  }
  const isTested = reads.some((read) => acknowledged.every(({ end }) => end < read.start));
  return isTested && acknowledged.length > 0 ? 'valid' : 'inconclusive';
}

/** Tries every way to give each dequeued value an enqueue of its own. */
export function judgeQueue(plays: readonly Play[], redelivers: boolean): CheckVerdict {
  const drains = select(plays, 'drain', 'ok');
  const taken = [...select(plays, 'dequeue', 'ok'), ...drains].flatMap(({ output, end }) =>
    [output ?? []].flat().map((value) => ({ value, end })),
  );
  const listLeftovers = (at: number, free: readonly Play[]): (readonly Play[])[] => {
    const dequeue = taken[at];
    if (dequeue === undefined) return [free.filter(({ type }) => type === 'ok')];
    const mayRepeat = plays.some(
      ({ f, input, start }) => f === 'enqueue' && input === dequeue.value && start < dequeue.end,
    );
    const firsts = free
      .filter(({ input, start }) => input === dequeue.value && start < dequeue.end)
      .flatMap((used) =>
        listLeftovers(
          at + 1,
          free.filter((other) => other !== used),
        ),
      );
    return redelivers && mayRepeat ? [...firsts, ...listLeftovers(at + 1, free)] : firsts;
  };
  const leftovers = listLeftovers(0, select(plays, 'enqueue', 'ok', 'info'));
  const countInfos = (f: string) =>
    select(plays, f, 'info').filter(({ start }) => !redelivers && start < (drains.at(-1)?.end ?? 0))
      .length;
  const info = countInfos('dequeue');
  const countMissed = (left: readonly Play[]) =>
    left.filter(({ end }) => drains.some(({ start }) => end < start)).length;
  if (leftovers.length === 0) return 'violation';
  if (leftovers.every((left) => countMissed(left) > info))
    return countInfos('drain') > 0 ? 'inconclusive' : 'violation';
  // No value may still wait in the queue, even if the dequeues took those that a drain should have.
  const fewest = (count: (left: readonly Play[]) => number) => Math.min(...leftovers.map(count));
  const isEmpty = fewest((left) => left.length) === fewest(countMissed);
  return isEmpty && taken.length > 0 ? 'valid' : 'inconclusive';
}

/** Tries every total. */
export function judgeBank(
  plays: readonly Play[],
  stated: number | undefined,
  allowsNegative: boolean,
): CheckVerdict {
  const reads = select(plays, 'read', 'ok');
  const seen = reads.map(({ output }) => Object.values(output ?? {}) as (number | null)[]);
  const totals = stated === undefined ? Array.from({ length: 81 }, (_, i) => i - 40) : [stated];
  const fits = (total: number) =>
    seen.every(
      (balances) =>
        balances.every((balance) => balance !== null && (allowsNegative || balance >= 0)) &&
        balances.reduce<number>((rest, balance) => rest - (balance ?? 0), total) === 0,
    );
  if (!totals.some(fits)) return 'violation';
  const transfers = select(plays, 'transfer', 'ok');
  const isTested = reads.some((read) => transfers.some(({ start }) => start < read.end));
  const isCompared = stated !== undefined || (reads.length > 1 && seen.flat().length > 0);
  return isTested && isCompared ? 'valid' : 'inconclusive';
}
