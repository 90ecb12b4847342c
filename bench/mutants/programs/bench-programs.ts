import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execaNode } from 'execa';
import { notOneOf } from '../../../src/cli/usage/one-of.ts';
import { Publisher } from '../../page.ts';
import { refuse } from '../options.ts';
import { CONTROLS, OWN_MUTANTS, PROGRAMS } from './catalogue.ts';
import { formatBody, joinResults, summarize } from './page.ts';
import { build, plant } from './plant.ts';
import { PUBLIC_MUTANTS } from './public-mutants.ts';
import type { ProgramSearch } from './search-program.ts';

const BUDGET_SECONDS = 60;
const SEARCH = fileURLToPath(new URL('./search-program.js', import.meta.url));

/**
 * `npm run bench -- mutants --node`: measures which mistakes in small Rafts are found with
 * default options. Writes the page if it searched for all of them.
 *
 * @param only ids of mistakes or controls, separated by commas
 */
export async function benchPrograms(root: string, folder: string, only?: string): Promise<void> {
  const ids = PROGRAMS.map(({ id }) => id);
  const chosen = only?.split(',') ?? ids;
  const unknown = chosen.find((id) => !ids.includes(id));
  if (unknown !== undefined) return refuse(notOneOf('--only', unknown, ids));
  const publisher = only === undefined ? await Publisher.begin(root) : null;
  const mutants = PROGRAMS.filter(({ id }) => chosen.includes(id));
  const results = new Map<string, ProgramSearch>();
  const queue = mutants.values();
  const work = async () => {
    for (const mutant of queue) {
      const copy = join(folder, mutant.id);
      plant(root, copy, mutant);
      const { stdout } = await execaNode(SEARCH, [build(copy, mutant), String(BUDGET_SECONDS)]);
      results.set(mutant.id, JSON.parse(stdout));
      process.stdout.write(
        `${mutant.id} ${JSON.stringify({ ...JSON.parse(stdout), rules: undefined })}\n`,
      );
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  const lists = {
    rows: joinResults(OWN_MUTANTS, results),
    publicRows: joinResults(PUBLIC_MUTANTS, results),
    controls: joinResults(CONTROLS, results),
  };
  process.stdout.write(`${summarize(lists)}\n`);
  const page = await publisher?.writePage({
    name: 'program-mutants',
    title: 'Which mistakes in a program are found?',
    command: 'npm run bench -- mutants --node',
    other:
      'the examples raft-go, as WebAssembly, and raft-ts, and bench/mutants/programs/full-raft',
    intro: `Each mistake is planted in a copy
of a correct Raft. It runs in the simulator with default options, one seed after another, and counts as found if a run
ends in a violation within ${BUDGET_SECONDS} CPU seconds, start included. The programs print no state lines.`,
    body: formatBody(lists),
    data: { budgetSeconds: BUDGET_SECONDS, ...lists },
  });
  if (page !== undefined) process.stdout.write(`${page}\n`);
}
