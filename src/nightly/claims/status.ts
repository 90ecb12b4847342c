import { basename } from 'node:path';
import type { Requirement, ShownClaimState } from '../../contract/night-terms.ts';
import { RULE_NAMES } from '../../contract/rule-cases.ts';
import { SITUATION_NAMES } from '../../contract/situations.ts';
import {
  joinTried,
  listBasics,
  nameCell,
  placeClassic,
  pruneTried,
  relinkTried,
} from '../../contract/tried.ts';
import { hasFaults, listClassics } from '../../nemesis/classics/library.ts';
import { listByKind, toKind } from '../../nemesis/faults/list.ts';
import { CLIENT_FUNCTIONS, getAmount, listMissing } from '../../run/findings/coverage.ts';
import { isRuleInDoubt } from '../../run/findings/finding.ts';
import type { StoredNight } from '../night-folder.ts';
import type { ClaimEvidence, Ledger, NightRecord, Tally } from '../records.ts';
import { addTesting, countRefutations, emptyTally, listLostFunctions, sumOf } from '../tally.ts';
import { type Claim, encodeConditions, PLANTED_BUG } from './claim.ts';

/** What all nights together show about one claim. */
export interface ClaimStatus {
  readonly claim: Claim;
  readonly state: ShownClaimState;
  /** All runs that count. */
  readonly total: Tally;
  /** How much of the evidence there is, from 0 to 1. */
  readonly progress: number;
  /** Each kind of evidence that the claim requires. */
  readonly requirements: readonly Requirement[];
  /**
   * The requirement that is furthest from being met, such as `12 of 50 crash faults`; null if
   * nothing is missing.
   */
  readonly missing: string | null;
  /**
   * Like `missing`, but also set if the claim is refuted. Runs with a violation then count too,
   * because they would have revealed a second violation.
   */
  readonly lacking: string | null;
  /** What `lacking` counts, such as `crash faults`; null if more runs would not help. */
  readonly lacks: string | null;
  /**
   * How long it would take to gather the remaining evidence at the pace of the last night; null if
   * that night gives no estimate.
   */
  readonly leftMs: number | null;
  /** What the claim's last night left unresolved. Also set if the claim is refuted. */
  readonly doubt: string | null;
  /**
   * The latest kept run among those that decided the state. The path begins with its night's
   * folder.
   */
  readonly example: string | null;
}

/** Evidence is kept for this many versions, because branches and reverts return to old ones. */
const MAX_VERSIONS = 20;

/** Adds what a night has done for its claims. */
export function addEvidence(
  known: readonly ClaimEvidence[],
  { folder, night }: StoredNight,
  tested: Ledger['tested'] = {},
): readonly ClaimEvidence[] {
  const { version } = night;
  const isOf = (tally: Tally) => (evidence: ClaimEvidence) =>
    evidence.version === version &&
    evidence.tally.claim === tally.claim &&
    evidence.tally.conditions === tally.conditions;
  const added = night.tallies.map((tally): ClaimEvidence => {
    const before = known.find(isOf(tally))?.tally;
    const kept = Object.entries(tally.examples).map(([kind, run]) => [
      kind,
      `${basename(folder)}/${run}`,
    ]);
    const examples = { ...before?.examples, ...Object.fromEntries(kept) };
    const linked = {
      ...tally,
      ...(tally.tried && {
        tried: relinkTried(tally.tried, (run) => run && `${basename(folder)}/${run}`),
      }),
    };
    const sum = before === undefined ? linked : sumOf([before, linked]);
    const doubt =
      tally.inconclusive?.find(({ what }) => isRuleInDoubt(what))?.what ??
      describeLostFunction(tally, tested[tally.claim] ?? []);
    return { version, tally: { ...sum, inconclusive: [], examples }, doubt };
  });
  const all = [
    ...known.filter((evidence) => !night.tallies.some((tally) => isOf(tally)(evidence))),
    ...added,
  ];
  const versions = [...new Set(all.map((evidence) => evidence.version).reverse())].slice(
    0,
    MAX_VERSIONS,
  );
  const isSkipped = ({ claim }: Tally) =>
    night.onlyClaim !== undefined && claim !== night.onlyClaim && claim !== PLANTED_BUG.name;
  return all.filter(({ version, tally }) => versions.includes(version) || isSkipped(tally));
}

/**
 * A name is only a label, so a renamed claim inherits the evidence that has the same conditions.
 */
