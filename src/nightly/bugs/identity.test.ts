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

const STALE = { kind: 'stale read', group: 'answer', what: 'not linearizable' } as const;
const LOSS = { ...STALE, kind: 'lost write', isLasting: true } as const;

/** The verdict of the last of these nights, each on a new version, with one entry in `knownBugs`. */
function judgeListed(name: string, ...found: readonly Parameters<typeof bugLine>[1][]) {
  const tallies = [tallyOf(PROMISE, VALID)];
  const nights = found.map((one, at) =>
    nightOf(at + 1, { version: `v${at + 1}`, tallies }, [bugLine(at, one)]),
  );
  const knownBugs = new Map([[name, 'https://example.com/1']]);
  const { verdict, bugs } = pageOf(nights, { ...makePromises(PROMISE), knownBugs });
  return `${verdict}: ${bugs.map((bug) => bug.name)}`;
}

test('a stale read that older versions called a lost write keeps its bug and its entry', () => {
  const renamed = { ...STALE, formerKind: 'lost write' } as const;
  expect(judgeListed('lost-write', 'lost write', renamed)).toBe('valid: lost-write');
  expect(judgeListed('lost-write', renamed)).toBe('valid: stale-read');
  expect(judgeListed('lost-write', STALE)).toBe('violation: stale-read');
});

test('a listed stale read covers what it used to, but no loss', () => {
  const renamed = { ...STALE, kind: 'missed write', formerKind: 'stale read' } as const;
  expect(judgeListed('stale-read', STALE, renamed)).toBe('valid: stale-read');
  expect(judgeListed('stale-read', renamed)).toBe('valid: missed-write');
  for (const brief of [STALE, renamed, { ...STALE, formerKind: 'lost write' } as const]) {
    expect(judgeListed('stale-read', brief, LOSS)).toMatch(/^violation: .*lost-write/);
    expect(judgeListed('stale-read', brief, 'lost write')).toMatch(/^violation: .*lost-write/);
  }
});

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
