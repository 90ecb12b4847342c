import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { runScript } from './testing/transcript/run.ts';

const FOLDER = new URL('testdata/', import.meta.url);
const SCRIPTS = readdirSync(FOLDER).filter((name) => name.endsWith('.txt'));

/**
 * Each script in testdata/ tells a story: commands, and below each of them what the servers did. If
 * the core changes, they show it as a diff.
 * `npx vitest run --project fast src/store/raft/transcripts -u` updates them. Commit the diff only
 * if you understand it and want it.
 */
describe('each transcript in src/store/raft/testdata shows what the core does', () => {
  it.each(SCRIPTS)('%s', async (name) => {
    const file = new URL(name, FOLDER);
    const written = readFileSync(file, 'utf8');
    await expect(runScript(written, `src/store/raft/testdata/${name}`)).toMatchFileSnapshot(
      fileURLToPath(file),
    );
  });
});
