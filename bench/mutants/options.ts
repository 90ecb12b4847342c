/** A year. Infinity would not survive the way to another process, which is JSON. */
const NO_LIMIT_MINUTES = 525_600;

/** When `--minutes` are over, on the clock of `performance.now()`. NaN if that is not a number. */
export function toDeadlineMs(minutes: string | undefined): number {
  return performance.now() + 60_000 * Number(minutes ?? NO_LIMIT_MINUTES);
}

export function refuse(message: string): void {
  process.stderr.write(`${message}\n`);
  process.exitCode = 64;
}
