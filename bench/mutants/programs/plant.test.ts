import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../../src/base/package-folder.ts';
import { PROGRAM_MUTANTS } from './catalogue.ts';
import { plant } from './plant.ts';

test.each(PROGRAM_MUTANTS)('$id still fits its example', (mutant) => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-plant-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  plant(packageFolder(), folder, mutant);
  for (const [name, before] of mutant.changes) {
    expect(readFileSync(join(folder, name), 'utf8')).not.toContain(before);
  }
});
