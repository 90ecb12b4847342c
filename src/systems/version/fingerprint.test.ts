import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fingerprintStore } from './describe-code.ts';

function fingerprint(keys: string, files: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-fingerprint-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ ...files, 'splitbrain.yaml': keys })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return fingerprintStore({ definition: join(folder, 'splitbrain.yaml') });
}

test('the fingerprint of a program follows its code and arguments, and none of its names', async () => {
  const files = { 'kv.js': "import './log.js';", 'log.js': '1' };
  const own = await fingerprint('name: kv\nnode: kv.js fast', files);
  const moved = { 'src/db.js': files['kv.js'], 'src/log.js': '1' };
  expect(await fingerprint('name: db\nnode: ./src/db.js fast', moved)).toBe(own);
  expect(await fingerprint('name: kv\nnode: kv.js safe', files)).not.toBe(own);
  expect(await fingerprint('name: kv\nnode: kv.js fast', { ...files, 'log.js': '2' })).not.toBe(
    own,
  );
});

test('that of a store in containers follows the files of its folder', async () => {
  const files = { 'a.yaml': 'services: {}', 'b.yaml': '', 'src/main.go': '1' };
  const own = await fingerprint('name: kv\ncompose: a.yaml', files);
  expect(await fingerprint('name: db\ncompose: a.yaml', files)).toBe(own);
  expect(await fingerprint('name: kv\ncompose: b.yaml', files)).not.toBe(own);
  expect(await fingerprint('name: kv\ncompose: a.yaml', { ...files, 'src/main.go': '2' })).not.toBe(
    own,
  );
  expect(await fingerprint('name: kv\ncompose: a.yaml', {})).toBeUndefined();
});
