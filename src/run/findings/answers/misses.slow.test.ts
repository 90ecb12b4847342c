import { expect, test } from 'vitest';
import { pairEvents } from '../../../../workloads/pair-events.ts';
import { findBundledStore } from '../../../systems/index.ts';
import { readRecords } from '../../records/run-records.ts';
import { runInFolder } from '../../testing/run-in-folder.ts';
import { findKeyProblems } from './misses.ts';

const run = runInFolder();

test.each(['register', 'kv', 'list-append', 'set'])(
  'the answers of a correct store have no problem, and stale reads lose no write (%s, seed 1)',
  async (workload) => {
    const options = { seed: 1, workload, durationMs: 40_000 };
    const { folder, verdict } = await run(options);
    expect(verdict.check?.verdict).toBe('valid');
    const { history } = await readRecords(folder, findBundledStore);
    for (const key of new Set(history.flatMap((event) => event.key ?? []))) {
      const events = history.filter((event) => event.key === key);
      expect(findKeyProblems(pairEvents(events), ['read', 'get']), key).toEqual({
        misses: [],
        failed: [],
        unwritten: undefined,
        hasDuplicateElement: false,
        duplicates: [],
      });
    }
    const stale = await run({ ...options, settings: { reads: 'stale' } });
    expect(stale.verdict.symptom?.kind).toBe('stale read');
  },
);
