import { execa } from 'execa';
import { expect, test } from 'vitest';
import { runScript, type Sources, withSources } from './testing/script-machine.ts';

const ORDER = `
  setImmediate(() => {
    console.log('immediate 1');
    setImmediate(() => console.log('next round'));
    Promise.resolve().then(() => console.log('promise'));
    queueMicrotask(() => console.log('microtask'));
    process.nextTick(() => console.log('tick'));
  });
  setImmediate(() => console.log('immediate 2'));
  Promise.resolve().then(() => console.log('first promise'));
  process.nextTick(() => console.log('first tick'));
  process.on('beforeExit', () => console.log('before exit')).on('exit', (code) => console.log(code));
  setTimeout(() => console.log('never'), 1e6).unref();
  process.exitCode = 4;`;

/** More callbacks than share one turn of the thread's real event loop. */
const MANY_CALLBACKS = `
  process.on('unhandledRejection', (reason) => console.log(reason));
  for (let n = 0; n < 200; n++) {
    setImmediate(() => {
      console.log('immediate', n);
      process.nextTick(() => console.log('tick', n));
      if (n % 3 === 0) Promise.reject('rejection ' + n);
      if (n % 7 === 0) queueMicrotask(() => console.log('microtask', n));
    });
  }`;

const OUTPUT = `
  const bytes = Buffer.from('a€\\nb\\n\\nc');
  process.stdout.write(bytes.subarray(0, 2));
  process.stdout.write(bytes.subarray(2));
  process.stdout.write('');
  process.stdout.write('c3a40a', 'hex');
  console.log('€'.repeat(400_000));
  process.stdout.write('no line end');`;

const TIMERS = `
  import timers from 'node:timers/promises';
  import { promisify } from 'node:util';
  import { AsyncLocalStorage } from 'node:async_hooks';
  const show = (error) => console.log(error.name, error.code);
  console.log(await timers.setTimeout(1, 'a'), await timers.setImmediate('b'), await promisify(setTimeout)(1, 'c'));
  await timers.setTimeout(1e6, 0, { signal: AbortSignal.timeout(1) }).catch(show);
  let count = 0;
  for await (const value of timers.setInterval(1, 'd')) if (++count === 3) break;
  await new Promise((done) => setInterval(function () { if (++count === 6) done(clearInterval(this)); }));
  await new Promise((done) => { const timer = setTimeout(() => ++count < 9 ? timer.refresh() : done()); });
  clearTimeout(+setTimeout(() => console.log('never'), 1));
  const storage = new AsyncLocalStorage();
  storage.run(count, () => setTimeout((x) => console.log(x, storage.getStore()), 1, 'argument'));
  try { setTimeout('text'); } catch (error) { show(error); }`;

const VALUES = `
  import assert from 'node:assert';
  import crypto from 'node:crypto';
  import { EventEmitter, once } from 'node:events';
  import { isDeepStrictEqual, promisify } from 'node:util';
  import zlib from 'node:zlib';
  console.log(isDeepStrictEqual(structuredClone({ a: [1] }), { a: [1] }), Buffer.from('a') instanceof Uint8Array);
  try { assert.equal(1, 2); } catch (error) { console.log(error instanceof Error); }
  try { Object.freeze({}).a = 1; } catch (error) { console.log('strict'); }
  class Day extends Date { static all = [Day]; }
  console.log(new Day(5), new Day() instanceof Date, new Date().constructor === Date, Day.name, typeof Date());
  console.log(crypto.createHash('md5').update('a').digest('hex'), await crypto.subtle.digest('SHA-1', new Uint8Array(1)));
  console.log(/^[\\da-f]{8}-[\\da-f]{4}-4[\\da-f]{3}-[89ab][\\da-f]{3}-[\\da-f]{12}$/.test(crypto.randomUUID()));
  console.log((await promisify(crypto.randomBytes)(3)).length, crypto.randomInt(5, 6));
  console.log(String(zlib.gunzipSync(await promisify(zlib.gzip)('text'))));
  const emitter = new EventEmitter();
  setTimeout(() => emitter.emit('event', 1));
  console.log(await once(emitter, 'event'));`;

