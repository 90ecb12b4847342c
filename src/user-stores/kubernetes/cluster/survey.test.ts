import { expect, test } from 'vitest';
import type { Pod, PodSpec, StatefulSet } from './api/resources.ts';
import { describeRisks, findObstacles, findPods, listUnlistedPods } from './survey.ts';

const CONTAINER = { name: 'db', image: 'db', volumeMounts: [{ name: 'data' }], readinessProbe: {} };
const SPEC: PodSpec = {
  containers: [CONTAINER],
  volumes: [{ name: 'data', persistentVolumeClaim: {} }],
  shareProcessNamespace: true,
};

interface Changes {
  spec?: Partial<PodSpec>;
  kind?: string;
  policy?: string;
  revision?: string;
  disk?: boolean;
  finalizers?: string[];
  crashDespite?: string[];
  restartDespite?: string[];
}

function makePod({
  spec,
  kind = 'StatefulSet',
  policy = 'Parallel',
  revision = 'v1',
  finalizers = [],
}: Changes) {
  const labels = { 'controller-revision-hash': 'v1' };
  const metadata = {
    name: 'db-0',
    uid: '1',
    labels,
    finalizers,
    ownerReferences: [{ kind, name: 'db' }],
  };
  const pod: Pod = { metadata, spec: { ...SPEC, ...spec }, status: {} };
  const set: StatefulSet = {
    metadata: { name: 'db' },
    spec: { replicas: 3, podManagementPolicy: policy, template: { spec: pod.spec } },
    status: { updateRevision: revision },
  };
  const kubectl = { path: (path: string) => path, find: async <T>() => set as T };
  return { kubectl, pod };
}

function survey({ disk = true, crashDespite, restartDespite, ...changes }: Changes) {
  const { kubectl, pod } = makePod(changes);
  const roles = { some: { nodes: [1], disk } };
  return findObstacles(kubectl, { port: 80, roles, kubernetes: { crashDespite, restartDespite } }, [
    pod,
  ]);
}

test.each<[string, Changes]>([
  ['has a claim and shares its processes', {}],
  [
    'starts in order, but has no probe',
    {
      policy: 'OrderedReady',
      spec: { containers: [{ name: 'db', image: 'db', volumeMounts: [{ name: 'data' }] }] },
    },
  ],
  ['has no claim, but is declared to keep no data', { spec: { volumes: [] }, disk: false }],
])('a pod that %s gets all faults', async (_, changes) => {
  expect(await survey(changes)).toEqual({});
});

test.each<[string, Changes, string]>([
  [
    'keeps its data in an emptyDir',
    { spec: { volumes: [{ name: 'data' }] } },
    'would lose its data',
  ],
  [
    'has a claim only for its sidecar',
    {
      spec: {
        containers: [CONTAINER, { name: 'store', image: 'db', ports: [{ containerPort: 80 }] }],
      },
    },
    'would lose its data',
  ],
  ['belongs to a Job', { kind: 'Job' }, 'might not come back'],
  ['waits for the pods before it', { policy: 'OrderedReady' }, 'podManagementPolicy: Parallel'],
  ['would be upgraded', { revision: 'v2' }, 'update pending'],
])('a pod that %s is never deleted', async (_, changes, reason) => {
  const why = expect.stringContaining(reason);
  expect(await survey(changes)).toEqual({ crash: why, restart: why });
});

const OTHER = { name: 'other', image: 'other' };
const withOther = (keys: object) => ({ containers: [CONTAINER, { ...OTHER, ...keys }] });
const UNPROBED = { ...OTHER, volumeMounts: CONTAINER.volumeMounts };
const GATES = { readinessGates: [{ conditionType: 'example.com/joined' }] };
const inOrder = (spec: Partial<PodSpec>) => ({
  policy: 'OrderedReady',
  spec: { containers: [UNPROBED], ...spec },
});

test.each<[string, Changes]>([
  ['db/preStop', { spec: { containers: [{ ...CONTAINER, lifecycle: { preStop: {} } }] } }],
  ['other/postStart', { spec: withOther({ lifecycle: { postStart: {} } }) }],
  ['other/futureHook', { spec: withOther({ lifecycle: { futureHook: {} } }) }],
  ['initContainers/other', { spec: { initContainers: [OTHER] } }],
  ['db/readinessProbe', { policy: 'OrderedReady' }],
  ['other/startupProbe', inOrder({ containers: [{ ...UNPROBED, startupProbe: {} }] })],
  ['readinessGates/example.com/joined', inOrder(GATES)],
  ['schedulingGates/quota', { spec: { schedulingGates: [{ name: 'quota' }] } }],
  ['finalizers/example.com/drain', { finalizers: ['example.com/drain'] }],
])('%s rules out a crash, unless the user accepts it by name', async (name, changes) => {
  const restart = expect.stringContaining(`'restartDespite: [${name}]'`);
  const refusal = { crash: expect.stringContaining(`'crashDespite: [${name}]'`), restart };
  expect(await survey(changes)).toEqual(refusal);
  expect(await survey({ ...changes, crashDespite: ['db', '*'] })).toEqual({
    crash: expect.stringContaining(`[db, *, ${name}]`),
    restart,
  });
  expect(await survey({ ...changes, crashDespite: [name] })).toEqual({ restart });
  expect(await survey({ ...changes, crashDespite: [name], restartDespite: [name] })).toEqual({});
  const { kubectl, pod } = makePod(changes);
  expect(await describeRisks(kubectl, [pod], ['crash', 'pause'])).toEqual({
    crash: expect.stringContaining(`risks: ${name} could`),
  });
});

