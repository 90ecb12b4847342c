import { readKind } from '../../base/logs/lines.ts';
import { describeFewSyncs } from '../../contract/crash-points.ts';
import type { VerdictFile } from '../records/results.ts';
import { describeLifeEvent } from './life-wording.ts';

/** The limit for one night. It is needed because a panic may have a new message in each run. */
export const MAX_INCIDENTS = 20;

const EXCUSED_CRASH = 'excused crash';

/**
 * Something that changes no verdict, but that somebody should look at. A night lists each kind, and
 * keeps a run of it.
 * @internal
 */
export interface Incident {
  /** Equal for incidents of one kind. */
  readonly what: string;
  readonly sentence: string;
}

/** Whether an incident is an exit that a fault explains. */
export function isExcusedCrash({ what }: Pick<Incident, 'what'>): boolean {
  return what.startsWith(EXCUSED_CRASH);
}

/**
 * The writes of a run that were not synced, its cuts that leaked, and the crashes that a fault has
 * excused, each kind once.
 */
export function listIncidents({
  faults,
  lives = [],
  fewSyncs,
}: Pick<VerdictFile, 'faults' | 'lives' | 'fewSyncs'>): readonly Incident[] {
  const leaks = faults
    .filter(({ hasLeaked }) => hasLeaked)
    .map(({ id, what, evidence }) => ({
      what: 'leak',
      sentence: `a cut leaked: fault ${id} ${what}, but ${evidence}`,
    }));
  const names = [...new Set(lives.map(({ name }) => name))];
  const crashes = lives
    .filter(({ judgement }) => judgement?.kind === 'excused' && judgement.isCrash)
    .map(({ lastWords = '', ...exit }) => ({
      what: `${EXCUSED_CRASH} ${exit.code} ${readKind(lastWords, names)}`,
      sentence: `${exit.name} ${describeLifeEvent(exit)}${lastWords && `: ${lastWords}`}`,
    }));
  const syncs = fewSyncs ? [{ what: 'few syncs', sentence: describeFewSyncs(fewSyncs) }] : [];
  return [...syncs, ...leaks, ...crashes].filter(
    (incident, at, all) => at === all.findIndex(({ what }) => what === incident.what),
  );
}
