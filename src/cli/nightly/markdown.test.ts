import fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyTextWith } from '../../../checker/testing/any-text.ts';
import type { ClaimRow } from '../../report/night/night-page-data.ts';
import { claimsTable, plainText } from './markdown.ts';

const claim = {
  state: 'not shown',
  isViolationExpected: false,
  runs: 0,
} as ClaimRow;

it('a claim is one row, and its name stays text', () => {
  const name = 'Reads | `all`\n| <b>of</b> them\u001b';
  expect(claimsTable('my_store', [{ ...claim, name }]).split('\n')).toEqual([
    '| Is my\\_store linearizable? | | Tested |',
    '|---|---|---|',
    '| Reads \\| \\`all\\` \\| \\<b\\>of\\</b\\> them\\\\u001b | needs more runs | no night has tested it yet |',
  ]);
});

it('any text becomes one line of Markdown without markup', () => {
  const text = anyTextWith(...'\n|`<>&*_[]#~$\\');
  fc.assert(
    fc.property(text, (any) => {
      const shown = plainText(any);
      expect(shown).not.toMatch(/\p{Control}/u);
      expect(shown.replaceAll(/\\./g, '')).not.toMatch(/[|`<>&*_[\]#~$\\]/);
    }),
  );
});
