import { expect, test } from 'vitest';
import { migrateVerdict } from '../run/migration/migrate-verdict.ts';
import { readRunFile } from '../run/records/folder.ts';
import type { VerdictFile } from '../run/records/results.ts';
import { runInFolder } from '../run/testing/run-in-folder.ts';
import { dataOf } from './testing/html.ts';
import { renderFolder } from './write.ts';

const run = runInFolder();

const SENTENCES = ['sentence', 'summary', 'explanation', 'claim', 'proof', 'message', 'look'];
const OTHER_WORDS = 'no service: n1 ended with nothing, unless it is lost; stale (at 1 s)';

function reword(name: string, value: unknown): unknown {
  if (name === 'reasons') return (value as string[]).map(() => OTHER_WORDS);
  return typeof value === 'string' && SENTENCES.includes(name) ? OTHER_WORDS : value;
}

/** Older versions stored only the sentences. */
function makeOlder(name: string, value: unknown): unknown {
  return name === 'failure' || name === 'statement' ? undefined : value;
}

test.each([
  ['stale read', { settings: { reads: 'stale' }, workload: 'register', faults: [] }],
  [
    'broken rule: one vote per term',
    { settings: { mistake: 'forgotten-vote' }, nodes: 3, faults: ['crash'] },
  ],
] as const)('the badge and the picture of a %s depend on no sentence', async (badge, options) => {
  const { folder, verdict } = await run({ seed: 1, durationMs: 20_000, ...options });
  const show = async (change?: typeof reword) => {
    const changed: VerdictFile = JSON.parse(JSON.stringify(verdict, change));
    const page = await renderFolder(
      folder,
      migrateVerdict(changed, () => readRunFile(folder).config),
    );
    return [/<\/span> ([^<]*)<\/span><h1>/.exec(page)?.[1], dataOf(page).focus];
  };
  const shown = await show();
  expect(shown).toEqual([badge, expect.objectContaining({ steps: expect.any(Array) })]);
  expect(await show(reword)).toEqual(shown);
  expect(await show(makeOlder)).toEqual(shown);
});
