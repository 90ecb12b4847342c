/** Lists the rounds of a scenario, with what clients achieved during each of their steps. */

import type { HistoryEvent } from '../../../checker/index.ts';
import { isRead } from '../../../workloads/workload.ts';
import type { RoundRecord } from '../../nemesis/scenario/round.ts';
import { ofType, type RunRecords } from '../records/records.ts';
import type { VerdictFile } from '../records/results.ts';
import type { ShownRound } from '../records/verdict-parts/faults.ts';
import { findFirstSite } from './sites.ts';

/** A scenario with `every` may have thousands of rounds. */
const MAX_ROUNDS = 60;

/**
 * Shows the round in which the run failed, or else the first round that went wrong, or else the
 * first round. `otherRounds` has the rounds around it.
 *
 * @param reads the operations that change nothing
 */
export function showRounds(
  records: RunRecords,
  verdict: VerdictFile,
  reads: readonly string[],
): Pick<VerdictFile, 'shownRound' | 'otherRounds'> {
  const { observations, history } = records;
  const rounds: readonly RoundRecord[] = ofType(observations, 'round').filter(
    ({ steps }) => steps !== undefined,
  );
  const failedNs =
    verdict.verdict === 'violation' && rounds.length > 0
      ? findFirstSite(records, verdict)?.atNs
      : undefined;
  const failed = findFailedRound(rounds, verdict, failedNs);
  // A last round that had no time for its steps has not gone wrong.
  const isWrong = ({ problem, isCutShort }: RoundRecord) =>
    problem !== null && (!isCutShort || rounds.length === 1);
  const shown = failed ?? rounds.find(isWrong) ?? rounds[0];
  if (shown === undefined) return {};
  const answers = history.filter(({ type }) => type === 'ok');
  const classics = new Map(verdict.chains?.map(({ number, classic }) => [number, classic]));
  const show = (record: RoundRecord): ShownRound => {
    const { round, problem, unseen } = record;
    const classic = classics.get(round);
    const usual = problem === null ? (unseen ? 'blind' : 'played out') : 'cut short';
    return {
      round,
      ...(classic !== undefined && { classic }),
      result: record === failed ? 'failed' : isWrong(record) ? 'went wrong' : usual,
      ...(problem !== null && isWrong(record) && { problem }),
      ...(record === failed && failedNs !== undefined && { failedNs }),
      steps: countAnswers(record, answers, reads),
    };
  };
  const from = Math.max(0, rounds.indexOf(shown) + 1 - MAX_ROUNDS);
  const others = rounds.slice(from, from + MAX_ROUNDS).filter((round) => round !== shown);
  return { shownRound: show(shown), ...(others.length > 0 && { otherRounds: others.map(show) }) };
}

/**
 * Returns the blamed chain if the run has chains, or undefined if that chain is not a round.
 * Without chains, returns the last round that began before the failure.
 */
function findFailedRound(
  rounds: readonly RoundRecord[],
  { chains }: VerdictFile,
  failedNs: number | undefined,
): RoundRecord | undefined {
  const blamed = chains?.findLast(({ outcome }) => outcome === 'failed');
  if (chains !== undefined) return rounds.find(({ round }) => round === blamed?.number);
  return rounds.findLast(({ steps }) => (steps?.[0]?.startNs ?? 0) <= (failedNs ?? -1));
}

function countAnswers(
  { steps = [] }: RoundRecord,
  answers: readonly HistoryEvent[],
  reads: readonly string[],
): ShownRound['steps'] {
  const [fromNs, toNs] = [steps[0]?.startNs ?? 0, Math.max(...steps.map(({ endNs }) => endNs))];
  const ofRound = answers.filter(({ time = 0 }) => time >= fromNs && time < toNs);
  return steps.map((step) => {
    const own = ofRound.filter(({ time = 0 }) => time >= step.startNs && time < step.endNs);
    const readCount = own.filter((event) => isRead(event, reads)).length;
    return { ...step, reads: readCount, writes: own.length - readCount };
  });
}
