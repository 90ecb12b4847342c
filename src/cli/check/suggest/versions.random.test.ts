import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, useFolder } from '../../../../checker/formats/testing/history-files.ts';
import { Chance } from '../../../../checker/testing/histories/chance.ts';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import { followAdvice } from '../../testing/follow-advice.ts';
import { hasMitOrder, recordMitLab } from '../../testing/mit-recorder.ts';

useFolder();

const { seed: SEED, runs: SEEDS, title } = randomCases(1_000, 20_270_106);

test(`a history of MIT's lab 2 gets the verdict of brute force from the offered command (${title})`, async () => {
  const file = join(folder, 'history.json');
  let violations = 0;
  for (let seed = SEED; seed < SEED + SEEDS; seed++) {
    const operations = recordMitLab(new Chance(seed));
    const text = JSON.stringify(operations).replaceAll('},{', '},\n{');
    writeFileSync(file, text);
    const { verdict, output } = await followAdvice(file);
    const expected = hasMitOrder(operations) ? 'valid' : 'violation';
    expect(verdict, `seed ${seed}:\n${output}\n${text}`).toBe(expected);
    violations += Number(verdict === 'violation');
  }
  expect(violations / SEEDS).toBeGreaterThan(0.15);
  expect(violations / SEEDS).toBeLessThan(0.85);
});
