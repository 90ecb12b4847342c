import { describe, expect, it } from 'vitest';
import { repetitions } from '../../../../checker/testing/random-cases.ts';
import {
  crashAtEachCall,
  crashWhileInstalling,
  crashWhileTaking,
} from '../testing/snapshot-crashes.ts';

const SEEDS = repetitions([2, 3, 4, 5, 6, 7, 8]);

describe.each(['kill', 'power cut', 'power cut, names kept'] as const)(
  'a node that crashes (%s) at any disk call',
  (crash) => {
    it.each(SEEDS)('loses nothing while taking a snapshot (seed %i)', (seed) => {
      expect(crashAtEachCall(crashWhileTaking, seed, crash)).toBeGreaterThan(10);
    });

    it.each(SEEDS)('loses nothing while installing a snapshot (seed %i)', (seed) => {
      expect(crashAtEachCall(crashWhileInstalling, seed, crash)).toBeGreaterThan(10);
    });
  },
);
