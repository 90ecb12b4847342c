import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Checker } from '../../faster/streaming/checker.ts';
import { checkTransactions } from '../../other-criteria/transactions/check-transactions.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { busyRegisterPlan, randomRun } from '../../testing/histories/random-run.ts';
import type { HistoryEvent, Json } from '../history/event.ts';
import { toOperations } from '../history/operations.ts';
import { modelByName, withInitialValue, withInitialValues } from './index.ts';

/** `f argument → answer`. A line with `&` overlaps the one before it, and `?` is a timeout. */
function record(...lines: string[]): HistoryEvent[] {
  const events: Omit<HistoryEvent, 'index'>[] = [];
  for (const [process, line] of lines.entries()) {
    const [call = '', answer] = line.replace('& ', '').split(' → ');
    const [f = '', input] = call.split(' ');
    const parse = (text?: string) =>
      text && text !== '?' ? { value: JSON.parse(text) as Json } : {};
    const about = { process, f, key: 'k' };
    events.splice(line.startsWith('&') ? -1 : events.length, 0, {
      ...about,
      type: 'invoke',
      ...parse(input),
    });
    events.push({ ...about, type: answer === '?' ? 'info' : 'ok', ...parse(answer) });
  }
  return events.map((event, index) => ({ index, ...event }));
}

test.each<[string, string[]]>([
  ['kv', ['put 5', 'delete → 1', 'delete → 0', 'delete → "OK"']],
  ['kv', ['put 5 → ?', 'put 6 → ?', 'delete → 1', 'delete → 1']],
  ['kv', ['append 5', 'get-and-put 6 → [5]', 'get-and-delete → 6', 'get-and-delete → null']],
  ['kv', ['put 0', 'get-and-delete → 0', 'put false', 'get-and-put 1 → false']],
  ['register', ['get-and-put 5 → ?', 'get-and-put 6 → 5', 'read → 6']],
  ['set', ['add 7 → 1', 'add 7 → false', 'remove 7 → 1', 'add 1 → 1', 'add 1 → 0']],
  ['set', ['add 7 → true', 'add 7 → true', 'add 1 → 1', 'add 1 → 1', 'add 0 → 0']],
  ['kv', ['put-if-absent 0 → null', 'put-if-absent 6 → 0', 'put-if-absent 7 → ?', 'get → 0']],
  ['kv', ['put-if-absent 5 → ?', 'put-if-absent 5 → 5']],
  ['porcupine-kv', ['get-and-append "a" → ?', 'get-and-append "a" → "a"', 'get → "aa"']],
  ['lock', ['try-lock → ?', 'try-acquire → false']],
  ['counter', ['get-and-add 2 → null', 'add-and-get 3 → ?', 'add-and-get 1 → 6', 'read → 6']],
  ['counter', ['read → null', 'add 3', '& read → null']],
])('%s allows %j', (model, lines) => {
  expect(check(record(...lines), model).verdict).toBe('valid');
});

/** The processes, events, operations and values that a sentence names. */
const FACTS = /(process|event) \d+|[a-z-]+\(\d+\)|[a-z-]*delete\b|null|-?\d+/g;

// Each row has all facts of the explanation, in their order, and the words for its argument.
test.each<[string, string[], string, RegExp]>([
  ['kv', ['delete → 1'], 'process 0, delete', /removed.*nothing.*written/],
  [
    'kv',
    ['put 5', 'delete', 'delete → 1'],
    'process 2, delete, delete, process 1, event 3',
    /removed.*finished.*nothing.*written/,
  ],
  [
    'versioned-kv',
    ['put [5,0]', 'delete → 1', '& delete → 1'],
    'process 2, delete, delete, process 1',
    /removed.*at most once/,
  ],
  [
    'revision-kv',
    ['put [5,null] → 3', 'delete → 1', 'delete → 1'],
    'process 2, delete, delete, process 1, event 3',
    /removed.*finished.*nothing.*written/,
  ],
  [
    'register',
    ['write 5', 'get-and-put 6 → 5', '& get-and-put 7 → 5'],
    'process 2, get-and-put(7), 5, get-and-put(6), process 1, 5, 5',
    /returned.*replaced.*at most once/,
  ],
  ['kv', ['get-and-put 5 → 5'], 'process 0, get-and-put(5), 5, 5', /returned.*nothing else/],
  [
    'kv',
    ['put 5', 'get-and-delete → null'],
    'process 1, get-and-delete, null, put(5), process 0, event 1, null',
    /returned.*finished.*nothing.*back/,
  ],
  ['set', ['add 7 → 1', '& add 7 → 1'], 'process 1, 7, process 0, 7', /added.*new.*never removed/],
  [
    'set',
    ['add 7', 'remove 7', 'remove 7 → 1'],
    'process 2, 7, remove(7), process 1, event 3, 7',
    /removed.*finished.*nothing added/,
  ],
  [
    'counter',
    ['add-and-get 2 → 2', '& add-and-get 2 → 2'],
    'process 1, add-and-get(2), 0, 2, process 0',
    /changed.*no add.*negative/,
  ],
  [
    'counter',
    ['add 2', 'get-and-add 2 → 0'],
    'process 1, get-and-add(2), 0, 2, 2',
    /changed.*finished.*sum/,
  ],
  ['counter', ['add 3', 'read → null'], 'process 1, null, 3', /read.*finished.*sum/],
])('%s explains %j', (name, lines, facts, argument) => {
  const history = record(...lines);
  const { operations, clock } = toOperations(history);
  const { counterexample } = check(history, name);
  const violatingOperation = operations.at(-1) as (typeof operations)[number];
  expect(counterexample?.violatingOperation).toBe(violatingOperation.id);
  const text = modelByName(name).explain?.({ operations, clock, violatingOperation });
  const sentence = text?.replaceAll(/ \(called at [^)]*\)/g, '');
  expect(sentence?.match(FACTS)?.join(', '), sentence).toBe(facts);
  expect(sentence).toMatch(/\bk\b/);
  expect(sentence).toMatch(argument);
});

