import { readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { flipByte, writeLog } from '../store/server/host/testing/log-folder.ts';
import { snapshotName } from '../store/server/snapshots/snapshot-file.ts';
import { makeSnapshot } from '../store/server/testing/snapshot.ts';
import { BIN, temporaryFolder } from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';
import { normalize } from './testing/transcript.ts';

let folder: ReturnType<typeof temporaryFolder>;
let first: string;
let second: string;
beforeEach(() => {
  folder = temporaryFolder();
  [first, second] = writeLog(folder.path);
});
afterEach(() => folder.remove());

describe('splitbrain wal', () => {
  it('prints every record of all segments, with its position', async () => {
    const { exitCode, stdout, stderr } = await commandHere('wal', 'print', folder.path);
    expect(stdout.split('\n')).toHaveLength(8);
    expect(normalize(stdout, folder.path)).toMatchInlineSnapshot(`
      "<folder>/wal-00000001.log:47  incarnation 1
      <folder>/wal-00000001.log:57  term 2, voted for 3
      <folder>/wal-00000001.log:89  entry 1 of term 2  {"n":1}
      <folder>/wal-00000001.log:117  entry 2 of term 2  {"n":2}
      <folder>/wal-00000002.log:47  entry 3 of term 2  {"n":3}
      <folder>/wal-00000002.log:75  truncate from 3
      <folder>/wal-00000002.log:85  entry 3 of term 2  {"n":3}
      <folder>/wal-00000002.log:113  entry 4 of term 2  {"n":4}"
    `);
    expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' });
  });

  it('ends quietly when its reader has gone', async () => {
    const command = `'${process.execPath}' '${BIN}' wal print '${folder.path}' missing`;
    const line = `{ sleep 0.2; ${command}; echo "exit code $?" >&2; } | true`;
    const { stderr } = await execa('sh', ['-c', line]);
    expect(stderr).toBe('exit code 0');
  });

  it('prints JSON lines with --json', async () => {
    const { stdout } = await commandHere('wal', 'print', '--json', folder.path);
    const [record] = stdout.split('\n').map((line) => JSON.parse(line));
    expect(record).toMatchObject({ at: 47, type: 'incarnation', incarnation: 1 });
  });

  it('accepts an intact log, and one with a torn tail', async () => {
    const whole = await commandHere('wal', 'verify', folder.path);
    expect(whole).toMatchObject({ exitCode: 0, stderr: '' });
    expect(normalize(whole.stdout, folder.path)).toMatchInlineSnapshot(`
      "<folder>/wal-00000001.log: ok; 4 records, entries 1 to 2, 145 bytes
      <folder>/wal-00000002.log: ok; 4 records, entries 3 to 4, 141 bytes"
    `);
    truncateSync(second, readFileSync(second).length - 1);
    const torn = await commandHere('wal', 'verify', folder.path);
    expect(torn.exitCode).toBe(0);
    expect(normalize(torn.stdout, folder.path)).toMatchInlineSnapshot(`
      "<folder>/wal-00000001.log: ok; 4 records, entries 1 to 2, 145 bytes
      <folder>/wal-00000002.log: torn tail; 3 records, entries 3 to 3, 140 bytes, of which the last 27 are an incomplete record"
    `);
  });

  it('verifies snapshots next to the log, and detects corruption', async () => {
    const file = join(folder.path, snapshotName(2));
    writeFileSync(file, makeSnapshot(2, 1).bytes);
    const whole = await commandHere('wal', 'verify', folder.path);
    expect(whole.exitCode).toBe(0);
    expect(normalize(whole.stdout, folder.path)).toMatchInlineSnapshot(`
      "<folder>/snapshot-000000000000002.snap: ok; state after entry 2 of term 1, 180 bytes
      <folder>/wal-00000001.log: ok; 4 records, entries 1 to 2, 145 bytes
      <folder>/wal-00000002.log: ok; 4 records, entries 3 to 4, 141 bytes"
    `);
    writeFileSync(file, flipByte(readFileSync(file), 20));
    for (const path of [folder.path, file]) {
      const { exitCode, stdout } = await commandHere('wal', 'verify', path);
      expect(exitCode).toBe(1);
      expect(
        normalize(stdout.split('\n').find((line) => line.startsWith(file)) ?? '', folder.path),
      ).toMatchInlineSnapshot(
        `"<folder>/snapshot-000000000000002.snap: corrupted at byte 0 of 180: a part is unreadable"`,
      );
    }
  });

  it('reports corruption with file and offset, and prints the records before it', async () => {
    writeFileSync(second, flipByte(readFileSync(second), 64));
    const verified = await commandHere('wal', 'verify', folder.path, second);
    expect(verified.exitCode).toBe(1);
    expect(normalize(verified.stdout, folder.path)).toMatchInlineSnapshot(`
      "<folder>/wal-00000001.log: ok; 4 records, entries 1 to 2, 145 bytes
      <folder>/wal-00000002.log: corrupted at byte 47 of 141: a record is unreadable, and valid records follow
      <folder>/wal-00000002.log: corrupted at byte 47 of 141: a record is unreadable, and valid records follow"
    `);
    const json = JSON.parse((await commandHere('wal', 'verify', '--json', second)).stdout);
    expect(json).toMatchObject([{ corruption: { offset: 47 } }]);
    const printed = await commandHere('wal', 'print', folder.path);
    expect(printed.exitCode).toBe(1);
    expect(printed.stdout.split('\n')).toHaveLength(4);
    expect(normalize(printed.stderr, folder.path)).toMatchInlineSnapshot(
      `"splitbrain: <folder>/wal-00000002.log: corrupted at byte 47 of 141: a record is unreadable, and valid records follow"`,
    );
  });

  it('reports a missing segment, with exit code 1', async () => {
    rmSync(first);
    const verified = await commandHere('wal', 'verify', folder.path);
    const printed = await commandHere('wal', 'print', folder.path);
    expect([verified.exitCode, printed.exitCode]).toEqual([1, 1]);
    expect(normalize(verified.stdout, folder.path)).toMatchInlineSnapshot(`
      "<folder>/wal-00000002.log: ok; 4 records, entries 3 to 4, 141 bytes
      <folder>: a node cannot start with this log: wal-00000001.log is missing: entries 1 to 2 are lost; replace this node: start one with a new number and an empty disk, and run 'splitbrain admin add-learner' and 'splitbrain admin replace'"
    `);
    expect(normalize(printed.stderr, folder.path)).toMatchInlineSnapshot(
      `"splitbrain: <folder>: a node cannot start with this log: wal-00000001.log is missing: entries 1 to 2 are lost; replace this node: start one with a new number and an empty disk, and run 'splitbrain admin add-learner' and 'splitbrain admin replace'"`,
    );
    const json = JSON.parse((await commandHere('wal', 'verify', '--json', folder.path)).stdout);
    expect(json).toMatchObject([{ file: second }, { file: folder.path }]);
    expect(normalize(json[1].problem, folder.path)).toMatchInlineSnapshot(
      `"wal-00000001.log is missing: entries 1 to 2 are lost; replace this node: start one with a new number and an empty disk, and run 'splitbrain admin add-learner' and 'splitbrain admin replace'"`,
    );
  });

  it('names a path that cannot be read, with exit code 64', async () => {
    const loop = join(folder.path, 'loop');
    symlinkSync(loop, loop);
    for (const what of ['verify', 'print']) {
      const { exitCode, stderr } = await commandHere('wal', what, loop);
      expect(exitCode).toBe(64);
      expect(normalize(stderr, folder.path)).toMatchInlineSnapshot(
        `"splitbrain: <folder>/loop cannot be read: ELOOP: …"`,
      );
    }
  });
});
