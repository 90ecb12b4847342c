import type { VerdictFile } from '../records/results.ts';

/**
 * What the speed of a run means for its verdict, as sentences. Null if no faster clock was planned.
 */
export function describeSpeed({
  speed,
  speedObstacle,
  verdict,
  failure,
  isAtNormalSpeedToo,
}: VerdictFile): string | null {
  if (speedObstacle !== undefined)
    return `The run stayed at normal speed, because ${speedObstacle}.`;
  if (speed === undefined) return null;
  const fact = `All clocks of the store ran ${speed} times as fast.`;
  if (verdict !== 'violation') return fact;
  if (isAtNormalSpeedToo && (failure?.kind === 'outage' || failure?.kind === 'exit'))
    return `${fact} The failure persisted when they returned to normal speed.`;
  return `${fact} Clients ran at normal speed, so any lease or session of theirs was shorter.`;
}

/** What shrinking has found out about a failure on a fast clock, as a sentence. */
export function describeTrueSpeedTry(hasFailed: boolean | undefined): string {
  if (hasFailed === undefined) return 'Whether it fails at normal speed is not known.';
  return hasFailed ? 'It has also failed at normal speed.' : 'One run at normal speed has passed.';
}
