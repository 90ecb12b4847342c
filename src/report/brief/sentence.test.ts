import fc from 'fast-check';
import { expect, test } from 'vitest';
import { splitHeadline, splitSentences } from './sentence.ts';

test.each([
  [
    'process 2 read 1 from x (called at 0.005 s, answered at 0.006 s), but 1 had already been overwritten: a write finished.',
    'Process 2 read 1 from x, but 1 had already been overwritten',
    'A write finished.',
  ],
  [
    'n1 had acknowledged entry 110 of term 24, but after a restart its log ends with entry 108 of term 24 (16.525 s into the run)',
    'n1 had acknowledged entry 110, but after a restart its log ends with entry 108 of term 24',
    '',
  ],
  [
    'process 1 read "a: b; c, but d" from x; nobody wrote it',
    'Process 1 read "a: b; c, but d" from x',
    'Nobody wrote it.',
  ],
  [
    `process 1 read [${'1,'.repeat(40)}2] from x`,
    'Process 1 read [1,1,1,1,1,1,…1,1,1,1,1,2] from x',
    '',
  ],
])('%s', (text, headline, rest) => {
  expect(splitHeadline(text)).toEqual({ headline, rest });
});

test('a quoted error keeps its message', () => {
  const { headline } = splitHeadline('n0 ended with TypeError: x is undefined', true);
  expect(headline).toBe('n0 ended with TypeError: x is undefined');
});

test('a sentence may begin with the name of a node, and holds its decimals', () => {
  expect(splitSentences('It took 1.5 s. n1 led. Why?')).toEqual([
    'It took 1.5 s.',
    'n1 led.',
    'Why?',
  ]);
});

test('a headline never has more than 20 words', () => {
  const word = fc.constantFrom(
    'n1',
    'read',
    'x,',
    'but',
    'and',
    'so:',
    '"a',
    'b";',
    '[1,',
    '2]',
    'at 1.5 s',
    '(',
    '…',
  );
  const property = fc.property(
    fc.array(word, { maxLength: 80, size: 'max' }),
    fc.boolean(),
    (words, isQuote) => {
      const { headline } = splitHeadline(words.join(' '), isQuote);
      expect((headline ?? '').split(' ').length).toBeLessThanOrEqual(20);
    },
  );
  fc.assert(property, { seed: 1, numRuns: 500 });
});
