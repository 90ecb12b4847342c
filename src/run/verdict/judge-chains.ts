import type { HistoryEvent } from '../../../checker/index.ts';
import { findAnswer } from '../../../workloads/pair-events.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { joinTried, type Tried } from '../../contract/tried.ts';
import {
  type ChainRecord,
  type ChainResult,
  countChain,
  judgeHarmless,
} from '../../nemesis/chains/chain-record.ts';
import { isKill } from '../../nemesis/faults/list.ts';
import { locateAnswer } from '../findings/failure-sites.ts';
import { describeLifeEvent } from '../findings/life-wording.ts';
import { listWritePauses } from '../findings/write-pauses.ts';
import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { FailureSite, VerdictFile } from '../records/results.ts';
import type { ChainsPart } from '../records/verdict-parts/faults.ts';
import { findFirstSite } from './sites.ts';

/** A chain, and the time until the next chain began. */
interface ChainSpan {
  readonly chain: ChainRecord;
  readonly untilNs: number;
}

/** What the whole run shows about its chains. */
interface ChainEvidence {
  readonly verdict: VerdictFile;
  readonly trouble: FailureSite | undefined;
  /** The chain that has caused the violation, if one can be blamed. */
  readonly culprit: ChainSpan | undefined;
  /** The keys were read back after each chain that began by this time. */
  readonly readNs: number;
  /** When the run stopped waiting for its store, because its night had seen an outage before. */
  readonly givenUpNs: number | undefined;
}

/**
 * Gives each chain of a run its result. That needs the whole verdict, because the checker or the
 * final reads may find much later what a chain has done.
 *
 * @param reads the operations that change nothing
 */
export function judgeChains(
  records: RunRecords,
  verdict: VerdictFile,
  reads: readonly string[],
): ChainsPart {
  const played = listPlayedChains(records);
  const spans = played.map((chain, at) => ({
    chain,
    untilNs: played[at + 1]?.startNs ?? Infinity,
  }));
  const site = played.length > 0 ? findFirstSite(records, verdict) : verdict.sites?.[0];
  const trouble = site && locateTrouble(site, records, verdict, reads);
  const suspects = spans.filter(
    ({ chain, untilNs }) => trouble && chain.startNs <= trouble.atNs && untilNs > trouble.sinceNs,
  );
  const culprit = findCulprit(suspects, verdict, trouble) ?? findLastRound(spans, verdict);
  const readNs = findLastReadNs(records, played);
  const hurry = findLast(records.observations, 'short waits');
  const givenUpNs = hurry?.isForKnownOutage && hurry.atNs;
  const evidence = { verdict, trouble, culprit, readNs, givenUpNs };
  const pauses = measurePausesMs(played, records.history, reads);
  const chains = spans.map(
    (span, at): ChainResult => ({
      ...span.chain,
      pauseMs: pauses[at],
      ...(suspects.includes(span) && { isSuspect: true }),
      ...judgeChain(span, evidence),
    }),
  );
  const tried = countTried(records, verdict, chains);
  return {
    ...(verdict.sites && trouble && { lastWellNs: trouble.sinceNs }),
    ...(chains.length > 0 && { chains }),
    ...(tried && { tried }),
  };
}

/** The last record of each chain, in the order in which the chains began. */
function listPlayedChains({ observations }: RunRecords): readonly ChainRecord[] {
  const records = ofType(observations, 'chain');
  return [...new Map(records.map(({ chain }) => [chain.number, chain])).values()];
}

/** The first suspect that has killed a node, or else the last suspect. */
function findCulprit(
  suspects: readonly ChainSpan[],
  { verdict, faults }: VerdictFile,
  trouble: FailureSite | undefined,
): ChainSpan | undefined {
  // Blame no chain for a doubt, which may be dismissed, or for a failure with an unknown start.
  if (verdict !== 'violation' || trouble === undefined || trouble.sinceNs === 0) return undefined;
  // Kills are the prime suspects, because only a kill makes a node lose state.
  const kills = faults.filter(
    (fault) =>
      isKill(fault) && fault.hadEffect !== false && (fault.endNs ?? Infinity) >= trouble.sinceNs,
  );
  const hasKill = (span: ChainSpan) =>
    kills.some(({ startNs }) => startNs !== null && isDuring(span, startNs));
  return suspects.find(hasKill) ?? suspects.at(-1);
}

/** If a run has played only one classic, its last round is blamed, whenever the run failed. */
function findLastRound(
  spans: readonly ChainSpan[],
  { verdict }: VerdictFile,
): ChainSpan | undefined {
  const isRound = ({ chain: { classic } }: ChainSpan) =>
    classic !== undefined && classic === spans[0]?.chain.classic;
  return verdict === 'violation' && spans.every(isRound) ? spans.at(-1) : undefined;
}

