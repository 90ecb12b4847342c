import { expect, test } from 'vitest';
import { interpret } from '../../testing/interpret.ts';

const read = (text: string) => interpret(text, 'edn');

const call = (value: string) => `{:process 0, :type :invoke, :f :write, :value ${value}}`;
const valuesIn = (text: string) => read(text).map(({ value }) => value);

test.each<[string, string]>([
  ['a map', `#_${call('2')}`],
  ['a map over two lines', `#_\n${call('2').replace(', ', '\n')}`],
  ['a tagged map', `#_#jepsen.history.Op${call('2')}`],
  ['two forms, by two marks in a row', `#_ #_ ${call('2')} ${call('3')}`],
  ['a list', `#_[${call('2')} ${call('3')}]`],
  ['a set, a string and names', `#_#{1 "}"} #_"; {\\"" #_ :a/b #_ \\{ #_ 1.5 #_#inst "2026"`],
  ['a comment with a mark in it', '; #_'],
])('#_ leaves out %s between operations', (_, leftOut) => {
  for (const [open, close] of [[''], ['[', ']']]) {
    const text = `${open}${call('1')}\n${leftOut}\n${call('4')} ${leftOut}\n${close ?? ''}`;
    expect(valuesIn(text)).toEqual([1, 4]);
  }
});

test.each([
  [`${call('1')} #_`, 'history:1: expected a form after #_'],
  [`[${call('1')}\n#_]`, 'history:2: expected a form after #_, got ]'],
  [`#_{:a`, 'history:1: expected } to close'],
  [call('[1 #_]'), 'history:1: expected a form, got ]'],
])('%s is an error, because nothing is left out', (text, problem) => {
  expect(() => valuesIn(text)).toThrow(problem);
});
