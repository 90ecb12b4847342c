import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import {
  BIN,
  command,
  eventually,
  recordedEvents,
  runFolder,
  start,
  temporaryFolder,
} from '../../cli/testing/command.ts';
import { CONTEXT, skipsKubernetes, testNamespace } from '../../cli/testing/kubernetes.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { loadSystem } from '../load-system.ts';
import { AGENT_IMAGE, Etcd, PODS } from './testing/etcd.ts';

/** The tests follow docs/test-on-kubernetes.md. They share the StatefulSet, but no files. */
describe.skipIf(skipsKubernetes('etcd as a StatefulSet'))('etcd as a StatefulSet', () => {
  const namespace = testNamespace();
  const { kubectl } = namespace;
  const etcd = new Etcd(namespace);
  let folder: ReturnType<typeof temporaryFolder>;
  let initOutput: string;
  const path = (...names: string[]) => join(folder.path, ...names);
  const readText = (file: string) => (existsSync(file) ? readFileSync(file, 'utf8') : '');
  const runArgs = (seed: number, ...more: string[]) => [
    ...['run', '--system', path('store'), '--results', path('results'), '--rate', '40'],
    ...['--seed', `${seed}`, ...more],
  ];
  const getFolder = (seed: number) => runFolder(path('results'), `seed${seed}`);
  const readVerdict = (seed: number): VerdictFile =>
    JSON.parse(readText(join(getFolder(seed), 'verdict.json')));
  const writeScenario = (...steps: string[]) => {
    writeFileSync(
      path('scenario.yaml'),
      `name: test\nsteps: [${steps.map((step) => `{ ${step} }`)}]`,
    );
    return ['--scenario', path('scenario.yaml')];
  };

  const setLabel = (label: string) =>
    kubectl(['label', '--overwrite', 'namespace', namespace.name, label]);

  /** Describes the store in a new folder, and returns what `init` has printed. */
  async function initStore(): Promise<string> {
    const target = ['--context', CONTEXT, '--namespace', namespace.name, '--image', AGENT_IMAGE];
    const init = await command(
      'init',
      path('store'),
      '--kubernetes',
      'statefulset/etcd',
      ...target,
    );
    copyFileSync(join(packageFolder(), 'examples/etcd/client.js'), path('store/client.mjs'));
    const settings = 'settings: { reads: [linearizable, serializable] }\n';
    writeFileSync(path('store/splitbrain.yaml'), settings, { flag: 'a' });
    return init.stdout;
  }

  beforeAll(() => etcd.deploy());
  beforeEach(async () => {
    folder = temporaryFolder();
    await etcd.waitUntilWhole(120_000);
    await setLabel('splitbrain-');
    initOutput = await initStore();
    await setLabel('splitbrain=allowed');
  });
  afterEach(() => folder.remove());

  test('init describes it, and nothing is touched before the namespace has the label', async () => {
    expect(initOutput).toContain('etcd-0, etcd-1, etcd-2 on port 2379');
    await setLabel('splitbrain-');
    const refused = await command(...runArgs(1, '--faults', 'partition'));
    expect(refused.exitCode).toBe(64);
    expect(refused.stderr).toContain('splitbrain=allowed');
    const [keys] = await etcd.ask('kv/range', { key: btoa('q'), range_end: 'AA==' });
    expect(keys?.kvs).toBeUndefined();
  });

  test('doctor names the missing rights, checks the client, and changes no pod', async () => {
    // Runs leave their agents in the pods.
    if ((await etcd.getPods()).some(({ spec }) => spec.ephemeralContainers))
      await etcd.replacePods();
    const resources = 'pods,pods/log,pods/portforward,namespaces,statefulsets.apps';
    await kubectl([
      'create',
      'role',
      'look',
      '--verb',
      'get,list,watch,create',
      '--resource',
      resources,
    ]);
    await kubectl([
      'create',
      'rolebinding',
      'look',
      '--role',
      'look',
      '--serviceaccount',
      `${namespace.name}:default`,
    ]);
    const config = JSON.parse(await kubectl(['config', 'view', '--raw', '--output', 'json']));
    config.users[0].user = { token: await kubectl(['create', 'token', 'default']) };
    config['current-context'] = 'production';
    writeFileSync(path('kubeconfig'), JSON.stringify(config));

    const env = { KUBECONFIG: path('kubeconfig') };
    const { stdout } = await execa(process.execPath, [BIN, 'doctor', '--system', path('store')], {
      env,
    });
    expect(stdout).toContain(': update pods/ephemeralcontainers, create pods/exec, delete pods.');
    expect(stdout).toContain('ok      crash cuts a pod off');
    expect(stdout).toContain('ok      a read returns what was written');
    expect((await etcd.getPods()).flatMap(({ spec }) => spec.ephemeralContainers ?? [])).toEqual(
      [],
    );
  });

  test('it is valid under a fault of its client, a partition, a pause and a crash, and keeps its volumes and its data', async () => {
    const listClaims = () =>
      kubectl(['get', 'pvc', '--output', 'jsonpath={.items[*].metadata.uid}']);
    const claims = await listClaims();
    const own = `faults.version = {
      inject: ({ exec }) => exec(['etcd', '--version']),
      effect: (node, output) => output.includes('etcd Version'),
    };`;
    writeFileSync(path('store/client.mjs'), own, { flag: 'a' });
    const scenario = writeScenario(
      'version: etcd-0',
      'partition: leader',
      'wait-until: another node leads',
      'wait: 1s',
      'heal: partition',
      'pause: etcd-1, for: 1s',
      'wait: 2s',
      'crash: etcd-2, for: 2s',
    );
    const { stdout } = await command(...runArgs(2, ...scenario, '--duration', '26s'));
    expect(stdout).toMatch(
      /^valid: \d+ operations on \d+ keys are linearizable, while 4 faults hit the cluster$/m,
    );
    expect(await listClaims()).toBe(claims);
    const [all] = await etcd.ask('kv/range', { key: 'AA==', range_end: 'AA==', keys_only: true });
    // This client encodes keys as JSON.
    const keys = ((all?.kvs ?? []) as { key: string }[]).map(({ key }) => atob(key));
    expect(keys.filter((key) => !key.startsWith('"splitbrain-'))).toEqual(['probe']);
    const { keyPrefix } = JSON.parse(readText(join(getFolder(2), 'nodes/kubernetes.json')));
    expect(keys.some((key) => key.startsWith(`"${keyPrefix}`))).toBe(true);
    expect(readText(join(getFolder(2), 'nodes/3.log'))).toContain('restarting local member');
  });

  test('it is valid while all pods restart in turn', { tags: 'nightly' }, async () => {
    const listPods = async () => (await etcd.getPods()).map(({ metadata }) => metadata.uid);
    const before = await listPods();
    const { stdout } = await command(
      ...runArgs(6, ...writeScenario('restart: all'), '--duration', '60s'),
    );
    expect(stdout).toMatch(/^valid: .* while 1 fault hit the cluster$/m);
    expect((await listPods()).filter((uid) => before.includes(uid))).toEqual([]);
    expect(readText(join(getFolder(6), 'nodes/1.log'))).toContain('received signal');
  });

  test('serializable reads are a violation', { tags: 'nightly' }, async () => {
    const options = ['--set', 'reads=serializable', '--concurrency', '12', '--duration', '30s'];
    const scenario = writeScenario('partition: follower, for: 15s');
    const { exitCode } = await command(
      ...runArgs(3, ...scenario, ...options, '--stop-on-violation'),
    );
    expect([exitCode, readVerdict(3).check?.verdict]).toEqual([1, 'violation']);
  });

  test('a partition follows a pod to its new address', { tags: 'nightly' }, async () => {
    mkdirSync(path('nodes'));
    const cluster = (await loadSystem(path('store'))).makeCluster({
      runId: 'test',
      seed: 1,
      nodes: [1, 2, 3],
      clients: 1,
      settings: {},
      clockProfiles: {},
      powerCuts: false,
      faults: ['partition', 'crash'],
      nodesFolder: path('nodes'),
    });
    const getAddress = async () => (await etcd.getPods())[0]?.status.podIPs;
    try {
      await cluster.start();
      const before = await getAddress();
      // The other direction stays open.
      await cluster.block([2, 3].map((from) => ({ from, to: 1, carries: 'both' })));
      await cluster.crash(1);
      await cluster.restart(1);
      expect(await getAddress()).not.toEqual(before);
      await expect.poll(() => etcd.canWrite(), { timeout: 120_000 }).toEqual([false, true, true]);
      expect((await etcd.canWrite())[0]).toBe(false);
      await cluster.heal();
      await etcd.waitUntilWhole(120_000);
    } finally {
      await cluster.stop();
    }
  });

  test('after kill -9 during each kind of fault, it is whole again within 30 s', async () => {
    await etcd.replacePods();
    const scenario = writeScenario(
      'partition: etcd-0',
      'pause: etcd-1',
      'crash: etcd-2',
      'wait: 30s',
    );
    const run = start(runArgs(4, ...scenario, '--duration', '60s'));
    const countFaults = () =>
      readText(join(getFolder(4), 'history.jsonl')).split('"phase":"start"').length - 1;
    await eventually('all faults are in force', () => countFaults() === 3);
    const answers = await etcd.ask('maintenance/status', {});
    expect(answers.map((answer) => answer !== null)).toEqual([true, false, false]);
    run.kill('SIGKILL');
    await etcd.waitUntilWhole(30_000);
    const left = await execa(
      'pgrep',
      ['--full', '--list-full', '--', `--namespace=${namespace.name}`],
      { reject: false },
    );
    expect(left.stdout).toBe('');
  });

  test('without faults, it shows the restarts that something else causes', {
    tags: 'nightly',
  }, async () => {
    const file = path('store/splitbrain.yaml');
    writeFileSync(file, readText(file).replace('# connect: direct', 'connect: direct'));
    const run = start(runArgs(5, '--faults', 'none', '--duration', '10m'));
    await eventually('clients work', () => recordedEvents(path('results'), 'seed5') > 50);
    await kubectl(['delete', 'pod', PODS[1] ?? '']);
    await eventually('the pod is back', () =>
      readText(join(getFolder(5), 'observations.jsonl')).includes('"restart"'),
    );
    run.kill('SIGINT');
    await run.ended;
    const { check, restarts } = readVerdict(5);
    expect(check?.verdict).toBe('valid');
    expect(restarts).toMatchObject([{ node: 2 }]);
    expect(readText(join(getFolder(5), 'report.html'))).toContain(
      'Restarts that splitbrain did not cause',
    );
    expect((await etcd.getPods())[1]?.spec.ephemeralContainers).toBeUndefined();
  });

  test('no pod is deleted if the store also writes outside of its claim', async () => {
    const log = { name: 'ETCD_LOG_OUTPUTS', value: '/scratch/log' };
    const volumeMounts = [{ name: 'scratch', mountPath: '/scratch' }];
    const spec = {
      containers: [{ name: 'etcd', env: [log], volumeMounts }],
      volumes: [{ name: 'scratch', emptyDir: {} }],
    };
    const patch = {
      spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null }, template: { spec } },
    };
    const original = JSON.parse(
      await kubectl(['get', 'statefulset/etcd', '--output', 'json']),
    ).spec;
    const restore = (key: string) => {
      const steps = [{ op: 'replace', path: `/spec/${key}`, value: original[key] }];
      return kubectl([
        'patch',
        'statefulset/etcd',
        '--type=json',
        '--patch',
        JSON.stringify(steps),
      ]);
    };
    await kubectl(['patch', 'statefulset/etcd', '--patch', JSON.stringify(patch)]);
    onTestFinished(async () => {
      await restore('template');
      await etcd.replacePods();
      await restore('updateStrategy');
    });
    await etcd.replacePods();
    const listPods = async () => (await etcd.getPods()).map(({ metadata }) => metadata.uid);
    const before = await listPods();
    const { exitCode, stderr } = await command(
      ...runArgs(7, ...writeScenario('crash: all, for: 1s')),
    );
    expect(stderr).toContain("writes /scratch/log, in the volume 'scratch', which is no claim");
    expect(stderr).toContain("'crashDespite: [volumes/scratch]'");
    expect([exitCode, await listPods()]).toEqual([64, before]);
  });
});