const SYNC_FILES = `
  import fs from 'node:fs';
  const attempt = (action) => { try { console.log(action()); } catch ({ code, syscall }) { console.log(code, syscall); } };
  fs.mkdirSync('d/e', { recursive: true });
  fs.writeFileSync('d/a', 'hello', { flush: true });
  fs.appendFileSync('d/a', Buffer.from(' wörld'));
  const fd = fs.openSync('d/a', 'r+');
  const buffer = Buffer.alloc(4);
  console.log(fs.readSync(fd, buffer), fs.writeSync(fd, 'X'), fs.writeSync(fd, 'Y', 0), fs.writeSync(fd, buffer, 1, 2, 14));
  console.log(fs.readSync(fd, buffer, { position: 2, length: 3 }), buffer, fs.readFileSync(fd), fs.fstatSync(fd).size);
  fs.ftruncateSync(fd, 6);
  fs.closeSync(fd);
  const appended = fs.openSync('d/a', 'a+');
  fs.writeSync(appended, '!', 0);
  fs.writevSync(appended, [buffer, buffer]);
  fs.copyFileSync('d/a', 'd/e/b');
  fs.renameSync('d/a', 'd/é');
  console.log(fs.readFileSync('d/e/b', 'hex'), fs.readdirSync('d', { recursive: true }).sort(), fs.statSync('d').isDirectory());
  console.log(fs.readdirSync('d', { withFileTypes: true }).map((entry) => [entry.name, entry.isFile()]).sort());
  fs.writeFileSync('d/large', Buffer.alloc(3e6, 'abc'));
  console.log(fs.readFileSync('d/large').equals(Buffer.alloc(3e6, 'abc')));
  attempt(() => fs.readFileSync('d/none'));
  attempt(() => fs.readFileSync('d'));
  attempt(() => fs.openSync('d/é', 'wx'));
  attempt(() => fs.writeSync(fs.openSync('d/é'), 'a'));
  attempt(() => fs.mkdirSync('d'));
  attempt(() => fs.rmdirSync('d'));
  attempt(() => fs.fsyncSync(999));
  attempt(() => fs.writeFileSync('d/x', 5));
  attempt(() => fs.statSync('none', { throwIfNoEntry: false }));
  fs.rmSync('d', { recursive: true });
  fs.rmSync('d', { force: true });
  fs.writeSync(1, fs.existsSync('d') + '\\n');`;

const ASYNC_FILES = `
  import fs from 'node:fs';
  import { open, readFile, writeFile, appendFile, stat, unlink } from 'node:fs/promises';
  import { once } from 'node:events';
  import { pipeline } from 'node:stream/promises';
  import { promisify } from 'node:util';
  await writeFile('a', ['1\\n', '2\\n']);
  await appendFile('a', '3\\n');
  const file = await open('a', 'r+');
  console.log({ ...(await file.read(Buffer.alloc(2), 0, 2)) }, { ...(await file.write('x')) }, (await file.read()).bytesRead);
  await Promise.all([file.write('yy'), file.write('yy'), file.sync(), file.close()]);
  await file.stat().catch(({ code }) => console.log(code));
  const stream = fs.createWriteStream('a', { flags: 'a' });
  for (const text of ['\\n4', '\\n5', '\\n6']) stream.write(text);
  await once(stream.end(), 'close');
  await pipeline(fs.createReadStream('a', { start: 2 }), fs.createWriteStream('b'));
  for await (const line of (await open('b')).readLines()) console.log(line);
  console.log(await readFile('a', 'utf8'), (await stat('b')).size, await unlink('b'), await promisify(fs.exists)('b'));
  fs.readFile('b', (error) => {
    console.log(error instanceof Error, error.message);
    fs.open('b', 'w', (_, fd) => fs.write(fd, 'ab', (...args) => fs.fsync(fd, (...more) => console.log(args, more))));
  });`;

const STREAM_CLASSES = `
  import fs from 'node:fs';
  import { once } from 'node:events';
  function Graceful() { fs.WriteStream.apply(this, arguments); }
  Graceful.prototype = Object.create(fs.WriteStream.prototype);
  Graceful.prototype.open = function () { fs.open(this.path, this.flags, (_, fd) => this.emit('open', this.fd = fd)); };
  await once(new Graceful('a').end('1'), 'close');
  await once(fs.WriteStream('a', { flags: 'a' }).end('2'), 'close');
  class Reader extends fs.ReadStream {}
  for await (const text of new Reader('a', 'utf8')) console.log(text, fs.readFileSync('a', 'utf8'));
  console.log(fs.createReadStream('a') instanceof fs.ReadStream, typeof fs.opendir);`;

