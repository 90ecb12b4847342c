import { expect, test } from 'vitest';
import { Random } from '../base/random.ts';
import { joinTried, makeTried } from './tried.ts';

test('tables add up to the same in any order and grouping, and no pass hides a failure', () => {
  const random = new Random(1);
  for (let round = 0; round < 200; round++) {
    const cells = Array.from({ length: 8 }, (_, turn) => ({
      grid: 'single' as const,
      row: random.pick(['crash', 'constructor']),
      column: 'leader',
      outcome: random.pick(['passed', 'passed', 'no effect', 'failed'] as const),
      pauseMs: random.int(5),
      tries: 1,
      turn,
    }));
    const tables = cells.map((cell) =>
      makeTried(
        [cell],
        [{ occasion: 'start', point: 'sync:a', writes: 0, misses: cell.pauseMs, turn: cell.turn }],
        { single: 1 },
      ),
    );
    const whole = joinTried(...tables);
    const shuffled = random.shuffle(tables);
    expect(joinTried(joinTried(...shuffled.slice(3)), joinTried(...shuffled.slice(0, 3)))).toEqual(
      whole,
    );
    for (const { row } of cells.filter(({ outcome }) => outcome === 'failed'))
      expect(whole.cells[`${row}: leader`]?.outcome).toBe('failed');
  }
});
