import { expect, test } from 'vitest';
import { drawLog, readAll } from './fuzz-logs.ts';

test('no line of a strange log is lost, and its names stay short', () => {
  for (let seed = 1; seed <= 400; seed++) {
    const log = drawLog(seed, 20_000);
    const { entries, words, symptom } = readAll(log);
    const kept = entries.flatMap(({ lines }) => lines);
    expect(kept.length, `seed ${seed}`).toBe(log.filter((line) => line.trim() !== '').length);
    for (const text of [...words, symptom.detail, ...entries.map(({ kind }) => kind)])
      expect(text?.length ?? 0, `seed ${seed}`).toBeLessThan(1200);
  }
});
