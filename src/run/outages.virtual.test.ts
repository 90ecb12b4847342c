/** Outages at any moment of a run, what a run still waits for after one, and standstills. */

import { describe, expect, test } from 'vitest';
import { onlyReads } from '../../checker/core/history/steps.ts';
import { randomCases } from '../../checker/testing/random-cases.ts';
import { Random } from '../base/random.ts';
import type { VirtualCluster } from '../testing/virtual/cluster.ts';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { type AtReplica, refuse } from '../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../testing/virtual/virtual-store.ts';
import type { VerdictFile } from './records/results.ts';
import { readRecords } from './records/run-records.ts';
import { conclude } from './verdict/conclude.ts';

const WAIT_S = 30;
const OUTAGE = /^violation: no service: no operation succeeded/;
const SLOW = { durationMs: 120_000, rate: 10 };

type Answer = NonNullable<Flaws['answer']>;

/** Close to the time of the run, as long as n1 has not restarted. */
const getSecond = ({ set }: AtReplica) => set.get(1).uptimeMs / 1000;
const isOperation = (f: string) => f !== 'status' && f !== 'state';
const listKinds = ({ findings = [] }: VerdictFile) => findings.map(({ kind }) => kind);

/** The store serves nobody for a time, and otherwise answers like this. */
function stall(fromS: number, forS: number, how = 'refuses', otherwise?: Answer): Flaws {
  return {
    answer: async (request, proceed) => {
      const leftS = fromS + forS - getSecond(request);
      if (!isOperation(request.f) || leftS <= 0 || getSecond(request) < fromS)
        return await (otherwise?.(request, proceed) ?? proceed());
      if (how === 'refuses') refuse('no leader');
      await request.set.machine.sleep(Math.min(leftS, 60) * 1000);
      throw new Error('connection reset');
    },
  };
}

const { runs: count, seed, title } = randomCases(500, 1);

test(`a stall is an outage if it lasts longer than a wait, and only then (${title})`, async () => {
  const random = new Random(seed);
  let long = 0;
  for (let i = 0; i < count; i++) {
    const durationS = random.pick([10, 40, 90]);
    const isLong = random.int(2) === 0;
    const forS = isLong ? WAIT_S + 1 + random.int(60) : 1 + random.int(WAIT_S - 2);
    // Until the first of the final reads.
    const fromS = random.between(1000, 1000 * durationS) / 1000;
    const how = random.pick(['refuses', 'hangs']);
    const concurrency = random.pick([2, 6, 10]);
    const store = new VirtualStore({ flaws: stall(fromS, forS, how), offers: ['leads'] });
    const { verdict } = await store.run({
      seed: i,
      durationMs: 1000 * durationS,
      rate: 10,
      concurrency,
    });
    const what = `${how} from ${fromS} s for ${forS} s, ${durationS} s, ${concurrency} clients, seed ${i}`;
    if (isLong) expect(verdict.sentence, what).toMatch(OUTAGE);
    // A short stall may still leave a short run too weak.
    else expect([verdict.symptoms, verdict.doubts], what).toEqual([undefined, undefined]);
    long += Number(isLong);
  }
  expect(long / count).toBeGreaterThan(0.2);
});

