import { expect, test } from 'vitest';
import { useFolder } from '../../../checker/formats/testing/history-files.ts';
import { check, type HistoryEvent, toOperations } from '../../../checker/index.ts';
import { Chance } from '../../../checker/testing/histories/chance.ts';
import { randomRun, smallPlan } from '../../../checker/testing/histories/random-run.ts';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { checkText, jsonl, type Row, tsv } from '../testing/check-text.ts';

useFolder();

const { seed: SEED, runs: SEEDS, title } = randomCases(600, 20_261_226);
/** Field names that look harmless, and one that no list contains. */
const NAMES = [
  'id',
  'uuid',
  'host',
  'msg',
  'level',
  'seq',
  'version',
  'tag',
  'at_ns',
  'label',
  'qzx',
];
const NOISE: readonly ((chance: Chance, row: Row, at: number) => unknown)[] = [
  (_, { process }) => `n${Number(process) % 3}`,
  (chance) => `t${chance.int(1e9)}`,
  (chance) => 10 + chance.int(900),
  (_, __, at) => at,
  (chance) => chance.percent(50),
  () => 'eu',
];

/** Generates histories for one to three keys. Times are unique and in nanoseconds. */
function drawEvents(chance: Chance): HistoryEvent[] {
  const all = ['a', 'b', 'c'].slice(0, 1 + chance.int(3)).flatMap((key, at) => {
    const events = randomRun(
      { ...smallPlan('cas-register', chance, 6), timed: false, merged: false },
      chance,
    );
    let time = chance.int(5);
    return events.map((event) => {
      time += 1 + chance.int(3);
      return {
        ...event,
        key,
        process: 100 * at + Number(event.process),
        time: (3 * time + at) * 1e6,
      };
    });
  });
  return all.sort((a, b) => a.time - b.time).map((event, index) => ({ ...event, index }));
}

function toRows(events: readonly HistoryEvent[], asOperations: boolean): Row[] {
  if (!asOperations) {
    return events.map(({ process, type, f, key, value = null, time, error }) => {
      // Write a timeout as a normal return with an error, which must still be read as unknown.
      const ending = type === 'info' ? { type: 'ok', error: 'timed out' } : { type, error };
      return { process, f, key, value, time, ...ending };
    });
  }
  return toOperations(events).operations.map((operation) => {
    const { process, f, key, input, output, callAt, outcome } = operation;
    const error = { info: 'timed out', mismatch: 'mismatch' }[outcome as string] ?? operation.error;
    const returnAt = outcome === 'info' ? callAt + 1 : operation.returnAt;
    const row = { process, f, key, input, output, callAt, returnAt, error };
    return outcome === 'fail' ? { ...row, outcome } : row;
  });
}

test(`with fields renamed, added, rounded and reordered, a history keeps its verdict, or the message names the field (${title})`, async () => {
  let kept = 0;
  let refused = 0;
  for (let seed = SEED; seed < SEED + SEEDS; seed++) {
    const chance = new Chance(seed);
    const events = drawEvents(chance);
    const expected = check(events, 'cas-register').verdict;
    if (expected === 'inconclusive') continue;
    let rows = toRows(events, chance.percent(50));
    const names = NAMES.map((name) => [chance.int(1e6), name] as const)
      .sort()
      .map(([, name]) => name);
    const changed: string[] = [];
    if (chance.percent(30)) rows.sort((a, b) => Number(a.process) - Number(b.process));
    const isRounded = chance.percent(25);
    for (const row of isRounded ? rows : []) {
      for (const name of ['time', 'callAt', 'returnAt'].filter((field) => field in row)) {
        row[name] = Math.floor(Number(row[name]) / 1e7) * 1e7;
      }
    }
    for (const field of ['key', 'time', 'error'].filter(() => !isRounded && chance.percent(35))) {
      const name = names.pop() ?? '';
      rows = rows.map(({ [field]: value, ...row }) => ({ ...row, [name]: value }));
      changed.push(name);
    }
    for (const name of names.slice(0, chance.int(3))) {
      const noise = chance.pick(NOISE);
      rows = rows.map((row, at) => ({ [name]: noise(chance, row, at), ...row }));
      changed.push(name);
    }
    const text = chance.pick([jsonl, tsv])(rows);
    const { verdict, output } = await checkText(text);
    const isNamed =
      verdict === 'refused' &&
      changed.some((name) => new RegExp(`(ignore=|not used: .*)${name}`).test(output));
    const isCoarse = isRounded && /same time|according to the timestamps/.test(output);
    if (verdict === expected) kept += 1;
    else if (isNamed) refused += 1;
    else expect(isCoarse, `seed ${seed}, expected ${expected}:\n${output}\n${text}`).toBe(true);
  }
  expect(kept).toBeGreaterThan(SEEDS / 2);
  expect(refused).toBeGreaterThan(SEEDS / 40);
});
