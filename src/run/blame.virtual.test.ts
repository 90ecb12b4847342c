/**
 * Each cause of the table in `src/base/blame.ts` both ways: a store that it explains, and one that
 * it does not.
 */
import { describe, expect, test } from 'vitest';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { type AtReplica, refuse } from '../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../testing/virtual/virtual-store.ts';
import { readRecords } from './records/run-records.ts';
import { conclude } from './verdict/conclude.ts';

const PANIC = [
  'panic: bad index',
  '',
  'goroutine 1 [running]:',
  'main.load()',
  '\t/src/main.go:12 +0x1d',
];

async function run(flaws: Flaws, speed: number, options: VirtualStoreOptions = {}, load = 0) {
  const store = new VirtualStore({ flaws, ...options });
  store.machine.loadPerCore = load;
  const steps = [
    { at: '1s', crash: 'n2', for: '1s' },
    { at: '12s', pause: 'n3', for: '1s' },
  ];
  const { verdict, folder } = await store.run({ steps, speed, rate: 20 });
  expect(conclude(await readRecords(folder, () => null)).sentence).toBe(verdict.sentence);
  return verdict;
}

type Condition = (at: AtReplica & { readonly f?: string }) => boolean;
const always: Condition = () => true;
const isFast: Condition = ({ set }) => set.clock.speed > 1;
const isAhead: Condition = ({ set }) => set.clock.aheadMs > 10_000;

const stall = (holds: Condition): Flaws => ({
  answer: (request, proceed) =>
    request.set.hasRestarted && holds(request) ? refuse('gone') : proceed(),
});
const failStart = (holds: Condition, code = 1, lines = ['FATAL bad table']): Flaws => ({
  onStart: (at) => at.replica.starts > 1 && holds(at) && at.replica.exit(code, ...lines),
});

describe('on a fast clock', () => {
  test.each<[string, Flaws, RegExp]>([
    ['an outage that stays', stall(always), /^violation: no service: .*'gone'/],
    ['an outage that ends at normal speed', stall(isFast), /^valid/],
    [
      'an outage that ends with the true date',
      stall(isAhead),
      /^inconclusive: .* because its date had run ahead/,
    ],
    [
      'writes that need the true date',
      stall((at) => isAhead(at) && at.f !== 'read'),
      /^inconclusive: .* because its date/,
    ],
    ['a start that always fails', failStart(always), /^violation: failed restart: .*bad table/],
    [
      'a start that needs normal speed',
      failStart(isFast),
      /^inconclusive: at speed 5, which may be the cause: failed restart/,
    ],
    ['a start that needs the true date', failStart(isAhead), /^inconclusive: .* because its date/],
    [
      'a start that works by chance with the true date',
      failStart(({ replica }) => replica.starts < 4),
      /^inconclusive: at speed 5, which may/,
    ],
    [
      'a segfault after an exit',
      {
        onStart: ({ replica, set }) =>
          replica.starts === 2
            ? replica.exit(1, 'bye')
            : replica.starts === 3 && set.get(1).exit(139),
      },
      /^violation: .*n1 died of SIGSEGV/,
    ],
    ['a panic', failStart(isFast, 2, PANIC), /^violation: failed restart: .*bad index/],
    ['a segfault', failStart(isFast, 139, []), /^violation: failed restart: .*SIGSEGV/],
  ])('%s', async (_, flaws, sentence) => {
    expect((await run(flaws, 5)).sentence).toMatch(sentence);
  });

  test('a node may panic when its date goes back, and the doubt stays', async () => {
    const flaws: Flaws = {
      answer: (request, proceed) => {
        if (request.set.clock.hasEnded && !isAhead(request)) request.replica.exit(2, ...PANIC);
        return request.set.hasRestarted ? refuse('expired') : proceed();
      },
    };
    const { verdict, doubts } = await run(flaws, 5, { keys: { logFindings: ['bad index'] } });
    expect([verdict, doubts]).toMatchObject([
      'inconclusive',
      [{ kind: 'outage', doubt: 'fast clock' }],
    ]);
  });

  test('a store whose answers wait for its own timers gets the normal timeout at normal speed', async () => {
    const flaws: Flaws = {
      answer: ({ set }, proceed) => set.machine.sleep(2000 / set.clock.speed).then(proceed),
    };
    expect((await run(flaws, 5, { keys: { electionTimeout: '4s' } })).sentence).toMatch(/^valid/);
  });
});

test('an outage begins at the last success, so later faults are no suspects', async () => {
  const { sites, faults } = await run(stall(always), 1);
  const [crash, pause] = faults.map(({ startNs }) => Number(startNs));
  expect(Number(sites?.[0]?.sinceNs) - Number(crash)).toBeLessThan(1.2e9);
  expect(sites?.[0]?.atNs).toBeGreaterThan(Number(crash));
  expect(sites?.[0]?.atNs).toBeLessThan(Number(pause));
});

test.each<[string, Condition, VirtualStoreOptions['offers'], number, RegExp]>([
  [
    'writes from its last seconds on',
    ({ f, set }) => f === 'write' && set.get(1).uptimeMs > 18_000,
    [],
    0,
    /^inconclusive: unless .*no write/,
  ],
  ['all', always, [], 3, /^violation: no service/],
  ['writes', ({ f }) => f === 'write', ['state'], 0, /^violation: no service/],
  [
    'writes',
    ({ f }) => f === 'write',
    ['state'],
    3,
    /^inconclusive: on a busy machine, .*no write/,
  ],
  [
    'writes',
    ({ f }) => f === 'write',
    [],
    0,
    /^inconclusive: unless the store is only slow: .*no write/,
  ],
  [
    'writes for a while',
    ({ f, replica }) => f === 'write' && replica.uptimeMs < 35_000,
    [],
    0,
    /^valid/,
  ],
])('a store that refuses %s (case %#)', async (_, holds, offers = [], load, sentence) => {
  expect((await run(stall(holds), 1, { offers }, load)).sentence).toMatch(sentence);
});
