import { expect, test } from 'vitest';
import type { Symptom } from '../../run/findings/symptom.ts';
import { toOwnKind } from '../../run/findings/symptom.ts';
import { readStoredEnd } from '../../run/migration/migrate-verdict.ts';
import { nameCrash } from '../../run/verdict/symptom/crash-symptom.ts';
import {
  bugLine,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
} from '../testing/nights.ts';
import { nameSymptom } from './names.ts';

const what = 'uncaught exception';
const OLD = { kind: toOwnKind('panic'), detail: 'in OnWrite' };

function panic(seed: number, message: string, stored?: Symptom) {
  const stack =
    'goroutine 1 [running]:\ngo.uber.org/zap/zapcore.CheckWriteAction.OnWrite(0x2)\nmain.apply()';
  const sentence = `violation: ${what}: n1 ended with panic: ${message}\n${stack}`;
  const symptom = stored ?? nameCrash(what, readStoredEnd(sentence), undefined, true);
  return { ...bugLine(seed, { ...symptom, what }), sentence };
}

test.each([
  ['lost entry 9', 'valid'],
  ['bad term 9', 'violation'],
])(
  "the name that all panics of a logger once had covers only the stored one: '%s' is %s",
  (message, verdict) => {
    const knownBugs = new Map([[nameSymptom(OLD), 'https://example.com/1']]);
    const nights = [
      nightOf(1, { format: 3 }, [panic(1, 'lost entry 3', OLD)]),
      nightOf(2, { version: 'v2', tallies: [tallyOf(PROMISE, VALID)] }, [panic(2, message)]),
    ];
    expect(pageOf(nights, { ...makePromises(PROMISE), knownBugs }).verdict).toBe(verdict);
  },
);

test('a panic is named after its function, and knownBugs may have the name without it', () => {
  const line = panic(1, 'lost entry 3');
  const nights = [nightOf(1, {}, [line])];
  const { name = '' } = pageOf(nights, makePromises(PROMISE)).bugs[0] ?? {};
  expect(name).toMatch(/^panic-apply-\w{4}$/);
  for (const listed of [name, name.replace('-apply', '')]) {
    const knownBugs = new Map([[listed, 'https://example.com/1']]);
    expect(pageOf(nights, { ...makePromises(PROMISE), knownBugs }).bugs[0]?.link).not.toBeNull();
  }
});
