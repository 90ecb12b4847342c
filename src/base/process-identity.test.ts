import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isRunning, thisProcess } from './process-identity.ts';
import { skipsWithoutLinux } from './testing/skip.ts';

const lacksProc = skipsWithoutLinux('zombie processes and reused process ids');

describe('isRunning', () => {
  it('is true for this process', () => {
    expect(isRunning(thisProcess())).toBe(true);
  });

  it('is false for a process that has ended', async () => {
    const child = spawn(process.execPath, ['--version'], { stdio: 'ignore' });
    const { pid = 0 } = child;
    await once(child, 'exit');
    expect(isRunning({ ...thisProcess(), pid })).toBe(false);
  });

  it.skipIf(lacksProc)('is false for a zombie process', async () => {
    const parent = spawn('sh', ['-c', 'sleep 0.1 & echo $!; exec sleep 10']);
    const pid = Number((await once(parent.stdout, 'data'))[0]);
    const fields = () => readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ');
    while (fields()[2] !== 'Z') await new Promise((resolve) => setTimeout(resolve, 1));
    const startedAt = fields()[21] ?? '';
    expect(isRunning({ ...thisProcess(), pid, startedAt })).toBe(false);
    parent.kill();
  });

  it.skipIf(lacksProc)('is false if another process has the same number now', () => {
    expect(isRunning({ ...thisProcess(), startedAt: '1' })).toBe(false);
  });

  it('is null for a process on another machine or in another container', () => {
    expect(isRunning({ ...thisProcess(), scope: 'elsewhere' })).toBeNull();
  });
});
