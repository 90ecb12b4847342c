import { describe, expect, it } from 'vitest';
import { thisProcess } from '../../../base/process-identity.ts';
import { skipsWithoutLinux } from '../../../base/testing/skip.ts';
import { type EngineRun, whyInUse } from './engine-runs.ts';

const runOf = (harness: EngineRun['harness'], toxiproxy?: string): EngineRun => ({
  runId: 'r',
  harness,
  folder: '/results/r',
  containers: new Map(toxiproxy === undefined ? [] : [['splitbrain-r-toxiproxy', toxiproxy]]),
  networks: [],
  volumes: [],
});
const here = thisProcess();
const elsewhere = { ...here, scope: 'another machine' };
const lacksProc = skipsWithoutLinux('a run whose process id was reused');

describe('a run in the engine', () => {
  it('is in use while its harness is alive, even if its containers have stopped', () => {
    expect(whyInUse(runOf(here, 'exited'))).toMatch(/process \d+ is still working on it/);
  });

  it.skipIf(lacksProc)(
    'is not in use if its harness is dead, even if another process now has the same pid',
    () => {
      expect(whyInUse(runOf({ ...here, startedAt: 'earlier' }, 'running'))).toBeNull();
    },
  );

  it('may be in use if its harness runs on another machine or is unknown', () => {
    for (const state of ['running', 'created', undefined]) {
      expect(whyInUse(runOf(elsewhere, state))).toMatch(/in another container or on another/);
      expect(whyInUse(runOf(null, state))).toMatch(/in another container or on another/);
    }
  });

  it('is not in use if its Toxiproxy has exited, for example because the machine restarted', () => {
    expect(whyInUse(runOf(elsewhere, 'exited'))).toBeNull();
  });
});
