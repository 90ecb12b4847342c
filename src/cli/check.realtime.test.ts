import { appendFileSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { commandFed, temporaryFolder, workInTemporaryFolder } from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';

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
  it('are shown in a table with the reasons below it, and give the worst exit code', async () => {
    const { stdout, exitCode } = await commandHere(
      'check',
      valid,
      log,
      violation,
      empty,
      malformed,
    );
    expect(exitCode).toBe(1);
    const lines = stdout.trimEnd().split('\n');
    expect(lines.slice(0, 6).map((line) => line.split(/\s+/)[0])).toEqual([
      ...['verdict', 'valid', 'valid', 'violation', 'inconclusive', 'refused'],
    ]);
    expect(stdout).toMatch(/violation\.jsonl:\n {2}process 1 read 2 from x/);
    expect(stdout).toMatch(/malformed\.edn:1: event 0: process 0 completes read without a call/);
    expect(lines.at(-1)).toBe('5 files: 2 valid, 1 violation, 1 inconclusive, 1 refused');
  });

  it.each([
    ['64 if one is malformed and another proves nothing', [valid, empty, malformed], 64],
    ['2 if one proves nothing', [valid, empty], 2],
    ['0 if all are valid', [valid, log], 0],
  ])('give exit code %s', async (_, files, code) => {
    expect((await commandHere('check', ...files)).exitCode).toBe(code);
  });

  it('of several clients are one history, and --json has an entry for each file', async () => {
    const lines = eventsOf(2).trim().split('\n');
    const timed = lines.map((line, at) => line.replace('{', `{"time":${[0, 5, 1, 9][at]},`));
    const clients = [timed.slice(0, 2), timed.slice(2)].map((some, at) =>
      file(`client-${at}.jsonl`, some.join('\n').concat('\n')),
    );
    const { stdout, exitCode } = await commandHere('check', ...clients);
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`violation: ${clients.join(', ')}\n`);
    expect(stdout).toMatch(/\n {2}read as one history, because .* --no-merge checks each alone\n/);
    expect(JSON.parse((await commandHere('check', ...clients, '--json')).stdout)).toMatchObject(
      clients.map((one) => ({
        file: one,
        files: clients,
        verdict: 'violation',
        operationCount: 2,
      })),
    );
    expect((await commandHere('check', ...clients, '--no-merge')).stdout).toContain('each file: ');
  });

  it('are printed as an array with --json', async () => {
    const { stdout } = await commandHere('check', '--json', valid, violation, malformed);
    expect(JSON.parse(stdout)).toMatchObject([
      { file: valid, verdict: 'valid', format: 'jsonl', engine: expect.any(String) },
      { file: violation, verdict: 'violation', durationMs: expect.any(Number) },
      { file: malformed, verdict: 'refused', problem: expect.stringContaining('without a call') },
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
    for (const [name, seen, verdict, exitCode] of [
      ['jepsen.log', 7, 'valid', 0],
      ['history.txt', 8, 'violation', 1],
    ] as const) {
      if (name !== 'jepsen.log') writeFileSync(join(run, name), text(seen));
      for (const more of [[], ['--stream'], ['--independent']]) {
        const ended = await commandHere('check', join(store, 'latest'), ...more);
        expect(ended).toMatchObject({ exitCode, stderr: '' });
        expect(ended.stdout).toContain(`${verdict}: ${join(store, 'latest', name)}`);
        expect(ended.stdout).toContain(
          'values are read as [key value] tuples of jepsen.independent',
        );
      }
    }
    const as = await commandHere('check', run, '--no-independent');
    expect(as.stderr).toContain('history.txt:3: event 2: expected the invoke of read to carry no');
    expect(as.exitCode).toBe(64);
  });

  it('without a history is rejected with a suggestion', async () => {
    const above = await commandHere('check', store);
    expect(above.stderr).toContain(`did you mean ${join(store, 'latest')}?`);
    expect(above.exitCode).toBe(64);
    const empty = join(path, 'empty');
    mkdirSync(empty);
    expect((await commandHere('check', empty)).stderr).toContain(
      'empty contains no history (history.jsonl',
    );
  });

  it('of a run is judged by everything that was recorded, including the traces of its nodes', async () => {
    const args = ['--seed', '1', '--duration', '15s', '--results', join(path, 'runs'), '--json'];
    const { stdout } = await commandHere('run', ...args);
    const run = JSON.parse(stdout).folder;
    expect(await commandHere('check', run)).toMatchObject({ exitCode: 0, stderr: '' });
    const event = { time: 3e9, node: 2, incarnation: 1, term: 99, ev: 'assertion', message: 'no!' };
    appendFileSync(join(run, 'nodes/2.jsonl'), `${JSON.stringify(event)}\n`);
    const broken = await commandHere('check', run);
    expect(broken.stdout).toMatch(
      /^violation: failed assertion: node 2 stopped: no! \(2\.\d+ s into/,
    );
    expect(broken.exitCode).toBe(1);
    expect((await commandHere('check', join(run, 'history.jsonl'))).exitCode).toBe(0);
  });

  it('of a splitbrain run is checked with the model of the run', async () => {
    const own = join(path, 'sim-register');
    mkdirSync(own);
    writeFileSync(join(own, 'run.json'), '{"model":"register"}');
    writeFileSync(join(own, 'history.jsonl'), eventsOf(1));
    const { stdout, exitCode } = await commandHere('check', own);
    expect(stdout).toContain('model register');
    expect(exitCode).toBe(0);
  });
});

describe('one file', () => {
  it('is read in the requested format and checked with the requested model', async () => {
    const { stdout, exitCode } = await commandHere(
      ...['check', log, '--model', 'etcd-log', '--format', 'jepsen-log', '--json'],
    );
    expect(exitCode).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ model: 'etcd-log', format: 'jepsen-log' });
    const refused = await commandHere('check', log, '--format', 'jsonl');
    expect(refused).toMatchObject({ exitCode: 64, stdout: '' });
    expect(refused.stderr).toContain('a.log:1: expected an event as a JSON object');
    expect(refused.stderr).toContain('To see what a history looks like, run: ');
  });

  it('is refused if it is malformed, and the error names the line', async () => {
    const { stderr, exitCode } = await commandHere('check', malformed);
    expect(exitCode).toBe(64);
    expect(stderr).toContain('malformed.edn:1: event 0: process 0 completes read without a call');
  });

  it('is also printed as an object with --json if it is refused', async () => {
    const { stdout, stderr, exitCode } = await commandHere('check', malformed, '--json');
    const problem = expect.stringContaining('malformed.edn:1: event 0: process 0 completes read');
    expect(JSON.parse(stdout)).toEqual({ file: malformed, verdict: 'refused', problem });
    expect(stderr).toContain('malformed.edn:1: event 0');
    expect(exitCode).toBe(64);
  });

  it.each([
    ['--format', 'ednn', "Did you mean 'edn'"],
    ['--model', 'etcd-lgo', "Did you mean 'etcd-log'"],
  ])('is not checked if the value of %s is wrong', async (option, value, says) => {
    const { stderr, exitCode } = await commandHere('check', valid, option, value);
    expect(stderr).toContain(says);
    expect(exitCode).toBe(64);
  });
});