describe('a stall of 40 s, after the store had recovered', () => {
  const crash = { at: '1s', crash: 'n2', for: '1s' };

  test('is an outage, also later from the folder, and the run ends soon', async () => {
    const store = new VirtualStore({ flaws: stall(20, 40) });
    const steps = [crash, { at: '90s', pause: 'n3', for: '1s' }];
    const { verdict, folder } = await store.run({ ...SLOW, steps });
    expect(verdict.sentence).toMatch(OUTAGE);
    expect(verdict.sites?.[0]?.sinceNs).toBeCloseTo(20e9, -9.5);
    expect(verdict.ending.atNs).toBeLessThan(80e9);
    expect(conclude(await readRecords(folder, () => null)).sentence).toBe(verdict.sentence);
  });

  test('is placed by its own time, although a fault has stopped the store for longer', async () => {
    const steps = [{ at: '1s', pause: 'all', for: '50s' }];
    const { verdict } = await new VirtualStore({ flaws: stall(70, 40) }).run({ ...SLOW, steps });
    expect(verdict.sites?.[0]?.sinceNs).toBeCloseTo(70e9, -9.5);
  });

  test.each<[string, readonly object[]]>([
    ['a fault is in force', [{ at: '30s', partition: 'n2', for: '2s' }]],
    [
      'clients are stopped',
      [
        { wait: '25s', clients: { rate: 0 } },
        { wait: '20s', clients: {} },
      ],
    ],
    [
      'clients avoid a node',
      [
        { wait: '25s', clients: { avoid: 'n2' } },
        { wait: '25s', clients: {} },
      ],
    ],
  ])('is none if for a part of it %s', async (_, steps) => {
    const answer: Answer = (_, proceed) => proceed();
    const store = new VirtualStore({ flaws: stall(20, 40, 'refuses', answer) });
    const { verdict } = await store.run({ ...SLOW, steps: [crash, ...steps] });
    expect(verdict.sentence).toMatch(/^valid/);
  });

  test.each<[string, VirtualStoreOptions['offers'], RegExp]>([
    ['may only be slow', [], /^valid/],
    ['reports its state', ['state'], /^violation: no service: no write succeeded for 4\d s/],
  ])('of the writes alone, in a store that %s', async (_, offers = [], sentence) => {
    const { answer } = stall(20, 41);
    const flaws: Flaws = {
      answer: (request, proceed) =>
        request.f === 'read' ? proceed() : (answer as Answer)(request, proceed),
    };
    const { verdict } = await new VirtualStore({ flaws, offers }).run(SLOW);
    expect(verdict.sentence).toMatch(sentence);
  });

  test('of the writes alone is not hidden by transactions that only read', async () => {
    const { answer } = stall(20, 41);
    const flaws: Flaws = {
      answer: (request, proceed) =>
        onlyReads(request.value) ? proceed() : (answer as Answer)(request, proceed),
    };
    const store = new VirtualStore({ flaws, offers: ['state', 'transact'] });
    const { verdict } = await store.run({ ...SLOW, workload: 'transactions' });
    expect(verdict.sentence).toMatch(/^violation: no service: no write succeeded for 4\d s/);
  });

  test('is none while a node starts after an allowed exit', async () => {
    const flaws: Flaws = {
      ...stall(20, 40, 'refuses', (request, proceed) => {
        const other = request.set.get(2);
        if (getSecond(request) > 19 && other.starts === 1 && other.isAnswering)
          other.exit(7, 'bye');
        return proceed();
      }),
      onStart: ({ replica, set }) => replica.starts > 1 && set.machine.sleep(25_000),
    };
    const { verdict } = await new VirtualStore({ flaws, keys: { allowedExits: [7] } }).run(SLOW);
    expect(verdict.sentence).toMatch(/^valid/);
  });

  /** The indexes that n1 and the other nodes report, by the second. */
  const report =
    (ofLeader: (s: number) => number, ofOthers: (s: number) => number): Answer =>
    async (request, proceed) => {
      if (request.f !== 'status') return await proceed();
      const lastIndex = Math.floor(
        (request.replica.node === 1 ? ofLeader : ofOthers)(getSecond(request)),
      );
      return { leads: request.replica.node === 1, lastIndex };
    };

  test('is none while a follower gains on its leader', async () => {
    const answer = report(
      (s) => 1000 + s,
      (s) => Math.min(1000 + s, 15 * s),
    );
    const store = new VirtualStore({ flaws: stall(20, 40, 'refuses', answer), offers: ['status'] });
    expect((await store.run(SLOW)).verdict.sentence).toMatch(/^valid/);
  });

  test('is one while a follower crawls, and that extends no wait', async () => {
    const endsS: number[] = [];
    for (const ofOthers of [(s: number) => s / 3, () => 0]) {
      const flaws = stall(
        15,
        Infinity,
        'refuses',
        report((s) => 1000 + 5 * s, ofOthers),
      );
      const { verdict } = await new VirtualStore({ flaws, offers: ['status'] }).run({
        steps: [crash],
      });
      expect(verdict.sentence).toMatch(OUTAGE);
      endsS.push(Math.round(verdict.ending.atNs / 1e9));
    }
    expect(endsS[0]).toBe(endsS[1]);
    expect(endsS[0]).toBeLessThan(15 + 2 * WAIT_S);
  });
});

describe('after a certain outage', () => {
  test('a node that is silent for less than a wait is not accused, and gets little time', async () => {
    const answer: Answer = (request, proceed) =>
      request.replica.node === 3 && getSecond(request) > 15 ? refuse('starting') : proceed();
    const store = new VirtualStore({ flaws: stall(15, 33, 'refuses', answer), offers: ['state'] });
    const { verdict } = await store.run(SLOW);
    expect(verdict.reasons).toEqual([expect.stringContaining('no operation succeeded for 33 s')]);
    expect(verdict.ending.atNs).toBeLessThan(75e9);
  });

  test('a replica that lags is not said to have lost writes', async () => {
    const store = new VirtualStore({ flaws: stall(15, 32), lagMs: 55_000 });
    const options = { ...SLOW, workload: 'no-lost-writes', settings: { reads: 'local' } };
    expect(listKinds((await store.run(options)).verdict)).toEqual(['no service']);
  });

  test('a fast clock still gets its whole wait at normal speed', async () => {
    const answer: Answer = (request, proceed) =>
      getSecond(request) > 5 && getSecond(request) < 80 ? refuse('expired') : proceed();
    const options = { durationMs: 60_000, rate: 10, speed: 5 };
    const { verdict } = await new VirtualStore({ flaws: { answer } }).run(options);
    expect(verdict.sentence).toMatch(/^inconclusive: at speed 5, which may be the cause/);
  });
});

