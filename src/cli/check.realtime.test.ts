import { appendFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { commandFed, temporaryFolder, workInTemporaryFolder } from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';
import { commandNormalized, normalize } from './testing/transcript.ts';

workInTemporaryFolder();

const { path, remove } = temporaryFolder();
afterAll(remove);

/** One client writes 1 to x, and then another one reads `seen` from it. */
function eventsOf(seen: number): string {
  const about = { f: 'write', key: 'x', value: 1, process: 0 };
  const read = { f: 'read', key: 'x', process: 1 };
  const events = [
    { index: 0, type: 'invoke', ...about },
    { index: 1, type: 'ok', ...about },
    { index: 2, type: 'invoke', ...read },
    { index: 3, type: 'ok', ...read, value: seen },
  ];
  return events.map((event) => `${JSON.stringify(event)}\n`).join('');
}

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(path, name), content);
  return join(path, name);
}

const valid = file('valid.jsonl.gz', gzipSync(eventsOf(1)));
const violation = file('violation.jsonl', eventsOf(2));
const empty = file('empty.jsonl', '{"index":0,"process":"nemesis","type":"info","f":"crash"}\n');
const malformed = file('malformed.edn', '[{:process 0 :type :ok :f :read :value 1}]');
const log = file(
  'a.log',
  'INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\tnil\n',
);

describe('several files', () => {
  it('of several clients are one history, and --json has an entry for each file', async () => {
    const lines = eventsOf(2).trim().split('\n');
    const timed = lines.map((line, at) => line.replace('{', `{"time":${[0, 5, 1, 9][at]},`));
    const clients = [timed.slice(0, 2), timed.slice(2)].map((some, at) =>
      file(`client-${at}.jsonl`, some.join('\n').concat('\n')),
    );
    expect(JSON.parse((await commandHere('check', ...clients, '--json')).stdout)).toMatchObject(
      clients.map((client) => ({
        file: client,
        files: clients,
        verdict: 'violation',
        operationCount: 2,
      })),
    );
  });

  it('are printed as an array with --json', async () => {
    const alone = JSON.parse((await commandHere('check', '--json', malformed)).stdout);
    const { stdout } = await commandHere('check', '--json', valid, violation, malformed);
    expect(JSON.parse(stdout)).toMatchObject([
      { file: valid, verdict: 'valid', format: 'jsonl', engine: expect.any(String) },
      { file: violation, verdict: 'violation', durationMs: expect.any(Number) },
      { file: malformed, verdict: 'refused', problem: alone.problem.split('; if this')[0] },
    ]);
  });
});

describe('a folder', () => {
  const store = join(path, 'store');
  const run = join(store, 'etcd', '20260101T0000');
  mkdirSync(run, { recursive: true });
  symlinkSync(run, join(store, 'latest'));
  const operations = ['0 :invoke :write [0 7]', '0 :ok :write [0 7]', '1 :invoke :read [0 nil]'];
  const text = (seen: number) => [...operations, `1 :ok :read [0 ${seen}]`, ''].join('\n');

  it('of a Jepsen run is checked by its best history file, with jepsen.independent keys', async () => {
    writeFileSync(join(run, 'jepsen.log'), text(7).replaceAll(/^(?=.)/gm, 'INFO jepsen.util '));
    const remarks = new Set<string | undefined>();
    for (const [name, seen, verdict, exitCode] of [
      ['jepsen.log', 7, 'valid', 0],
      ['history.txt', 8, 'violation', 1],
    ] as const) {
      if (name !== 'jepsen.log') writeFileSync(join(run, name), text(seen));
      for (const more of [[], ['--stream'], ['--independent']]) {
        const ended = await commandNormalized('check', join(store, 'latest'), ...more);
        expect(ended).toMatchObject({ exitCode, stderr: '' });
        expect(ended.stdout).toContain(`${verdict}: ${join(store, 'latest', name)}`);
        remarks.add(ended.stdout.split('\n').find((line) => line.includes('--no-independent')));
      }
    }
    expect([...remarks]).toMatchInlineSnapshot(`
      [
        "  values are read as [key value] tuples of jepsen.independent; if they are not, pass --no-independent",
      ]
    `);
    const as = await commandHere('check', run, '--no-independent');
    expect(normalize(as.stderr, path)).toMatchInlineSnapshot(
      `"splitbrain: <folder>/store/etcd/20260101T0000/history.txt:3: event 2: expected the invoke of read to carry no value, got [0,null]; pass --independent if it is a [key value] tuple of jepsen.independent (model cas-register)"`,
    );
    expect(as.exitCode).toBe(64);
  });

  it('without a history is rejected with a suggestion', async () => {
    const above = await commandHere('check', store);
    expect(normalize(above.stderr, path)).toMatchInlineSnapshot(
      `"splitbrain: <folder>/store contains no history (history.jsonl, history.edn, history.txt, jepsen.log); did you mean <folder>/store/latest?"`,
    );
    expect(above.exitCode).toBe(64);
  });

  it('of a run is judged by everything that was recorded, including the traces of its nodes', async () => {
    const args = ['--seed', '1', '--duration', '15s', '--results', join(path, 'runs'), '--json'];
    const { stdout } = await commandHere('run', ...args);
    const run = JSON.parse(stdout).folder;
    expect(await commandHere('check', run)).toMatchObject({ exitCode: 0, stderr: '' });
    const event = { time: 3e9, node: 2, incarnation: 1, term: 99, ev: 'assertion', message: 'no!' };
    appendFileSync(join(run, 'nodes/2.jsonl'), `${JSON.stringify(event)}\n`);
    const broken = await commandHere('check', run);
    expect(broken.stdout).toMatch(/^violation: failed assertion: .* 2\.\d+ s .*n2 stopped: no!/s);
    expect(broken.exitCode).toBe(1);
    expect((await commandHere('check', join(run, 'history.jsonl'))).exitCode).toBe(0);
  });
});

