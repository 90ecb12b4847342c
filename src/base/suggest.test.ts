import { expect, test } from 'vitest';
import { findIntended } from './suggest.ts';

const KNOWN = ['run', 'list', 'clean', 'share', 'nightly', 'port', 'pause'];

test.each([
  ['rnu', 'run'],
  ['prot', 'port'],
  ['lst', 'list'],
  ['night', 'nightly'],
])('%s is a typo of %s', (name, intended) => {
  expect(findIntended(name, KNOWN)).toBe(intended);
});

test.each(['open', 'test', 'start', 'purge', ''])('"%s" is a word of its own', (name) => {
  expect(findIntended(name, KNOWN)).toBeUndefined();
});
