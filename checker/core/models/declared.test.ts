import { expect, test } from 'vitest';
import { findOperations, KNOWN_OPERATIONS } from './declared.ts';
import { namedModels } from './index.ts';

test('the known operations are those of all models, and the first model wins', () => {
  const declared = namedModels.flatMap(({ operations = [] }) => [...operations]);
  expect(KNOWN_OPERATIONS).toEqual(new Map(declared.toReversed()));
});

test.each(namedModels)('the forms and aliases of $name refer to its own operations', ({ name }) => {
  const operations = findOperations(name);
  expect(operations?.size).toBeGreaterThan(0);
  for (const [f, { formOf, aliasOf }] of operations ?? [])
    expect(operations?.has(formOf ?? aliasOf ?? f)).toBe(true);
});
