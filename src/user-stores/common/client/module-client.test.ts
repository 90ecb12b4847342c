import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { loadModuleClient } from './module-client.ts';
import type { Connection } from './user-client.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);

// Vitest does not transform packages in node_modules. So Node itself loads these modules, as in a
// run.
const store = join(folder, 'node_modules/my-store');
mkdirSync(store, { recursive: true });
writeFileSync(join(store, 'package.json'), '{"type": "module"}');

function load(name: string, text: string) {
  const path = join(store, name);
  writeFileSync(path, text);
  return loadModuleClient(path);
}

const ADDRESS = { name: 'n1', host: '127.0.0.1', port: 7, settings: { reads: 'stale' } };

describe('a client module', () => {
  test('gets the address and the settings', async () => {
    const text = 'export const connect = (options) => ({ read: async () => options });';
    const client = await load('good.js', text);
    const connection = (await client.connect?.(ADDRESS)) as Connection;
    expect(await connection.read('x')).toEqual(ADDRESS);
    expect(client.leads).toBeUndefined();
  });

  test('may export leads', async () => {
    const text =
      'export function connect() {}\nexport const leads = async ({ port }) => port === 7;';
    const client = await load('leads.js', text);
    expect(await client.leads?.(ADDRESS)).toBe(true);
  });

  test('may be CommonJS', async () => {
    const client = await load('common.cjs', 'exports.connect = () => "connected";');
    expect(client.connect?.(ADDRESS)).toBe('connected');
  });

  const mistakes: readonly [what: string, name: string, text: string, message: string][] = [
    [
      'without connect',
      'none.js',
      'export const x = 1;',
      "none.js exports no function 'connect'. Add: ",
    ],
    ['with a syntax error', 'syntax.js', '\nexport function {}', 'syntax.js:2: Unexpected token'],
    ['that fails', 'fails.js', '\n\nfoo();', 'fails.js:3: foo is not defined'],
    [
      'without a package',
      'import.js',
      'import "no-such";',
      "import.js: Cannot find package 'no-such'",
    ],
  ];
  for (const [what, name, text, message] of mistakes) {
    test(`${what} causes an error with the place and the fix`, async () => {
      await expect(load(name, text)).rejects.toThrow(message);
    });
  }

  test.each([
    ['syntax error', '\nexport function {}'],
    ['exception', '\nfoo();'],
  ])('behind a symbolic link has the line of its %s', async (name, text) => {
    symlinkSync(`real ${name}.js`, join(store, `${name}.js`));
    await expect(load(`${name}.js`, text)).rejects.toThrow(`${join(store, name)}.js:2: `);
  });

  test('that Node treats as CommonJS causes an error with the right file name', async () => {
    // Node would print a warning of its own among the results.
    const printers = process.listeners('warning');
    process.removeAllListeners('warning');
    onTestFinished(async () => {
      await new Promise(setImmediate);
      for (const print of printers) process.on('warning', print);
    });
    const loading = load('module.cjs', 'export function connect() {}');
    await expect(loading).rejects.toThrow("CommonJS: rename the file to end in '.mjs'");
  });

  test.skipIf('typescript' in process.features)('in TypeScript needs a newer Node', async () => {
    const loading = load('client.ts', 'export function connect(): void {}');
    await expect(loading).rejects.toThrow('cannot run TypeScript. Use Node 22.18 or later');
  });
});
