import { expect, test } from 'vitest';
import { judgeExit } from '../exits/judge-exit.ts';
import { readLevel } from '../logs/lines.ts';
import { findUncaught } from '../uncaught.ts';
import { maskKnownSecrets, rememberSecrets } from './known-secrets.ts';

rememberSecrets(['error', 'space', 'postgres'].map((word, i) => [`A${i}_PASSWORD`, word]));

const judge = (line: string, allowedExits: readonly string[] = []) =>
  judgeExit({ code: 1, log: [maskKnownSecrets(line)], uncaught: null, allowedExits }).kind;

test('a password that is a word of a report changes no judgement', () => {
  const log = ['fatal error: all is lost', 'goroutine 1 [running]:'].map(maskKnownSecrets);
  expect(findUncaught(log, 2)).toEqual({
    reason: `fatal \${A0_PASSWORD}: all is lost`,
    stack: log,
  });
  expect(readLevel(maskKnownSecrets('level=error msg=lost'))).toBe('error');
  expect(judge('no space left on device')).toBe('error');
});

test('a pattern matches a line as it was printed, and as it was saved', () => {
  expect(judge('postgres stops')).toBe('finding');
  expect(judge('postgres stops', ['postgres stops'])).toBe('excused');
  expect(judge('postgres stops', ['A2_PASSWORD. stops'])).toBe('excused');
});
