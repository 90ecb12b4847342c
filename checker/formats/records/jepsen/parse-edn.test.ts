import { expect, test } from 'vitest';
import type { Json } from '../../../core/history/event.ts';
import { EdnKinds } from './edn-atom.ts';
import { parseEdn } from './parse-edn.ts';

test.each<[string, Json]>([
  ['nil', null],
  ['true', true],
  [' -12 ', -12],
  ['7N', 7],
  ['1.5', 1.5],
  ['1.5M', '1.5M'],
  ['1.0', '1.0'],
  ['9007199254740993', '9007199254740993'],
  ['+9007199254740993N', '9007199254740993'],
  ['1e3', '1000.0'],
  ['-0.0', '0.0'],
  ['1.50M', '1.5M'],
  ['1/3', '1/3'],
  ['0x1F', 31],
  ['[##Inf ##-Inf ##NaN 1]', ['##Inf', '##-Inf', '##NaN', 1]],
  ['[^:a x ^{:line 1} [2] ^String y]', ['x', [2], 'y']],
  ['#:a{:b 1, :c/d 2, :_/e 3, "f" 4}', { ':a/b': 1, ':c/d': 2, ':e': 3, f: 4 }],
  ['#"\\d+\\""', '\\d+\\"'],
  ['[\\o101 \\{ \\\\ \\,]', ['A', '{', '\\', ',']],
  ['[constructor \\t]', ['constructor', 't']],
  [':a/b', ':a/b'],
  ['some-symbol', 'some-symbol'],
  ['"a \\"text\\" \\n \\u00e9 ; #_ {"', 'a "text" \n é ; #_ {'],
  ['\\a', 'a'],
  ['\\newline', '\n'],
  ['\\u0041', 'A'],
  ['(1 [2, 3] ())', [1, [2, 3], []]],
  ['#{3 1 2}', [1, 2, 3]],
  ['[1\u00a0:é\u20282]', [1, ':é', 2]],
  ['{"__proto__" {:a 1}}', JSON.parse('{"__proto__":{":a":1}}')],
  ['{constructor 1}', { constructor: 1 }],
  ['{:a 1, "b" {2 nil}}', { ':a': 1, b: { 2: null } }],
  ['#inst "2015-01-01"', '2015-01-01'],
  ['#jepsen.history.Op{:f :read}', { ':f': ':read' }],
  ['[1 #_ 2 ; a comment\n #_(3 4)]', [1]],
])('%s becomes %j', (text, value) => {
  expect(parseEdn(text)).toEqual(value);
});

test.each([
  ['', 'expected a form, got the end'],
  ['[1 2', 'expected ], got the end'],
  ['{:a}', 'expected a value for every key'],
  ['"a', 'expected " at the end of a string'],
  ['"\\q"', 'expected an escape sequence in a string, got \\q'],
  ['\\nonsense', 'expected a character, got \\nonsense'],
  ['1 2', 'expected one form, got more: 2'],
  ['010', 'expected a value, got 010'],
  ['1a', 'expected a value, got 1a'],
  ["'a", "expected a value, got 'a"],
  ['::a', 'expected a value, got ::a'],
  ['##nan', 'expected a value, got ##nan'],
  ['#(inc 1)', 'expected a value, got #('],
  ['\\toString', 'expected a character, got \\toString'],
  ['{:a 1 :a 2}', 'expected the keys of a map to differ, got :a twice'],
  ['{1 :a "1" :b}', 'expected the keys of a map to differ, got 1 twice'],
  [')', 'expected a form, got )'],
])('%s is an error', (text, problem) => {
  expect(() => parseEdn(text)).toThrow(problem);
});

test.each([
  ['[:x ":x"]', 'expected ":x" to be a keyword as before, got a string; both become the same JSON'],
  ['["x" x]', 'expected "x" to be a string as before, got a symbol'],
  ['[1.0 "1.0"]', 'expected "1.0" to be a number as before, got a string'],
  ['["a" \\a]', 'expected "a" to be a string as before, got a character'],
])('%s is an error, because two values would become the same', (text, problem) => {
  expect(() => parseEdn(text)).toThrow(problem);
});

test('forms nested more than 500 deep are an error, and do not overflow the stack', () => {
  const deep = (levels: number) => `${'['.repeat(levels)}${']'.repeat(levels)}`;
  expect(parseEdn(deep(500))).toHaveLength(1);
  for (const levels of [503, 100_000]) {
    expect(() => parseEdn(deep(levels))).toThrow('expected forms and tags nested 500 deep');
  }
  expect(() => parseEdn(`${'#_'.repeat(100_000)} 1`)).toThrow('nested 500 deep at most');
});

test('an exception may hold a symbol and a string of the same name, because it is not compared', () => {
  const kinds = new EdnKinds();
  const infos = '{:value 1 :exception {:at [java.lang.Thread run "Thread.java" 9] :cause "run"}}';
  expect(parseEdn(infos, kinds)).toMatchObject({ ':value': 1 });
  expect(parseEdn('{:value "run"}', kinds)).toEqual({ ':value': 'run' });
  expect(() => parseEdn('{:value {:a run}}', kinds)).toThrow(
    'expected "run" to be a string as before',
  );
});

test('what is not compared may hold what EDN cannot read', () => {
  const thread =
    '{:value 1 :error #object[java.lang.Thread 0x7a "main"] :at [#(1) 1a #_ "x" {:a 1 :a 2}]}';
  expect(parseEdn(thread)).toMatchObject({ ':value': 1 });
});

test('types are remembered between the forms of a file', () => {
  const kinds = new EdnKinds();
  expect(parseEdn('{:value ":x"}', kinds)).toEqual({ ':value': ':x' });
  expect(() => parseEdn('{:value :x}', kinds)).toThrow('expected ":x" to be a string as before');
});
