import { onlyReads, TXN } from '../../../checker/core/history/steps.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { findAnswer } from '../../../workloads/pair-events.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { joinTried } from '../../contract/tried.ts';
import {
  type ChainRecord,
  type ChainResult,
  countChain,
} from '../../nemesis/chains/chain-record.ts';
import { isKill } from '../../nemesis/faults/list.ts';
import { locateAnswer } from '../findings/failure-sites.ts';
import { describeLifeEvent } from '../findings/life-wording.ts';
import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { FailureSite, VerdictFile } from '../records/results.ts';

/**
 * Gives each chain of a run its result. That needs the whole verdict, because the checker or the final reads may find
 * much later what a chain has done.
 *
 * @param reads the operations that change nothing
 */
export function judgeChains(
  records: RunRecords,
  verdict: VerdictFile,
  reads: readonly string[],
): Pick<VerdictFile, 'chains' | 'tried' | 'lastWellNs'> {
  const { observations, history } = records;
  const played = [
    ...new Map(ofType(observations, 'chain').map(({ chain }) => [chain.number, chain])).values(),
  ];
  const spans = played.map((chain, at) => ({
    chain,
    untilNs: played[at + 1]?.startNs ?? Infinity,
  }));
  const trouble = locateTrouble(records, verdict, reads);
  const suspects = spans.filter(
    ({ chain, untilNs }) => trouble && chain.startNs <= trouble.atNs && untilNs > trouble.sinceNs,
  );
  // Only a kill makes a node forget.
  const kills = verdict.faults.filter(
    (one) =>
      isKill(one) && one.hadEffect !== false && (one.endNs ?? Infinity) >= (trouble?.sinceNs ?? 0),
  );
  const culprit =
    suspects.find(({ chain, untilNs }) =>
      kills.some(
        ({ startNs }) => startNs !== null && chain.startNs <= startNs && startNs < untilNs,
      ),
    ) ?? suspects.at(-1);
  const isChecked =
    verdict.check !== null &&
    verdict.check.verdict !== 'inconclusive' &&
    !verdict.findings?.some(({ kind }) => kind === 'links bypassed');
  const readNs = findLast(observations, 'final reads')
    ? Infinity
    : (played.findLast(({ isReadBack }) => isReadBack)?.startNs ?? 0);
  // A doubt may be dismissed, and a failure without a time may come from any chain.
  const canBlame = verdict.verdict === 'violation' && trouble?.sinceNs !== 0;
  const pauses = measurePausesMs(played, history, reads);
  const sightings = (verdict.lives ?? []).filter(
    ({ judgement }) => judgement?.kind === 'excused' && judgement.isKnown,
  );
  const chains = spans.map((span, at): ChainResult => {
    const chain = {
      ...span.chain,
      pauseMs: pauses[at],
      ...(suspects.includes(span) && { isSuspect: true as const }),
    };
    if (span === culprit && canBlame)
      return { ...chain, outcome: 'failed', why: verdict.summary.split('\n')[0] };
    // A known exit lets its run go on, but it is still a bug.
    const exit = sightings.find(({ atNs }) => chain.startNs <= atNs && atNs < span.untilNs);
    if (exit)
      return { ...chain, outcome: 'failed', why: `${exit.name} ${describeLifeEvent(exit)}` };
    // Only the end of a run shows that the store has survived its last chain.
    const isCleared =
      verdict.verdict === 'valid' ||
      (isChecked &&
        chain.startNs <= readNs &&
        span.untilNs <= (trouble?.sinceNs ?? verdict.ending.atNs));
    if (!isCleared || chain.endNs === undefined) return { ...chain, outcome: 'not tried' };
    return {
      ...chain,
      outcome: chain.miss === undefined ? 'passed' : 'no effect',
      why: chain.miss,
    };
  });
  const faultsEndNs = Math.max(
    played.at(-1)?.startNs ?? 0,
    verdict.phases.find(({ name }) => name === 'faults')?.endNs ?? 0,
  );
  const learned = ofType(observations, 'learned').map(({ tried }) => tried);
  return {
    ...(trouble && { lastWellNs: trouble.sinceNs }),
    ...(chains.length > 0 && { chains }),
    ...(learned.length > 0 && {
      tried: joinTried(
        ...learned,
        ...chains.map((one) => countChain({ endNs: faultsEndNs, ...one })),
      ),
    }),
  };
}

/** From when all was last known to be well until the first failure. Of several lost writes, the newest one says most. */
function locateTrouble(
  { history, run }: RunRecords,
  { sites: [site] = [], check, failure, ending }: VerdictFile,
  reads: readonly string[],
): FailureSite | undefined {
  if (site === undefined) return undefined;
  if (site.sinceNs >= ending.atNs && !(failure && 'atNs' in failure))
    return { ...site, sinceNs: 0 };
  // A node that has answered rightly for a key had not lost it yet.
  const rightNs = (check?.counterexamples ?? []).flatMap((one) => {
    const wrong = findAnswer(history, one.violatingOperation);
    const right = history.findLast(
      ({ type, f, key, node, time = 0 }, at) =>
        reads.includes(f) &&
        at < one.violatingOperation &&
        time < site.atNs &&
        type === 'ok' &&
        key !== undefined &&
        key === wrong?.key &&
        node === wrong.node,
    );
    return [locateAnswer(one, history, run.config).sinceNs, right?.time ?? 0];
  });
  return { ...site, sinceNs: Math.max(site.sinceNs, ...rightNs.filter((ns) => ns < site.atNs)) };
}

/** For each chain, the longest time for which clients tried in vain to write. */
function measurePausesMs(
  chains: readonly ChainRecord[],
  history: readonly HistoryEvent[],
  reads: readonly string[],
): readonly number[] {
  const pauses = chains.map(() => 0);
  if (chains.length === 0) return pauses;
  let at = -1;
  let sinceNs: number | undefined;
  for (const { process, type, f, value, error, time = 0 } of history) {
    if (process === 'nemesis' || (f === TXN ? onlyReads(value) : reads.includes(f))) continue;
    while (sinceNs === undefined && time >= (chains[at + 1]?.startNs ?? Infinity)) at++;
    if (type === 'invoke') sinceNs ??= time;
    if (sinceNs !== undefined && at >= 0 && sinceNs <= (chains[at]?.endNs ?? Infinity))
      pauses[at] = Math.max(pauses[at] ?? 0, Math.round((time - sinceNs) / NS_PER_MS));
    if (type === 'ok' || error === 'mismatch') sinceNs = undefined;
  }
  return pauses;
}
