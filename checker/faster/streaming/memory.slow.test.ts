import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { Chance } from '../../testing/histories/chance.ts';
import { busyRegisterPlan, generateEvents } from '../../testing/histories/random-run.ts';
import { Checker } from './checker.ts';

const MILLION = 1_000_000;
const MEBIBYTE = 2 ** 20;

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

/** The size of all live objects on the heap, in bytes. */
function heapUsed(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

const plan = busyRegisterPlan(MILLION, 50, 0.05);

test('a stream of a million operations of 50 clients takes no more memory than one of 100,000', () => {
  const checker = new Checker('cas-register', { nowMs: () => 0 });
  let calls = 0;
  let early = 0;
  let most = 0;
  for (const event of generateEvents(plan, new Chance(5))) {
    if (checker.push(event) !== 'undecided') break;
    if (event.type !== 'invoke') continue;
    calls += 1;
    if (calls === MILLION / 10) early = heapUsed();
    else if (calls % (MILLION / 10) === 0) most = Math.max(most, heapUsed());
  }
  const { verdict, engine, operations } = checker.verdict();
  const result = { verdict, engine, operations };
  expect(result).toEqual({ verdict: 'valid', engine: 'streaming zones', operations: MILLION });
  // About 500 info operations are kept forever. A million operations would take hundreds of MiB.
  expect(most - early).toBeLessThan(4 * MEBIBYTE);
});
