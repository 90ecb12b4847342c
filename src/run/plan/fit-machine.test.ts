import { afterEach, expect, test, vi } from 'vitest';
import { NoAnswerError } from '../../base/errors.ts';
import type { System } from '../../contract/system.ts';
import { withRootlessEngine } from '../../runtimes/containers/machine/testing/fake-engine.ts';
import { RemoteShell } from '../../runtimes/remote/shell.ts';
import { bundledSystem } from '../../systems/index.ts';
import { fitMachine } from './fit-machine.ts';
import { planRun } from './plan.ts';

const drawFaults = (system: System) =>
  Array.from({ length: 20 }, (_, seed) => planRun({ seed, system }).config.faults).flat();

afterEach(() => vi.restoreAllMocks());

/** Lets the command with which the check of crash points syncs time out so many times. */
function silenceCrashPoints(times: number): void {
  const { run } = RemoteShell.prototype;
  let left = times;
  vi.spyOn(RemoteShell.prototype, 'run').mockImplementation(function (this: RemoteShell, script) {
    const isSilent = script.includes('sync /etc') && left-- > 0;
    return isSilent ? Promise.reject(new NoAnswerError('no answer')) : run.call(this, script);
  });
}

test('a check of the machine that times out twice drops no fault', () =>
  withRootlessEngine('', async () => {
    silenceCrashPoints(2);
    const system = await fitMachine(bundledSystem('docker'), () => {});
    expect(system.abilities).toContain('crash-points');
  }));

test('a check that never answers is an error', () =>
  withRootlessEngine('', async () => {
    silenceCrashPoints(3);
    await expect(fitMachine(bundledSystem('docker'), () => {})).rejects.toMatchObject({
      name: 'HarnessError',
      message: expect.stringContaining("the check 'crash points' of this machine got no answer"),
    });
  }));

test('an engine that stops answering during a check has not refused its fault', () =>
  withRootlessEngine(
    "*'date +%s'*) echo 'Cannot connect to the Docker daemon' >&2; exit 1 ;;",
    () =>
      expect(fitMachine(bundledSystem('docker'), () => {})).rejects.toThrow(
        /'skew' .* got no answer: no Docker engine answers/,
      ),
  ));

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
