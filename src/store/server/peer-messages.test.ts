import { expect, it } from 'vitest';
import { configurationOf } from '../raft/index.ts';
import { voteReply } from '../raft/testing/messages.ts';
import { addCrc, isIntact } from './peer-messages.ts';

const PART = {
  type: 'snapshotRequest',
  term: 3,
  index: 5,
  lastTerm: 2,
  part: 0,
  configuration: configurationOf([1, 2, 3]),
  parts: 1,
  offset: 0,
  data: '{"key":"ü😀"}\n',
  readRound: 0,
} as const;

it('a snapshot part is sent with a CRC and accepted only with unchanged data', () => {
  const sent = addCrc(PART);
  expect(isIntact(sent)).toBe(true);
  const changed = { ...sent, data: '{"key":"ü"}\n' };
  expect(isIntact(changed)).toBe(false);
  expect(isIntact(PART)).toBe(false);
});

it('other messages have no CRC', () => {
  const message = voteReply(3);
  expect(addCrc(message)).toBe(message);
  expect(isIntact(message)).toBe(true);
});
