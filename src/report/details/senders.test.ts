import { expect, test } from 'vitest';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { NO_RECORDS, type NodeRecords } from '../records/node-records.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { readTab } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';

/** The text of a page on which n2 reads a value, and n3 then does not. */
function readPage(records: NodeRecords): string {
  const input = violationRun({ operations: 600 });
  const events = historyOf('0 1 9 write 1 \n 1 2 3 read 1 \n 2 4 5 read null').map((event) => ({
    ...event,
    node: 1 + Number(event.process),
  }));
  const blame = {
    violatingOperation: 3,
    namedOperations: [3, 1],
    conflictingOperations: [0, 1, 3],
  };
  const counterexamples = [
    { key: 'x', explanation: '', partialLinearization: [], atNs: 5e6, ...blame },
  ];
  const check = input.verdict.check && { ...input.verdict.check, counterexamples };
  const html = renderStored({ ...input, events, records, verdict: { ...input.verdict, check } });
  return readTab(html, 'details').replaceAll(/<.*?>/g, '');
}

test('of two answers that contradict each other, both nodes are named, with their lines if those are known', () => {
  expect(readPage(NO_RECORDS)).toContain('n2 answered step 2. n3 answered step 3.');
  expect(readPage(NO_RECORDS).split('may be one of the earlier ones')).toHaveLength(2);
  const sources = [7, 8].map((line) => ({ file: 'a.ts', line, function: null, text: '' }));
  const answers = [3e6, 5e6].map((atNs, at) => ({
    atNs,
    receivedNs: atNs,
    node: 2 + at,
    source: at,
  }));
  expect(readPage({ ...NO_RECORDS, sources, answers })).toContain(
    'n2 answered step 2 at a.ts:7. n3 answered step 3 at a.ts:8.',
  );
});
