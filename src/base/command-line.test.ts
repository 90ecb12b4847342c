import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import fc from 'fast-check';
import { join } from 'shlex';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  forFile,
  forReader,
  restateCommand,
  setResultsFolder,
  splitWords,
} from './command-line.ts';

test.each([
  ['n.js --name="a b"', ['n.js', '--name=a b']],
  [`'my node.js' "it's" a\\ b ''`, ['my node.js', "it's", 'a b', '']],
  ['n.js $HOME *.txt a|b', ['n.js', '$HOME', '*.txt', 'a|b']],
  ["./node # Bob's", ['./node', '#', "Bob's"]],
])('the command %s has the words %j', (command, words) => {
  expect(splitWords(command)).toEqual(words);
});

test('a printed command has the words that it was made of', () => {
  const property = fc.property(fc.array(fc.string()), (words) => {
    expect(splitWords(join(words))).toEqual(words);
  });
  fc.assert(property, { seed: 1 });
});

test('a suggested command stays with the results folder that the user chose', () => {
  const suggest = (...words: string[]) =>
    forReader.command(...words).replace(`${forReader.command()} `, '');
  expect(suggest('report')).toBe('report');
  setResultsFolder('/my runs');
  onTestFinished(() => setResultsFolder(undefined));
  expect(suggest('nightly', '--system', 'kv')).toBe("nightly --system kv --results '/my runs'");
  for (const other of ['report a-run', 'list --results b', 'run --help', 'clean'])
    expect(suggest(...other.split(' '))).toBe(other);
});

test('a stored command is restated for the folder in which it is printed', () => {
  const [before, root] = [process.cwd(), realpathSync(mkdtempSync(`${tmpdir()}/splitbrain-`))];
  vi.stubEnv('npm_execpath', undefined);
  onTestFinished(() => {
    process.chdir(before);
    vi.unstubAllEnvs();
    rmSync(root, { recursive: true });
  });
  for (const name of ['node_modules/.bin', 'test/my kv'])
    mkdirSync(`${root}/${name}`, { recursive: true });
  writeFileSync(`${root}/test/cut.json`, '');
  process.chdir(`${root}/test`);
  expect(restateCommand(forFile.command('list'))).toBe(forReader.command('list'));
  writeFileSync(`${root}/node_modules/.bin/splitbrain`, '');
  const paths = ['--system', forFile.path('my kv'), '--scenario', forFile.path('cut.json')];
  expect(restateCommand(forFile.command('run', ...paths))).toBe(
    "npx splitbrain run --system 'my kv' --scenario cut.json",
  );
  const named = forFile.command('run', '--scenario', 'deposed-read', '--node', 'a.js $B');
  expect(restateCommand(named)).toBe(named);
});
