import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expectTrueReport } from '../../cli/testing/compare-pages.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';

type Status = Record<'term' | 'lastIndex' | 'commitIndex', number> & { leads: boolean };

const steps = [{ wait: '2s', partition: 'leader', for: '4s' }];

function report(change: (status: Status) => Partial<Status>): Flaws {
  return {
    answer: async ({ f }, proceed) =>
      f === 'status' ? change((await proceed()) as Status) : proceed(),
  };
}

const shorten = (status: Status) =>
  status.leads && status.term > 1 ? { ...status, lastIndex: 1, commitIndex: 1 } : status;

async function run(options: VirtualStoreOptions) {
  const store = new VirtualStore({ offers: ['status'], ...options });
  return { store, ...(await store.run({ steps })) };
}

test('a correct store passes both rules, and says how often they were checked', async () => {
  const { verdict } = await run({});
  expect(verdict.verdict).toBe('valid');
  expect(verdict.invariants?.rules?.status).toEqual(['election safety', 'leader completeness']);
});

test('a leader with a short log is a violation, although no client noticed', async () => {
  const { store, verdict, folder } = await run({ flaws: report(shorten) });
  expect(verdict.summary).toMatch(
    /'leader completeness': n\d led term 2 with a log that ended at entry 1/,
  );
  expect(verdict.symptoms).toMatchObject([{ kind: 'leader completeness', group: 'rule' }]);
  await store.command('report', folder);
  expectTrueReport(folder);
});

test('so are two leaders of one term', async () => {
  const { verdict } = await run({ flaws: report((status) => ({ ...status, term: 1 })) });
  expect(verdict.summary).toMatch(
    /'election safety': n\d and n\d both reported that they led term 1/,
  );
});

const withoutTerm = ({ term: _, ...status }: Status) => status;

test.each<[string, VirtualStoreOptions]>([
  ['raft: off', { keys: { raft: 'off' } }],
  ['quorum: other', { keys: { quorum: 'other' } }],
  ['no disks', { keys: { roles: { memory: { nodes: ['n1', 'n2', 'n3'], disk: false } } } }],
  ['no term of its own', { flaws: report((status) => withoutTerm(shorten(status))) }],
])('nothing is checked with %s', async (_, options) => {
  const { verdict } = await run({ flaws: report(shorten), ...options });
  expect([verdict.verdict, verdict.invariants]).toEqual(['valid', null]);
});

test.each([
  ['its own terms', shorten, 1],
  ['counted terms', (status: Status) => withoutTerm(shorten(status)), 0],
])('a stored run without roles in its statuses, and with %s', async (_, change, exitCode) => {
  const { store, folder } = await run({ flaws: report(change) });
  const edit = (name: string, pattern: RegExp) =>
    writeFileSync(
      join(folder, name),
      readFileSync(join(folder, name), 'utf8').replaceAll(pattern, ''),
    );
  edit('run.json', /,\s*"hasRaftStatus": ?true/g);
  edit('observations.jsonl', /"leads":\w+,(?="term")/g);
  expect((await store.command('check', folder)).exitCode).toBe(exitCode);
});
