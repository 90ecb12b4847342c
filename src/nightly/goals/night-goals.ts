/** The goals that are about the night itself: it works, it ends, and its records are complete. */
import { basename } from 'node:path';
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { getTraits } from '../../contract/runtime.ts';
import { makeClaimReproducer, restoreClaim } from '../bugs/reproducers.ts';
import { listLosses } from '../ledger/losses.ts';
import { type FailureLine, type NextJob, type StoredNight, seedKey } from '../records.ts';
import { ownsSeed } from '../shards/shard.ts';
import type { NightFacts, Slot } from '../state/night-state.ts';
import { getStrategy } from '../strategy.ts';
import { type GoalDraft, measureUnmet } from './draft.ts';

/** No failure, such as a full disk, has ended the night early. */
export function listFailure({ current, failure }: NightFacts): readonly GoalDraft[] {
  const subject = { type: 'failure', name: basename(current.folder) } as const;
  return [{ subject, progress: Number(failure === null) }];
}

/** The night has ended because no further run fits. A night that was stopped does not count. */
export function listEnd({ current: { folder, night } }: NightFacts): readonly GoalDraft[] {
  const progress = night.endedAt === null ? measureUnmet(night.spentMs, night.budgetMs) : 1;
  return [{ subject: { type: 'night', name: basename(folder) }, progress }];
}

/** A seed that has ended with an error runs again, until it passes once or has had enough tries. */
export function listRetries({ errors, current }: NightFacts): readonly GoalDraft[] {
  const lines = errors.flatMap(({ status, lines }) => (status === 'flaky' ? [] : lines));
  return lines.map((line) => {
    const isRetry = (other: FailureLine) => other.isRepeated && seedKey(other) === seedKey(line);
    const tries = current.failures.filter(isRetry).length;
    const progress = Math.min(1, tries / getStrategy(line).repetitions);
    return {
      subject: { type: 'error', name: line.claim },
      progress,
      nextJob: (slot) => (progress < 1 ? planRetry(line, current, slot) : null),
    };
  });
}

function planRetry(line: FailureLine, { night }: StoredNight, slot: Slot): NextJob | null {
  const listed = slot.claims.find(({ name }) => name === line.claim);
  const isPossible =
    line.cluster === slot.cluster &&
    listed !== undefined &&
    (listed.hasPlantedBug || restoreClaim([listed], makeClaimReproducer(line)) === listed) &&
    ownsSeed(night.shard, line.seed) &&
    !night.running.some((job) => seedKey(job) === seedKey(line));
  if (!isPossible) return null;
  const { claim, cluster, seed, durationMs, played, speed = 1 } = line;
  const clock = getTraits(line).usesContainers && { speed };
  return { claim, seed, durationMs, played, ...clock, cluster, why: 'failed before' };
}

/** No seed ends with an error in all its runs. An error is ignored if a retry passed. */
export function listCertainErrors({ errors }: NightFacts): readonly GoalDraft[] {
  return errors
    .filter(({ status }) => status === 'certain')
    .map(({ lines: [{ claim }] }) => ({ subject: { type: 'error', name: claim }, progress: 0 }));
}

/** Records that are lost may have held an open bug, so later nights must have time to find it. */
export function listLostRecords({ ledger }: NightFacts): readonly GoalDraft[] {
  return listLosses(ledger).map(({ night, nightsSince }) => ({
    subject: { type: 'lost records', name: night },
    progress: measureUnmet(nightsSince, QUIET_NIGHTS),
  }));
}
