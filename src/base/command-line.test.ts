import fc from 'fast-check';
import { join } from 'shlex';
import { expect, test } from 'vitest';
import { splitWords } from './command-line.ts';

test.each([
  ['n.js --name="a b"', ['n.js', '--name=a b']],
  [`'my node.js' "it's" a\\ b ''`, ['my node.js', "it's", 'a b', '']],
  ['n.js $HOME *.txt a|b', ['n.js', '$HOME', '*.txt', 'a|b']],
  ["./node # Bob's", ['./node', '#', "Bob's"]],
])('the command %s has the words %j', (command, words) => {
  expect(splitWords(command)).toEqual(words);
});

test('a printed command has the words that it was made of', () => {
  const property = fc.property(fc.array(fc.string()), (words) => {
    expect(splitWords(join(words))).toEqual(words);
  });
  fc.assert(property, { seed: 1 });
});
