import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { evidenceIn } from '../../../src/run/verdict/evidence.ts';
import type { Publisher, Stamp } from '../../page.ts';
import { runCommand } from '../../run-command.ts';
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
 * `npm run bench -- mutants --docker`: looks for some of the bugs in containers. They take turns,
 * and each run is saved at once, so the same command continues after an interruption. A search
 * begins again if the code has changed since. The rows of other bugs stay as they are.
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

/** What a run in Docker needs of this package. */
const PARTS = ['bin', 'dist', 'docker', 'scenarios', 'package.json', 'splitbrain.yaml'];
const MISTAKES = 'src/systems/raft-kv/mistakes.js';

/** Copies the built package to a new folder. All nodes that the copy starts have the bug. */
function copyWithBug(root: string, folder: string, id: string): void {
  for (const part of PARTS) cpSync(join(root, part), join(folder, part), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  const node = join(folder, 'dist/src/store/server');
  // From here, the catalogue's imports lead to dist/src, as they do in dist-bench/.
  const catalogue = join(node, '../mutants');
  cpSync(join(root, 'dist-bench/bench/mutants/catalogue'), catalogue, { recursive: true });
  // A node's image has no src/systems.
  cpSync(join(root, 'dist', MISTAKES), join(catalogue, 'mistakes.js'));
  for (const name of readdirSync(catalogue).filter((one) => one.endsWith('.js'))) {
    const code = readFileSync(join(catalogue, name), 'utf8');
    writeFileSync(join(catalogue, name), code.replace(`../../../${MISTAKES}`, './mistakes.js'));
  }
  renameSync(join(node, 'server.js'), join(node, 'correct-server.js'));
  writeFileSync(join(node, 'server.js'), flawedServer(id));
}

function flawedServer(id: string): string {
  return `import { Server as CorrectServer } from './correct-server.js';
import { MUTANTS } from '../mutants/index.js';

const { rules } = Object.values(MUTANTS).flat().find(({ id }) => id === '${id}');

export class Server extends CorrectServer {
  constructor(host, config) {
    super(host, config, rules());
  }
}
`;
}
