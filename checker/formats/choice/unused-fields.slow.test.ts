import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { readOperations } from '../history-file.ts';

type Line = Readonly<Record<string, unknown>>;

const SEED = 20_261_224;
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-unread-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns the verdict for a file, or the error message if it is refused. */
async function getVerdict(text: string, model: string, fields?: string): Promise<string> {
  const file = join(folder, 'history');
  writeFileSync(file, text);
  try {
    const { history } = await readOperations(file, { model, ...(fields && { fields }) });
    return check(history, model).verdict;
  } catch (error) {
    return (error as Error).message.replace(`${file}:`, '');
  }
}

const jsonl = (lines: readonly Line[]) => lines.map((line) => `${JSON.stringify(line)}\n`).join('');
const formatCell = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));
const FORMS: readonly ((lines: readonly Line[]) => readonly [text: string, fields?: string])[] = [
  (lines) => [jsonl(lines)],
  (lines) => [JSON.stringify(lines, null, 1)],
  (lines) => [`${lines.map((line) => inspect(line, { depth: 9 })).join('\n')}\n`],
  (lines) => [jsonl(lines.map((event) => ({ level: 'info', event }))), 'f=event.f'],
  (lines) => {
    const pairs = (line: Line) =>
      Object.entries(line).filter(([name, value]) => name === 'value' || value !== null);
    const text = (line: Line) => pairs(line).map(([name, value]) => `${name}=${formatCell(value)}`);
    return [lines.map((line) => `INFO ${text(line).join(' ')}\n`).join('')];
  },
  (lines) => {
    const names = [...new Set(lines.flatMap((line) => Object.keys(line)))];
    const cells = (line: Line) => names.map((name) => formatCell(line[name] ?? '')).join('\t');
    return [[names.join('\t'), ...lines.map(cells), ''].join('\n')];
  },
];

/** Common names for an answer or an outcome, and some names that no list contains. */
const NAMES = [
  ...['result', 'answer', 'returned', 'reply', 'got', 'seen', 'data', 'out', 'response', 'payload'],
  ...[
    'acquired',
    'swapped',
    'success',
    'applied',
    'granted',
    'won',
    'found',
    'ok',
    'done',
    'state',
  ],
];

function randomName(chance: Chance): string {
  if (chance.int(2) === 0) return chance.pick(NAMES);
  return Array.from({ length: 5 }, () => chance.pick([...'bcfghjkqwxz'])).join('');
}

function randomHistory(chance: Chance, model: string): HistoryEvent[] {
  return randomRun({ ...smallPlan(model, chance, 8), merged: false }, chance);
}

/** Moves the answers of a history into a property with the given name. */
function withAnswersIn(name: string, history: readonly HistoryEvent[]): Line[] {
  return history.map(({ process, type, f, value = null, error }) => {
    const isAnswer = type === 'ok' && f === 'read';
    const event = {
      process,
      type,
      f,
      value: isAnswer ? null : value,
      [name]: isAnswer ? value : null,
    };
    return error === undefined ? event : { ...event, error };
  });
}

/**
 * Rewrites a history so that failed operations return normally, with a flag that marks the failure.
 */
function withFlag(name: string, history: readonly HistoryEvent[]): Line[] {
  return history.map(({ process, type, f, value = null, error }) => {
    const isFailed = type === 'fail' && error === undefined;
    const event = {
      process,
      type: isFailed ? 'ok' : type,
      f,
      value,
      ...(error !== undefined && { error }),
    };
    return type === 'ok' || isFailed ? { ...event, [name]: !isFailed } : event;
  });
}

