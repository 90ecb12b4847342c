import { Random } from '../../base/random.ts';
import { makeTried } from '../../contract/tried.ts';
import { ChainOptions } from '../chains/chain-options.ts';
import { listOccasions } from '../chains/occasions.ts';
import { RandomChains } from '../chains/random-chains.ts';
import { listMomentCells, writeMoment } from '../chains/rare-moments.ts';
import { type Chain, ChainScript } from '../chains/script.ts';
import { listSingleFaults, writeSingleFaults } from '../chains/single-faults.ts';
import type { SystemTraits } from '../faults/fault-type.ts';
import type { ChainPlan, Scenario } from '../scenario/scenario.ts';

/**
 * Without a cluster: some random chains of a planned run, and those of all its cells, if each
 * occasion causes one call.
 */
export function drawChains(
  { scenario, system }: { readonly scenario: Scenario; readonly system: SystemTraits },
  count: number,
): Readonly<Record<'random' | 'ofCells', readonly Chain[]>> {
  const can = new ChainOptions(scenario.chains as ChainPlan, system);
  const random = new Random(can.plan.seed);
  const calls = listOccasions(can).map(({ name, writes: [writes = 0] }, at) => ({
    occasion: name,
    point: `sync:${at}`,
    writes,
    misses: 0,
    turn: 1,
  }));
  const moments = listMomentCells(can, makeTried([], calls));
  const source = new RandomChains(can);
  let draws = 0;
  const draw = (write: (script: ChainScript) => unknown) => {
    const script = new ChainScript(1, can, random.fork(`chain ${++draws}`));
    write(script);
    return script.finish();
  };
  return {
    random: Array.from({ length: count }, () => draw((script) => source.write(script, moments))),
    ofCells: [false, true].flatMap((isVaried) => [
      ...listSingleFaults(can).map((cell) =>
        draw((script) => writeSingleFaults(script, [cell], { isVaried, commonPoint: 'sync:log' })),
      ),
      ...moments.map((cell) => draw((script) => writeMoment(script, cell, { isVaried }))),
    ]),
  };
}
