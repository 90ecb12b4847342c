import fc from 'fast-check';
import { expect, test } from 'vitest';
import { violationRun } from '../testing/bad-runs.ts';
import { dataOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';
import { packData, unpackData } from './packing.ts';

const data = dataOf(renderStored(violationRun({ operations: 3000 })));
const atNs = fc.integer({ min: -1e9, max: 1e12 });
const node = fc.integer({ min: 1, max: 5 });
const message = fc.record(
  {
    atNs,
    from: node,
    to: node,
    body: fc.string(),
    arrivalsNs: fc.option(fc.array(atNs)),
    source: fc.nat(3),
  },
  { requiredKeys: ['atNs', 'from', 'to', 'body', 'arrivalsNs'] },
);
const answer = fc.record({ atNs, node, receivedNs: atNs });

test('the data of a page is the same after it was packed', () => {
  const property = fc.property(fc.array(message), fc.array(answer), (messages, answers) => {
    const given = { ...data, records: { ...data.records, messages, answers } };
    const { records, orders, operations } = unpackData(JSON.parse(JSON.stringify(packData(given))));
    expect(records).toEqual(given.records);
    expect([orders, operations.startNs.at(-1)]).toEqual([
      data.orders,
      data.operations.startNs.at(-1),
    ]);
  });
  fc.assert(property, { seed: 1, numRuns: 30 });
});