test.each([
  ['register', withAnswersIn],
  ['cas-register', withAnswersIn],
  ['counter', withAnswersIn],
  ['register', withFlag],
  ['cas-register', withFlag],
  ['set', withFlag],
  ['lock', withFlag],
] as const)(
  '%s: an outcome or an answer with any name is understood or refused (%o)',
  async (model, write) => {
    let understood = 0;
    for (let seed = SEED; seed < SEED + 150; seed++) {
      const chance = new Chance(seed);
      const history = randomHistory(chance, model);
      const name = randomName(chance);
      const lines = write(name, history);
      const [text, fields] = chance.pick(FORMS)(lines);
      const verdict = await getVerdict(text, model, fields);
      if (/^(?:valid|violation)$/.test(verdict)) understood += 1;
      const expected = check(history, model).verdict;
      // Some flags mean that the outcome is unknown, which can hide a violation.
      const isRight = verdict === expected || (write === withFlag && verdict === 'valid');
      // The wrong answer -1 may stand for no value.
      const isAsked = expected === 'violation' && verdict.includes('violation if -1 is a value');
      expect(
        isRight || isAsked || verdict.includes(name),
        `seed ${seed}, ${expected}: ${verdict}\n${text}`,
      ).toBe(true);
    }
    expect(understood).toBeGreaterThan(10);
  },
);

const event = (process: unknown, type: string, f: string, more: object = {}) => ({
  process,
  type,
  f,
  ...more,
});
const operation = (f: string, callAt: number, more: object) => ({
  f,
  callAt,
  returnAt: callAt + 1,
  process: 0,
  ...more,
});
const WROTE = operation('write', 1, { input: 1 });
const READ = operation('read', 9, { output: 1 });
/** Another client asked for the lock while the first one held it, and did not get it. */
const lockWith = (flag: string) => [
  event('a', 'invoke', 'acquire'),
  event('a', 'ok', 'acquire', { [flag]: true }),
  event('b', 'invoke', 'acquire'),
  event('b', 'ok', 'acquire', { [flag]: false }),
];

test.each<[string, readonly Line[]]>([
  ['lock', lockWith('acquired')],
  ['lock', lockWith('success')],
  ['cas-register', [WROTE, operation('cas', 3, { input: [5, 6], swapped: false }), READ]],
  ['cas-register', [WROTE, operation('write', 3, { input: 2, success: false }), READ]],
  ['fifo-queue', [operation('dequeue', 1, { output: null, found: false })]],
  ['kv', [operation('get', 1, { output: '', found: false })]],
])('%s: valid, because a flag says that an operation did not work: %j', async (model, lines) => {
  expect(await getVerdict(jsonl(lines), model)).toBe('valid');
});

test('a flag that says what a cas or a get found is an answer', async () => {
  const cas = operation('cas', 3, { input: [1, 6], swapped: false });
  expect(await getVerdict(jsonl([WROTE, cas]), 'cas-register')).toBe('violation');
  const missing = [
    operation('put', 1, { input: 1 }),
    operation('get', 3, { output: '', found: false }),
  ];
  expect(await getVerdict(jsonl(missing), 'kv')).toBe('violation');
});

test('a property that decides the verdict is refused with both verdicts and the ways out', async () => {
  const text = jsonl(lockWith('ours'));
  expect(await getVerdict(text, 'lock')).toBe(
    [
      ' the verdict depends on how the file is read:',
      'violation if ours does not matter; pass --fields ignore=ours; or',
      "valid if ours is the store's yes or no to acquire; pass --fields acquire.answer=ours",
    ].join(' '),
  );
  expect(await getVerdict(text, 'lock', 'acquire.answer=ours')).toBe('valid');
  expect(await getVerdict(text, 'lock', 'outcome=ours,fail=false,ok=*')).toBe('valid');
  expect(await getVerdict(text, 'lock', 'outcome=ours')).toBe('valid');
  expect(await getVerdict(text, 'lock', 'ignore=ours')).toBe('violation');
  const words = text.replaceAll('true', '"won"').replaceAll('false', '"lost"');
  expect(await getVerdict(words, 'lock', 'outcome=ours,ok=won,fail=lost')).toBe('valid');
});

