import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished } from 'vitest';
import { packageFolder } from '../../../base/package-folder.ts';
import { readNightFolders } from '../../../nightly/night-folder.ts';
import { BIN, eventually, temporaryFolder } from '../../testing/command.ts';
import { importImages, skipsKubernetes, testNamespace } from '../../testing/kubernetes.ts';
import { countRuns } from '../../testing/night.ts';
import { buildOwnImage } from '../../testing/own-image.ts';

const IMAGE = `splitbrain-nights:test-${process.pid}`;

const STORE = `name: Small_Store
node: ../small-node.mjs stale
claims:
  - name: Cached reads
    faults: []
`;

/** Does what a user does before `kubectl apply`, and returns the text of `nightly.yaml`. */
async function prepareProject(): Promise<string> {
  const { path: cwd, remove } = temporaryFolder();
  onTestFinished(remove);
  const program = join(packageFolder(), 'src/user-stores/programs/testing/small-node.mjs');
  copyFileSync(program, join(cwd, 'small-node.mjs'));
  mkdirSync(join(cwd, 'my store'));
  writeFileSync(join(cwd, 'my store/splitbrain.yaml'), STORE);
  const init = ['init', '--cronjob', '--machines', '4', '--image', IMAGE];
  await execa(process.execPath, [BIN, ...init], { cwd });
  const options = [
    '--build-arg',
    `BASE=${await buildOwnImage()}`,
    '--network',
    'none',
    '--tag',
    IMAGE,
  ];
  await execa('docker', ['build', ...options, '--file', 'nightly.Dockerfile', '.'], { cwd });
  await importImages(IMAGE).finally(() => execa('docker', ['image', 'rm', IMAGE]));
  return readFileSync(join(cwd, 'nightly.yaml'), 'utf8');
}

/** The pods' processes are visible here, so a kill does not wait for the API server. */
function killPod(index: number): void {
  const [pid] = readdirSync('/proc').filter((name) => {
    try {
      return readFileSync(`/proc/${name}/cmdline`, 'utf8').includes(`\0--index=${index}\0`);
    } catch {
      return false;
    }
  });
  process.kill(Number(pid), 'SIGKILL');
}

describe.skipIf(skipsKubernetes('nights as a CronJob'))(
  'the CronJob that init writes',
  { tags: 'nightly' },
  () => {
    const { kubectl } = testNamespace({ 'pod-security.kubernetes.io/enforce': 'restricted' });
    const get = (what: string, path: string) => kubectl(['get', what, `--output=jsonpath=${path}`]);

    it('merges four shards, one of them killed, and fails the Job with the verdict', async () => {
      const manifest = (await prepareProject())
        .replace('--budget=90m', '--budget=10s, --duration=10s')
        .replace('cpu: 2, memory: 4Gi', 'cpu: 300m, memory: 1Gi')
        .replace('  schedule:', '  suspend: true\n  schedule:');
      await kubectl(['apply', '--filename', '-'], manifest);
      const name = 'small-store-nightly';
      await kubectl(['create', 'job', '--from', `cronjob/${name}`, 'tonight']);
      await kubectl([
        'wait',
        '--for=jsonpath={.status.phase}=Bound',
        `pvc/${name}`,
        '--timeout=5m',
      ]);
      const volume = await get(`pvc/${name}`, '{.spec.volumeName}');
      const results = await get(`pv/${volume}`, '{.spec.local.path}');
      const readThird = () =>
        readNightFolders(results).find(({ night }) => night.shard?.index === 3);

      await eventually('shard 3 has begun a run', () => (readThird()?.night.seeds ?? 0) > 0);
      killPod(2);
      const killed = readThird();
      expect(killed?.night.endedAt).toBeNull();

      await kubectl(['wait', '--for=condition=Failed', 'job/tonight', '--timeout=5m']);
      const reason = await get('job/tonight', '{.status.conditions[?(@.type=="Failed")].message}');
      expect(reason).toMatch(/tonight-4-\w+ failed with exit code 11/);
      const codes = await get(
        'pods',
        '{range .items[*]}{.metadata.generateName}{..terminated.exitCode} {end}',
      );
      // Each shard found the violation, and only the killed one got a second pod.
      expect(codes.trim().replaceAll('tonight-', '').split(' ').sort()).toEqual([
        '0-0',
        '1-0',
        '2-0',
        '2-137',
        '3-0',
        '4-11',
      ]);
      const logsOf = (index: number) =>
        kubectl([
          'logs',
          '--tail=-1',
          `--selector=batch.kubernetes.io/job-completion-index=${index}`,
        ]);
      expect(await logsOf(4)).toMatch(/^violation: \d new bugs?: .*^ {2}failed +Cached reads /ms);

      const all = readNightFolders(results);
      const shards = all.filter(({ night }) => night.shard !== undefined);
      expect(shards.map(({ night }) => night.verdict)).toEqual(Array(4).fill('violation'));
      expect(readThird()?.folder).toBe(killed?.folder);
      expect(readThird()?.night.harness).not.toEqual(killed?.night.harness);
      const nights = all.filter(({ night }) => night.shard === undefined);
      const runs = shards.reduce((sum, { night }) => sum + countRuns(night), 0);
      expect(nights.map(({ night }) => countRuns(night))).toEqual([runs]);
    });
  },
);