test.each<[string, string, string]>([
  ['kv', 'get-and-put 5', 'the ok of get-and-put to carry the value it saw'],
  ['kv', 'get-and-delete 5 → 5', 'the invoke of get-and-delete to carry no value'],
  ['counter', 'add-and-get 1 → null', 'the answer of add-and-get to be the sum'],
  ['counter', 'get-and-add 1 → "OK"', 'the answer of get-and-add to be the sum'],
  ['versioned-kv', 'get → ["a",0]', 'a get of version 0 to carry no value'],
  ['lock', 'release → "NotOwner"', 'the ok of release to mean that it succeeded'],
])('%s refuses %s', (model, line, message) => {
  expect(() => check(record(line), model)).toThrow(message);
});

test.each<[string, string[], string]>([
  ['kv', ['put-if-absent 5 → null', 'put-if-absent 6 → null'], "process 1's cas(null→6)"],
  ['kv', ['put 4', 'put-if-absent 5 → ?', 'put-if-absent 6 → 5'], 'process 2'],
  ['porcupine-kv', ['append "a"', 'get-and-append "b" → ""'], 'by process 1 found "" in k'],
  ['lock', ['try-lock → false'], 'process 0 could not acquire k'],
  ['set', ['add 1 → 1', 'add 1 → 1', 'add 1 → 0'], 'process 1 added 1 to k as a new element'],
  ['kv', ['put 5', 'delete → true', 'delete → true', 'delete → false'], "process 2's delete"],
  ['counter', ['add 5 → 5', 'add -5 → 0', 'add 2 → 2', 'add 2 → 2'], "process 3's add-and-get"],
  ['counter', ['add 5 → 0', 'add 2 → 5', 'add 2 → 5'], "process 2's get-and-add"],
])('%s blames the same answer in %j and in its stream', (model, lines, words) => {
  const history = record(...lines);
  expect(check(history, model).counterexample?.explanation).toContain(words);
  const checker = new Checker(model);
  for (const event of history) checker.push(event);
  expect(checker.verdict().violation?.explanation).toContain(words);
});

test('answers count from the initial value', () => {
  const sums = record('add-and-get 1 → 41', 'get-and-add 1 → 41', 'read → 42');
  expect(check(sums, withInitialValue('counter', 40))).toMatchObject({
    verdict: 'valid',
    engine: 'counter',
  });
  expect(check(sums, withInitialValue('counter', 41)).verdict).toBe('violation');
  expect(check(sums, withInitialValues('counter', 'any')).verdict).toBe('valid');
  const removals = record('delete → 1', 'get-and-put 5 → null');
  expect(check(removals, withInitialValue('kv', 'old')).verdict).toBe('valid');
  expect(check(removals, withInitialValues('kv', 'any')).verdict).toBe('valid');
});

test('a counter stays exact when it passes 2^53', () => {
  const max = Number.MAX_SAFE_INTEGER;
  const judge = (sum: number) =>
    check(record('add 2', 'add -2', `read → ${sum}`), withInitialValue('counter', max)).verdict;
  expect([judge(max), judge(max - 1)]).toEqual(['valid', 'violation']);
});

test('as a transaction, get-and-put reads and writes', () => {
  const judge = (answer: number) =>
    checkTransactions(record('write 5', 'get-and-put 6 → 5', `get-and-put 7 → ${answer}`), {
      consistency: 'sequential',
    }).verdict;
  expect([judge(6), judge(5)]).toEqual(['valid', 'violation']);
});

test('the engine decides thousands of sums with timeouts, and finds one that came twice', () => {
  const busy = busyRegisterPlan(5_000, 10, 1);
  const style = { ...busy.style, delta: 3, answers: true };
  const history = randomRun({ ...busy, model: 'counter', style }, new Chance(14));
  expect(check(history, 'counter')).toMatchObject({ verdict: 'valid', engine: 'counter' });
  const [first, second] = history
    .slice(8_000)
    .filter(({ type, f }) => type === 'ok' && f === 'add-and-get');
  const twice = history.map((event) =>
    event === second ? { ...event, value: first?.value ?? 0 } : event,
  );
  const { engine, counterexample } = check(twice, 'counter');
  expect(engine).toBe('counter');
  expect(counterexample?.explanation).toMatch(
    /add-and-get\(3\) changed k0 from \d+ to \d+ .*, but /,
  );
});
