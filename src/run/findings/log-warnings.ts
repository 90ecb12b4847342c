import { readKind } from '../../base/logs/lines.ts';
import type { NodeNames } from '../../base/network.ts';
import type { VerdictFile } from '../records/results.ts';

/** The limit for one night. */
const MAX_WARNINGS = 30;

/**
 * A severe line in the nodes' logs that decides no verdict. Lines that differ only in their values
 * count as one.
 * @internal
 */
export interface LogWarning {
  readonly kind: string;
  readonly text: string;
  readonly count: number;
  readonly isCritical?: true | undefined;
}

/**
 * The error lines of a run, without those that it already shows as a finding or as the reason for
 * an exit.
 */
export function listLogWarnings(
  { logged, lives = [] }: Pick<VerdictFile, 'logged' | 'lives'>,
  names: NodeNames,
): readonly LogWarning[] {
  const reasons = lives.flatMap(({ lastWords }) => (lastWords ? readKind(lastWords, names) : []));
  return (logged?.lines ?? [])
    .filter(({ pattern }) => pattern === undefined)
    .map(({ text, count, isCritical }) => ({
      kind: readKind(text, names),
      text,
      count,
      isCritical,
    }))
    .filter(({ kind }) => !reasons.some((reason) => reason.endsWith(kind)));
}

/**
 * Merges warnings of the same kind. Critical warnings come first, and then rare ones, because
 * faults cause the common ones.
 */
export function joinLogWarnings(all: readonly LogWarning[]): readonly LogWarning[] {
  const joined = new Map<string, LogWarning>();
  for (const warning of all)
    joined.set(warning.kind, {
      ...warning,
      count: warning.count + (joined.get(warning.kind)?.count ?? 0),
    });
  return [...joined.values()]
    .sort((a, b) => Number(!a.isCritical) - Number(!b.isCritical) || a.count - b.count)
    .slice(0, MAX_WARNINGS);
}