test('a property that may hold errors is named as such first', async () => {
  const write = operation('write', 1, { input: 1, rpc: 'Success' });
  const late = operation('write', 3, { input: 2, rpc: 'ConnectionReset' });
  const read = operation('read', 5, { output: 1, rpc: 'Success' });
  const text = jsonl([write, late, read]);
  const fields = 'outcome=rpc,info=*Reset*,ok=*';
  expect(await getVerdict(text, 'register')).toContain(
    `valid if rpc says how an operation ended; pass --fields '${fields}'`,
  );
  expect(await getVerdict(text, 'register', fields)).toBe('valid');
  expect(await getVerdict(text, 'register', 'error=rpc')).toBe('valid');
});

test.each([
  [1, 'valid'],
  [3, 'violation'],
])(
  'the two values of a cas may have properties of their own: a cas from %i is %s',
  async (from, verdict) => {
    const write = operation('write', 1, { input: 1 });
    const cas = operation('cas', 3, {});
    const events = [
      { process: 0, type: 'invoke', f: 'write', value: 1 },
      { process: 0, type: 'ok', f: 'write', value: 1 },
      ...['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'cas', value: 2, old: from })),
    ];
    const texts = [
      jsonl([write, { ...cas, expected: from, new: 2 }]),
      jsonl([write, { ...cas, old_value: from, input: 2, output: true }]),
      `f,input,expected,new,callAt,returnAt\nwrite,1,,,1,2\ncas,,${from},2,3,4\n`,
      jsonl(events),
    ];
    for (const text of texts) expect(await getVerdict(text, 'cas-register')).toBe(verdict);
  },
);

test('a cas with three values is refused', async () => {
  const text = jsonl([operation('cas', 3, { expected: 1, new: 2, input: 5 })]);
  expect(await getVerdict(text, 'cas-register')).toContain(
    'expected the value of a cas to be [from, to], got 5',
  );
});

test('a field of an operation may be its argument or its answer', async () => {
  const adds = [1, 2].map((amount) => operation('add', 2 * amount, { amount }));
  expect(await getVerdict(jsonl(adds), 'counter')).toContain(
    '(not used: amount); if amount is the argument, add input=amount to --fields',
  );
});

test('a list in logfmt may have quotes, because of its commas', async () => {
  const line = (type: string, value: string) => `process=0 type=${type} f=read value=${value}\n`;
  const text = line('invoke', 'null') + line('ok', '"[\\"a\\",\\"b\\"]"');
  expect(await getVerdict(text, 'set')).toBe('violation');
});

test('an answer may stand beside the argument', async () => {
  const table = [
    'process,type,f,value,result',
    '1,invoke,write,7,',
    '1,ok,write,7,',
    '2,invoke,read,,',
  ];
  const text = [...table, '2,ok,read,,7', ''].join('\n');
  expect(await getVerdict(text, 'register')).toContain(
    'got 7; write what was answered as output, or pass --fields output=result',
  );
  for (const fields of ['output=result', 'f=f,input=value,output=result']) {
    expect(await getVerdict(text, 'register', fields)).toBe('valid');
    expect(await getVerdict(text.replace(',,7', ',,8'), 'register', fields)).toBe('violation');
  }
});

test('what loggers, tracers and clients add says nothing about the object', async () => {
  const lines = [WROTE, READ, operation('read', 12, { output: 1 })].map((record, at) => ({
    ...record,
    level: 'info',
    caller: `kv.go:${at}`,
    msg: `done ${at}`,
    traceId: `${at}`,
    request_id: at,
    host: `n${at}`,
    took: `${at}ms`,
    latency_us: at,
    attempt: at,
    leader: `n${at}`,
    seq: at,
    run: 17,
    cloud: 'eu',
    meta: { span_id: at, node: { id: at } },
  }));
  expect(await getVerdict(jsonl(lines), 'register')).toBe('valid');
  expect(await getVerdict(jsonl(lines.toReversed().slice(0, 1)), 'register')).toBe('violation');
});
