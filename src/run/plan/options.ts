import { checkCount } from '../../base/count.ts';
import { UsageError } from '../../base/errors.ts';
import type { RunNeeds } from '../../contract/run-options.ts';
import { RUN_OPTIONS } from '../../contract/run-options.ts';
import type { System } from '../../contract/system.ts';
import type { ChainOrders } from '../../contract/tried.ts';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { scenarioPath } from '../../nemesis/scenario/named-scenarios.ts';
import { readScenario, type ScenarioSource } from '../../nemesis/scenario/read-scenario.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { retimeScenario } from './speed.ts';

/** With fewer nodes, no minority can be cut off. More nodes only make a run slower. */
export const NODES = { least: 3, most: 9 };

/**
 * The options of a run. Omitted options are chosen from the seed, unless they have a documented
 * default.
 */
export interface RunOptions extends RunNeeds {
  /** An integer from 0 to 2^32 - 1. It decides every random choice. */
  readonly seed: number;
  /** Default: the bundled store in the simulator. */
  readonly system?: System;
  /** The kinds of faults to inject. An empty list injects none. */
  readonly faults?: readonly FaultKind[];
  /**
   * A scenario, the name of a bundled one, or the path of a YAML or JSON file. Only a classic can be
   * combined with `faults`, which then limits its kinds.
   */
  readonly scenario?: string | Scenario;
  /** Ends the run at the first violation of its model. */
  readonly stopOnViolation?: boolean;
  /** A night's instructions for the chains of this run. @internal */
  readonly chains?: ChainOrders | undefined;
}

/** The options of a run, merged with what its scenario needs. */
export interface MergedOptions extends RunOptions {
  /** Null if the faults are drawn. */
  readonly source: ScenarioSource | null;
  /** The name of an option in errors: `--rate`, or its line in the scenario. */
  readonly nameOf: (option: keyof RunNeeds) => string;
  /** Adds the line of the scenario to an error about its settings. */
  readonly settingsError: (error: unknown) => unknown;
}

/**
 * Reads the scenario of a run. Options on the command line override the scenario's.
 *
 * @throws UsageError if there is no such scenario, or it cannot be read
 */
export function withScenario(options: RunOptions): MergedOptions {
  if (options.scenario === undefined) {
    const nameOf = (option: keyof RunNeeds) => `--${wordOf(option)}`;
    return { ...options, source: null, nameOf, settingsError: (error) => error };
  }
  const written = sourceOf(options.scenario, options);
  if (options.faults !== undefined && !written.scenario.isClassic) {
    throw new UsageError('--scenario replaces --faults. Remove one of them.');
  }
  checkCount('--speed', options.speed ?? 1, 1, RUN_OPTIONS.speed.max);
  const { speed } = written.scenario.run ?? {};
  if (speed !== undefined)
    checkCount(written.error(['run', 'speed'], 'speed').message, speed, 1, RUN_OPTIONS.speed.max);
  const source = { ...written, scenario: retimeScenario(written.scenario, options.speed) };
  const needs = source.scenario.run ?? {};
  return {
    ...needs,
    ...withoutUndefined(options),
    settings: { ...needs.settings, ...options.settings },
    source,
    nameOf: (option) => {
      const isNeeded = options[option] === undefined && needs[option] !== undefined;
      const word = wordOf(option);
      return isNeeded ? source.error(['run', word], word).message : `--${word}`;
    },
    settingsError: (error) => {
      const isOwn = Object.keys(options.settings ?? {}).length > 0;
      const isUsage = error instanceof UsageError && needs.settings !== undefined;
      return isUsage && !isOwn ? source.error(['run', 'settings'], error.message) : error;
    },
  };
}

/** An option that is `undefined` counts as left out, so it must not erase the scenario's. */
function withoutUndefined(options: RunOptions): RunOptions {
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return { ...Object.fromEntries(given), seed: options.seed };
}

function wordOf(option: keyof RunNeeds): string {
  return option === 'durationMs' ? 'duration' : option;
}

function sourceOf(scenario: string | Scenario, { system, nodes }: RunOptions): ScenarioSource {
  if (typeof scenario !== 'string')
    return { scenario, error: (_, message) => new UsageError(message) };
  const path = scenarioPath(scenario);
  const source = readScenario(path, system?.nodeNames, system?.roles, system?.ownFaults);
  // Which node a name means may depend on how many there are.
  const count = nodes ?? source.scenario.run?.nodes ?? system?.nodeCount;
  const names =
    count !== undefined &&
    count >= NODES.least &&
    count <= NODES.most &&
    system?.nameNodes?.(count);
  return names ? readScenario(path, names, system?.roles, system?.ownFaults) : source;
}
