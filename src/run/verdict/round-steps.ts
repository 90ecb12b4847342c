/** Says what clients achieved during each step of one round of a scenario. */
import { onlyReads, TXN } from '../../../checker/core/history/steps.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { RoundRecord } from '../../nemesis/scenario/round.ts';
import { ofType, type RunRecords } from '../records/records.ts';
import type { ShownRound } from '../records/verdict-parts/faults.ts';

/**
 * The round in which the run has failed, or else the first one that went wrong, or else the first.
 * A last round that had no time for its steps has not gone wrong.
 *
 * @param failedNs when the run first went wrong, if it did
 */
export function showRound(
  { observations, history }: RunRecords,
  reads: readonly string[],
  failedNs: number | undefined,
): ShownRound | undefined {
  const rounds = ofType(observations, 'round').filter(({ steps }) => steps !== undefined);
  const hasBegun = ({ steps }: RoundRecord) =>
    failedNs !== undefined && (steps?.[0]?.startNs ?? 0) <= failedNs;
  const shown =
    rounds.findLast(hasBegun) ??
    rounds.find(({ problem, isCutShort }) => problem !== null && !isCutShort) ??
    rounds[0];
  if (shown?.steps === undefined) return undefined;
  const [fromNs, toNs] = [
    shown.steps[0]?.startNs ?? 0,
    Math.max(...shown.steps.map(({ endNs }) => endNs)),
  ];
  const answers = history.filter(
    ({ type, time = 0 }) => type === 'ok' && time >= fromNs && time < toNs,
  );
  const isRead = ({ f, value }: HistoryEvent) => (f === TXN ? onlyReads(value) : reads.includes(f));
  const steps = shown.steps.map((step) => {
    const own = answers.filter(({ time = 0 }) => time >= step.startNs && time < step.endNs);
    const readCount = own.filter(isRead).length;
    return { ...step, reads: readCount, writes: own.length - readCount };
  });
  const { round, problem, isCutShort } = shown;
  const isWrong = problem !== null && (!isCutShort || rounds.length === 1);
  return { round, ...(isWrong && { problem }), steps };
}
