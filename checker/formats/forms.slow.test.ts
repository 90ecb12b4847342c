import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Chance } from '../testing/histories/chance.ts';
import { tryForm } from './testing/try-form.ts';

const SEED = 20_261_224;
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-forms-'));
afterAll(() => rmSync(folder, { recursive: true }));

test(`a history has the same verdict in every form (from seed ${SEED})`, async () => {
  for (let seed = SEED; seed < SEED + 200; seed++) {
    await expect(tryForm(new Chance(seed), folder), `seed ${seed}`).resolves.toBeUndefined();
  }
});
