import type { Verdict } from '../../run/records/results.ts';

/** The exit codes of commands that end with a verdict. */
export const EXIT_CODES: Readonly<Record<Verdict, number>> = {
  valid: 0,
  violation: 1,
  inconclusive: 2,
  error: 3,
};

/** Wrong arguments or a malformed input file (EX_USAGE of sysexits.h). */
export const EXIT_USAGE = 64;

const WORST_FIRST = ['violation', 'error', 'refused', 'inconclusive', 'valid'] as const;

/** The exit code of several runs or files: that of the worst, so that none hides a violation. */
export function chooseExitCode(verdicts: readonly (Verdict | 'refused')[]): number {
  const worst = WORST_FIRST.find((verdict) => verdicts.includes(verdict)) ?? 'inconclusive';
  return worst === 'refused' ? EXIT_USAGE : EXIT_CODES[worst];
}
