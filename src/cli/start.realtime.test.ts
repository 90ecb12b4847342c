import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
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

it('checks a valid history without loading the libraries of runs and pages', async () => {
  const file = join(folder.path, 'history.jsonl');
  writeFileSync(file, HISTORY);
  const preload = ['--import', `data:text/javascript,${encodeURIComponent(LIST_SCRIPTS)}`];
  const { stdout, stderr } = await start(['check', file, '--model', 'register'], preload).ended;
  expect(stdout).toMatch(/^valid/);
  const urls = stderr.split('\n');
  const libraries = urls.flatMap((url) => /.*node_modules\/([^/]+)/.exec(url)?.[1] ?? []);
  expect(libraries).toContain('yargs');
  const large = [
    'zod',
    'yaml',
    'execa',
    'esbuild',
    'preact',
    'tinypool',
    'fflate',
    'yauzl',
    'file-type',
  ];
  expect(libraries.filter((name) => large.includes(name))).toEqual([]);
});
