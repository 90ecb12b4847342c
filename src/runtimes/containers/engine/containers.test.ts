import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rememberSecrets } from '../../../base/secrets/known-secrets.ts';
import { Containers } from './containers.ts';
import { planLayout } from './names.ts';
import { withFakeDocker } from './testing/fake-docker.ts';

const LAYOUT = planLayout('r', [1], 1);

test('a node runs its hooks before an orderly stop and after a start, but not before a crash', () =>
  withFakeDocker('echo "$*" >>"$FOLDER/calls"', async (folder) => {
    const containers = new Containers(LAYOUT);
    const leave = { command: ['leave', '$$HOME'], user: 'db', environment: { HOW: 'soon' } };
    containers.hooks = new Map([[1, { pre_stop: [leave], post_start: [{ command: ['join'] }] }]]);
    for (const command of ['kill', 'stop', 'start'] as const) await containers.control(1, command);
    const file = join(folder, 'calls');
    const readCalls = () => (existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []);
    await expect
      .poll(readCalls, { timeout: 60_000 })
      .toEqual([
        'kill splitbrain-r-n1',
        'exec --user db --env HOW=soon splitbrain-r-n1 leave $HOME',
        'stop splitbrain-r-n1',
        'start splitbrain-r-n1',
        'exec splitbrain-r-n1 join',
      ]);
  }));

test('the end of a log, which verdicts quote, has no secrets', () =>
  withFakeDocker("echo '2026-01-02T03:04:05Z cannot log in with open-sesame'", async () => {
    const containers = new Containers(LAYOUT);
    rememberSecrets([['PASSWORD', 'open-sesame']]);
    expect(await containers.readLog(1)).toEqual([`cannot log in with \${PASSWORD}`]);
  }));
