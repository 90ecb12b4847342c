import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { skipsLoudly } from '../../src/base/testing/skip.ts';
import { check } from '../check.ts';
import { readHistoryFile } from './history-file.ts';

/**
 * Histories with known verdicts, published with other checkers. They are not part of this package.
 */
const FOLDER =
  process.env.SPLITBRAIN_HISTORIES ??
  fileURLToPath(new URL('../../../shared/histories', import.meta.url));
const LIST = join(FOLDER, 'verdicts.tsv');

interface Published {
  readonly file: string;
  readonly model: string;
  readonly expected: string;
}

function published(): Published[] {
  const rows = readFileSync(LIST, 'utf8').trim().split('\n').slice(1);
  return rows.map((row) => {
    const [file = '', , semantics = '', expected = ''] = row.split('\t');
    return { file, model: modelFor(semantics), expected };
  });
}

function modelFor(semantics: string): string {
  if (semantics.startsWith('cas-register init 0')) return 'knossos-cas-register';
  if (semantics.startsWith('mutex')) return 'knossos-mutex';
  return semantics.startsWith('kv store') ? 'porcupine-kv' : 'etcd-log';
}

if (existsSync(LIST)) {
  test.each(published())(
    '$file with $model has the published verdict: $expected',
    async (history) => {
      const reading = readHistoryFile(join(FOLDER, history.file));
      if (history.expected === 'empty file') {
        await expect(reading).rejects.toThrow('holds no events');
        return;
      }
      const { events } = await reading;
      const { verdict } = check(events, history.model);
      // Two histories have no answered operation. Other checkers call them valid, but we do not.
      const isAnswered = events.some(({ process, type }) => process !== 'nemesis' && type === 'ok');
      const expected = isAnswered ? 'valid' : 'inconclusive';
      expect(verdict).toBe(history.expected === 'true' ? expected : 'violation');
    },
  );
} else if (process.env.SPLITBRAIN_REQUIRE_HISTORIES !== undefined) {
  test('the published histories exist', () => {
    throw new Error(`${LIST} is missing; set SPLITBRAIN_HISTORIES to the folder that holds it`);
  });
} else {
  skipsLoudly('the published histories', 'set SPLITBRAIN_HISTORIES to their folder');
  test.skip('the published histories have their published verdicts', () => undefined);
}
