import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { check } from '../../../checker/index.ts';
import { CHECK_FIELDS, RUN_FIELDS, RUN_FOLDER } from '../../../docs/generator/files.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

const FIRST_RUN = readDocument('docs/first-run.md');
/** The arguments that `npm start` gives to the command. */
const START: readonly string[] = JSON.parse(readDocument('package.json'))
  .scripts.start.split(' ')
  .slice(2);
const TOUR = readDocument('docs/break-a-rule.md');
/** A run with a mistake, as the documents show it. */
const MISTAKES = [...new Set(TOUR.match(/run --mistake [^$]*? --seed \d+/g))];

it('the first run in the documents is that of its seed', async () => {
  const seed = /npm start -- --seed (\d+)/.exec(FIRST_RUN)?.[1] ?? 'no such command';
  const { stdout } = await commandHere(...START, '--seed', seed, '--results', path);
  // The last two lines depend on the folder.
  const lines = stdout.split('\n').slice(0, -2);
  expect(lines).toContainEqual(expect.stringMatching(/^valid: /));
  expect(FIRST_RUN).toContain(unbroken(lines.join('\n')));
});

it.each([
  ['', 'partition, crash, skew'],
  ['--faults pause', 'pause'],
  ['--scenario leader-crash', 'crash'],
])("'npm start -- %s' injects %s, and its repeat command does the same", async (flags, kinds) => {
  const words = [...flags.split(' ').filter(Boolean), '--rate', '20', '--seed', '2'];
  const { stdout } = await commandHere(...START, ...words, '--duration', '20s', '--results', path);
  expect(stdout).toMatch(new RegExp(`^  faults +${kinds}$`, 'm'));
  expect(/^ {2}repeat .*/m.exec(stdout)?.[0]).toContain(flags || '--faults partition,crash,skew');
});

it.each(MISTAKES)("'%s' is a violation, as the documents show it", async (line) => {
  const { stdout } = await commandHere(...line.split(' '), '--no-shrink', '--results', path);
  const violation = stdout.split('\n').find((line) => line.startsWith('violation: '));
  expect(TOUR).toContain(unbroken(violation ?? 'no violation'));
});

it('an option that is added to a repeat command replaces its value, also with 1', async () => {
  const words = 'run --seed 5 --duration 10s --rate 20 --faults none --seed 1'.split(' ');
  expect((await commandHere(...words, '--results', path)).stdout).toMatch(/^seed 1: /);
});

it('there is a run for each mistake but that of the demo', () => {
  expect(MISTAKES).toHaveLength(3);
});

it('the reference describes every file of a run, and what run --json adds to its verdict', async () => {
  const { stdout } = await commandHere(
    'run',
    '--seed',
    '1',
    '--duration',
    '10s',
    '--json',
    '--results',
    path,
  );
  const printed = JSON.parse(stdout) as { readonly folder: string };
  const verdict = JSON.parse(readFileSync(join(printed.folder, 'verdict.json'), 'utf8')) as object;
  expect(Object.keys(printed).filter((key) => !(key in verdict))).toEqual(Object.keys(RUN_FIELDS));
  const described = Object.keys(RUN_FOLDER).map((name) => name.split('/')[0]);
  expect(described).toEqual(expect.arrayContaining(readdirSync(printed.folder)));
});

it('the reference describes what check --json adds to the result of a check', async () => {
  const events = [
    { process: 0, type: 'invoke', f: 'read' },
    { process: 0, type: 'ok', f: 'read', value: 7 },
  ] as const;
  const file = join(path, 'history.jsonl');
  const page = join(path, 'page.html');
  writeFileSync(file, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
  const { stdout } = await commandHere('check', file, '--json', '--report', page);
  const result = check(events, 'register');
  const added = Object.keys(JSON.parse(stdout) as object).filter((key) => !(key in result));
  expect(added).toContain('report');
  expect(Object.keys(CHECK_FIELDS)).toEqual(expect.arrayContaining(added));
});

function readDocument(name: string): string {
  return unbroken(readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8'));
}

/** Removes line breaks and alignment. */
function unbroken(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}
