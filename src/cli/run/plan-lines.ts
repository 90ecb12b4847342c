import { workloadByName } from '../../../workloads/index.ts';
import { plural } from '../../base/plural.ts';
import { RUNTIME_PHRASES } from '../../contract/runtime.ts';
import type { RunConfig } from '../../run/plan/config.ts';
import { fitElectionTimeoutMs, neededDurationMs } from '../../run/plan/duration.ts';

/** @param store how to call the store, as in `the bundled store` */
export function planLines(config: RunConfig, store: string): readonly string[] {
  const {
    seed,
    cluster,
    nodes,
    concurrency,
    rate,
    peakRate = rate,
    keys,
    workload,
    faults,
  } = config;
  const on = workloadByName(workload).guarantee === undefined ? ` on ${plural(keys, 'key')}` : '';
  const load = `${plural(concurrency, 'client')}, up to ${plural(peakRate, 'operation')} per second${on}`;
  return [
    `seed ${seed}: ${store} on ${plural(nodes.length, 'node')} ${RUNTIME_PHRASES[cluster]}`,
    line('workload', `${workload}: ${load}`),
    ...(config.consistency === undefined ? [] : [line('consistency', config.consistency)]),
    ...settingLines(config),
    line('faults', faults.join(', ') || 'none'),
    ...shortFaultLines(config),
  ];
}

function shortFaultLines({ drawn, faults, durationMs, electionTimeoutMs }: RunConfig): string[] {
  if (drawn?.includes('faults') !== true || faults.length === 0) return [];
  if (fitElectionTimeoutMs(durationMs, electionTimeoutMs, faults) === electionTimeoutMs) return [];
  const neededS = neededDurationMs(electionTimeoutMs, faults) / 1000;
  const text = `In so short a run, faults may end before a new leader is elected. For longer ones, use --duration ${neededS}s`;
  return [line('remark', text)];
}

/**
 * A store can explain the settings that decide what clients see. Then the others are only in the report, because most
 * were drawn from the seed, and only the authors of the store know what they do.
 */
function settingLines({ settings, system }: RunConfig): readonly string[] {
  const { meanings } = system.settingsNotes ?? {};
  if (meanings !== undefined) {
    return Object.entries(meanings).map(([name, text]) => line(name, `${settings[name]}: ${text}`));
  }
  const values = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  return values.length === 0 ? [] : [line('settings', values.join(', '))];
}

function line(name: string, text: string): string {
  return `  ${name.padEnd(11)} ${text}`;
}
