import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { evidenceIn } from '../../../src/run/verdict/evidence.ts';
import type { Publisher, Stamp } from '../../page.ts';
import { runCommand } from '../../run-command.ts';
import { copyWithBug } from './mutant-package.ts';
import {
  type DockerResult,
  type DockerResults,
  isDecided,
  readResults,
  writeResults,
} from './results.ts';

type Progress = Omit<DockerResult, keyof Stamp>;

const NOTHING: Progress = { found: null, runs: 0, minutes: 0, others: [] };

export interface DockerSearch {
  readonly ids: readonly string[];
  /** No run begins later than this, on the clock of `performance.now()`. */
  readonly untilMs: number;
}

/**
 * `npm run bench -- mutants --docker`: looks for some of the bugs in containers. They take turns, and each run is
 * saved at once, so the same command continues after an interruption. A search begins again if the code has changed
 * since. The rows of other bugs stay as they are.
 *
 * @param folder for temporary files
 */
export async function benchInDocker(
  publisher: Publisher,
  folder: string,
  { ids, untilMs }: DockerSearch,
): Promise<void> {
  const { root } = publisher;
  let results: DockerResults = readResults(root);
  const resultOf = (id: string): Progress => {
    const result = results[id];
    return result !== undefined && publisher.isCurrent(result) ? result : NOTHING;
  };
  while (performance.now() < untilMs) {
    const [id] = ids
      .filter((each) => !isDecided(resultOf(each)))
      .sort((a, b) => resultOf(a).runs - resultOf(b).runs);
    if (id === undefined) return;
    const copy = join(folder, id);
    if (!existsSync(copy)) copyWithBug(root, copy, id);
    const result = await searchOnce(copy, join(root, 'results', 'mutants', id), resultOf(id));
    results = { ...results, [id]: { ...result, ...(await publisher.stamp()) } };
    writeResults(root, results);
  }
}

/** Runs the next seed. */
async function searchOnce(
  copy: string,
  results: string,
  { runs, minutes, others }: Progress,
): Promise<Progress> {
  const seed = runs + 1;
  const startMs = performance.now();
  const options = ['--cluster', 'docker', '--seed', `${seed}`, '--results', results];
  const verdict = await runCommand(copy, ['run', ...options]);
  const { sentence, report } = verdict;
  process.stdout.write(`${basename(results)}, seed ${seed}: ${sentence}\n     ${report}\n`);
  // It has searched for nothing, so its time must not count.
  if (verdict.verdict === 'error') throw new Error(`Nothing is published: ${sentence}`);
  const isFound = verdict.verdict === 'violation';
  return {
    found: isFound ? { evidence: evidenceIn(verdict), sentence } : null,
    runs: seed,
    minutes: minutes + (performance.now() - startMs) / 60_000,
    others: isFound ? others : [...others, sentence],
  };
}
