import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Random } from '../../base/random.ts';
import type { System } from '../../contract/system.ts';
import { bundledSystem, findBundledStore } from '../../systems/index.ts';
import type { VerdictFile } from '../records/results.ts';
import { concludeFolder, readRecords } from '../records/run-records.ts';
import { runInFolder } from '../testing/run-in-folder.ts';
import { conclude } from './conclude.ts';

const SEED = 20_261_217;

const run = runInFolder();

/** Removes the duration of the check, which always differs. */
function withoutDuration({ check, ...rest }: VerdictFile) {
  return { ...rest, check: check && { ...check, durationMs: 0 } };
}

describe('the records of a run', () => {
  it('give the same verdict from memory and from the folder (seed 1)', async () => {
    const { folder, verdict } = await run({ seed: 1, settings: { reads: 'stale' } });
    expect(verdict.check?.counterexamples.length).toBeGreaterThan(1);
    expect(verdict.symptom?.kind).toBe('stale read');
    expect(withoutDuration(conclude(await readRecords(folder, findBundledStore)))).toEqual(
      withoutDuration(verdict),
    );
  });

  it('get the trace check of their own system when they are judged later (seed 1)', async () => {
    const finding = { invariant: 'house rule', message: 'n1 broke it', events: [] };
    const system: System = {
      ...bundledSystem('sim'),
      name: 'my-store',
      checkTraces: () => ({
        events: 7,
        unread: [],
        diskFailures: [],
        starts: {},
        findings: [finding],
      }),
    };
    const { folder, verdict } = await run({
      seed: 1,
      durationMs: 10_000,
      faults: [],
      rate: 50,
      system,
    });
    expect(verdict.sentence).toMatch(/^violation: broken invariant 'house rule'/);
    // The command line does not have this system.
    const later = conclude(await readRecords(folder, findBundledStore));
    expect(withoutDuration(later)).toEqual(withoutDuration(verdict));
    rmSync(join(folder, 'verdict.json'));
    expect(conclude(await readRecords(folder, findBundledStore)).verdict).toBe('inconclusive');
    const again = await concludeFolder(folder, () => system);
    expect(withoutDuration(again)).toEqual(withoutDuration(verdict));
  });

  it(`are inconclusive wherever they were cut off by a kill (seed 2, cuts drawn from ${SEED})`, async () => {
    const { folder, verdict: ended } = await run({ seed: 2 });
    const records = { ...(await readRecords(folder, findBundledStore)), checkTraces: () => null };
    const random = new Random(SEED);
    const seen = { measured: 0, unmeasured: 0 };
    for (let cut = 0; cut < 25; cut++) {
      const history = records.history.slice(0, random.int(records.history.length));
      const observations = records.observations.slice(0, random.int(records.observations.length));
      const { verdict, ending, faults } = conclude({ ...records, history, observations });
      expect(verdict, `cut ${cut}`).toBe('inconclusive');
      expect(ending.how).toBe('killed');
      for (const fault of faults) {
        seen[fault.hadEffect === null ? 'unmeasured' : 'measured'] += 1;
        if (fault.hadEffect === null) expect(fault.evidence).toMatch(/^not measured/);
        else expect(ended.faults).toContainEqual(fault);
      }
    }
    expect(Math.min(seen.measured, seen.unmeasured)).toBeGreaterThan(5);
  });
});
