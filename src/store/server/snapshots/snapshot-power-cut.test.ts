import { describe, expect, it } from 'vitest';
import {
  crashAtEachCall,
  crashWhileInstalling,
  crashWhileTaking,
} from '../testing/snapshot-crashes.ts';

/**
 * Each scenario makes at least these disk calls: parts, end, sync, rename and folder sync of the
 * snapshot, writes to the log, and removals.
 */
const MIN_CALLS = 10;

describe('a node that loses power at any disk call', () => {
  it('loses nothing that was acknowledged, while taking a snapshot (seed 1)', () => {
    expect(crashAtEachCall(crashWhileTaking, 1, 'power cut')).toBeGreaterThan(MIN_CALLS);
  });

  it('does not start if it removed log segments before the snapshot was durable (seed 1)', () => {
    const rules = { compactsOnlyWhenDurable: false };
    expect(() => crashAtEachCall(crashWhileTaking, 1, 'power cut', rules)).toThrow('are lost');
  });

  it('loses nothing while installing a snapshot, and is sent it again (seed 1)', () => {
    expect(crashAtEachCall(crashWhileInstalling, 1, 'power cut')).toBeGreaterThan(MIN_CALLS);
  });
});
