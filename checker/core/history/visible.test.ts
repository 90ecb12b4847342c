import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyTextWith } from '../../testing/any-text.ts';
import { visible } from './visible.ts';

const text = anyTextWith(
  '\n',
  '\r',
  '\t',
  '\u001b',
  '\u007f',
  '\u009b',
  '\u2028',
  '\u202e',
  '\ud83d',
);

describe('visible', () => {
  it.each([
    ['k1', 'k1'],
    ['Привет, 世界 👩‍🔬 C:\\new', 'Привет, 世界 👩‍🔬 C:\\new'],
    ['a\nviolation: b', 'a\\nviolation: b'],
    ['\u001b[2J\u009b', '\\u001b[2J\\u009b'],
    ['\u202egnp', '\\u202egnp'],
  ])('shows %j as %s', (hidden, shown) => {
    expect(visible(hidden)).toBe(shown);
  });

  it('leaves one line that a terminal only shows, whatever the text is', () => {
    const obeyed = /[\p{Control}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/u;
    fc.assert(
      fc.property(text, (any) => {
        const shown = visible(any);
        expect(shown).not.toMatch(obeyed);
        expect(shown.isWellFormed()).toBe(true);
        expect(visible(shown)).toBe(shown);
      }),
    );
  });

  it('does not change what JSON means', () => {
    fc.assert(
      fc.property(fc.dictionary(text, text), (value) => {
        expect(JSON.parse(visible(JSON.stringify(value)))).toEqual(value);
      }),
    );
  });
});
