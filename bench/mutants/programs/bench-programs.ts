import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execaNode } from 'execa';
import { notOneOf } from '../../../src/cli/usage/one-of.ts';
import { Publisher, table } from '../../page.ts';
import { refuse } from '../options.ts';
import { PROGRAM_MUTANTS } from './catalogue.ts';
import { build, plant } from './plant.ts';
import type { ProgramSearch } from './search-program.ts';

const BUDGET_SECONDS = 60;
const SEARCH = fileURLToPath(new URL('./search-program.js', import.meta.url));

/**
 * `npm run bench -- mutants --node`: measures which mistakes in the example Rafts are found with
 * default options. Writes the page if it searched for all of them.
 *
 * @param only ids, separated by commas
 */
export async function benchPrograms(root: string, folder: string, only?: string): Promise<void> {
  const ids = PROGRAM_MUTANTS.map(({ id }) => id);
  const chosen = only?.split(',') ?? ids;
  const unknown = chosen.find((id) => !ids.includes(id));
  if (unknown !== undefined) return refuse(notOneOf('--only', unknown, ids));
  const publisher = only === undefined ? await Publisher.begin(root) : null;
  const mutants = PROGRAM_MUTANTS.filter(({ id }) => chosen.includes(id));
  const results = new Map<string, ProgramSearch>();
  const queue = mutants.values();
  const work = async () => {
    for (const mutant of queue) {
      const copy = join(folder, mutant.id);
      plant(root, copy, mutant);
      const { stdout } = await execaNode(SEARCH, [build(copy, mutant), String(BUDGET_SECONDS)]);
      results.set(mutant.id, JSON.parse(stdout));
      process.stdout.write(`${mutant.id} ${stdout}\n`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  const rows = mutants.flatMap(({ id, example, mistake }) => {
    const result = results.get(id);
    return result === undefined ? [] : [{ id, example, mistake, ...result }];
  });
  const summary = `${rows.filter(({ evidence }) => evidence.length > 0).length} of ${rows.length} mistakes were found.`;
  process.stdout.write(`${summary}\n`);
  const cells = rows.map(({ id, example, mistake, evidence, seeds, cpuSeconds }) => {
    return [id, example, mistake, evidence[0] ?? '**not found**', seeds, cpuSeconds.toFixed(0)];
  });
  const page = await publisher?.writePage({
    name: 'program-mutants',
    title: 'Which mistakes in a program are found?',
    command: 'npm run bench -- mutants --node',
    other: 'the examples raft-go, as WebAssembly, and raft-ts',
    intro: `Each mistake is planted in a copy
of an example. It runs in the simulator with default options, one seed after another, and counts as found if a run
ends in a violation within ${BUDGET_SECONDS} CPU seconds, start included. The examples print no state lines. The authors of the
checks chose these mistakes, so others may be found less often.`,
    body: `${summary}\n\n${table(['id', 'example', 'mistake', 'shown by', 'seeds', 'CPU s'], cells)}`,
    data: { budgetSeconds: BUDGET_SECONDS, rows },
  });
  if (page !== undefined) process.stdout.write(`${page}\n`);
}
