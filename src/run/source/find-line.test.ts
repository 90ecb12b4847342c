import { expect, it } from 'vitest';
import { type FailedRecords, listCulprits } from './find-line.ts';

it('blames the leader without a majority, not the late vote that proves it', () => {
  const [leads, votes] = [
    { node: 5, time: 120 },
    { node: 2, time: 170 },
  ];
  const blame = (clues: readonly object[]) =>
    listCulprits({
      history: [],
      observations: [{ type: 'start', traceNs: 100 }],
      verdict: {
        verdict: 'violation',
        invariants: { findings: [{ events: [votes, leads] }] },
        clues,
      },
    } as unknown as FailedRecords);
  expect(blame([{ node: 5, atNs: 20, isWrong: true }])).toMatchObject([{ event: leads }]);
  expect(blame([])).toMatchObject([{ event: votes }]);
});