describe('with --stream, a history', () => {
  it('gets the same verdict and explanation as without it', async () => {
    for (const one of [valid, violation, log, empty, malformed]) {
      const whole = await commandHere('check', one);
      const streamed = await commandHere('check', '--stream', one);
      expect(streamed.exitCode).toBe(whole.exitCode);
      // A stream keeps no history, so it has no page.
      const common = (text: string) => text.replace(/\n {2}report: .*$/, '').replace(/\d+ ms$/, '');
      expect(common(streamed.stdout)).toBe(common(whole.stdout));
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
      ...{
        file: 'standard input',
        verdict: 'violation',
        engine: 'streaming zones',
        format: 'jsonl',
      },
      violation: { violatingOperation: 2, counterexample: { culprits: [2], minimal: true } },
    });
    const fine = await commandFed(eventsOf(1), 'check', '-');
    expect(fine).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('valid: standard input'),
    });
  });

  it('is inconclusive if no operation was answered', async () => {
    const open = file('open.jsonl', `${eventsOf(1).split('\n')[0]}\n`);
    for (const more of [[], ['--stream']]) {
      const { exitCode, stdout } = await commandHere('check', open, ...more);
      expect(stdout).toContain('inconclusive: ');
      expect(stdout).toContain('none of its operations was answered');
      expect(exitCode).toBe(2);
    }
  });

  it('is checked with the model in the run.json next to it, and refused if that has none', async () => {
    const beside = file('mine.jsonl', eventsOf(1));
    for (const [content, problem] of [
      ['{"x":1}', 'run.json names no model. Choose one with --model.'],
      ['{"model":"registre"}', "run.json: 'registre' is not one of"],
    ] as const) {
      const run = file('run.json', content);
      const refused = await commandHere('check', beside);
      rmSync(run);
      expect(refused.stderr).toContain(problem);
      expect(refused.exitCode).toBe(64);
    }
  });

  it('is refused if its last line is incomplete, unless --allow-truncated is given', async () => {
    const cut = file('cut.jsonl', `${eventsOf(1)}{"index":4,"pro`);
    for (const more of [[], ['--stream']]) {
      const refused = await commandHere('check', cut, ...more);
      expect(refused.exitCode).toBe(64);
      expect(refused.stderr).toMatch(/cut\.jsonl:5: expected a newline .* --allow-truncated/);
      const one = await commandHere('check', cut, '--allow-truncated', ...more);
      expect(one).toMatchObject({ exitCode: 0 });
      expect(one.stdout).toContain('(its last line was incomplete and is ignored)');
      const json = await commandHere('check', cut, '--allow-truncated', '--json', ...more);
      expect(JSON.parse(json.stdout)).toMatchObject({ verdict: 'valid', truncated: true });
      const table = await commandHere('check', cut, valid, '--allow-truncated', ...more);
      expect(table.stdout).toMatch(/cut\.jsonl:\n {2}its last line was incomplete and is ignored/);
    }
  });
});
