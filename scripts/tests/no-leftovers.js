/**
 * Vitest's global setup: fails the run if the tests leave files in the temporary or results folder.
 */
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** npm makes this folder from Node 22 on. */
const NOT_OURS = 'node-compile-cache';

/**
 * If all tests of a file are skipped, so is the hook that removes its folder. What is in the folder
 * still counts.
 */
const TEST_FOLDER = /^test-folder-\w+$/;

/** Where `check` writes its page, unless it runs in another folder. */
const PAGES = 'results/checks';

const listPages = () => (existsSync(PAGES) ? readdirSync(PAGES) : []);

export default function setUp() {
  const folder = mkdtempSync(join(tmpdir(), 'tests-'));
  process.env.TMPDIR = folder;
  const pagesBefore = new Set(listPages());
  return () => {
    const leftovers = [
      ...readdirSync(folder, { recursive: true }).filter(
        (path) => !path.startsWith(NOT_OURS) && !TEST_FOLDER.test(path),
      ),
      ...listPages()
        .filter((path) => !pagesBefore.has(path))
        .map((path) => join(PAGES, path)),
    ];
    rmSync(folder, { recursive: true, force: true });
    if (leftovers.length === 0) return;
    process.stderr.write(
      `\nThe tests left these behind:\n  ${leftovers.slice(0, 40).join('\n  ')}\n`,
    );
    process.exitCode = 1;
  };
}
