import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { PodLog } from './pod-log.ts';
import { FakeKubectl } from './testing/fake-kubectl.ts';

test('a log that is followed again has each line once, whatever the time zone', async () => {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const kubectl = new FakeKubectl();
  const masked = new Map<string, string>();
  const log = new PodLog(kubectl, 'db-0', join(path, '1.log'), (...line) => masked.set(...line));
  log.follow('db');
  log.follow('db');
  kubectl.last.print('2026-03-01T10:00:00.100000000Z voted for a');
  kubectl.last.print('2026-03-01T10:00:00.100000001Z voted for b');
  await kubectl.last.end();
  log.follow('db', [['TOKEN', 'made-up-token']]);
  expect(kubectl.streams.map(({ args }) => args[3])).toEqual([
    '--tail=20',
    '--since-time=2026-03-01T10:00:00.100000001Z',
  ]);
  kubectl.last.print('2026-03-01T12:00:00.1+02:00 voted for a');
  kubectl.last.print('2026-03-01T12:00:00.100000001+02:00 voted for b');
  kubectl.last.print('unable to retrieve container logs');
  kubectl.last.print('2026-03-01T12:00:00.100000002+02:00 leads made-up-token');
  await log.close();
  expect(log.describe()).toMatch(
    /^The end of its log:\nvoted for a\nvoted for b\nleads \$.TOKEN.$/,
  );
  expect(readFileSync(join(path, '1.log'), 'utf8')).not.toContain('made-up');
  const last = readFileSync(join(path, '1.log'), 'utf8').trim().split('\n').at(-1);
  expect([...masked]).toEqual([[last, expect.stringMatching(/ leads made-up-token$/)]]);
  expect(readFileSync(join(path, 'db-0.log'), 'utf8').trim().split('\n')).toHaveLength(3);
});
