import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { runScript } from './testing/transcript.ts';

const FOLDER = new URL('testdata/', import.meta.url);
const SCRIPTS = readdirSync(FOLDER).filter((name) => name.endsWith('.txt'));

/**
 * Each script in testdata/ has cases like this one. Each case starts in an empty folder.
 *
 *     ## What must hold.
 *     # A comment.
 *     -- history.jsonl --
 *     The text of the file, up to the next file, command, comment or empty line.
 *     -- cut.jsonl (no final newline) --
 *     -- empty-folder/ --
 *     $ splitbrain check history.jsonl --fields 'key=column 1'  # exit 1
 *     > standard output
 *     ! standard error
 *
 * `npx vitest run --project fast src/cli/transcripts -u` rewrites the output, but never an exit
 * code. Commit the diff only if the comments above it still hold.
 */
describe('each transcript in src/cli/testdata shows what the commands print', () => {
  it.each(SCRIPTS)('%s', async (name) => {
    const file = fileURLToPath(new URL(name, FOLDER));
    await expect(await runScript(readFileSync(file, 'utf8'))).toMatchFileSnapshot(file);
  });
});

it.each([
  ['a wrong exit code', '$ splitbrain list  # exit 1\n', 'exit code'],
  ['no exit code', '$ splitbrain list\n', '# exit N'],
  ['a command without its $', '$ splitbrain list  # exit 0\nsplitbrain list\n', '# exit N'],
])('a script with %s fails, so it cannot be updated', async (_, script, words) => {
  await expect(runScript(script)).rejects.toThrow(words);
});
