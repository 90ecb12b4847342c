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
  ).toMatchInlineSnapshot();
});

test.each(KINDS)(
  'the sentence of "%s" has the words that the manual lists',
  (kind, { says = '' }) => {
    for (const words of says.split('…'))
      expect(describeFinding(make(kind))).toContain(words.trim());
  },
);
