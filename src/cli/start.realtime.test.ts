import { execFileSync } from 'node:child_process';
import {
  cpSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { start, temporaryFolder } from './testing/command.ts';

const HISTORY = `{"process":0,"type":"invoke","f":"write","value":1}
{"process":0,"type":"ok","f":"write","value":1}
`;
/** Prints the URL of each script that V8 has compiled. */
const LIST_SCRIPTS = `import { Session } from 'node:inspector';
process.on('exit', () => {
  const session = new Session();
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => console.error(params.url));
  session.post('Debugger.enable');
});`;

const folder = temporaryFolder();
afterAll(folder.remove);

it('checks a valid history from one script, without loading large libraries', async () => {
  const file = join(folder.path, 'history.jsonl');
  writeFileSync(file, HISTORY);
  const preload = ['--import', `data:text/javascript,${encodeURIComponent(LIST_SCRIPTS)}`];
  const { stdout, stderr } = await start(['check', file, '--model', 'register'], preload).ended;
  expect(stdout).toMatch(/^valid/);
  const urls = stderr.split('\n');
  const libraries = urls.flatMap((url) => /.*node_modules\/([^/]+)/.exec(url)?.[1] ?? []);
  expect(new Set(libraries)).toEqual(new Set(['fastest-levenshtein', 'ms']));
  const own = urls.filter((url) => url.includes('/dist/bundle/'));
  expect(own.map((url) => basename(url))).toEqual(['check-script.js']);
});

it('checks as well with a cache that is missing, damaged, of other code, or cannot be written', () => {
  const copy = join(folder.path, 'package');
  const script = join(copy, 'dist/bundle/check-script.js');
  for (const name of ['bin', 'package.json', 'dist/bundle/check-script.js'])
    cpSync(name, join(copy, name), { recursive: true });
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'));
  const file = join(folder.path, 'small.jsonl');
  writeFileSync(file, HISTORY);
  const check = () =>
    execFileSync(process.execPath, [join(copy, 'bin/splitbrain.js'), 'check', file], {
      encoding: 'utf8',
    });
  const cache = join(copy, 'dist/bundle/.cache');
  const listCaches = () => readdirSync(cache).map((name) => join(cache, name));

  expect(check()).toContain('on 1 object');
  const [first = ''] = listCaches();
  const { mtimeMs } = statSync(first);
  expect(check()).toContain('on 1 object');
  expect(statSync(first).mtimeMs).toBe(mtimeMs);

  truncateSync(first, 1000);
  expect(check()).toContain('on 1 object');
  expect(statSync(first).size).toBeGreaterThan(1000);

  // A power cut can leave a page of zeros in a file of the right length.
  const damaged = readFileSync(first).fill(0, 4096, 8192);
  writeFileSync(first, damaged);
  expect(check()).toContain('on 1 object');
  expect(readFileSync(first).equals(damaged)).toBe(false);

  // A new build has the same length.
  const source = readFileSync(script, 'utf8');
  writeFileSync(script, `/*z${source.slice(3).replaceAll('"object")}', '"thingy")}')}`);
  expect(check()).toContain('on 1 thingy');

  rmSync(cache, { recursive: true });
  writeFileSync(cache, 'no folder');
  expect(check()).toContain('on 1 thingy');
});
