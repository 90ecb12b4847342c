/** The store that the folder of a run names. */
import { findStoredPath } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import type { RunFile } from '../../run/records/results.ts';
import { findBundledStore } from '../../systems/index.ts';
import { tellLine } from '../terminal/print.ts';
import type { TargetArguments } from './target.ts';

/** The store of a run, as options of a command. */
export function readStoredTarget({ target, config }: RunFile): TargetArguments {
  if (target === undefined && findBundledStore(config) === null) {
    throw new UsageError(
      `the run does not say how to start ${config.system.name}. Pass --node or --system.`,
    );
  }
  const words = target ?? [];
  const valuesOf = (option: string) =>
    words.flatMap((word, place) => (words[place - 1] === option ? [word] : []));
  const cluster = valuesOf('--cluster')[0] as TargetArguments['cluster'];
  return {
    ...(cluster === undefined ? {} : { cluster }),
    node: valuesOf('--node')[0],
    latency: valuesOf('--latency')[0],
    system: valuesOf('--system').map(findStoredPath)[0],
    ...(valuesOf('--set').length === 0 ? {} : { set: valuesOf('--set') }),
  };
}

/**
 * A results folder may come from somebody else, so the user sees what it names before that starts.
 */
export function announce({ node, system }: TargetArguments): void {
  if (node !== undefined) tellLine(`Starting the command that the run names: ${node}`);
  if (system !== undefined)
    tellLine(`Starting the store that the run names, with the code in: ${system}`);
}
