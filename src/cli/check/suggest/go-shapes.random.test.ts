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
/** What the author of the recorder knows to be wrong. */
const UNTRUE =
  /(?:retried|node|id) (?:is|says)|(?:gave_?up|existed|present|hit) does not matter|(?:existed|present|hit) says|has timed out unless/i;

test(`a history in the shape of any Go struct gets its true verdict, at the latest from the command that its refusal gives for the true reading (${title})`, async () => {
  const file = join(folder, 'history.json');
  const verdicts = new Set<string>();
  for (let seed = SEED; seed < SEED + SEEDS; seed++) {
    const { text, operations, model } = recordInGo(new Chance(seed));
    const expected = check(operations, model).verdict;
    writeFileSync(file, text);
    const { verdict, output } = await followAdvice(file, {}, UNTRUE);
    expect(verdict, `seed ${seed}:\n${output}\n${text.slice(0, 2_000)}`).toBe(expected);
    verdicts.add(`${model} ${verdict}`);
  }
  expect([...verdicts]).toEqual(expect.arrayContaining(['kv valid', 'kv violation']));
});
