import type { NextJob } from '../records.ts';
import type { Goal } from '../state/night-state.ts';

/**
 * The run of the most urgent goal whose run fits. Null if there is none.
 *
 * @param prepare completes a job, or returns null if there is no time for it
 */
export function chooseJob<Offer, Prepared>(
  goals: readonly Goal<Offer>[],
  offer: Offer,
  prepare: (job: NextJob) => Prepared | null,
): Prepared | null {
  for (const goal of goals) {
    const job = goal.nextJob(offer);
    const prepared = job && prepare(job);
    if (prepared !== null) return prepared;
  }
  return null;
}
