import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { workInTemporaryFolder } from '../../cli/testing/command.ts';
import { commandHere } from '../../cli/testing/command-here.ts';

workInTemporaryFolder();

/** What differs from a correct node that hands out ids, and never talks to another one. */
interface Quirks {
  readonly before?: string;
  /** Runs before each answer is printed, and may change `message` and `end`. */
  readonly onAnswer?: string;
}

function writeNode({ before = '', onAnswer = '' }: Quirks): void {
  const source = `
    import { createInterface } from 'node:readline';
    ${before}
    let count = 0;
    createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      if (body.type === 'hello') return;
      const answer = { type: body.type + '_ok', in_reply_to: body.msg_id, id: dest + ++count };
      const message = { src: dest, dest: src, body: answer };
      let end = '\\n';
      ${onAnswer}
      process.stdout.write(JSON.stringify(message) + end);
    });`;
  writeFileSync('node.mjs', source);
}

async function run(quirks: Quirks, options: string, node = 'node.mjs', workload = 'unique-ids') {
  writeNode(quirks);
  writeFileSync(
    'splitbrain.yaml',
    `name: ids\nnode: ${node}\nelectionTimeout: 100ms\nworkload: ${workload}\n`,
  );
  const usual = '--duration 10s --rate 30 --seed 1 --no-shrink';
  const words = `${usual} ${options}`.split(' ');
  const { exitCode, stdout, stderr } = await commandHere('run', '--system', '.', ...words);
  return { exitCode, output: `${stdout}\n${stderr}` };
}

const PROCESS = 'exec node node.mjs';
const IDLE = 'the nodes sent each other no messages, so the faults of their links tested nothing';

describe('nodes that never talk to each other', () => {
  test('pass under faults of links, and the verdict says what that is worth', async () => {
    const { exitCode, output } = await run({}, '--faults partition,hold --duration 60s');
    expect([exitCode, output]).toEqual([0, expect.stringContaining(IDLE)]);
    expect(output).not.toContain('assumed');
    expect((await run({}, '--faults none')).output).not.toContain(IDLE);
  });

  test('pass as processes, with an assumption', async () => {
    const { exitCode, output } = await run({}, '--faults partition', PROCESS);
    expect([exitCode, output]).toEqual([0, expect.stringContaining(IDLE)]);
    expect(output).toContain('The nodes share nothing outside of splitbrain');
  });

  test.runIf(process.platform === 'linux')('do not pass if they have sockets', async () => {
    const before = `import { createServer } from 'node:net'; createServer().listen(0, '127.0.0.1');`;
    expect((await run({ before }, '--faults partition', PROCESS)).exitCode).toBe(2);
  });

  test.each([
    [
      'have talked before the faults',
      `if (count === 1) console.log(JSON.stringify({ dest: 'n1', body: { type: 'hello' } }));`,
      2,
    ],
    ['have tried another way', `(async () => fetch('http://n1.invalid'))().catch(() => {});`, 2],
    ['answer no client', `if (body.type === 'generate') return;`, 1],
    ['repeat ids', 'answer.id = count;', 1],
  ])('do not pass if they %s', async (_, onAnswer, exitCode) => {
    expect((await run({ onAnswer }, '--faults partition --duration 30s')).exitCode).toBe(exitCode);
  });
});

describe('a node that seems silent', () => {
  const QUOTE = /printed '\{.*_ok.*\}', which answers no request. Copy .* 'in_reply_to'/;

  test('is told to end and flush its lines', async () => {
    const { exitCode, output } = await run({ onAnswer: `end = '';` }, '--faults none');
    expect([exitCode, output]).toEqual([64, expect.stringMatching(/newline, and flush/)]);
  });

  test.each([
    ['lacks in_reply_to', 'delete answer.in_reply_to;', 'unique-ids', 64],
    ['has it as text', 'answer.in_reply_to += "";', 'unique-ids', 64],
    ['goes to another client', 'message.dest = "c1";', 'unique-ids', 64],
    ['lacks it after init', 'if (count > 1) delete answer.in_reply_to;', 'unique-ids', 3],
    ['lacks it for a write', 'if (count > 1) delete answer.in_reply_to;', 'lin-kv', 64],
  ])('gets its answer quoted if that %s', async (_, onAnswer, workload, expected) => {
    const { exitCode, output } = await run({ onAnswer }, '--faults none', 'node.mjs', workload);
    expect([exitCode, output]).toEqual([expected, expect.stringMatching(QUOTE)]);
    expect(output).not.toContain('flush');
  });

  test('is not refused for a single such answer', async () => {
    const onAnswer = 'if (count === 30) delete answer.in_reply_to;';
    expect((await run({ onAnswer }, '--faults none')).exitCode).toBe(0);
  });
});

describe('answers to clients', () => {
  const FORWARD = `if (body.type === 'generate' && dest !== 'n0')
    return console.log(JSON.stringify({ src, dest: 'n0', body }));`;

  test.each([
    ['partition', ''],
    ['hold', ''],
    ['partition', FORWARD],
  ])('can be stopped by a %s, whichever node answers: %#', async (kind, onAnswer) => {
    const steps = `steps:\n  - ${kind}: { from: n1, to: clients }\n    for: 3s\n  - wait: 1s\n`;
    writeFileSync('lost.yaml', `name: lost\n${steps}`);
    const { exitCode, output } = await run({ onAnswer }, '--scenario lost.yaml --duration 20s');
    expect([exitCode, output]).toEqual([0, expect.stringMatching(/ok, 0 fail, [1-9]\d* info/)]);
    expect(output).toMatch(/(\d+) done, \1 had an effect/);
  });
});
