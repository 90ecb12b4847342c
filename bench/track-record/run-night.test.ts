import { expect, test } from 'vitest';
import type { StoredNight } from '../../src/nightly/night-folder.ts';
import { listViolations } from './run-night.ts';

test('a violation that its claim expects is no find', () => {
  const line = (verdict: string, at: string) => ({
    verdict,
    at,
    run: null,
    sentence: 'violation: not linearizable',
    facts: { symptom: { kind: 'stale read' }, findings: ['not linearizable'] },
  });
  const stored = {
    night: { startedAt: '2027-01-05T00:00:00Z' },
    failures: [
      line('inconclusive', '2027-01-05T00:00:40Z'),
      line('violation', '2027-01-05T00:05:00Z'),
    ],
  };
  expect(listViolations(stored as unknown as StoredNight)).toMatchObject([{ foundS: 300 }]);
});
