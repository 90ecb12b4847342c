import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withFakeDocker } from '../engine/testing/fake-docker.ts';
import { clean } from './clean.ts';

/** Reports a killed run of a store that has no volumes. */
const DOCKER = `case "$1" in
  ps)
    echo '["splitbrain-r-toxiproxy","exited","r","{}","'$FOLDER'"]'
    echo '["splitbrain-r-n1","exited","r","{}","'$FOLDER'"]' ;;
  logs) echo 'out of ideas with open-sesame' ;;
  inspect) printf '%s' '${JSON.stringify(['SPLITBRAIN_SECRETS=[["KEY","open-sesame"]]'])}' ;;
esac`;

test('clean saves the logs of a store that has no volumes, without its secrets', () =>
  withFakeDocker(DOCKER, async (folder) => {
    const config = { system: { nodeNames: ['etcd1'] } };
    writeFileSync(join(folder, 'run.json'), JSON.stringify({ config }));
    const { unsaved, removed } = await clean();
    expect(unsaved).toEqual([]);
    expect(removed.containers).toEqual(['splitbrain-r-toxiproxy', 'splitbrain-r-n1']);
    for (const log of ['nodes/1.log', 'nodes/etcd1.log']) {
      expect(readFileSync(join(folder, log), 'utf8')).toBe(`out of ideas with \${KEY}\n`);
    }
  }));
