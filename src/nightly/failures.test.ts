import { describe, expect, it } from 'vitest';
import { failuresOf } from './failures.ts';
import { lineOf, nightOf } from './testing/nights.ts';

const passed = { verdict: 'valid', what: '' } as const;

describe('the failures after some nights', () => {
  it('put seeds together that failed in the same way', () => {
    const other = lineOf(3, { what: 'no service' });
    const found = failuresOf([nightOf(1, {}, [lineOf(1), lineOf(2), other])]);
    expect(found.map(({ what, seeds }) => [what, seeds.length])).toEqual([
      ['not linearizable', 2],
      ['no service', 1],
    ]);
  });

  it('are new in the first night, and known since then', () => {
    const nights = [nightOf(1, {}, [lineOf(1)]), nightOf(2, {}, [lineOf(7)])];
    expect(failuresOf(nights.slice(0, 1))[0]?.isNew).toBe(true);
    const [failure] = failuresOf(nights);
    expect(failure).toMatchObject({ isNew: false, since: { number: 1 }, status: 'certain' });
  });

  it('stay known if the seed of an error fails with a reworded message', () => {
    const failWith = (what: string) => [lineOf(1, { verdict: 'error', what })];
    const nights = [nightOf(1, {}, failWith('n… exited')), nightOf(2, {}, failWith('n… ended'))];
    expect(failuresOf(nights)).toMatchObject([
      { what: 'n… exited', isNew: false, status: 'certain' },
    ]);
  });

  it('are flaky if a seed passes with the same version of the store', () => {
    const nights = [nightOf(1, {}, [lineOf(1)]), nightOf(2, {}, [lineOf(1, passed)])];
    const [failure] = failuresOf(nights);
    expect(failure).toMatchObject({ status: 'flaky', seeds: [{ failed: 1, runs: 2 }] });
  });

  it('are fixed if their seeds pass with another version, and new if they return', () => {
    const nights = [
      nightOf(1, {}, [lineOf(1)]),
      nightOf(2, { version: 'v2' }, [lineOf(1, passed)]),
      nightOf(3, { version: 'v2' }),
      nightOf(4, { version: 'v3' }, [lineOf(1)]),
    ];
    expect(failuresOf(nights.slice(0, 2))[0]?.status).toBe('fixed');
    expect(failuresOf(nights.slice(0, 3))).toEqual([]);
    expect(failuresOf(nights)[0]).toMatchObject({ isNew: true, since: { number: 4 } });
  });

  it('are not forgotten if a night did not try them', () => {
    const nights = [nightOf(1, {}, [lineOf(1)]), nightOf(2, { version: 'v2' })];
    expect(failuresOf(nights)[0]?.status).toBe('not tried');
  });
});
