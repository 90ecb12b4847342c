import { readFileSync } from 'node:fs';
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
    const { unsaved, removed } = await clean();
    expect(unsaved).toEqual([]);
    expect(removed.containers).toEqual(['splitbrain-r-toxiproxy', 'splitbrain-r-n1']);
    expect(readFileSync(join(folder, 'nodes/1.log'), 'utf8')).toBe(`out of ideas with \${KEY}\n`);
  }));