test('accepting a native sidecar does not accept its hook, or a pod without a claim', async () => {
  const spec = { initContainers: [{ ...OTHER, lifecycle: { preStop: {} } }] };
  const { crash } = await survey({ spec, crashDespite: ['initContainers/other'] });
  expect(crash).toMatch(/then other.preStop could [^;]*\[initContainers.other, other.preStop]/);
  const crashDespite = ['initContainers/other', 'other/preStop'];
  expect(await survey({ spec: { ...spec, volumes: [] }, crashDespite })).toEqual({
    crash: expect.stringContaining('would lose its data'),
    restart: expect.stringContaining('would lose its data'),
  });
});

test('probes and readiness gates are no risk if pods start in parallel', async () => {
  const { kubectl, pod } = makePod({ spec: { ...withOther({ startupProbe: {} }), ...GATES } });
  expect(await describeRisks(kubectl, [pod], ['crash'])).toEqual({});
});

test('a pause needs a shared process namespace, and the network of the machine allows nothing', async () => {
  const pause = 'db-0 needs shareProcessNamespace: true';
  expect(await survey({ spec: { shareProcessNamespace: false } })).toEqual({ pause });
  const onHost = await survey({ spec: { hostNetwork: true } });
  expect(Object.keys(onHost)).toEqual(['partition', 'crash', 'restart', 'pause']);
});

test.each([
  [[], 'the namespace shop in the context local has no pods.'],
  [['db-0'], "has no pod 'db-1'. Correct 'nodes'"],
  [['db-0', 'db-2'], "has no pod 'db-1'. Did you mean 'db-2'?"],
])(
  'if only the pods %j exist, the missing one is a mistake of the user',
  async (names, message) => {
    const items = names.map((name) => ({ metadata: { name } }));
    const request = async <T>() => ({ items }) as T;
    const kubectl = { context: 'local', namespace: 'shop', path: String, request };
    await expect(findPods(kubectl, ['db-0', 'db-1'])).rejects.toThrow(message);
  },
);

test('pods of the StatefulSet that are not under test are named', async () => {
  const set = { metadata: { name: 'db' }, spec: { replicas: 3, ordinals: { start: 1 } } };
  const ownerReferences = [{ kind: 'StatefulSet', name: 'db' }];
  const pod: Pod = {
    metadata: { name: 'db-2', uid: '1', ownerReferences },
    spec: SPEC,
    status: {},
  };
  const kubectl = { path: String, find: async <T>() => set as T };
  expect(await listUnlistedPods(kubectl, [pod])).toEqual(['db-1', 'db-3']);
});

test.each(['livenessProbe', 'startupProbe'])(
  'a hook that a failed %s runs needs consent for every fault',
  async (probe) => {
    const spec = { containers: [{ ...CONTAINER, [probe]: {}, lifecycle: { preStop: {} } }] };
    const refused = await survey({ spec });
    expect(Object.keys(refused)).toEqual(['partition', 'crash', 'restart', 'pause', 'transfer']);
    expect(refused.partition).toMatch(`db/preStop runs if db/${probe} fails`);
    expect(Object.keys(await survey({ spec, crashDespite: ['db/preStop'] }))).toEqual(['restart']);
    expect(Object.keys(await survey({ spec, restartDespite: ['db/preStop'] }))).toEqual(['crash']);
    expect(await survey({ spec: { ...spec, hostNetwork: true } })).toHaveProperty('transfer');
    const { kubectl, pod } = makePod({ spec });
    expect((await describeRisks(kubectl, [pod], ['pause'])).pause).toContain('db/preStop runs');
  },
);

test('the probe of one container does not run the hook of another', async () => {
  const containers = [
    { ...CONTAINER, livenessProbe: {} },
    { ...OTHER, lifecycle: { preStop: {} } },
  ];
  expect(Object.keys(await survey({ spec: { containers } }))).toEqual(['crash', 'restart']);
});
