import { join } from 'node:path';
import { notOneOf } from '../../../src/cli/usage/one-of.ts';
import { Publisher, table } from '../../page.ts';
import { MUTANTS } from '../catalogue/index.ts';
import { refuse } from '../options.ts';
import { OWN_MUTANTS } from '../programs/catalogue.ts';
import { build, plant } from '../programs/plant.ts';
import { PUBLIC_MUTANTS } from '../programs/public-mutants.ts';
import { withPool } from '../search-all.ts';
import type { CauseTask, NamedCause } from '../worker.ts';
import { type Host, isRightCause } from './right-causes.ts';

const FAILURES = 4;
const BUDGET_SECONDS = { store: 5, program: 12 } as const;

/** One failed run of a mutant. */
interface Score extends NamedCause {
  readonly host: Host;
  readonly id: string;
  readonly score: 'right' | 'wrong' | 'absent';
}

/**
 * `npm run bench -- causes`: measures how often the probable cause of a failure is the mistake that
 * was planted. Writes the page if it ran both hosts.
 *
 * @param only `store` or `program`
 */
export async function benchCauses(root: string, folder: string, only?: string): Promise<void> {
  const hosts = Object.keys(BUDGET_SECONDS);
  if (only !== undefined && !hosts.includes(only)) return refuse(notOneOf('--only', only, hosts));
  const publisher = only === undefined ? await Publisher.begin(root) : null;
  const programs = only === 'store' ? [] : [...PUBLIC_MUTANTS, ...OWN_MUTANTS];
  const files = programs.map((mutant) => {
    plant(root, join(folder, mutant.id), mutant);
    return { id: mutant.id, file: build(join(folder, mutant.id), mutant) };
  });
  const bundled = only === 'program' ? [] : Object.values(MUTANTS).flat();
  const scores = await scoreAll([...files, ...bundled.map(({ id }) => ({ id }))]);
  const body = formatBody(scores);
  process.stdout.write(`${body}\n`);
  await publisher?.writePage({
    name: 'causes',
    title: 'How often is a probable cause right?',
    command: 'npm run bench -- causes',
    other: 'the mutants of the bundled store and of programs',
    intro: `Each planted mistake
([in the bundled store](mutants.md), [in programs](program-mutants.md)) runs until it has failed ${FAILURES} times, for at most
${BUDGET_SECONDS.store} or ${BUDGET_SECONDS.program} CPU seconds. A cause is right if it describes that mistake (model-labelled). A cause that is wrong more than
once in ten is deleted, so this is no measurement on unseen mistakes.`,
    body,
    data: { scores },
  });
}

async function scoreAll(mutants: readonly Pick<CauseTask, 'id' | 'file'>[]): Promise<Score[]> {
  const scores = await withPool((pool) =>
    Promise.all(
      mutants.map(async ({ id, file }) => {
        const host: Host = file === undefined ? 'store' : 'program';
        const task: CauseTask = {
          id,
          file,
          failures: FAILURES,
          seconds: BUDGET_SECONDS[host],
        };
        const named: readonly NamedCause[] = await pool.run(task, { name: 'collectCauses' });
        return named.map(({ seed, cause }): Score => {
          const score =
            cause === null ? 'absent' : isRightCause(cause, host, id) ? 'right' : 'wrong';
          process.stderr.write(`${host} ${id} seed ${seed}: ${score} ${cause ?? ''}\n`);
          return { host, id, seed, cause, score };
        });
      }),
    ),
  );
  return scores.flat();
}

function formatBody(scores: readonly Score[]): string {
  const count = (some: readonly Score[], wanted: Score['score']) =>
    some.filter(({ score }) => score === wanted).length;
  const totals = (['store', 'program'] as const).map((host) => {
    const own = scores.filter((score) => score.host === host);
    return [host, own.length, count(own, 'right'), count(own, 'wrong'), count(own, 'absent')];
  });
  const causes = [...new Set(scores.flatMap(({ cause }) => cause ?? []))].sort().map((cause) => {
    const own = scores.filter((score) => score.cause === cause);
    const wrong = own.filter(({ score }) => score === 'wrong');
    const where = new Set(wrong.map(({ host, id }) => `${host} ${id}`));
    return [cause, count(own, 'right'), wrong.length, [...where].join(', ')];
  });
  return [
    table(['planted in', 'failures', 'right', 'wrong', 'no cause'], totals),
    table(['cause', 'right', 'wrong', 'wrong for'], causes),
  ].join('\n\n');
}