function isDuring({ chain, untilNs }: ChainSpan, atNs: number): boolean {
  return chain.startNs <= atNs && atNs < untilNs;
}

function findLastReadNs({ observations }: RunRecords, played: readonly ChainRecord[]): number {
  if (findLast(observations, 'final reads')) return Infinity;
  return played.findLast(({ isReadBack }) => isReadBack)?.startNs ?? 0;
}

function judgeChain(
  span: ChainSpan,
  evidence: ChainEvidence,
): Pick<ChainResult, 'outcome' | 'why'> {
  const { verdict, culprit, givenUpNs } = evidence;
  const { endNs } = span.chain;
  if (span === culprit) return { outcome: 'failed', why: verdict.summary.split('\n')[0] };
  // An exit that the night already knows does not end the run, but it is still a bug.
  const exit = verdict.lives?.find(
    ({ judgement, atNs }) =>
      judgement?.kind === 'excused' && judgement.isKnown && isDuring(span, atNs),
  );
  if (exit) return { outcome: 'failed', why: `${exit.name} ${describeLifeEvent(exit)}` };
  // Giving up is not a finding, but the chain fails so that the next cluster does not get stuck in
  // it too.
  if (givenUpNs !== undefined && isDuring(span, givenUpNs) && verdict.verdict === 'inconclusive')
    return {
      outcome: 'failed',
      why: 'the store did not recover soon, and is known to have outages',
    };
  if (!isCleared(span, evidence) || endNs === undefined) return { outcome: 'not tried' };
  return judgeHarmless(span.chain);
}

/**
 * Whether the store is known to have survived a chain. The last chain is cleared only by a valid
 * verdict.
 */
function isCleared(
  { chain, untilNs }: ChainSpan,
  { verdict, trouble, readNs }: ChainEvidence,
): boolean {
  if (verdict.verdict === 'valid') return true;
  const isChecked =
    verdict.check !== null &&
    verdict.check.verdict !== 'inconclusive' &&
    !verdict.findings?.some(({ kind }) => kind === 'links bypassed');
  const wellUntilNs = trouble?.sinceNs ?? verdict.ending.atNs;
  return isChecked && chain.startNs <= readNs && untilNs <= wellUntilNs;
}

/** Adds the chains' results to what the run has learned. Undefined if it chose no chains. */
function countTried(
  { observations }: RunRecords,
  { phases }: VerdictFile,
  chains: readonly ChainResult[],
): Tried | undefined {
  const learned = ofType(observations, 'learned').map(({ tried }) => tried);
  if (learned.length === 0) return undefined;
  const faultsEndNs = Math.max(
    chains.at(-1)?.startNs ?? 0,
    phases.find(({ name }) => name === 'faults')?.endNs ?? 0,
  );
  return joinTried(
    ...learned,
    ...chains.map((chain) => countChain({ endNs: faultsEndNs, ...chain })),
  );
}

/**
 * Narrows a site to the period from when the store was last known to be correct until the first
 * failure. If several writes were lost, the newest one narrows it most.
 */
function locateTrouble(
  site: FailureSite,
  { history, run }: RunRecords,
  { check, failure, ending }: VerdictFile,
  reads: readonly string[],
): FailureSite {
  if (site.sinceNs >= ending.atNs && !(failure && 'atNs' in failure))
    return { ...site, sinceNs: 0 };
  // A node that answered correctly for a key had not lost that key yet.
  const rightNs = (check?.counterexamples ?? []).flatMap((counterexample) => {
    const wrong = findAnswer(history, counterexample.violatingOperation);
    const right = history.findLast(
      ({ type, f, key, node, time = 0 }, at) =>
        reads.includes(f) &&
        at < counterexample.violatingOperation &&
        time < site.atNs &&
        type === 'ok' &&
        key !== undefined &&
        key === wrong?.key &&
        node === wrong.node,
    );
    return [locateAnswer(counterexample, history, run.config).sinceNs, right?.time ?? 0];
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
  for (const [fromNs, toNs] of listWritePauses(history, reads)) {
    while (fromNs >= (chains[at + 1]?.startNs ?? Infinity)) at++;
    if (at >= 0 && fromNs <= (chains[at]?.endNs ?? Infinity))
      pauses[at] = Math.max(pauses[at] ?? 0, Math.round((toNs - fromNs) / NS_PER_MS));
  }
  return pauses;
}
