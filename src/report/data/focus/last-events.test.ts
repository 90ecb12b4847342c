import { expect, test } from 'vitest';
import { NO_RECORDS, type NodeRecords } from '../../records/node-records.ts';
import { listFailedNodes, listLastEvents } from './last-events.ts';

/** A node loses power at 10 s, and then fails to start each second. */
function failToStart(node: number, attempts: number): NodeRecords['processes'] {
  const starts = Array.from({ length: attempts }, (_, at) => (12 + at) * 1e9);
  return [
    { node, event: 'start', atNs: 0 },
    { node, event: 'power cut', atNs: 10e9 },
    ...starts.flatMap((atNs) => [
      { node, event: 'start', atNs } as const,
      { node, event: 'exit', atNs: atNs + 1e8 } as const,
    ]),
  ];
}

const EXIT = { node: 1, name: 'failed restart', isAtStart: true, atNs: 40e9 };

test('of 25 failed starts, the first one is told', () => {
  const records = { ...NO_RECORDS, processes: [...failToStart(1, 25), ...failToStart(2, 3)] };
  expect(listLastEvents(EXIT, records, undefined, 60e9)).toMatchObject([
    { atNs: 12e9, text: 'starts again' },
    { atNs: 12.1e9, text: 'fails to start', remark: '24 later starts and n2 failed too' },
  ]);
});

test('a node that came back has not failed too', () => {
  const back = [...failToStart(2, 0), { node: 2, event: 'start', atNs: 12e9 } as const];
  const processes = [...failToStart(1, 2), ...back, ...failToStart(3, 1)];
  expect(listFailedNodes(EXIT, { ...NO_RECORDS, processes })).toEqual([1, 3]);
});
