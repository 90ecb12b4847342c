import { describe, expect, it } from 'vitest';
import { CORE_ONLY, LEGAL, MUTANTS, OMISSIONS, RARE } from './index.ts';

/** How many bugs each chapter of the catalogue has. */
const CHAPTERS = { A: 19, B: 25, C: 15, D: 11, E: 11, F: 7, G: 13 };

const mutants = Object.values(MUTANTS).flat();

describe('the catalogue', () => {
  it('has every id once', () => {
    const ids = [...mutants, ...LEGAL, ...CORE_ONLY, ...OMISSIONS].map(({ id }) => id);
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
  });

  it('has every rare bug', () => {
    expect(RARE.filter((id) => !mutants.some((mutant) => mutant.id === id))).toEqual([]);
  });

  it('changes no rule in two legal variations, so that a store can have any two', () => {
    const names = LEGAL.flatMap(({ rules }) => Object.values(rules()).flatMap(Object.keys));
    expect(names).toEqual([...new Set(names)]);
  });

  it('lists every known bug as a mutant, as harmless, or as left out', () => {
    const ids = new Set([...mutants, ...LEGAL, ...OMISSIONS].map(({ id }) => id));
    const known = Object.entries(CHAPTERS).flatMap(([letter, count]) =>
      Array.from({ length: count }, (_, i) => `${letter}${i + 1}`),
    );
    expect(known.filter((id) => !ids.has(id))).toEqual([]);
  });
});
