import { expect, it } from 'vitest';
import { planRun } from '../../run/plan/plan.ts';
import { bundledSystem } from '../../systems/index.ts';
import { describePlan, describeRemarks } from './output.ts';

const system = bundledSystem('sim');
const options = {
  seed: 1,
  nodes: 3,
  workload: 'kv',
  concurrency: 1,
  rate: 90,
  keys: 2,
  faults: [],
};

it('a run begins with what it does, and leaves out settings that only authors know', () => {
  const { config } = planRun({ ...options, system, settings: { reads: 'log' } });
  expect(config.settings).toHaveProperty('electionTimeoutMs');
  expect(describePlan(config, 'the bundled store')).toMatchInlineSnapshot(`
    [
      "seed 1: the bundled store on 3 nodes in the simulator",
      "  workload    kv: 1 client, up to 90 operations per second on 2 keys",
      "  reads       log: every read is an entry in the log",
      "  faults      none",
    ]
  `);
});

it('a run of a store that explains no settings begins with all of them', () => {
  const { config } = planRun({ ...options, system });
  const { settingsNotes: _, ...record } = config.system;
  const own = { ...config, system: record, settings: { version: '3.6', reads: 'fast' } };
  expect(describePlan(own, 'etcd')).toContain('  settings    version=3.6, reads=fast');
});

it('a run lists the risks of its faults, however they were chosen', () => {
  const own = { ...system, remarks: ['No skew'], risks: { crash: 'hooks run' } };
  const list = (fault: 'crash' | 'pause', isDrawn: boolean) =>
    describeRemarks(planRun({ ...options, system: own, faults: [fault] }), isDrawn);
  expect(list('crash', false)).toEqual(['  remark      hooks run']);
  expect(list('pause', false)).toEqual([]);
  expect(list('crash', true)).toHaveLength(2);
});

it('a run in containers is called short only if its faults were shortened', () => {
  const docker = { ...bundledSystem('docker'), electionTimeoutMs: 1000 };
  const isCalledShort = (durationMs: number) =>
    describePlan(planRun({ seed: 1, system: docker, durationMs }).config, 'the store').some(
      (line) => line.includes('This run is so short'),
    );
  expect(isCalledShort(40_000)).toBe(false);
  expect(isCalledShort(12_000)).toBe(true);
});
