import { getTraits } from '../../contract/runtime.ts';
import { listLastStops, locateFailure } from '../findings/failure-sites.ts';
import type { RunRecords } from '../records/records.ts';
import type { VerdictFile } from '../records/results.ts';
import type { FailureSite, SitesPart } from '../records/verdict-parts/judgement.ts';

/** Says where a run went wrong. Empty if the run's seed reproduces it exactly. */
export function locateSites(
  records: RunRecords,
  verdict: VerdictFile,
  lasting: FailureSite | null | undefined,
): SitesPart {
  const { failure, doubts = [] } = verdict;
  const { config } = records.run;
  const hasFailed = verdict.verdict === 'violation' || doubts.length > 0;
  if (!hasFailed || getTraits(config).isRepeatable) return {};
  const { shownNs: _, ...site } = locateFailure(verdict, records.history, config);
  // A store may have been slow to start, and have been broken only by a later fault.
  const hasLaterFaults =
    failure?.kind === 'outage' &&
    verdict.faults.some(({ startNs }) => startNs !== null && startNs > site.atNs);
  const second = lasting ?? (hasLaterFaults && { ...site, atNs: verdict.ending.atNs });
  return {
    sites: second ? [site, second] : [site],
    lastStops: listLastStops(verdict.faults, site),
  };
}

/**
 * Where a run first went wrong, even if its seed reproduces it. Undefined if nothing went wrong.
 */
export function findFirstSite(
  { history, run }: RunRecords,
  verdict: VerdictFile,
): FailureSite | undefined {
  if (verdict.sites !== undefined || verdict.verdict !== 'violation') return verdict.sites?.[0];
  return locateFailure(verdict, history, run.config);
}
