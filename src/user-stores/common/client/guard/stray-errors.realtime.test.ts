import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execaNode } from 'execa';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { packageFolder } from '../../../../base/package-folder.ts';
import { temporaryFolder } from '../../../../cli/testing/command.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

const built = (file: string) =>
  JSON.stringify(pathToFileURL(join(packageFolder(), 'dist/src', file)));

/** What a process does besides its client. */
interface Program {
  /** More keys of the store. */
  readonly store?: object;
  readonly published?: readonly object[];
  /** Code that runs during the first run, outside of the client. */
  readonly beside?: string;
}

/**
 * Makes two runs of three reads in a process of its own, because vitest listens for uncaught
 * errors. `read` is the code of the first read. Each run prints its error or `ok`, and its outside
 * connections.
 */
async function runTwice(top: string, read: string, program: Program = {}) {
  const { store = {}, published = [], beside = '' } = program;
  const folder = mkdtempSync(join(path, 'client-'));
  const module = join(folder, 'client.mjs');
  writeFileSync(
    module,
    `import { EventEmitter, once } from 'node:events';
    import net from 'node:net';
    ${top};
    let reads = 0;
    export const connect = () => ({ write() {}, async read() { if (reads++ === 0) { ${read} } } });`,
  );
  const definition = { nodes: ['a'], port: 1, settings: {}, client: { module }, ...store };
  writeFileSync(
    join(folder, 'main.mjs'),
    `import { setTimeout as sleep } from 'node:timers/promises';
    import { loadClient, makeClientFactory } from ${built('user-stores/common/client/index.js')};
    import { main } from ${built('cli/main.js')};
    const store = { ...${JSON.stringify(definition)}, timeouts: { connectMs: 60_000 } };
    const client = await loadClient(store, async () => (${JSON.stringify({ ports: published, addresses: [] })}));
    for (let run = 0; run < 2; run++) {
      const factory = makeClientFactory(store, client, {});
      const session = factory.session([{ host: '127.0.0.1', port: 1 }], { home: 1, timeoutMs: 60_000 }, () => {});
      if (run === 0) { ${beside} }
      let result = 'ok';
      for (let i = 0; i < 3 && result === 'ok'; i++) {
        await session.invoke({ f: 'read' }).catch((error) => (result = error.name + ': ' + error.message));
        await sleep(5);
      }
      await factory.close();
      console.log('run', result, JSON.stringify(factory.listOutsideConnections()));
    }`,
  );
  const ended = await execaNode(join(folder, 'main.mjs'), { reject: false, nodeOptions: [] });
  const runs = ended.stdout.split('\n').filter((line) => line.startsWith('run '));
  return { ...ended, runs: runs.map((line) => line.slice('run '.length)) };
}

const ESCAPED = expect.stringMatching(/^HarnessError: client.mjs let an error escape: lost\. /);

test.each([
  ['a rejection', '', "Promise.reject(new Error('lost'))"],
  ['a timer', '', "setTimeout(() => { throw new Error('lost'); })"],
  ['an event', '', "setImmediate(() => new EventEmitter().emit('error', new Error('lost')))"],
  ['a socket', '', "new net.Socket().destroy(new Error('lost'))"],
  ['the import', "Promise.reject(new Error('lost'))", ''],
])('an error that escapes from %s costs one run, and names the client', async (_, top, read) => {
  expect(await runTwice(top, read)).toMatchObject({ runs: [ESCAPED, 'ok []'], exitCode: 0 });
});

test('a client may ignore the rejections of its driver', async () => {
  const top = "process.on('unhandledRejection', () => {})";
  expect((await runTwice(top, "Promise.reject(new Error('lost'))")).runs).toEqual([
    'ok []',
    'ok []',
  ]);
});

test('an error from a run that is over is printed, and the next run does not pay for it', async () => {
  const read = "second.then(() => { throw new Error('lost'); })";
  const top = `const second = new Promise((resolve) => {
    const timer = setInterval(() => reads > 3 && resolve(clearInterval(timer)));
  })`;
  expect(await runTwice(top, read)).toMatchObject({
    runs: ['ok []', 'ok []'],
    stderr: 'After the last operation of a run, client.mjs let an error escape: lost',
  });
});

test('an error of the program around the client still ends the process', async () => {
  const beside = "setTimeout(() => { throw new Error('our bug'); });";
  const { runs, stderr, exitCode } = await runTwice('', '', { beside });
  expect([runs, exitCode]).toEqual([[], 1]);
  expect(stderr).toContain('our bug');
});

test('the command blames the client for an error without a scope, unless the stack is ours', async () => {
  const throwWith = (stack: string) => ({
    beside: `await main(['--version']);
      setTimeout(() => { throw Object.assign(new Error('lost'), { stack: ${stack} }); });`,
  });
  const { runs } = await runTwice('', '', throwWith("'at driver.js'"));
  expect(runs).toEqual([expect.stringContaining('client.mjs probably let an error'), 'ok []']);
  expect((await runTwice('', '', throwWith(built('cli/main.js')))).exitCode).toBe(3);
});

test.each([
  [undefined, {}, false],
  ['not listed', { outside: [] }, false],
  ['own copy', {}, true],
])('a connection during the import is known in each run (%s)', async (refusal, store, isOwn) => {
  const onConnection = vi.fn();
  const server = createServer((socket) => onConnection(socket.end()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const top = `await once(net.connect(${port}, '127.0.0.1').resume(), 'close').catch(() => {})`;
  const published = isOwn ? [{ port, service: 'a', target: 1 }] : [];
  const line = `ok ${JSON.stringify([{ from: null, address: `127.0.0.1:${port}`, refusal }])}`;
  expect((await runTwice(top, '', { store, published })).runs).toEqual([line, line]);
  expect(onConnection).toHaveBeenCalledTimes(refusal === undefined ? 1 : 0);
});
