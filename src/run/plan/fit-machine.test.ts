import { expect, test } from 'vitest';
import type { System } from '../../contract/system.ts';
import { withRootlessEngine } from '../../runtimes/containers/machine/testing/fake-engine.ts';
import { bundledSystem } from '../../systems/index.ts';
import { fitMachine } from './fit-machine.ts';
import { planRun } from './plan.ts';

const drawFaults = (system: System) =>
  Array.from({ length: 20 }, (_, seed) => planRun({ seed, system }).config.faults).flat();

test('a seed draws only the faults that work on this machine, and says why', () =>
  withRootlessEngine('', async () => {
    expect(drawFaults(bundledSystem('docker'))).toContain('power-cut');
    const system = await fitMachine(bundledSystem('docker'), () => {});
    expect(drawFaults(system)).not.toContain('power-cut');
    expect(drawFaults(system)).toContain('skew');
    expect(planRun({ seed: 1, system }).config.leftOut).toEqual({
      'power-cut': expect.stringContaining('no such device'),
    });
    expect(planRun({ seed: 1, system, faults: ['crash'] }).config.leftOut).toBeUndefined();
  }));
