import { chmodSync, mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { packageFolder } from './base/package-folder.ts';
import { command, temporaryFolder, workInTemporaryFolder } from './cli/testing/command.ts';
import { commandHere } from './cli/testing/command-here.ts';
import { makeCopies } from './runtimes/containers/copies/make-copies.ts';
import type { ClusterLayout } from './runtimes/containers/layout.ts';
import { saveNodes } from './runtimes/containers/save-nodes.ts';
import { VolumeFiles } from './runtimes/containers/volume-files.ts';
import { checkRequest } from './store/server/clients/request-check.ts';
import { FrameDecoder } from './store/server/host/network/frames.ts';
import { ClientsHarness } from './store/server/testing/clients-harness.ts';
import { assemble, forever, GROW } from './user-stores/programs/simulated/wasi/testing/assemble.ts';

workInTemporaryFolder();
const { path: folder, remove } = temporaryFolder();
afterAll(remove);
afterEach(() => void vi.unstubAllEnvs());

const MIB = 2 ** 20;
const ONE_NODE = ['--nodes', '1', '--faults', 'none', '--duration', '10s'];

function write(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** Compresses a text that repeats, without ever holding all of it. */
function repeatCompressed(text: string, times: number): Buffer {
  return Buffer.concat(Array.from({ length: times }).fill(gzipSync(text)) as Buffer[]);
}

/** Returns the message with which a command is refused. */
async function refusal(...args: string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await commandHere(...args);
  expect(exitCode, `${stdout}${stderr}`).toBe(64);
  return stderr;
}

async function expectValid(...args: string[]): Promise<void> {
  expect((await commandHere('check', ...args)).stdout).toMatch(/^valid/);
}

const operation = (f: string, input: string) =>
  `{"f":"${f}","input":${input},"callAt":1,"returnAt":2}\n`;
const nest = (levels: number) => `${'['.repeat(levels)}1${']'.repeat(levels)}`;
const checkScenario = (text: string) => refusal('scenario', 'check', write('s.yaml', text));

/** Puts a program in the place of Docker that has one node, and sends `data` as its files. */
function fakeDocker(data: string): ClusterLayout {
  mkdirSync(join(folder, 'bin'), { recursive: true });
  const script = `#!/bin/sh
case "$1 $3" in
  ps*) echo 'db fake-n1' ;;
  *json*) echo '[{"Type":"volume","Name":"data","Destination":"/data","RW":true}]' ;;
  inspect*) echo 'volume /data' ;;
  cp*|run*) ${data} ;;
esac`;
  chmodSync(write('bin/docker', script), 0o755);
  vi.stubEnv('PATH', `${join(folder, 'bin')}${delimiter}${process.env.PATH}`);
  const layout = { project: 'fake', runId: 'fake', nodes: [1], trace: null };
  return { ...layout, services: new Map([[1, 'db']]) } as unknown as ClusterLayout;
}

/** A test for each row of the table in `docs/limits.md`, by the text of the row. */
const LIMITS: Record<string, () => Promise<void> | void> = {
  'nesting of a value, in every format: 500 levels': async () => {
    const forms = (value: string) => [
      write('deep.jsonl', operation('write', value)),
      write('deep.csv', `f,input,callAt,returnAt\nwrite,${value},1,2\n`),
      write(
        'deep.edn',
        ['invoke', 'ok']
          .map((type) => `{:process 0 :type :${type} :f :write :value ${value}}\n`)
          .join(''),
      ),
    ];
    for (const file of forms(nest(490))) await expectValid(file);
    for (const file of forms(nest(501))) expect(await refusal('check', file)).toMatch(/500 deep/);
  },
  'a line: 512 MiB': async () => {
    const file = write('long.gz', repeatCompressed('x'.repeat(MIB), 513));
    const { exitCode, stderr } = await command('check', file);
    expect([exitCode, stderr]).toEqual([
      64,
      expect.stringContaining('512 MiB, which is the limit'),
    ]);
  },
  'a CSV or TSV row with line breaks in its cells: 100,000 characters': async () => {
    const table = (lines: number) =>
      write('rows.csv', `f,input,callAt,returnAt\nwrite,"${'123456789\n'.repeat(lines)}",1,2\n`);
    await expectValid(table(9_990));
    expect(await refusal('check', table(10_010))).toContain('100,000 characters at most');
  },
  'the compression window of a zstd file: 128 MiB': async () => {
    const text = Buffer.from(operation('write', '1'));
    const header = text.length * 8 + 1;
    const frame = (window: number) => {
      const bytes = [0x28, 0xb5, 0x2f, 0xfd, 0, (window - 10) << 3, header % 256, header >> 8, 0];
      return write('window.zst', Buffer.concat([Buffer.from(bytes), text]));
    };
    await expectValid(frame(27));
    expect(await refusal('check', frame(28))).toContain('128 MiB, which is the limit');
  },
  'the amount of one `add` to a `counter` (but not to a `g-counter` or `pn-counter`): ±2^32':
    async () => {
      const add = (amount: number) => write('add.jsonl', operation('add', `${amount}`));
      await expectValid(add(-(2 ** 32)), '--model', 'counter');
      expect(await refusal('check', add(2 ** 32 + 1), '--model', 'counter')).toContain('2^32');
      const read =
        '{"f":"read","output":18014398509481983,"final?":true,"callAt":3,"returnAt":4}\n';
      const adds = [2 ** 53 - 1, 2 ** 53 - 1, 1].map((amount) => operation('add', `${amount}`));
      for (const model of ['g-counter', 'pn-counter'])
        await expectValid(write('sum.jsonl', adds.join('') + read), '--model', model);
    },
  "operations in a history's report: 1,000,000. Without `--report`, the timeline shows only the 20,000 operations around the violation.":
    async () => {
      const events = (f: string, value: string) =>
        ['invoke', 'ok']
          .map((type) => `{"process":0,"type":"${type}","f":"${f}","value":${value}}\n`)
          .join('');
      const many = write('many.gz', repeatCompressed(events('read', 'null').repeat(1_000), 1_001));
      const { stderr } = await command('check', many, '--report', join(folder, 'many.html'));
      expect(stderr).toContain('at most 1,000,000 operations');
      const writes = events('write', '1').repeat(15_000);
      const stale = write('stale.jsonl', writes + events('read', 'null') + writes);
      const { stdout } = await commandHere('check', stale);
      const page = readFileSync(/report: (.*)/.exec(stdout)?.[1] ?? '', 'utf8');
      expect(/The picture shows [^.]+/.exec(page)?.[0]).toMatch(/ (?:19,999|20,00\d) of 30,001 /);
    },
  'a file: 64 MiB': async () => {
    truncateSync(write('large.yaml', ''), 64 * MIB + 1);
    expect(await refusal('scenario', 'check', join(folder, 'large.yaml'))).toContain('64 MiB');
  },
  'steps and other list items: 200,000. A `scenario.json` saved by a run may have more items, and may be as large as 256 MiB.':
    async () => {
      expect(await checkScenario(`steps:\n${'- wait: 1ms\n'.repeat(200_001)}`)).toContain(
        '200,000 steps',
      );
      truncateSync(write('large.json', ''), 256 * MIB + 1);
      expect(await refusal('scenario', 'check', join(folder, 'large.json'))).toContain('the limit');
    },
  'nesting: 100 levels': async () => {
    expect(await checkScenario(`steps: ${nest(101)}`)).toContain('100 levels');
    expect(await checkScenario(`steps: ${nest(90)}`)).not.toContain('100 levels');
  },
  'values repeated through YAML aliases: 100,000': async () => {
    const repeat = (times: number) =>
      `a: &a [${Array(999).fill(1)}]\nb: [${Array(times).fill('*a')}]`;
    expect(await checkScenario(repeat(101))).toContain('100,000');
    expect(await checkScenario(repeat(99))).not.toContain('100,000');
  },
  'background steps in one round of a scenario, including repetitions: 200,000': async () => {
    const steps = '[{ repeat: 1000, steps: [{ wait: 1s, background: true }] }]';
    expect(await checkScenario(`name: many\nsteps: [{ repeat: 201, steps: ${steps} }]`)).toContain(
      '200,000 steps would begin in the background',
    );
  },
  'a key: 1,024 characters': async () => {
    expect(await checkScenario(`${'k'.repeat(1_025)}: 1`)).toContain('1,024 characters');
    // The bundled store has a row with the same text.
    const get = (length: number) =>
      checkRequest({ command: { op: 'get', key: 'k'.repeat(length) } });
    expect(get(1_024)).toBeNull();
    expect(get(1_025)?.[1]).toContain('1024 characters');
  },
  'duration: 24 hours': async () => {
    expect(await refusal('run', '--duration', '25h')).toMatch(/24 ?h/);
  },
  'clients: 100': async () => {
    expect(await refusal('run', '--concurrency', '101')).toMatch(/\b100\b/);
  },
  'nodes in a run with `--node`: 50': async () => {
    expect(await refusal('run', '--node', write('idle.mjs', ''), '--nodes', '51')).toMatch(
      /\b50\b/,
    );
  },
  '`--seeds`: 10,000': async () => {
    expect(await refusal('run', '--seeds', '10001')).toMatch(/\b10000\b/);
  },
  'clock offset: 100 days': async () => {
    expect(
      await checkScenario('name: far\nsteps:\n  - skew: { target: all, offset: 2401h }'),
    ).toContain('100 days');
  },
  'a line that a node prints: 64 MiB': async () => {
    for (const stream of ['stdout', 'stderr']) {
      const program = `process.${stream}.write('x'.repeat(65 * 2 ** 20)); process.stdin.resume();`;
      const file = write('loud.mjs', program);
      for (const node of [file, `node ${file}`]) {
        const { stdout, stderr } = await command('run', '--node', node, ...ONE_NODE);
        const output = `${stdout}${stderr}`.slice(0, 2_000);
        expect(output, `${stream} of ${node}`).toContain('64 MiB');
        expect(output).not.toMatch(/^\W+at /m);
      }
    }
  },
  'memory of a WebAssembly node: 1 GiB': async () => {
    const file = write('grow.wasm', assemble(forever(GROW)));
    const { stderr } = await command('run', '--node', file, ...ONE_NODE);
    expect(stderr).toContain(
      'It had 960 MiB of memory, and an allocation beyond the limit of 1 GiB',
    );
  },
  'the [mounted files and folders](reference/containers.md#mounted-files-and-folders) that a run copies: 1 GiB in all':
    async () => {
      mkdirSync(join(folder, 'from/0'), { recursive: true });
      truncateSync(write('from/0/data', ''), 1024 * MIB + 1);
      // Runs the container's program, which is the last argument but one, on this machine.
      fakeDocker(
        `shift $(($# - 2)); node --eval "$(printf %s "$1" | sed "s|/from/|${folder}&|g")" "$2"`,
      );
      const paths = { source: folder, realPath: folder };
      const copy = { ...paths, kind: 'folder', volume: 'v', services: ['db'], parts: [] };
      const options = { labels: {}, disks: new Map(), folder, runFolder: process.cwd() };
      await expect(makeCopies([copy] as never, options as never)).rejects.toThrow('1 GiB in all');
    },
  'the node files that the `damage` fault reads: 1 GiB. The fault needs up to four times their size in memory.':
    async () => {
      const files = write('files.gz', repeatCompressed('\0'.repeat(MIB), 1_025));
      const disks = await VolumeFiles.find(
        fakeDocker(`cat '${files}'`),
        { image: 'helper', labels: {} },
        [1],
      );
      await expect(disks.get(1)?.readFiles()).rejects.toThrow('its limit is 1 GiB');
    },
  'a volume or folder that is saved after a run: 256 MiB before compression': async () => {
    const layout = fakeDocker(`head -c ${256 * MIB + 1} /dev/zero`);
    vi.stubEnv('SPLITBRAIN_NODE_FILES', '1');
    await saveNodes(layout, join(folder, 'nodes'));
    expect(readFileSync(join(folder, 'nodes/1-data.txt'), 'utf8')).toContain('larger than 256 MiB');
  },
  'a request: 1 MiB, and 64 levels of nesting': () => {
    const put = (levels: number) =>
      checkRequest({ command: { op: 'put', key: 'k', value: JSON.parse(nest(levels)) } });
    expect(put(64)).toBeNull();
    expect(put(65)?.[1]).toContain('64');
    const send = (length: number) =>
      new ClientsHarness('log')
        .lead()
        .do({ command: { op: 'put', key: 'k', value: 'v'.repeat(length) } });
    expect(send(MIB - 100)).toMatchObject({ ok: true });
    expect(send(MIB)).toMatchObject({ error: 'too_large' });
  },
  'a frame between nodes: 16 MiB': () => {
    const announce = (bytes: number) => () =>
      new FrameDecoder().push(Buffer.from(bytes.toString(16).padStart(8, '0'), 'hex'));
    expect(announce(16 * MIB)()).toEqual([]);
    expect(announce(16 * MIB + 1)).toThrow(`the limit is ${16 * MIB}`);
  },
};

test('every row of the page of limits has a test here', () => {
  const page = readFileSync(join(packageFolder(), 'docs/limits.md'), 'utf8');
  const rows = [...page.matchAll(/^\| (.+?) \| (.+?) \|$/gm)].map(
    ([, what, limit]) => `${what}: ${limit}`,
  );
  expect([...new Set(rows.slice(1))]).toEqual(Object.keys(LIMITS));
});

/** The limits that take a long time to reach. */
const LARGE = /: (512 MiB|64 MiB|1 GiB|1,000,000)\b/;

for (const [row, tryLimit] of Object.entries(LIMITS))
  test(
    `the limit holds, and is named: ${row}`,
    { tags: LARGE.test(row) ? 'nightly' : [] },
    tryLimit,
  );
