import type { SettingsNotes } from '../../contract/system.ts';
import { MISTAKES } from './mistakes.ts';
import type { ReadMode, StoreSettings } from './settings.ts';

const READS: Readonly<Record<ReadMode, string>> = {
  log: 'every read is an entry in the log',
  index: 'the leader answers after a majority has confirmed that it still leads',
  lease: 'the leader answers alone as long as no other node can have been elected',
  stale: 'any node answers from its own copy; not linearizable',
};

/** What the settings of the bundled store mean for the answers that clients get. */
export function explainSettings(
  { reads, maxClockDriftPpm = 0, mistake }: StoreSettings,
  clockDriftPpm: number,
): SettingsNotes {
  const meanings = {
    reads: READS[reads],
    ...(mistake === undefined ? {} : { mistake: MISTAKES[mistake].what }),
  };
  if (reads === 'lease' && clockDriftPpm > maxClockDriftPpm) {
    return {
      meanings,
      expectedViolation: {
        reason: `A clock of this run was off by ${clockDriftPpm} ppm, so a lease could end too late.`,
        option: `--max-clock-drift-ppm ${maxClockDriftPpm}`,
        instead: `--max-clock-drift-ppm ${clockDriftPpm}`,
      },
    };
  }
  if (reads !== 'stale') return { meanings };
  return {
    meanings,
    expectedViolation: {
      reason: 'Any node answers reads from its own copy, which may be out of date.',
      option: '--reads stale',
      instead: '--reads index',
    },
  };
}
