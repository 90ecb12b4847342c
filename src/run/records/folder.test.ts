import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { dropNodeData, makeFolders, readEngineId, readRunFile } from './folder.ts';
import { RUN_FORMAT, type RunFile } from './results.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-folder-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('the results folder', () => {
  it('is created with its missing parents, and may exist already', () => {
    const deep = join(folder, 'a', 'b', 'c');
    makeFolders(deep);
    makeFolders(deep);
    expect(existsSync(deep)).toBe(true);
  });

  it('names the containers of a run that has no other id', () => {
    expect(readEngineId({ runId: 'old' } as RunFile)).toBe('old');
  });

  it('is refused if a file is in the way', () => {
    writeFileSync(join(folder, 'file'), '');
    expect(() => makeFolders(join(folder, 'file', 'results'))).toThrow(/ENOTDIR/);
  });

  it('loses the copies of the nodes’ disks, but not their logs', () => {
    for (const name of ['1.log', '1-data.tar', '2-data.tar.gz', '1.jsonl'])
      writeFileSync(join(folder, name), '');
    dropNodeData(folder);
    expect(readdirSync(folder).sort()).toEqual(['1.jsonl', '1.log']);
  });

  it('is refused if another version wrote its format', () => {
    const write = (format: number) =>
      writeFileSync(join(folder, 'run.json'), JSON.stringify({ format, config: {} }));
    write(RUN_FORMAT);
    expect(readRunFile(folder).format).toBe(RUN_FORMAT);
    write(RUN_FORMAT + 1);
    expect(() => readRunFile(folder)).toThrow(
      `run.json has format ${RUN_FORMAT + 1}, but this version of splitbrain reads format ${RUN_FORMAT}`,
    );
  });
});
