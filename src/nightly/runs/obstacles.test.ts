import { expect, it } from 'vitest';
import { describeStrayError } from '../../base/stray-error.ts';
import { makeFindingKey } from '../../run/findings/kinds/index.ts';
import type { RunResult } from '../records.ts';
import { VALID } from '../testing/nights.ts';
import { isMachineError, RepeatedErrors } from './obstacles.ts';

const ERROR: RunResult = { ...VALID, verdict: 'error', summary: 'no port.\nlog', run: 'seed1' };
const MISTAKE: RunResult = { ...ERROR, obstacle: 'mistake' };
const NO_START: RunResult = { ...ERROR, obstacle: 'failed start' };

it.each<[string, RunResult[], number]>([
  ['at the second mistake in a row', [MISTAKE, VALID, MISTAKE, MISTAKE], 3],
  ['at the second failed start in a row', [NO_START, VALID, NO_START, NO_START], 3],
  ['at no other error', [ERROR, ERROR, ERROR], -1],
])('a night stops %s', (_, results, last) => {
  const obstacles = new RepeatedErrors('night');
  expect(results.findIndex((result) => obstacles.note('a', result) !== null)).toBe(last);
});

it('errors that escape from the client do not add up to the end of a night', () => {
  const message = describeStrayError('client.js', 'lost');
  const escaped = { ...ERROR, what: makeFindingKey({ kind: 'harness failure', message }) };
  expect([ERROR, escaped, VALID].map(isMachineError)).toEqual([true, false, false]);
});

it('a night that stops names the claim, the error and the logs', () => {
  const obstacles = new RepeatedErrors('night');
  obstacles.note('a', MISTAKE);
  expect(obstacles.note('a', MISTAKE)).toMatch(
    /'a' would end the same way: no port\. The nodes' logs are in night.seed1.nodes\. Fix this/,
  );
});
