import { expect, test } from 'vitest';
import { maskKnownSecrets, rememberSecrets } from '../../base/secrets/known-secrets.ts';
import { UNCAUGHT } from '../../run/findings/finding.ts';
import { accountsFor } from '../../run/findings/same-failure.ts';
import { nameCrash } from '../../run/verdict/symptom/crash-symptom.ts';
import { migrateValue } from '../migration/migrate-night.ts';
import type { Bug } from '../records.ts';
import { learnSymptom } from './learn.ts';
import { nameBug } from './names.ts';

const name = (thrown: string) =>
  nameCrash(UNCAUGHT, { what: '', thrown, hasExited: true, output: [] }, undefined, true);

test.each(['made-up-7', 'swordfish', 'sw!ordfish9'])(
  'a bug that was named by a message with the password %s keeps its name',
  (password) => {
    const message = `Error: login with ${password} refused`;
    const stored = name(message);
    rememberSecrets([['DB_PASSWORD', password]]);
    const found = { ...name(maskKnownSecrets(message)), what: '' };
    expect(JSON.stringify(found)).not.toMatch(/made-up|ordfish|sw!/);
    expect(accountsFor(stored, found, false)).toBe(true);
    expect(accountsFor(name('Error: login refused'), found, false)).toBe(false);

    // Without the stored nights, `knownBugs` may still have that name.
    const bug = { name: nameBug(found), aliases: [], symptoms: [] } as unknown as Bug;
    learnSymptom(bug as never, { line: { what: '' }, found } as never, []);
    expect(bug.aliases).toContain(nameBug(stored));
  },
);

test('a night does not hand on the secrets in the examples of an older one', () => {
  rememberSecrets([['API_TOKEN', 'made-up-8']]);
  const example = {
    sentence: 'violation: made-up-8',
    summary: 'made-up-8',
    command: 'x made-up-8',
  };
  expect(JSON.stringify(JSON.parse(JSON.stringify(example), migrateValue))).not.toContain(
    'made-up',
  );
});
