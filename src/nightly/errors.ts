/** Runs that ended with an error. They say nothing about the store, so they are no bugs. */
import { basename } from 'node:path';
import type { StoredNight } from './night-folder.ts';
import { type FailureLine, type RunError, seedKey } from './records.ts';

/** How many of the seeds that ended with the same error are kept and retried. */
const MAX_SEEDS = 5;

/**
 * The errors of a night, plus those of earlier nights that it has not retried yet.
 *
 * @param known the errors after the night before
 */
export function addErrors(known: readonly RunError[], stored: StoredNight): readonly RunError[] {
  const linesOf = groupBy(stored.failures, seedKey);
  const firsts = [...linesOf.values()].flatMap(
    (lines) => lines.find(({ verdict }) => verdict === 'error') ?? [],
  );
  const groups = [...groupBy(firsts, errorKey).values()];
  const tonight = groups.map((lines): RunError => {
    const all = lines.flatMap((line) => linesOf.get(seedKey(line)) ?? []);
    const failed = all.filter(({ verdict }) => verdict === 'error').length;
    // A new version of splitbrain may word the error of the same seed in another way.
    const keys = new Set(lines.flatMap((line) => [errorKey(line), seedKey(line)]));
    const before = known.find((error) =>
      error.lines.some((line) => keys.has(errorKey(line)) || keys.has(seedKey(line))),
    );
    const status = failed < all.length ? 'flaky' : 'certain';
    const [first, ...others] = lines;
    const kept = others.filter(
      (line, at) => at < MAX_SEEDS - 1 || line === lines.find(({ run }) => run),
    );
    return {
      status,
      since: before?.since ?? stored.night.startedAt,
      night: basename(stored.folder),
      lines: [first, ...kept],
      seeds: lines.length,
      failed,
      runs: all.length,
    };
  });
  const untried = known.filter(
    ({ lines }) =>
      !lines.some((line) => linesOf.has(seedKey(line))) &&
      !groups.some(([line]) => errorKey(line) === errorKey(lines[0])),
  );
  const { onlyClaim } = stored.night;
  const carryOver = (error: RunError): RunError =>
    onlyClaim === undefined || error.lines[0].claim === onlyClaim
      ? { ...error, status: 'not tried' }
      : error;
  return [...tonight, ...untried.map(carryOver)];
}

function errorKey({ claim, what }: FailureLine): string {
  return `${claim}: ${what}`;
}

function groupBy(
  lines: readonly FailureLine[],
  makeKey: (line: FailureLine) => string,
): Map<string, [FailureLine, ...FailureLine[]]> {
  const groups = new Map<string, [FailureLine, ...FailureLine[]]>();
  for (const line of lines) {
    const group = groups.get(makeKey(line));
    if (group === undefined) groups.set(makeKey(line), [line]);
    else group.push(line);
  }
  return groups;
}
