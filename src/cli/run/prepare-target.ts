import { planRun } from '../../run/plan/plan.ts';
import { readRunOptions } from '../options.ts';
import { tell } from '../terminal/print.ts';
import type { RunArguments } from './arguments.ts';
import { chooseTarget, type TestedStore } from './target.ts';

/**
 * The store that `run` tests. If the seed draws the faults, it offers only those that work on this
 * machine.
 *
 * @throws UsageError if the options do not fit the store
 */
export async function prepareTarget(args: RunArguments, seed: number): Promise<TestedStore> {
  const target = await chooseTarget(args);
  if (target.system.cluster !== 'docker') return target;
  // This also refuses wrong options before any image is pulled.
  if (!planRun(readRunOptions(args, seed, target)).config.drawn?.includes('faults')) return target;
  const { fitMachine } = await import('../../run/plan/fit-machine.ts');
  const system = await fitMachine(target.system, (reason) => {
    if (!args.quiet && !args.json) tell(`${reason} ...`);
  });
  return { ...target, system };
}
