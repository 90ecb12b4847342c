import { describe, expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { paired } from '../../core/history/operations.ts';
import { modelOf } from '../../core/models/index.ts';
import { Memory } from '../../memory.ts';
import { createPartitions } from '../../testing/create-partitions.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { randomRun } from '../../testing/histories/random-run.ts';
import { isDecidedWithin } from '../../testing/trials/within-steps.ts';
import type { Partition } from '../partition/partition.ts';
import { strategies } from './strategies.ts';

const MAX_STEPS = 400_000;

interface Case {
  readonly model: string;
  readonly history: readonly HistoryEvent[];
  readonly maxLateness?: number;
}

function draw(
  model: string,
  seed: number,
  [operations, clients, crashes, wrongAnswers]: readonly [number, number, number, number],
  style = {},
) {
  const plan = { model, operations, clients, crashes, wrongAnswers, equalTimes: 0, timed: true };
  const all = { unique: false, reads: true, removes: true, delta: null, ...style };
  return { model, history: randomRun({ ...plan, style: all }, new Chance(seed)) };
}

/** A write times out, and takes effect thousands of operations later. */
function writeLate(): Case {
  const pairs = Array.from({ length: 3_000 }, (_, i) =>
    [1, 2].map(
      (client) => `${client} ${10 * i + client + 2} ${10 * i + client + 5} write ${client}`,
    ),
  );
  const lines = ['0 1 2 write 9 info', ...pairs.flat(), '1 40000 40001 read 9'];
  return { model: 'register', history: historyOf(lines.join('\n')), maxLateness: 0 };
}

const NEEDED_FOR: Readonly<Record<string, () => Case>> = {
  engines: () => draw('fifo-queue', 32, [100, 10, 30, 1], { unique: true }),
  search: () => draw('cas-register', 13, [3_000, 10, 0, 1], { removes: false }),
  windows: () => draw('cas-register', 50, [100, 20, 30, 2]),
  'one value': () => draw('list-append', 201, [300, 20, 30, 2]),
  numbers: () => draw('revision-kv', 1221, [300, 4, 20, 2], { removes: false }),
  dive: () => draw('revision-kv', 53, [60, 20, 30, 2], { unique: true }),
  sweep: writeLate,
};

function isDecided(testCase: Case, among = strategies): boolean {
  const { model, history, maxLateness = Infinity } = testCase;
  return isDecidedWithin(MAX_STEPS, history, model, { among, maxLateness });
}

/**
 * The first try saves preparation, not steps, so a budget of steps cannot show that it is needed.
 */
const BUDGETED = strategies.filter(({ name }) => name !== 'first try');

test.each(BUDGETED)('a history stays undecided within the budget without $name', (strategy) => {
  const testCase = NEEDED_FOR[strategy.name]?.() as Case;
  const others = strategies.filter((other) => other !== strategy);
  expect(isDecided(testCase)).toBe(true);
  expect(isDecided(testCase, others)).toBe(false);
});

test('the first try spares nearly all short histories with an order the search, and no others', () => {
  const context = { model: modelOf('cas-register'), engines: [], memory: new Memory(2 ** 30) };
  const spared = { order: 0, proof: 0, refuted: 0 };
  for (let seed = 1; seed <= 200; seed++) {
    const { history } = draw('cas-register', seed, [100, 5, 1, 4 * (seed % 2)]);
    const partition = createPartitions(paired(history), context)[0] as Partition;
    partition.advance(Infinity);
    const { outcome, progress } = partition;
    if (outcome?.kind === 'order') expect(partition.replay(outcome.order)).toBeNull();
    else spared.refuted += 1;
    if (progress.search === undefined) spared[outcome?.kind === 'order' ? 'order' : 'proof'] += 1;
  }
  expect(spared.refuted).toBeGreaterThan(30);
  expect(spared.proof).toBe(0);
  expect(spared.order).toBeGreaterThan(0.9 * (200 - spared.refuted));
});

describe('a violation of a long counter', () => {
  test('is explained, although 150,000 adds are its culprits', () => {
    const adds = Array.from({ length: 150_000 }, (_, i) => `0 ${2 * i + 1} ${2 * i + 2} add 1`);
    const history = historyOf([...adds, '0 400000 400001 read 149999'].join('\n'));
    const { counterexample } = check(history, 'counter', { timeLimitMs: Infinity });
    expect(counterexample?.explanation).toContain('had finished before sum to 150000');
  });

  test('is confirmed by arithmetic, because the search cannot order so many timeouts', () => {
    const { history } = draw('counter', 1, [10_000, 10, 1, 0], { delta: 1 });
    const reads = history.filter(({ type, f }) => type === 'ok' && f === 'read');
    Object.assign(reads.at(-10) as HistoryEvent, { value: reads.at(-50)?.value });
    const { counterexample } = check(history, 'counter', { timeLimitMs: Infinity });
    expect(counterexample).toMatchObject({ refutedBy: 'numbers', earliest: true });
  });
});