describe('a store that drowns in retries until its clients pause', () => {
  const drown = (loses: boolean, fromS: number): Flaws => {
    let [lastS, hasRested] = [0, false];
    return {
      answer: (request, proceed) => {
        const second = getSecond(request);
        if (!isOperation(request.f) || hasRested) return proceed();
        hasRested = lastS > fromS && second - lastS > 5;
        lastS = second;
        if (hasRested && loses) request.set.forget();
        return second > fromS && !hasRested ? refuse('overloaded') : proceed();
      },
    };
  };

  test('cannot hide its lost writes behind its outage', async () => {
    const { verdict } = await new VirtualStore({ flaws: drown(true, 10) }).run();
    expect(verdict.symptoms?.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['lost write', 'outage']),
    );
  });

  test('has only that outage if it loses nothing, also if it begins with the final reads', async () => {
    for (const fromS of [10, 20]) {
      const { verdict } = await new VirtualStore({ flaws: drown(false, fromS) }).run();
      expect(listKinds(verdict)).toEqual(['no service']);
    }
  });
});

test('keys that cannot be read are no outage of the whole store', async () => {
  const answer: Answer = (request, proceed) =>
    request.key.endsWith('1') && getSecond(request) > 19.5 ? refuse('shard is gone') : proceed();
  const { verdict } = await new VirtualStore({ flaws: { answer } }).run();
  expect(verdict.sentence).toMatch(
    /^inconclusive: unless the store is only slow: .*1 key could not/,
  );
});

describe('a leader that is cut off', () => {
  const neverReplace = ({ set }: VirtualCluster) => {
    const elect = set.elect.bind(set);
    set.elect = (next) => void (set.leader?.isAnswering || elect(next));
  };
  const steps = [
    { partition: 'n1', for: '8s' },
    { wait: '15s', partition: 'n2', for: '2s' },
  ];
  const run = async (options: VirtualStoreOptions, more = {}) =>
    (
      await new VirtualStore({ offers: ['leads'], ...options }).run({
        steps,
        durationMs: 40_000,
        ...more,
      })
    ).verdict;

  test.each<[string, VirtualStoreOptions, object?]>([
    ['shows its leader', {}],
    ['shows no leader', { offers: [] }],
    [
      'cannot have its faults prolonged',
      { keys: { quorum: 'majority' } },
      { workload: 'no-lost-writes' },
    ],
  ])('and never replaced is a doubt in a store that %s', async (_, options, more) => {
    const verdict = await run({ onCluster: neverReplace, ...options }, more);
    expect(verdict.sentence).toMatch(
      /^inconclusive: .*'quorum: other'.*'electionTimeout'.* for 8 s, although n2 and n3 were up/,
    );
    expect(verdict.doubts).toMatchObject([{ kind: 'outage', doubt: 'no failover' }]);
  });

  test('gets the time for a failover, even if its fault is shorter', async () => {
    const short = { steps: [{ partition: 'n1', for: '4.2s' }, ...steps.slice(1)] };
    expect((await run({ onCluster: neverReplace }, short)).sentence).toMatch(
      /'quorum: other'.* for 6 s/,
    );
    expect((await run({ failoverMs: 4800 }, short)).sentence).toMatch(/^valid/);
  });

  const receiving: Flaws = {
    answer: async (request, proceed) => {
      const answer = await proceed();
      const isReceiving = request.f === 'status' && request.replica.node === 2;
      return isReceiving
        ? { ...Object(answer), catchUp: Math.round(request.replica.uptimeMs) }
        : answer;
    },
  };

  test.each<[string, VirtualStoreOptions, object?]>([
    ['another node takes over', {}],
    [
      'the store needs more than a majority',
      { onCluster: neverReplace, keys: { quorum: 'other' } },
    ],
    ['its elections are known to be slow', { failoverMs: 20_000, keys: { electionTimeout: '3s' } }],
    ['a node catches up', { onCluster: neverReplace, flaws: receiving, offers: ['status'] }],
    [
      'clients hardly ask',
      { onCluster: neverReplace, operationMs: 800 },
      { concurrency: 1, rate: 1 },
    ],
  ])('raises no doubt if %s', async (_, options, more) => {
    expect((await run(options, more)).doubts).toBeUndefined();
  });

  test('keeps a night from passing, until the store sets the key', async () => {
    const keys = { faults: ['partition', 'crash'] };
    const store = new VirtualStore({
      offers: ['leads'],
      operationMs: 400,
      onCluster: neverReplace,
      keys,
    });
    const { page } = await store.night('8m');
    expect(page).toMatchObject({ verdict: 'inconclusive', doubts: [{ doubt: 'no failover' }] });
    store.change({ keys: { ...keys, quorum: 'other' } });
    expect((await store.night('1m')).page.doubts ?? []).toEqual([]);
  });
});
