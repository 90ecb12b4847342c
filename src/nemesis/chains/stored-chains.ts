/** The chains that a run has stored in its scenario, for a replay. */
import { NS_PER_MS } from '../../base/time.ts';
import type { ClientOrders } from '../scenario/clients.ts';
import type { RoundContext } from '../scenario/round.ts';
import { isHurried, nameClassic, type Scenario, type Step } from '../scenario/scenario.ts';
import { sleepUntil } from '../wait.ts';
import type { ChainSource } from './chain-player.ts';

/** Takes off the first step of a stored run, which says what clients do between chains. */
function splitSteps({ steps }: Scenario): {
  readonly usual: ClientOrders;
  readonly chains: readonly Step[];
} {
  const { atMs, action, waitMs, waitUntil } = steps[0] ?? {};
  const isUsual =
    atMs === 0 &&
    action?.type === 'clients' &&
    !(action.avoid ?? action.only ?? waitMs ?? waitUntil);
  if (!isUsual) return { usual: {}, chains: steps };
  const { type, ...usual } = action;
  return { usual, chains: steps.slice(1) };
}

/** Whether a scenario has nothing but chains, as a run stores them. */
export function hasOnlyChains(scenario: Scenario): boolean {
  const { followsCluster, everyMs, expect } = scenario;
  const { chains } = splitSteps(scenario);
  const isChain = ({ atMs, action }: Step) => atMs !== undefined && action?.type === 'sequence';
  const isPlain = followsCluster === true && everyMs === undefined && expect.length === 0;
  return isPlain && chains.length > 0 && chains.every(isChain);
}

/** Whether a scenario has nothing but the rounds of one classic, or will get them. */
export function isOneClassic(scenario: Scenario): boolean {
  if (scenario.chains) return scenario.chains.classic !== undefined;
  const isRound = (step: Step) => nameClassic(step) === scenario.name;
  return hasOnlyChains(scenario) && splitSteps(scenario).chains.every(isRound);
}

/**
 * Whether the run of a scenario ends after its last chain, so that its length is only a limit. It
 * is hard to say beforehand how long classics take.
 */
export function endsWithChains(scenario: Scenario): boolean {
  const { chains } = scenario;
  if (chains) return (chains.classic ?? chains.orders?.tour) !== undefined;
  return hasOnlyChains(scenario) && splitSteps(scenario).chains.some(nameClassic);
}

/** Such a scenario without its first chains, and shorter by their time. */
export function dropChains(scenario: Scenario, count: number): Scenario {
  const { chains } = splitSteps(scenario);
  const { steps, run } = scenario;
  const savedMs = chains[count]?.atMs ?? 0;
  const later = chains.slice(count).map((step) => ({ ...step, atMs: (step.atMs ?? 0) - savedMs }));
  const durationMs = run?.durationMs && run.durationMs - 1000 * Math.floor(savedMs / 1000);
  return {
    ...scenario,
    steps: [...steps.filter((step) => !chains.includes(step)), ...later],
    ...(durationMs && { run: { ...run, durationMs } }),
  };
}

/** The chains of such a scenario. Each waits for its time, unless the scenario may skip ahead. */
export function readStoredChains(
  scenario: Scenario,
  { cluster, endNs, stop }: RoundContext,
): ChainSource {
  const { usual, chains } = splitSteps(scenario);
  const startNs = cluster.clock.nowNs();
  const keepsTimes = !isHurried(scenario);
  const left = chains.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
  return {
    usual,
    next: async () => {
      const step = left.shift();
      if (step === undefined) return null;
      const dueNs = Math.min(endNs, startNs + (step.atMs ?? 0) * NS_PER_MS);
      if (keepsTimes) await sleepUntil(cluster.clock, dueNs, stop);
      return { step };
    },
  };
}
