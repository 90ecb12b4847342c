import { describe, expect, it } from 'vitest';
import { CONSISTENCIES } from '../../../checker/other-criteria/transactions/consistency.ts';
import { readFindings } from '../migration/migrate-verdict.ts';
import type { Finding } from './finding.ts';
import { makeFindingKey } from './kinds/index.ts';
import { describePromise } from './promise.ts';

const detail = 'n3 did 7 things (twice): see above';
const TRACED = { kind: 'trace finding', isAtStart: false, atNs: 3e9, detail } as const;
const UNCONFIRMED = { kind: 'live check unconfirmed', event: 9, exhausted: 'no time' } as const;
const EARLY = { kind: 'ended early', atNs: 1.25e9, check: null } as const;

/** Nights of released versions have these keys in `failures.jsonl` and `night.json`. */
const STORED_KEYS: readonly (readonly [string, Finding])[] = [
  ['not linearizable', { kind: 'counterexample', name: 'not linearizable', detail }],
  ['lost element', { kind: 'counterexample', name: 'lost element', detail }],
  ["broken invariant 'log matching'", { ...TRACED, invariant: 'log matching' }],
  ["broken invariant 'rule …", { ...TRACED, invariant: 'rule 12 (leases)' }],
  ['failed assertion', { ...TRACED, invariant: 'failed assertion' }],
  ['internal error', { ...TRACED, invariant: 'internal error' }],
  ['corrupted log', { ...TRACED, invariant: 'corrupted log' }],
  ['failed restart', { ...TRACED, invariant: 'corrupted log', isAtStart: true }],
  [
    'nodes kv… and kv… both applied … entries but have different states',
    { kind: 'divergence', nodeNames: ['kv1', 'kv3'], detail },
  ],
  ['wrong answer', { kind: 'wrong answer', answers: [], detail }],
  ['outdated state', { kind: 'outdated state', answers: [], detail }],
  ['answers out of order', { kind: 'answers out of order', answers: [], detail }],
  [
    'failed restart',
    { kind: 'failed restart', node: 1, end: { what: '', hasExited: true, output: [] }, detail },
  ],
  ['no service', { kind: 'no service', of: 'writes', detail }],
  ['n… exited with code …', { kind: 'harness failure', message: 'n2 exited with code 137\nlog' }],
  ['node … stopped because its disk was full or failed', { kind: 'disk failure', node: 2, detail }],
  [
    'node … stopped although no fault took it down',
    { kind: 'unexplained stop', node: 2, starts: 3, stopsByFaults: 1 },
  ],
  ['the check during the run failed', { kind: 'live check failed', detail }],
  ['the check during the run missed this violation', { kind: 'live check missed' }],
  [
    'the check during the run found a violation of key k… at event …, but the recorded history is linearizable',
    { ...UNCONFIRMED, key: 'k4', finalVerdict: 'valid' },
  ],
  [
    'the check during the run found a violation at event …, but the check of the recorded history ended early',
    { ...UNCONFIRMED, key: null, finalVerdict: 'inconclusive' },
  ],
  ['the run was killed after ….… s of … s', { ...EARLY, how: 'killed', plannedNs: 40e9 }],
  [
    'the run was interrupted after ….… s of ….… s',
    { ...EARLY, how: 'interrupted', plannedNs: 12.5e9 },
  ],
  ['no operation was recorded', { kind: 'no operations' }],
  ['the nodes left no traces to check', { kind: 'no traces' }],
  ['the check was inconclusive', { kind: 'check inconclusive', exhausted: 'no time' }],
  [
    "only … reads and … writes succeeded in phase 'healed'",
    { kind: 'weak phase', phase: 'healed', okReads: 1, okWrites: 0, needed: 5 },
  ],
  ['the scenario did not happen in … rounds', { kind: 'scenario missed', rounds: 1, detail }],
  ['… keys could not be read after the faults', { kind: 'unread keys', keys: 1 }],
  ['incomplete traces', { kind: 'incomplete traces', detail }],
  ['not every node answered', { kind: 'silent nodes', detail }],
  ['the nodes did not reach the same state', { kind: 'no convergence', detail }],
  ['not all keys were read through every node', { kind: 'unread nodes', detail }],
  [
    'operations succeeded across a cut',
    { kind: 'fault disproved', id: 'f1', what: detail, operations: 3 },
  ],
  [
    'the store stood still without its leader',
    { kind: 'standstill', id: 'f1', what: detail, lastedNs: 1, canSetElectionTimeout: true },
  ],
  ["no 'crash' fault was injected", { kind: 'fault not injected', fault: 'crash' }],
  [
    "no 'skew' fault had a measurable effect",
    { kind: 'fault without effect', fault: 'skew', injected: 2, detail },
  ],
];

describe('the key of a finding', () => {
  it.each(STORED_KEYS)('is the one that nights have stored: %s', (key, finding) => {
    expect(makeFindingKey(finding)).toBe(key);
  });

  it('is the one that nights have stored for each consistency', () => {
    expect(CONSISTENCIES.map((consistency) => describePromise({ consistency }).violation)).toEqual([
      'not strictly serializable',
      'not strong session serializable',
      'not sequentially consistent',
      'not serializable',
      'not strong snapshot isolated',
      'not strong session snapshot isolated',
      'not snapshot isolated',
      'not causally consistent',
      'not read atomic',
      'not read committed',
      'not read uncommitted',
    ]);
  });
});

describe('the findings of a verdict', () => {
  const none = { check: null, invariants: null };

  it('do not depend on the wording of its reasons', () => {
    const findings = [{ kind: 'no service', key: 'no service' }] as const;
    const reasons = ['failed restart: these words mean nothing'];
    expect(readFindings({ ...none, reasons, findings })).toEqual(findings);
  });

  it('come from the reasons if an older version wrote it', () => {
    const refusal = { invariant: 'corrupted log', message: 'bad sum', events: [], atNs: null };
    const invariants = { events: 9, unread: [], diskFailures: [], starts: {}, findings: [refusal] };
    const reasons = [
      'outdated state: process 2 saw entry 6',
      'failed restart: corrupted log: bad sum',
      'no service: no write succeeded for 9 s',
      '1 key could not be read after the faults',
    ];
    expect(readFindings({ ...none, invariants, reasons })).toEqual([
      { kind: 'outdated state', key: 'outdated state' },
      { kind: 'trace finding', key: 'failed restart' },
      { kind: 'no service', key: 'no service' },
      { kind: 'unknown', key: '… keys could not be read after the faults' },
    ]);
  });
});