export function inheritEvidence(
  known: readonly ClaimEvidence[],
  claim: Claim,
  claims: readonly Claim[],
): readonly ClaimEvidence[] {
  const others = [PLANTED_BUG, ...claims].filter(({ name }) => name !== claim.name);
  const conditions = encodeConditions(claim);
  const own = known.filter(
    ({ tally }) =>
      tally.conditions === conditions && !others.some(({ name }) => name === tally.claim),
  );
  const sums = new Map<string, ClaimEvidence>();
  for (const evidence of own) {
    const before = sums.get(evidence.version)?.tally ?? emptyTally(claim);
    const examples = { ...before.examples, ...evidence.tally.examples };
    sums.set(evidence.version, {
      ...evidence,
      tally: { ...sumOf([before, evidence.tally]), examples },
    });
  }
  return [...known.filter((evidence) => !own.includes(evidence)), ...sums.values()];
}

function describeLostFunction({ coverage }: Tally, tested: readonly string[]): string | undefined {
  const [lost] = listLostFunctions(coverage, tested);
  if (lost === undefined) return undefined;
  const reason = listMissing(coverage)[lost] ?? 'it never succeeded';
  return `'${lost}' worked in earlier nights, but not in this one: ${reason}`;
}

/** Adds the functions of the client that have worked in a night. */
export function addTested(
  known: Ledger['tested'],
  { tallies }: NightRecord,
): NonNullable<Ledger['tested']> {
  const tested = { ...known };
  for (const { claim, coverage = {} } of tallies) {
    const all = CLIENT_FUNCTIONS.filter(
      (name) => getAmount(coverage, name) || tested[claim]?.includes(name),
    );
    if (all.length > 0) tested[claim] = all;
  }
  return tested;
}

/** Adds what the chains of a night have tried to what they have tried on all earlier versions. */
export function addTried(
  known: Ledger['tried'],
  { tallies }: NightRecord,
): NonNullable<Ledger['tried']> {
  const all = new Map(Object.entries(known ?? {}));
  for (const { claim, tried } of tallies)
    if (tried) all.set(claim, pruneTried(joinTried(all.get(claim), tried)));
  return Object.fromEntries(all);
}

/**
 * The state of a claim. Evidence counts only for one version of the store. An expected violation
 * has to be found in the last night itself.
 *
 * @param known the evidence of all nights, including the last
 * @param version default: that of the last night
 */
export function statusOf(
  claim: Claim,
  known: readonly ClaimEvidence[],
  last: StoredNight | null,
  version: string | undefined = last?.night.version,
): ClaimStatus {
  const isExpected = claim.expect === 'violation';
  // Stored nights may lack the hash of a scenario. They count until a night has recorded one.
  const hasHash = known.some(
    ({ tally }) => tally.claim === claim.name && tally.conditions.includes('"scenarioHash"'),
  );
  const stored = hasHash ? claim : { ...claim, scenarioHash: undefined };
  const counted = (isExpected && last ? addEvidence([], last) : known).find(
    (evidence) => evidence.version === version && tallyIn([evidence.tally], stored),
  );
  const total = sumOf([emptyTally(claim), ...(counted ? [counted.tally] : [])]);
  const isRefuted = countRefutations(total) > 0;
  const measure = (tally: Tally) =>
    partsOf(
      claim,
      isRefuted ? { ...tally, ...addTesting(tally, tally.spoiled) } : tally,
      counted?.doubt,
    );
  const parts = measure(total);
  const least = parts.reduce((a, b) => (b.progress < a.progress ? b : a));
  const tonight = last?.night.version === version && last && tallyIn(last.night.tallies, claim);
  // Without `spoiled`, nothing says what the runs with a violation have tested.
  const isEnough = least.progress >= 1 || (isRefuted && (isExpected || !total.spoiled));
  const isUpheld = !isExpected && least.progress >= 1;
  return {
    claim,
    state: isRefuted ? 'refuted' : isUpheld ? 'upheld' : 'not shown',
    total,
    progress: isEnough ? 1 : least.progress,
    requirements: parts.flatMap(({ requirement }) => (requirement?.needed ? requirement : [])),
    lacking: isEnough ? null : least.text,
    lacks: isEnough ? null : least.noun,
    leftMs:
      tonight && !isEnough ? estimateLeftMs(parts, measure(tonight), last.night.spentMs) : null,
    missing: isRefuted || isUpheld ? null : least.text,
    doubt: (!isExpected && counted?.doubt) || null,
    example: total.examples[isRefuted ? 'violation' : 'valid'] ?? null,
  };
}

