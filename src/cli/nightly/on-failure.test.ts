import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
} from '../../nightly/testing/nights.ts';
import { notifyAfter } from './on-failure.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-notify-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const nightThat = (night: ReturnType<typeof nightOf>) => async () => {
  return {
    folder: 'night',
    index: 'night/index.html',
    page: pageOf([night], makePromises(PROMISE)),
  };
};
const BROKEN = nightThat(
  nightOf(1, { tallies: [tallyOf(PROMISE, VALID)] }, [
    lineOf(1, { verdict: 'error', what: "it's $HOME" }),
  ]),
);

describe('--on-failure', () => {
  /** What the command was told; null if it did not run. */
  async function told(night: Parameters<typeof notifyAfter>[1]): Promise<string | null> {
    const file = join(folder, 'told');
    const names = ['SENTENCE', 'NEW_FAILURES', 'PAGE'].map((name) => `$SPLITBRAIN_${name}`);
    await notifyAfter(`echo "${names.join('|')}" > '${file}'`, night).catch(() => undefined);
    return existsSync(file) ? readFileSync(file, 'utf8').trim() : null;
  }

  it('tells the command what happened, without quoting problems', async () => {
    const sentence = "error: new failure in 'promise': it's $HOME";
    expect(await told(BROKEN)).toBe(`${sentence}|1|${resolve('night/index.html')}`);
  });

  it('also runs if the night could not start, and passes the error on', async () => {
    const night = () => Promise.reject(new Error('no such file'));
    expect(await told(night)).toBe('error: no such file|0|');
    await expect(notifyAfter(undefined, night)).rejects.toThrow('no such file');
  });

  it('does not run if nothing failed, even if evidence is missing', async () => {
    expect(await told(nightThat(nightOf(1)))).toBeNull();
    expect(await told(nightThat(nightOf(1, { tallies: [tallyOf(PROMISE, VALID)] })))).toBeNull();
  });

  it('says if the command failed', async () => {
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    await notifyAfter('exit 7', BROKEN);
    const text = write.mock.calls.join('');
    write.mockRestore();
    expect(text).toMatch(/--on-failure failed: .*exit code 7/);
  });
});
