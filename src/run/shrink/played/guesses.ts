/**
 * Guesses which faults of a failed run are worth trying, smallest guesses first. Only trying a
 * guess shows whether it is right.
 */
import { NS_PER_MS } from '../../../base/time.ts';
import { getFaultType, isKill, isStop } from '../../../nemesis/faults/list.ts';
import type { FailureSite } from '../../records/results.ts';
import { dropPoint, listPlayed, type PlayedFault, type RecordedRun } from './played.ts';
import { findBackMs, findRestMs } from './replay.ts';

/** Some faults of a run, in the order in which they began. */
type Faults = readonly PlayedFault[];

/** A subset of a run's faults that may be enough to cause its failure. */
export interface ScenarioGuess {
  readonly run: RecordedRun;
  /** All faults before that failure. */
  readonly played: Faults;
  readonly faults: Faults;
  /**
   * Whether clients repeat what they did during these faults in the failed run. Otherwise they read
   * and write as usual.
   */
  readonly hasOwnLoad: boolean;
  /** Set if the guess is the failed round of a classic. It gets the first run to itself. */
  readonly isRound?: true;
}

/** This many faults at the end of a chain are tried alone and in pairs before the whole chain. */
const LAST_FAULTS = 4;
/** No store recovers in less time. */
const NEAR_MS = 1000;
/** More clients have more operations in flight during a fault, and see more of its effects. */
const BUSY = { concurrency: 8, rate: 200 };

/**
 * The guesses for a failure, in three lists of decreasing likelihood. First: the failed round of a
 * classic and the end of the failed chain. Second: the rest of that chain, and other suspect
 * chains. Third: earlier chains, the whole run, and no fault. The lists may contain duplicates.
 */
export function listGuesses(
  run: RecordedRun,
  sites: readonly FailureSite[],
): readonly (readonly ScenarioGuess[])[] {
  const played = listPlayed(run, Math.max(...sites.map(({ atNs }) => atNs)));
  const whole = { run: addLoad(run), played, faults: played, hasOwnLoad: true };
  const [failed = [], ...others] = [
    ...sites.slice(0, 1).flatMap((site) => listRecentSuspects(run, played, site)),
    ...sites.flatMap((site) => listSuspects(played, site)),
  ];
  const wellNs = run.verdict.lastWellNs ?? sites[0]?.sinceNs ?? 0;
  const listEnd = (faults: Faults) => [
    ...[cutAtKill(faults, wellNs), faults].flatMap((some) => {
      const end = { ...whole, faults: some.slice(-LAST_FAULTS) };
      return [...listSingles(end), ...listPairs(end), end];
    }),
    { ...whole, faults },
  ];
  const chain = { ...whole, faults: failed };
  return [
    [...findFailedRound(whole), ...listEnd(failed)],
    [...others.flatMap(listEnd), ...listSingles(chain), ...listPairs(chain)],
    [
      ...listChains(played)
        .toReversed()
        .map((faults) => ({ ...whole, faults })),
      // Some failures need a quiet store.
      { ...whole, run },
      { ...whole, faults: [] },
    ],
  ];
}

/** The faults of the round that a run's failure is attributed to, if it is a classic's round. */
function findFailedRound(whole: ScenarioGuess): readonly ScenarioGuess[] {
  const round = whole.run.verdict.chains?.findLast(({ outcome }) => outcome === 'failed');
  if (round?.classic === undefined) return [];
  const { startNs, endNs = Infinity } = round;
  const faults = whole.played.filter(
    ({ startMs }) => startMs >= Math.floor(startNs / NS_PER_MS) && startMs <= endNs / NS_PER_MS,
  );
  return [{ ...whole, faults, isRound: true }];
}

/**
 * Cuts a chain after its first kill since `wellNs`, when the store was last correct. A loss may
 * show only many faults later, when the store answers again.
 */
function cutAtKill(faults: Faults, wellNs: number): Faults {
  const findKillMs = ({ fault, startMs, endMs }: PlayedFault) =>
    fault.kind === 'ambush' ? endMs : startMs;
  const kill = faults.find(
    (fault) => isKill(fault.fault) && findKillMs(fault) >= wellNs / NS_PER_MS,
  );
  return kill ? faults.filter(({ startMs }) => startMs <= findKillMs(kill)) : faults;
}

/**
 * The suspect chains since the store was last known to be correct. If the run failed during a
 * chain, an earlier read-back has most likely cleared all chains before that read-back.
 */
function listRecentSuspects({ verdict }: RecordedRun, played: Faults, site: FailureSite) {
  const { chains = [], lastWellNs = site.sinceNs } = verdict;
  const begun = chains.filter(({ startNs }) => startNs <= site.atNs);
  const isInChain = (begun.at(-1)?.endNs ?? Infinity) >= site.atNs;
  const cleared = begun.slice(0, -1).findLast(({ isReadBack }) => isInChain && isReadBack);
  const recent = played.filter(({ startMs }) => startMs >= (cleared?.endNs ?? 0) / NS_PER_MS);
  return listSuspects(recent, { ...site, sinceNs: lastWellNs });
}

/**
 * The chains that may have caused a failure, the likeliest first. A loss may show long after its
 * cause, so there may be several.
 */
