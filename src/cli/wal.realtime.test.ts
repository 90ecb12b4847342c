import { readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { flipByte, writeLog } from '../store/server/host/testing/log-folder.ts';
import { snapshotName } from '../store/server/snapshots/snapshot-file.ts';
import { makeSnapshot } from '../store/server/testing/snapshot.ts';
import { BIN, temporaryFolder } from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';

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
    const lines = stdout.split('\n');
    expect(lines).toHaveLength(8);
    expect(lines[1]).toMatch(/wal-00000001\.log:\d+ {2}term 2, voted for 3$/);
    expect(lines[7]).toMatch(/wal-00000002\.log:\d+ {2}entry 4 of term 2 {2}\{"n":4\}$/);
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
    expect(whole.stdout).toMatch(/wal-00000002\.log: ok; 4 records, entries 3 to 4/);
    truncateSync(second, readFileSync(second).length - 1);
    const torn = await commandHere('wal', 'verify', folder.path);
    expect(torn.exitCode).toBe(0);
    expect(torn.stdout).toMatch(/wal-00000002\.log: torn tail; 3 records/);
  });

  it('verifies snapshots next to the log, and detects corruption', async () => {
    const file = join(folder.path, snapshotName(2));
    writeFileSync(file, makeSnapshot(2, 1).bytes);
    const whole = await commandHere('wal', 'verify', folder.path);
    expect(whole.exitCode).toBe(0);
    expect(whole.stdout).toMatch(/snapshot-0+2\.snap: ok; state after entry 2 of term 1/);
    writeFileSync(file, flipByte(readFileSync(file), 20));
    for (const path of [folder.path, file]) {
      const { exitCode, stdout } = await commandHere('wal', 'verify', path);
      expect(exitCode).toBe(1);
      expect(stdout).toMatch(/snapshot-0+2\.snap: corrupted at byte 0 of/);
    }
  });

  it('reports corruption with file and offset, and prints the records before it', async () => {
    writeFileSync(second, flipByte(readFileSync(second), 64));
    const verified = await commandHere('wal', 'verify', folder.path, second);
    expect(verified.exitCode).toBe(1);
    expect(verified.stdout.match(/wal-00000002\.log: corrupted at byte 47 of/g)).toHaveLength(2);
    const json = JSON.parse((await commandHere('wal', 'verify', '--json', second)).stdout);
    expect(json).toMatchObject([{ corruption: { offset: 47 } }]);
    const printed = await commandHere('wal', 'print', folder.path);
    expect(printed.exitCode).toBe(1);
    expect(printed.stdout.split('\n')).toHaveLength(4);
    expect(printed.stderr).toMatch(/corrupted at byte 47/);
  });

  it('reports a missing segment, with exit code 1', async () => {
    rmSync(first);
    for (const what of ['verify', 'print']) {
      const { exitCode, stdout, stderr } = await commandHere('wal', what, folder.path);
      expect(exitCode).toBe(1);
      expect(stdout + stderr).toMatch(
        /a node cannot start with this log: wal-00000001\.log is missing/,
      );
    }
    const json = JSON.parse((await commandHere('wal', 'verify', '--json', folder.path)).stdout);
    expect(json).toMatchObject([{ file: second }, { file: folder.path }]);
    expect(json[1].problem).toContain('entries 1 to 2 are lost');
  });

  it('names a path that cannot be read, with exit code 64', async () => {
    const loop = join(folder.path, 'loop');
    symlinkSync(loop, loop);
    for (const what of ['verify', 'print']) {
      const { exitCode, stderr } = await commandHere('wal', what, loop);
      expect(exitCode).toBe(64);
      expect(stderr).toMatch(/^splitbrain: .*loop cannot be read: ELOOP[^\n]*$/);
    }
  });
});
