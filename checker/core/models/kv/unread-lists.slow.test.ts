import { describe, expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Checker } from '../../../faster/streaming/checker.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import {
  type AppendsPlan,
  drawAppends,
  type Step,
} from '../../../testing/histories/unread-appends.ts';
import { repetitions } from '../../../testing/random-cases.ts';
import { isDecidedWithin } from '../../../testing/trials/within-steps.ts';
import type { HistoryEvent } from '../../history/event.ts';

const SEEDS = repetitions([1, 2, 3, 4, 5]);
/** A million steps take under a second. The appends of one stretch have far more orders. */
const MAX_STEPS = 1_000_000;

/** Where a get returns a list that is possible at no time. */
type Place = 'nowhere' | 'before' | 'inside' | 'after';

/** A stretch of appends without a get. */
interface Stretch extends Omit<AppendsPlan, 'script'> {
  readonly length: number;
  /** What clients draw from during the stretch. */
  readonly steps: readonly Step[];
  /** What follows it. With nothing, the history ends. */
  readonly end: readonly Step[];
}

const APPENDS = Array<Step>(9).fill('append');
const USUAL: Stretch = {
  model: 'kv',
  clients: 30,
  timeouts: 0,
  length: 120,
  steps: [...APPENDS, 'cas'],
  end: ['delete'],
};
const STRETCHES: Readonly<Record<string, Stretch>> = {
  'with failed cas, before a delete': USUAL,
  'with failed cas, before a put': { ...USUAL, end: ['put'] },
  'with failed cas, at the end': { ...USUAL, end: [] },
  'with failed cas and timeouts': { ...USUAL, timeouts: 5 },
  'without a cas': { ...USUAL, steps: APPENDS },
  'in a short history': { ...USUAL, length: 30 },
  'of 5 clients, with deletes': { ...USUAL, clients: 5, steps: [...APPENDS, 'cas', 'delete'] },
  'of three values': { ...USUAL, clients: 10, values: [1, 2, 3] },
  'of texts, in a short history': {
    ...USUAL,
    model: 'porcupine-kv',
    length: 30,
    steps: APPENDS,
    end: ['put'],
  },
  'of three letters': {
    ...USUAL,
    model: 'porcupine-kv',
    clients: 8,
    values: ['a', 'b', 'ab'],
    steps: APPENDS,
    end: ['put'],
  },
};

function drawHistory(stretch: Stretch, place: Place, seed: number): HistoryEvent[] {
  const chance = new Chance(seed);
  const draw = (length: number, steps: readonly Step[]) =>
    Array.from({ length }, () => chance.pick(steps));
  const drawRead = () => draw(stretch.length / 3, ['append', 'append', 'get']);
  const wrongAt = (here: Place): Step[] => (place === here ? ['impossible get'] : []);
  const script = [
    ...drawRead(),
    ...wrongAt('before'),
    ...draw(stretch.length / 2, stretch.steps),
    ...wrongAt('inside'),
    ...draw(stretch.length / 2, stretch.steps),
    ...(stretch.end.length > 0 ? [...stretch.end, ...drawRead()] : []),
    ...wrongAt('after'),
  ];
  return drawAppends({ ...stretch, script }, chance);
}

describe.each(Object.entries(STRETCHES))('unread appends %s', (_, stretch) => {
  test.each(SEEDS)('have an order that is found in few steps (seed %i)', (seed) => {
    const history = drawHistory(stretch, 'nowhere', seed);
    expect(isDecidedWithin(MAX_STEPS, history, stretch.model)).toBe(true);
    expect(check(history, stretch.model).verdict).toBe('valid');
  });

  const cases = SEEDS.flatMap((seed) =>
    (['before', 'inside', 'after'] as const).map((place) => [place, seed] as const),
  );
  test.each(cases)('do not hide a wrong get %s them (seed %i)', (place, seed) => {
    const history = drawHistory(stretch, place, seed);
    expect(isDecidedWithin(MAX_STEPS, history, stretch.model)).toBe(true);
    const { counterexample } = check(history, stretch.model);
    const wrong = history.find(
      ({ f, value }) => f === 'get' && JSON.stringify(value).includes('-1'),
    );
    expect(counterexample?.earliest).toBe(true);
    expect(history[counterexample?.violatingOperation ?? -1]?.process).toBe(wrong?.process);
  });
});

test('unread appends are no culprits', () => {
  const script: Step[] = [...Array<Step>(30).fill('append'), 'impossible get'];
  const plan = { model: 'kv', clients: 30, timeouts: 0, script } as const;
  const history = drawAppends(plan, new Chance(1)).map((event) =>
    event.f === 'get' && event.type === 'ok' ? { ...event, value: [29, 29] } : event,
  );
  const { counterexample } = check(history, 'kv');
  expect(counterexample?.minimal).toBe(true);
  expect(counterexample?.culprits.length).toBeLessThan(3);
});

test('a stream cannot know that appends stay unread, and gives up when its allowance is spent', () => {
  const checker = new Checker('kv', { configurationsPerEvent: 32, memoryLimitBytes: 2 ** 24 });
  for (const event of drawHistory(USUAL, 'nowhere', 1)) checker.push(event);
  const { verdict, exhausted } = checker.verdict();
  expect(verdict).toBe('inconclusive');
  expect(exhausted).not.toContain('memory');
});