export function listSuspects(
  played: Faults,
  { nodes, sinceNs, atNs }: FailureSite,
): readonly Faults[] {
  const chains = listChains(played.filter(({ startMs }) => startMs <= atNs / NS_PER_MS));
  const stopsGuilty = (chain: Faults) =>
    chain.some(
      (fault) =>
        isStop(fault.fault) &&
        (nodes.length === 0 || fault.nodes.some((node) => nodes.includes(node))),
    );
  const isLate = (chain: Faults) =>
    chain.some(({ fault, endMs }) => isStop(fault) && endMs >= sinceNs / NS_PER_MS);
  const guilty = chains.filter(stopsGuilty);
  // The first stop since the store was last correct is the likeliest cause. But the node that
  // answered may only have forwarded the request.
  const first = played.find((fault) => isLate([fault]));
  const suspects = new Set([
    guilty.find(isLate),
    guilty.at(-1),
    chains.at(-1),
    ...chains.filter((chain) => first && chain.includes(first)),
  ]);
  return [...suspects].filter((suspect) => suspect !== undefined);
}

/**
 * Groups faults into chains. In a run with neither chains nor rounds, each stop forms a chain
 * together with the faults that overlap or touch it.
 */
export function listChains(played: Faults): readonly Faults[] {
  // The `upgrade` option upgrades the nodes of any run, even without these steps.
  const faults = played.filter(({ fault }) => fault.kind !== 'upgrade-node');
  const hasStops = faults.some(({ fault }) => isStop(fault));
  return faults.flatMap((fault) => {
    const overlaps = ({ startMs, endMs }: PlayedFault) =>
      fault.startMs <= endMs + NEAR_MS && startMs <= fault.endMs + NEAR_MS;
    if (fault.group === undefined)
      return isStop(fault.fault) || !hasStops ? [faults.filter(overlaps)] : [];
    const chain = faults.filter(({ group }) => group === fault.group);
    return chain[0] === fault ? [chain] : [];
  });
}

/**
 * The simpler forms of a guess that has failed, its last faults first. They may have duplicates.
 */
export function listParts(guess: ScenarioGuess): readonly ScenarioGuess[] {
  const { faults } = guess;
  const halves = [];
  for (let size = Math.ceil(faults.length / 2); size > 2; size = Math.ceil(size / 2)) {
    for (let to = faults.length; to > 0; to -= size)
      halves.push({ ...guess, faults: faults.slice(Math.max(0, to - size), to) });
  }
  const listSmall = (some: ScenarioGuess) => [...listSingles(some), ...listPairs(some)];
  const end = { ...guess, faults: faults.slice(-LAST_FAULTS) };
  const small = [...listSmall(end), ...halves, ...listSmall(guess)];
  return [...small, ...listNextSimpler(guess)].filter(
    (other) => measureSize(other) < measureSize(guess),
  );
}

/**
 * The variants of a guess that each lack one fault, crash point or torn write. If none of them
 * fails, the guess is minimal.
 */
export function listNextSimpler(guess: ScenarioGuess): readonly ScenarioGuess[] {
  const { faults } = guess;
  const forms = faults.flatMap((fault, at) => [
    faults.toSpliced(at, 1),
    ...[dropPoint(fault), dropTear(fault)].flatMap((plain) =>
      plain === fault ? [] : [faults.with(at, plain)],
    ),
  ]);
  return forms.map((some) => ({ ...guess, faults: some }));
}

/** The complexity of a guess for a reader. A crash point or torn write counts less than a fault. */
export function measureSize({ faults }: ScenarioGuess): number {
  const details = faults.flatMap((fault) =>
    [dropPoint(fault), dropTear(fault)].filter((to) => to !== fault),
  );
  return 3 * faults.length + details.length;
}

/**
 * Whether a guess can be played only once per cluster, because a second damage could destroy more
 * copies than the store can afford to lose.
 */
export function isOnce({ faults }: ScenarioGuess): boolean {
  return faults.some(({ fault }) => getFaultType(fault).drawing.schedule === 'last');
}

/** The last fault first. */
function listSingles(guess: ScenarioGuess): readonly ScenarioGuess[] {
  return guess.faults
    .toReversed()
    .map((fault) => ({ ...guess, faults: [fault], hasOwnLoad: false }));
}

/** The pairs of faults between which the store had no time to recover, the last pair first. */
function listPairs(guess: ScenarioGuess): readonly ScenarioGuess[] {
  const restMs = findRestMs(guess.run);
  const pairs = guess.faults.flatMap((second, at) =>
    guess.faults
      .slice(0, at)
      .filter((first) => second.startMs <= findBackMs([first]) + restMs)
      .map((first) => ({ ...guess, faults: [first, second] })),
  );
  return pairs.toReversed();
}

function dropTear(other: PlayedFault): PlayedFault {
  if (!('torn' in other.fault) || !other.fault.torn) return other;
  const { torn: _, ...fault } = other.fault;
  return { ...other, fault };
}

/** Raises a light load, unless the user has chosen it. */
function addLoad(run: RecordedRun): RecordedRun {
  const { config, scenario } = run;
  const raised = (['concurrency', 'rate'] as const)
    .filter((option) => config.drawn?.includes(option))
    .map((option) => [option, Math.max(config[option], BUSY[option])]);
  return {
    ...run,
    scenario: { ...scenario, run: { ...scenario.run, ...Object.fromEntries(raised) } },
  };
}
