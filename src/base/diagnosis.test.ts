import { expect, test } from 'vitest';
import { advise, describeNode, explainErrors, type NodeFacts, type NodeGoal } from './diagnosis.ts';

const listening = (...open: number[]) => ({ ports: { open, local: [] } });
const explain = (goal: NodeGoal, known: Partial<NodeFacts>) => {
  const facts = { name: 'db1', port: 80, ...known };
  return `${describeNode(facts)}.${advise(facts, goal)}`;
};

test.each<[NodeGoal, Partial<NodeFacts>, RegExp]>([
  [
    'start',
    listening(),
    /not listen on port 80\. If it is still starting, raise 'timeouts.start' in \S+$/,
  ],
  [
    'start',
    listening(82, 81),
    /but on 81 or 82\. .* 'timeouts.start' .* on 81 or 82, correct 'port'/,
  ],
  ['restart', listening(81), /raise 'timeouts.restart' in \S+$/],
  [
    'start',
    { ports: { open: [81], local: [80] } },
    /only at 127.0.0.1\. Configure it to listen on 0.0.0.0\.$/,
  ],
  [
    'start',
    { ...listening(80, 81), error: 'socket closed' },
    /\(socket closed\)\. If db1 serves clients on 81, /,
  ],
  ['start', { ...listening(80, 81), error: 'timeout' }, /raise 'timeouts.connect'/],
  ['start', { exitCode: 0 }, /one-shot job/],
  ['start', { waitingReason: 'ImagePullBackOff' }, /is in ImagePullBackOff\. The pod's events/],
  ['restart', { exitCode: 137, isOutOfMemory: true }, /Raise its memory limit/],
  [
    'write',
    { isForwardRefused: true, error: 'timeout' },
    /127.0.0.1:80 .* 'connect: direct' .* correct 'port'\.$/,
  ],
  [
    'write',
    { ...listening(80), isForwardRefused: true },
    /'connect: direct' under 'kubernetes' in \S+$/,
  ],
  ['write', { ...listening(81), isForwardRefused: true }, /not listen on port 80, but on 81\./],
  ['write', { error: 'timeout' }, /raise 'timeouts.operation'/],
  ['write', { error: 'no connection: timeout' }, /raise 'timeouts.connect'/],
  ['setup', { error: 'timeout' }, /raise 'timeouts.setup'/],
  ['read', { error: 'not primary' }, /definite: true/],
  [
    'read',
    { error: 'no', waitingReason: 'CrashLoopBackOff', exitCode: 143, failedProbe: 'liveness' },
    /^db1 is in CrashLoopBackOff after it exited with code 143; Kubernetes reports a failed liveness probe\. If that probe/,
  ],
])('a failed %s with %j is explained', (goal, facts, expected) => {
  expect(explain(goal, facts)).toMatch(expected);
});

test.each<[NodeGoal, Partial<NodeFacts>]>([
  ['start', { ...listening(80, 81), error: 'no field' }],
  ['start', { exitCode: 1 }],
  ['start', { exitCode: 0, waitingReason: 'CrashLoopBackOff' }],
  ['write', { ...listening(80, 81), error: 'CLUSTERDOWN The cluster is down' }],
  ['write', { ...listening(80, 81), error: 'no connection: wrong password' }],
  ['write', { error: 'fetch failed: UND_ERR_SOCKET' }],
  ['setup', { error: 'syntax error' }],
  ['read', { error: 'fetch failed: UND_ERR_SOCKET' }],
  ['read', { error: 'no connection: wrong password' }],
  ['read', { error: 'timeout', restarts: { count: 2 } }],
])('a failed %s with %j gets no advice', (goal, facts) => {
  expect(advise({ name: 'db1', port: 80, ...facts }, goal)).toBe('');
});

test('what the runtime saw of one node counts more than the timeout of another', () => {
  const errors = new Map([
    ['a', 'timeout'],
    ['b', 'reset'],
  ]);
  expect(explainErrors(errors, [{ name: 'b', exitCode: 2 }], 'write')).toBe(
    'a: timeout; b: reset. b exited with code 2.',
  );
});
