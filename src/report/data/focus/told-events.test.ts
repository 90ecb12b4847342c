import { expect, test } from 'vitest';
import { NO_RECORDS } from '../../records/node-records.ts';
import { validRun } from '../../testing/runs.ts';
import { listToldEvents } from './told-events.ts';

test('a message that is in the clues and in the story is told once', () => {
  const line = { node: 1, to: 2, atNs: 5, text: 'sends n2 a snapshot up to entry 5' };
  const clue = { ...line, text: `${line.text} of term 3` };
  const verdict = { ...validRun({ operations: 10 }).verdict, clues: [clue], story: [line] };
  expect(listToldEvents(verdict, NO_RECORDS, undefined)).toMatchObject([{ text: clue.text }]);
});
