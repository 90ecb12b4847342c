import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { withFakeDocker } from './engine/testing/fake-docker.ts';
import type { ClusterLayout } from './layout.ts';
import { saveNodes } from './save-nodes.ts';

const LAYOUT = { runId: 'a', trace: null, nodes: [1], services: new Map([[1, 'db']]) };
const save = (folder: string) => saveNodes(LAYOUT as unknown as ClusterLayout, folder, String);
const failingAt = (command: string) => `case $1 in
  ${command}) echo half; echo 'input/output error' >&2; exit 1 ;;
  ps) echo db run-n1 ;;
  inspect) echo volume /data true ;;
esac`;

test('a copy that fails leaves its reason, and no partial archive', () =>
  withFakeDocker(failingAt('cp'), async (folder) => {
    vi.stubEnv('SPLITBRAIN_NODE_FILES', '1');
    await save(folder);
    expect(readdirSync(folder)).not.toContain('1-data.tar.gz');
    expect(readFileSync(join(folder, '1-data.txt'), 'utf8')).toContain('input/output error');
  }));

test('a log that cannot be read is an error, because it may hold a finding', () =>
  withFakeDocker(failingAt('logs'), (folder) =>
    expect(save(folder)).rejects.toThrow('docker logs'),
  ));

test('after a shortage, only the beginning of an endless log is saved', () =>
  withFakeDocker(
    `case $1 in ps) echo db run-n1 ;; logs) exec /usr/bin/yes ${'a'.repeat(999)} ;; esac`,
    async (folder) => {
      await saveNodes(LAYOUT as unknown as ClusterLayout, folder, undefined, true);
      const log = readFileSync(join(folder, '1.log'), 'utf8');
      expect(log.slice(-100)).toMatch(/a\nsplitbrain did not save the rest of this log.*\n$/);
    },
  ));
