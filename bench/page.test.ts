import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { expectQuietMachine } from './conditions.ts';
import { Publisher } from './page.ts';

const PAGE = {
  name: 'speed',
  title: 'Speed',
  command: 'bench',
  other: '',
  intro: '',
  body: '',
  data: {},
};
const quiet = async () => {};

let root: string;
const git = (...args: string[]) =>
  execa(
    'git',
    ['-c', 'user.name=a', '-c', 'user.email=a@example.com', '-c', 'commit.gpgsign=false', ...args],
    { cwd: root },
  );
async function commit(text: string): Promise<void> {
  writeFileSync(join(root, 'code.ts'), text);
  await git('add', '.');
  await git('commit', '-m', text);
}

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'splitbrain-page-'));
  await git('init');
  await commit('first');
});
afterEach(() => rmSync(root, { recursive: true }));

test('a page names its commit, and does not hinder the next benchmark', async () => {
  const publisher = await Publisher.begin(root, quiet);
  const stamp = await publisher.stamp();
  expect(readFileSync(await publisher.writePage(PAGE), 'utf8')).toContain(`at ${stamp.commit}.`);
  await Publisher.begin(root, quiet);
  await commit('first');
  expect(publisher.isCurrent(stamp)).toBe(true);
});

test.each(['code.ts', 'new.ts'])(
  'a change of %s is refused, at the start and at the end',
  async (name) => {
    const publisher = await Publisher.begin(root, quiet);
    writeFileSync(join(root, name), 'changed');
    await expect(Publisher.begin(root, quiet)).rejects.toThrow(name);
    await expect(publisher.writePage(PAGE)).rejects.toThrow('a tree with changes');
  },
);

test('a commit during the measurement is refused', async () => {
  const publisher = await Publisher.begin(root, quiet);
  await commit('second');
  await expect(publisher.writePage(PAGE)).rejects.toThrow('the code is no longer that of');
});

test('load that fades is waited for, and load that returns is refused', async () => {
  const fading = [2, 1, 0.1, 0];
  await expectQuietMachine(async () => fading.shift() ?? 2);
  let look = 0;
  const returning = () => expectQuietMachine(async () => (look++ % 2) * 1.5);
  await expect(Publisher.begin(root, returning)).rejects.toThrow('use up to 1.5 cores');
});
