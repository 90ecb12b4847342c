import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, useFolder } from '../../../../checker/formats/testing/history-files.ts';
import { check } from '../../../../checker/index.ts';
import { Chance } from '../../../../checker/testing/histories/chance.ts';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import { followAdvice } from '../../testing/follow-advice.ts';
import { recordInGo } from '../../testing/go-recorder.ts';

useFolder();

const { seed: SEED, runs: SEEDS, title } = randomCases(600, 20_261_229);

test(`a history in the shape of any Go struct gets its true verdict, at the latest from the command that its refusal ends with (${title})`, async () => {
  const file = join(folder, 'history.json');
  const verdicts = new Set<string>();
  let misjudged = 0;
  for (let seed = SEED; seed < SEED + SEEDS; seed++) {
    const { text, operations, model } = recordInGo(new Chance(seed));
    const expected = check(operations, model).verdict;
    writeFileSync(file, text);
    const { verdict, output } = await followAdvice(file);
    // By chance, a rare flag that means nothing can look like one for timeouts, and the reverse.
    // The message must then have said what it assumes about that flag.
    if (verdict !== expected && /assuming [^\n]*(?:retried|gave_?up)/i.test(output)) misjudged += 1;
    else expect(verdict, `seed ${seed}:\n${output}\n${text.slice(0, 2_000)}`).toBe(expected);
    verdicts.add(`${model} ${verdict}`);
  }
  expect(misjudged).toBeLessThanOrEqual(1 + SEEDS / 100);
  expect([...verdicts]).toEqual(expect.arrayContaining(['kv valid', 'kv violation']));
});