describe('one file', () => {
  it('is read in the requested format and checked with the requested model', async () => {
    const { stdout, exitCode } = await commandHere(
      ...['check', log, '--model', 'etcd-log', '--format', 'jepsen-log', '--json'],
    );
    expect(exitCode).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ model: 'etcd-log', format: 'jepsen-log' });
  });

  it('is also printed as an object with --json if it is refused', async () => {
    const { stdout, stderr, exitCode } = await commandHere('check', malformed, '--json');
    const problem = stderr.split('\n')[0]?.replace('splitbrain: ', '') ?? '';
    expect(JSON.parse(stdout)).toEqual({ file: malformed, verdict: 'refused', problem });
    expect(normalize(problem, path)).toMatchInlineSnapshot(
      `"<folder>/malformed.edn:1: event 0: process 0 completes read without a call; expected its invoke first; if this is an excerpt of a history, pass --allow-truncated: splitbrain check <folder>/malformed.edn --allow-truncated --json"`,
    );
    expect(exitCode).toBe(64);
  });
});

describe('with --stream, a history', () => {
  it('gets the same verdict and explanation as without it', async () => {
    for (const file of [valid, violation, log, empty, malformed]) {
      const whole = await commandHere('check', file);
      const streamed = await commandHere('check', '--stream', file);
      expect(streamed.exitCode).toBe(whole.exitCode);
      // A stream keeps no history, so it has the checker's sentence in place of the steps.
      const { counterexample } = JSON.parse((await commandHere('check', file, '--json')).stdout);
      const told = whole.stdout
        .replace(/^(violation: .*): not linearizable: .*(\n {4}.*)*/, (_, start) => {
          return `${start}\n  ${counterexample.explanation}`;
        })
        .replace(/\n {2}report: .*$/, '');
      expect(streamed.stdout.replace(/\d+ ms$/, '')).toBe(told.replace(/\d+ ms$/, ''));
      expect(streamed.stderr).toBe(whole.stderr);
    }
  });

  it('can come from standard input, and may be malformed after a violation', async () => {
    const result = await commandFed(
      `${eventsOf(2)}{"index":4,"process":5,"type":"invoke","f":"read","key":"x"}\nnonsense\n`,
      ...['check', '--stream', '--json', '-'],
    );
    expect(result.exitCode).toBe(1);
    expect(JSON.parse(result.stdout)).toMatchObject({
      file: 'standard input',
      verdict: 'violation',
      engine: 'streaming zones',
      format: 'jsonl',
      violation: { violatingOperation: 2, counterexample: { culprits: [2], minimal: true } },
    });
    const fine = await commandFed(eventsOf(1), 'check', '-');
    expect(fine).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('valid: standard input'),
    });
  });

  it('is marked as truncated in --json if its last line was ignored', async () => {
    const cut = file('cut.jsonl', `${eventsOf(1)}{"index":4,"pro`);
    for (const more of [[], ['--stream']]) {
      const json = await commandHere('check', cut, '--allow-truncated', '--json', ...more);
      expect(JSON.parse(json.stdout)).toMatchObject({ verdict: 'valid', truncated: true });
    }
  });
});

describe('a stream on standard input, which cannot be read twice,', () => {
  const feed = (...answers: object[]) => {
    const rows = answers.map((row, at) => ({ ...row, callAt: 2 * at + 1, returnAt: 2 * at + 2 }));
    const text = rows.map((row) => `${JSON.stringify(row)}\n`).join('');
    return commandFed(text, 'check', '-', '--stream', '--model', 'kv');
  };

  it('is refused with a command if it was misread', async () => {
    const { exitCode, stderr } = await feed(
      { f: 'put', input: 1, found: false },
      { f: 'get', output: 1, found: true },
    );
    expect(exitCode).toBe(64);
    expect(stderr).toMatch(/run: .* --fields get.answer=found.*--stream$/);
  });

  it('reads the yes and no of deletes without going back', async () => {
    const [no, yes] = [false, true].map((output) => ({ f: 'delete', output })) as [object, object];
    expect((await feed(no, { f: 'put', input: 1 }, yes)).stdout).toMatch(/^valid/);
    expect((await feed({ f: 'put', input: 1 }, yes, yes, no)).stdout).toMatch(/^violation/);
  });

  it('gets its verdict if another reading only checks more', async () => {
    const { stdout } = await feed(
      { f: 'delete', found: false },
      { f: 'put', input: 1 },
      { f: 'delete', found: true },
    );
    expect(stdout).toMatch(/^valid.*the verdict may differ: pass --fields delete.answer=found/s);
  });
});
