import { describe, expect, it } from 'vitest';
import { addErrors } from './errors.ts';
import type { StoredNight } from './night-folder.ts';
import { lineOf, nightOf } from './testing/nights.ts';

const collectErrors = (nights: readonly StoredNight[]) => nights.reduce(addErrors, []);
const error = (seed: number, what = 'no disk') => lineOf(seed, { verdict: 'error', what });
const passed = (seed: number) => lineOf(seed, { verdict: 'valid', what: '' });

describe('the errors after some nights', () => {
  it('put seeds together that ended alike, and leave out violations', () => {
    const found = collectErrors([nightOf(1, {}, [error(1), error(2), error(3, 'x'), lineOf(4)])]);
    expect(found.map(({ lines }) => lines.map(({ seed }) => seed))).toEqual([[1, 2], [3]]);
  });

  it('keep their age, also if the same seed has a reworded message', () => {
    const nights = [[error(1)], [error(7)], [error(7, 'the disk is gone')]];
    const found = collectErrors(nights.map((lines, i) => nightOf(i + 1, {}, lines)));
    expect(found).toMatchObject([{ since: nightOf(1).night.startedAt, status: 'certain' }]);
  });

  it('are flaky if a seed passes when it is repeated', () => {
    const found = collectErrors([nightOf(1, {}, [error(1), passed(1)])]);
    expect(found).toMatchObject([{ status: 'flaky', failed: 1, runs: 2 }]);
  });

  it('stay until a night has tried their seeds', () => {
    const nights = [nightOf(1, {}, [error(1)]), nightOf(2), nightOf(3, {}, [passed(1)])];
    expect(collectErrors(nights.slice(0, 2))).toMatchObject([{ status: 'not tried' }]);
    expect(collectErrors(nights)).toEqual([]);
  });
});
