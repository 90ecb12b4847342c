import { expect, test } from 'vitest';
import { aside, asProof, joinPhrases, phrase, printPhrase, printRole } from './phrase.ts';

test('a phrase prints whole, or only its claim or proof', () => {
  const proof = joinPhrases([phrase`a wrote ${2}${aside(' at 1 s')}`, 'b read it'], ', and ');
  const parts = phrase`c read 1${aside(' (at 3 s)')}, but it was gone${asProof(': ', proof)}`;
  expect(printPhrase(parts)).toBe(
    'c read 1 (at 3 s), but it was gone: a wrote 2 at 1 s, and b read it',
  );
  expect(printRole(parts, 'claim')).toBe('c read 1, but it was gone');
  expect(printRole(parts, 'proof')).toBe('a wrote 2, and b read it');
});

test('the punctuation of a value does not divide a phrase', () => {
  expect(printRole(phrase`read ${'"a: b; c (d)"'}`, 'claim')).toBe('read "a: b; c (d)"');
});
