/** The store that the folder of a run names. */
import { findStoredPath } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import type { RunFile } from '../../run/records/results.ts';
import { findBundledStore } from '../../systems/index.ts';
import { tellLine } from '../terminal/print.ts';
import type { TargetArguments } from './target.ts';

/** The store of a run, as options of a command. */
export function readStoredTarget(run: RunFile): TargetArguments {
  const store = run.store;
  if (store === undefined && findBundledStore(run.config) === null) {
    throw new UsageError(
      `the run does not say how to start ${run.config.system.name}. Pass --node or --system.`,
    );
  }
  const { cluster, system, node, latency, set } = store ?? {};
  return {
    cluster: cluster as TargetArguments['cluster'],
    system: system && findStoredPath(system),
    node,
    latency,
    set,
  };
}

/**
 * A results folder may come from somebody else, so the user sees what it names before that starts.
 */
export function announce({ node, system }: TargetArguments): void {
  if (node !== undefined) tellLine(`Starting the command recorded in the run: ${node}`);
  if (system !== undefined)
    tellLine(`Starting the store recorded in the run, using the code in: ${system}`);
}