const MODULES = {
  'main.cjs': `#!/usr/bin/env node
    const { basename } = require('path');
    sloppy = require('./data.json').value;
    console.log(sloppy, require.main === module, basename(__filename), require('old'), require('./lib/part.cjs'));
    try { require('optional'); } catch ({ code }) { console.log(code); }
    import('./lib/late.mjs').then(({ name }) => console.log(name));`,
  'data.json': '{"value": 1}',
  'lib/part.cjs':
    "module.exports = [require.main === module, require('path').basename(__dirname)];",
  'lib/late.mjs': `import { createRequire } from 'node:module';
    import { two } from 'new';
    export const name = [two, createRequire(import.meta.url)('path').basename(import.meta.url)];`,
  'node_modules/old/index.js':
    "class Server extends require('net').Server {}; module.exports = Server.name;",
  'node_modules/new/package.json':
    '{"type": "module", "exports": {"module": "./no.js", "import": "./a.js"}}',
  'node_modules/new/a.js': 'export const two = 2;',
};

const HANDLERS = `
  process.on('uncaughtException', (error, origin) => console.log(error.message, origin));
  setImmediate(() => { process.nextTick(() => { throw new Error('tick'); }); process.nextTick(next); });
  function next() {
    console.log('next');
    setTimeout(() => { throw new Error('timer'); }, 100);
    setTimeout(async () => { throw new Error('async'); }, 100);
  }
  const late = Promise.reject(new Error('handled in time'));
  queueMicrotask(() => late.catch(() => {}));`;

const READ_LINES = `
  import { createInterface } from 'node:readline/promises';
  for await (const line of createInterface({ input: process.stdin })) {
    console.log(line.length);
    if (line === 'end') process.exit(2);
  }`;

const readInput = (body: string) => `let text = '';
  const add = (chunk) => { if ((text += chunk).endsWith('end\\n')) process.exit(console.log(text.length)); };
  process.stdin.setEncoding('utf8');
  ${body}`;

const PROGRAMS: Record<string, Sources> = {
  'many callbacks in one round': MANY_CALLBACKS,
  'output in parts, in other encodings and of any length': OUTPUT,
  // For a main.mjs, Node 26 runs the first tick before the first promise. Node 20 and the simulator
  // do not.
  ...(process.version.startsWith('v20.') && {
    'the order of callbacks in a main.mjs': `export {};${ORDER}`,
  }),
  'the order of callbacks in an ES module': { 'main.js': `export {};${ORDER}` },
  'the order of callbacks in CommonJS': { 'main.cjs': ORDER },
  timers: TIMERS,
  'values from pure modules': VALUES,
  'synchronous file functions': SYNC_FILES,
  'asynchronous file functions': ASYNC_FILES,
  'the classes of file streams': STREAM_CLASSES,
  'imports and require': MODULES,
  'handlers of exceptions': HANDLERS,
  'top-level await that never ends': 'await new Promise(() => {});',
  readline: READ_LINES,
  'data events': readInput("process.stdin.on('data', add);"),
  'readable events': readInput(
    "process.stdin.on('readable', () => add(process.stdin.read() ?? ''));",
  ),
  'for await on standard input': readInput('for await (const chunk of process.stdin) add(chunk);'),
};

const INPUT = ['a', 'ä'.repeat(100_000), 'end'];

test.each(Object.entries(PROGRAMS))('the simulator agrees with Node on %s', async (_, sources) => {
  const input = `${INPUT.join('\n')}\n`;
  const real = await withSources(sources, async (main, cwd) => {
    return await execa(process.execPath, [main], { cwd, input, reject: false });
  });
  const { lines, log, ends } = await runScript(sources, INPUT);
  expect(real.exitCode, real.stderr).not.toBe(1);
  expect({ output: lines.join('\n'), log, ends }).toEqual({
    output: real.stdout,
    log: '',
    ends: [`exited with code ${real.exitCode}`],
  });
});
