import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { skipsLoudly } from '../../src/base/testing/skip.ts';
import { check } from '../check.ts';
import { isDecidedWithin } from '../testing/trials/within-steps.ts';
import { readHistoryFile } from './history-file.ts';

/** One key from a run of the workload `kv`. The file is not part of this package. */
const FILE = fileURLToPath(
  new URL('../../../shared/inputs/hard/appends-before-a-delete.jsonl', import.meta.url),
);
const isMissing = skipsLoudly(
  'a recorded history with long stretches of appends',
  !existsSync(FILE) && `there is no ${FILE}`,
);

test.skipIf(isMissing)('a recorded history with failed cas among appends is valid', async () => {
  const { events } = await readHistoryFile(FILE);
  expect(isDecidedWithin(20_000, events, 'kv')).toBe(true);
  expect(check(events, 'kv').verdict).toBe('valid');
});