/** The slowest part decides. Null if the night made no progress on an incomplete part. */
function estimateLeftMs(
  parts: readonly Part[],
  gathered: readonly Part[],
  spentMs: number,
): number | null {
  const nights = parts.map(({ progress }, at) =>
    progress >= 1 ? 0 : (1 - progress) / (gathered[at]?.progress ?? 0),
  );
  const leftMs = Math.round(Math.max(...nights) * spentMs);
  return Number.isFinite(leftMs) && leftMs > 0 ? leftMs : null;
}

export function tallyIn(tallies: readonly Tally[], claim: Claim): Tally | undefined {
  const conditions = encodeConditions(claim);
  return tallies.find((tally) => tally.claim === claim.name && tally.conditions === conditions);
}

/** Each part of the evidence, with how much of it there is. */
function partsOf(
  { expect, evidence }: Claim,
  { operations, timeMs, faults, situations, rules, runs, tried, coverage, avoided = [] }: Tally,
  doubt: string | undefined,
): readonly [Part, ...Part[]] {
  if (expect === 'violation')
    return [{ progress: 0, text: 'no violation was found yet', noun: null }];
  // No number of other runs outweighs a doubt. Only the last night's doubt counts, because the user
  // may have resolved an earlier one.
  if (doubt !== undefined) return [{ progress: 0, text: doubt, noun: null }];
  const [unitMs, unit] =
    Math.min(timeMs, evidence.timeMs) < 120_000 ? [1000, 'seconds'] : [60_000, 'minutes'];
  const inUnits = (ms: number) => Math.floor(ms / unitMs);
  // Only runs with chains fill the `tried` table, and another machine may have added faults that
  // this machine does not support.
  const basics = (evidence.hasBasics && tried ? listBasics(tried) : []).filter(
    ({ cells }) =>
      !cells.some(({ row }) => row in listMissing(coverage) || avoided.includes(toKind(row))),
  );
  const waived = evidence.hasDefaultFaults ? avoided : [];
  // A known bug that spoils every chain may hide any other bug.
  const outcomes = Object.values(tried?.cells ?? {})
    .filter(({ grid }) => grid !== 'classic')
    .map(({ outcome }) => outcome);
  const isSpoiled = outcomes.includes('failed') || (outcomes.length > 0 && runs.violation > 0);
  const hasSurvived =
    outcomes.includes('passed') ||
    listClassics().some((file) => {
      const { outcome } = tried?.cells[nameCell(placeClassic(file.name))] ?? {};
      return (outcome === 'passed' || outcome === 'blind') && hasFaults(file);
    });
  return [
    part(operations, evidence.operations, 'operations'),
    {
      ...part(inUnits(timeMs), Math.ceil(evidence.timeMs / unitMs), `${unit} under test`),
      progress: timeMs / evidence.timeMs,
      noun: 'time under test',
    },
    ...listByKind(evidence.faults).map(([kind, needed]) =>
      part(faults[kind] ?? 0, waived.includes(kind) ? 0 : needed, `${kind} faults`),
    ),
    {
      ...part(basics.filter(({ isTried }) => isTried).length, basics.length, 'basic faults tried'),
      noun: 'kinds of fault',
    },
    part(Number(hasSurvived), Number(isSpoiled), 'faults that the store survived'),
    ...SITUATION_NAMES.map((name) => {
      const isUnseen = situations !== undefined && situations[name] === undefined;
      const remark = isUnseen ? ' (which these runs cannot detect)' : '';
      const needed = evidence.situations?.[name] ?? 0;
      return part(situations?.[name] ?? 0, needed, `runs with ${name}`, remark);
    }),
    ...RULE_NAMES.map((rule) => {
      const isUnseen = runs.valid > 0 && rules?.[rule] === undefined;
      const remark = isUnseen ? ' (which these runs cannot detect)' : '';
      const needed = evidence.rules?.[rule] ?? 0;
      return part(rules?.[rule]?.decided ?? 0, needed, `checks of '${rule}'`, remark);
    }),
  ];
}

/** One kind of evidence that a claim needs, and how much of it there is. */
interface Part {
  readonly progress: number;
  readonly text: string;
  /** What it counts; null if more runs would not help. */
  readonly noun: string | null;
  /** Missing if no number of runs is enough. */
  readonly requirement?: Requirement;
}

function part(value: number, needed: number, noun: string, remark = ''): Part {
  const text = `${noun}${remark}: ${value.toLocaleString('en')} of ${needed.toLocaleString('en')} required`;
  return {
    progress: needed === 0 ? 1 : value / needed,
    text,
    noun,
    requirement: { noun: noun + remark, count: value, needed },
  };
}
