/** Decides which runs of a night have a fast clock, and which use normal speed. */
import type { System } from '../../contract/system.ts';
import { selectDoubts } from '../bugs/quiet.ts';
import type { Claim } from '../claims/claim.ts';
import { tallyIn } from '../claims/status.ts';
import type { Job, Ledger, NightRecord } from '../records.ts';
import { runsIn } from '../tally.ts';

/** One in this many new runs of a claim, the last of each group, uses normal speed. */
const RUNS_PER_TRUE_RUN = 5;

/**
 * The speed of a usual run of a claim. Undefined if its scenario decides, or nothing has a speed.
 */
export function findSpeed(
  job: Pick<Job, 'speed' | 'reproducer'>,
  claim: Claim,
  store: Pick<System, 'speed'>,
): number | undefined {
  if (claim.scenario !== undefined) return undefined;
  const speed = job.speed ?? (job.reproducer ?? store).speed ?? 1;
  return speed === 1 && store.speed === undefined ? undefined : speed;
}

/**
 * Whether the next new run of a claim uses normal speed. Runs are counted across all nights, so
 * that short nights get their share too. Normal speed is also used when the fast clock spoils most
 * runs, so that the claim still gets its evidence.
 */
export function isTrueRunDue(
  claim: Claim,
  { evidence, doubts }: Ledger,
  night: Pick<NightRecord, 'tallies' | 'running'>,
): boolean {
  const { inconclusive = 0, valid = 0 } = tallyIn(night.tallies, claim)?.runs ?? {};
  const isInDoubt = selectDoubts(doubts, [claim]).some(({ doubt }) => doubt === 'fast clock');
  const made = evidence
    .filter(({ tally }) => tally.claim === claim.name)
    .reduce((sum, { tally }) => sum + runsIn(tally), 0);
  const begun = night.running.filter((job) => job.claim === claim.name).length;
  return (made + begun + 1) % RUNS_PER_TRUE_RUN === 0 || (isInDoubt && inconclusive > valid);
}
