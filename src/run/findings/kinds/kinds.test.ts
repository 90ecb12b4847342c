import { expect, test } from 'vitest';
import type { Finding } from '../finding.ts';
import { DOUBTS } from './doubts.ts';
import { ERRORS } from './errors.ts';
import { GAPS } from './gaps.ts';
import { describeFinding, makeFindingKey } from './index.ts';
import { VIOLATIONS } from './violations.ts';

const TEXTS =
  'name invariant key error text pattern message how exhausted phase timeout id what fault';
const NUMBERS =
  'node keys watch value count starts stopsByFaults event okReads okWrites needed timedOut operations requests rounds read moves injected speed';
const fill = (names: string, toValue: (name: string) => unknown) =>
  Object.fromEntries(names.split(' ').map((name) => [name, toValue(name)]));

/** It has the facts of every kind. */
const FACTS = {
  ...fill(TEXTS, (name) => name.toUpperCase()),
  ...fill(NUMBERS, () => 2),
  ...fill('atNs waitedNs lastedNs plannedNs lastedMs', () => 2e9),
  ...fill('nodes answers otherAddresses', () => []),
  detail: 'but have different states',
  nodeNames: ['a', 'b'],
  because: 'voters',
  activity: { files: ['data.json'] },
  kinds: ['crash'],
  check: null,
  wrong: { kind: 'missing event', claim: 'CLAIM', proof: 'PROOF' },
};

const KINDS = Object.entries({ ...VIOLATIONS, ...ERRORS, ...GAPS, ...DOUBTS });
const make = (kind: string) =>
  ({
    ...FACTS,
    kind,
    ...(kind in DOUBTS && { finding: { ...FACTS, kind: 'no service' } }),
  }) as unknown as Finding;

test('the key of a kind never changes, because nights store it', () => {
  expect(
    Object.fromEntries(KINDS.map(([kind]) => [kind, makeFindingKey(make(kind))])),
  ).toMatchInlineSnapshot(`
    {
      "answers out of order": "answers out of order",
      "busy machine": "no service on a busy machine",
      "check inconclusive": "the check was inconclusive",
      "counterexample": "NAME",
      "disagreement": "the nodes disagree at the end",
      "disk failure": "node … stopped because its disk was full or failed",
      "disturbed nodes": "Kubernetes restarted nodes, or kept them down",
      "divergence": "nodes a and b both applied … entries but have different states",
      "ended early": "the run was HOW after ….… s of … s",
      "endless catch-up": "a node was still catching up",
      "failed restart": "failed restart",
      "failed watch": "failed watch",
      "fast clock": "no service on a fast clock",
      "fault disproved": "operations succeeded across a cut",
      "fault not injected": "no 'FAULT' fault was injected",
      "fault without effect": "no 'FAULT' fault had a measurable effect",
      "future date": "no service with a future date",
      "gave up": "the faults ended early",
      "harness failure": "MESSAGE",
      "ignored delete": "a delete left its value",
      "incomplete traces": "incomplete traces",
      "incomplete upgrade": "the upgrade did not finish",
      "interrupted call": "no service after an interrupted call",
      "late reads": "time ran out during the final reads",
      "links bypassed": "the operations did not pass through the links to the nodes",
      "live check failed": "the check during the run failed",
      "live check missed": "the check during the run missed this violation",
      "live check unconfirmed": "the check during the run found a violation of key KEY at event …, but the check of the recorded history ended early",
      "log finding": "log finding",
      "mostly timed out": "most operations timed out",
      "no convergence": "the nodes did not reach the same state",
      "no events": "no events",
      "no failover": "no service during a fault",
      "no operations": "no operation was recorded",
      "no service": "no service",
      "no traces": "the nodes left no traces to check",
      "open fault": "no service after an unfinished fault",
      "outdated state": "outdated state",
      "rule in doubt": "'INVARIANT' seemed broken",
      "scenario missed": "the scenario did not happen in … rounds",
      "silent nodes": "not every node answered",
      "silent watch": "silent watch",
      "slow store": "no service in a store that may be slow",
      "standstill": "the store stood still without its leader",
      "trace finding": "broken invariant 'INVARIANT'",
      "uncaught exception": "uncaught exception",
      "unclear exit": "no service beside a faulty disk",
      "unexpected exit": "unexpected exit",
      "unexplained stop": "node … stopped although no fault took it down",
      "unfinished fault": "the fault 'FAULT' may not have ended",
      "unfinished replacement": "a replacement did not finish",
      "unknown quorum": "no service with a majority",
      "unread keys": "… keys could not be read after the faults",
      "unread nodes": "not all keys were read through every node",
      "unseen faults": "no service beside the faults of others",
      "untested activity": "the run lacked faults that the nodes need",
      "weak phase": "only … reads and … writes succeeded in phase 'PHASE'",
      "wrong answer": "wrong answer",
      "wrong event": "missing event",
    }
  `);
});

test.each(Object.entries({ ...ERRORS, ...GAPS, ...DOUBTS }))(
  'the sentence of "%s" has the words that the manual lists',
  (kind, { says = '' }) => {
    for (const words of says.split('…'))
      expect(describeFinding(make(kind))).toContain(words.trim());
  },
);
