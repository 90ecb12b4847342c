import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { HarnessError } from '../base/errors.ts';
import { withPlantedBug } from '../nightly/runs/planted-bug.ts';
import { writeReport } from '../report/write.ts';
import { findBundledStore } from '../systems/index.ts';
import { readRecords } from './records/run-records.ts';
import { plainStore } from './testing/plain-store.ts';
import { runInFolder } from './testing/run-in-folder.ts';
import { readTraced } from './testing/traced.ts';
import { conclude } from './verdict/conclude.ts';

const run = runInFolder();

const FAULTS = ['partition', 'crash', 'pause'] as const;
const ABILITIES = ['block', 'crash', 'pause'] as const;

describe('a store that reports nothing about itself', () => {
  const system = plainStore({ abilities: ABILITIES, evidence: [] });

  it('is valid if its history is and the faults had measured effects (seed 1)', async () => {
    const { folder, run: file, verdict } = await run({ seed: 1, system, faults: FAULTS });
    expect(verdict.sentence).toMatch(/^valid: /);
    for (const kind of FAULTS) expect(verdict.effects[kind]?.effective, kind).toBeGreaterThan(0);
    expect(verdict.invariants).toBeNull();
    expect(verdict.convergence).toEqual({
      reached: true,
      detail: 'every key was read through every node',
    });
    expect(file.config.system).toEqual({
      name: 'plain',
      abilities: ABILITIES,
      evidence: [],
      maxClockDriftPercent: 50,
    });
    expect(conclude(await readRecords(folder, findBundledStore)).sentence).toBe(verdict.sentence);
  });

  it('is a violation if clients get wrong answers (seed 1)', async () => {
    const { verdict } = await run({ seed: 1, system, settings: { reads: 'stale' } });
    expect(verdict.sentence).toMatch(/^violation: not linearizable/);
  });
});

describe('a store that claims sequential consistency', () => {
  const system = plainStore({ abilities: ABILITIES, evidence: [] });
  const options = { seed: 1, faults: FAULTS, consistency: 'sequential', durationMs: 20_000 };

  it('is valid, and an error ends a session (seed 1)', async () => {
    const { folder, verdict } = await run({ ...options, system });
    expect(verdict.sentence).toMatch(/^valid: .* operations on .* are sequentially consistent/);
    const { history } = await readRecords(folder, findBundledStore);
    const errors = history.filter(({ type, error }) => type === 'fail' && error !== 'mismatch');
    expect(errors).not.toEqual([]);
    for (const { index, process } of errors)
      expect(history.findLast((event) => event.process === process)?.index).toBe(index);
  });

  it('is a violation if clients go back to old values (seed 1)', async () => {
    const { verdict } = await run({ ...options, system: withPlantedBug(system) });
    expect(verdict.sentence).toMatch(/^violation: not sequentially consistent/);
  });
});

describe('a store that takes long to heal', () => {
  it.each([2000, 8000])('still has all the time to recover after %i ms (seed 1)', async (ms) => {
    const system = plainStore({ abilities: ABILITIES, evidence: [] }, (cluster) => {
      const heal = cluster.heal.bind(cluster);
      cluster.heal = async () => {
        await cluster.clock.sleep(ms);
        await heal();
      };
    });
    const { verdict } = await run({ seed: 1, system, faults: FAULTS });
    expect(verdict.sentence).toMatch(/^valid: /);
    const healed = verdict.phases.find(({ name }) => name === 'healed');
    // A sixth of 20 s, less the pause after the last operation.
    expect((healed?.endNs ?? 0) - (healed?.startNs ?? 0)).toBeGreaterThan(3.2e9);
  });
});

describe('a store that can tell who leads', () => {
  it('is read while each node leads, if leadership can be transferred (seed 1)', async () => {
    const system = plainStore({ abilities: [...ABILITIES, 'transfer'], evidence: ['leader'] });
    const { folder, verdict } = await run({ seed: 1, system, faults: FAULTS });
    expect(verdict.sentence).toMatch(/^valid: /);
    expect(verdict.convergence.detail).toBe(
      'every key was read through every node, also while it led',
    );
    // The first leader needs no transfer.
    expect(readTraced(folder).transfers).toBeGreaterThanOrEqual(4);
    // The store's own terms may differ from the number of leaders that splitbrain saw.
    expect(new Set(verdict.leaders.map(({ term }) => term))).toEqual(new Set([null]));
  });
});

describe('a store whose nodes have names', () => {
  it('reads them in messages, the records and the report (seed 1)', async () => {
    const nodeNames = ['kv1', 'kv2', 'kv3', 'kv4', 'kv5'];
    const system = { ...plainStore({ abilities: ABILITIES, evidence: ['leader'] }), nodeNames };
    const { folder } = await run({ seed: 1, system, faults: FAULTS });
    const { observations, history } = await readRecords(folder, findBundledStore);
    const texts = [
      ...observations.flatMap((each) => (each.type === 'fault' ? each.fault.what : [])),
      ...history.flatMap(({ process, value }) =>
        process === 'nemesis' ? JSON.stringify(value) : [],
      ),
    ].join();
    expect(texts).toMatch(/\bkv\d\b/);
    expect(texts).not.toMatch(/\bn\d\b/);
    await writeReport(folder);
    const page = readFileSync(join(folder, 'report.html'), 'utf8');
    expect(page).toContain('kv1 kv2 kv3 kv4 kv5');
    // The scenario is a file that also works with other stores.
    const text = page.replaceAll(/<(script|style|pre).*?<\/\1>/gs, '');
    expect(text.match(/\bn\d\b/)).toBeNull();
  });
});

describe('a store whose node exits by itself', () => {
  it('makes the run an error, with the last log lines', async () => {
    const lines = 'n2 exited with code 1. The end of its log:\nout of memory';
    const system = plainStore({ abilities: ABILITIES, evidence: [] }, (cluster) => {
      const failure = cluster.clock.sleep(5000).then(() => new HarnessError(lines));
      Object.assign(cluster, { failure });
    });
    const { verdict } = await run({ seed: 3, system });
    expect(verdict.sentence).toBe(`error: ${lines}`);
    expect(verdict.ending.how).toBe('failed');
  });
});
