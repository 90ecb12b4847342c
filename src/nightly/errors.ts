/** Runs that ended with an error. They say nothing about the store, so they are no bugs. */
import type { StoredNight } from './night-folder.ts';
import { type FailureLine, seedKey } from './records.ts';

/** The runs of one claim that ended with the same error. */
export interface RunError {
  /** `flaky`: a seed passed when it was repeated. `not tried`: it is from the night before. */
  readonly status: 'certain' | 'flaky' | 'not tried';
  /** The night in which it appeared. */
  readonly since: StoredNight;
  /** The night that has its runs. */
  readonly stored: StoredNight;
  /** One for each seed. */
  readonly lines: readonly [FailureLine, ...FailureLine[]];
  /** `failed` of the `runs` with these seeds ended with an error. */
  readonly failed: number;
  readonly runs: number;
}

/** The errors of the last of these nights, and those of earlier ones that it has not tried yet. */
export function collectErrors(nights: readonly StoredNight[]): readonly RunError[] {
  return nights.reduce(addErrors, [] as readonly RunError[]);
}

/** @param known the errors after the night before */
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
    return { status, since: before?.since ?? stored, stored, lines, failed, runs: all.length };
  });
  const untried = known.filter(
    ({ lines }) =>
      !lines.some((line) => linesOf.has(seedKey(line))) &&
      !groups.some(([line]) => errorKey(line) === errorKey(lines[0])),
  );
  return [...tonight, ...untried.map((error) => ({ ...error, status: 'not tried' as const }))];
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
