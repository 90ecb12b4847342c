import { rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { checkCount } from '../../../src/base/count.ts';
import { UsageError } from '../../../src/base/errors.ts';
import type { Verdict } from '../../../src/run/records/results.ts';
import { type Page, Publisher, table } from '../../page.ts';
import { runCommand } from '../../track-record/run-command.ts';
import { evidenceIn } from '../evidence.ts';
import { FURTHER, type ListedMistake, TEXTBOOK } from './list.ts';
import { plantInCopy } from './plant.ts';

/** The command of README.md, without its seed. */
const COMMAND = 'run --cluster docker --faults partition,crash,skew';
const SEEDS = [1, 2, 3];
/** A run mostly waits, so several share a core. */
const JOBS = 4;

/** One store that is run: a mistake, or the unchanged store. */
type Row = Omit<ListedMistake, 'rules'>;

const CONTROLS: readonly Row[] = [
  { id: 'none', bug: 'The unchanged store.' },
  { id: 'none-lease', bug: 'The unchanged store.', needsLease: true },
];
const ROWS: readonly Row[] = [...TEXTBOOK, ...FURTHER, ...CONTROLS];

/** One run of a row. */
interface Trial {
  readonly id: string;
  readonly seed: number;
  readonly verdict: Verdict;
  readonly evidence: readonly string[];
  /** Whether the checker has refuted the history, for which it needs no trace. */
  readonly isInHistory: boolean;
}

/**
 * Plants each mistake of the list in the bundled store, and looks for it with README's command for
 * Docker. The folder of a run that is neither valid nor a find stays in `results/`.
 *
 * @param options `only` has ids with commas between them. Then no page is written
 * @throws UsageError if there is no such id
 */
export async function benchDocker(
  root: string,
  folder: string,
  options: { readonly only?: string | undefined; readonly jobs?: string | undefined },
): Promise<void> {
  const queue = options.only?.split(',').map(findRow) ?? [...ROWS];
  const jobs = checkCount('--jobs', Number(options.jobs ?? JOBS), 1, ROWS.length);
  const publisher = options.only === undefined ? await Publisher.begin(root) : null;
  const trials: Trial[] = [];
  const work = async () => {
    for (let row = queue.shift(); row !== undefined; row = queue.shift())
      trials.push(...(await tryRow(root, join(folder, row.id), row)));
  };
  await Promise.all(Array.from({ length: jobs }, work));
  if (publisher !== null)
    process.stdout.write(`${await publisher.writePage(makePage(trials, jobs))}\n`);
}

function findRow(id: string): Row {
  const found = ROWS.find((row) => row.id === id);
  if (found !== undefined) return found;
  throw new UsageError(`--only: choose from ${ROWS.map((row) => row.id).join(', ')}.`);
}

/** Runs one seed after another, until the history alone shows the mistake. */
async function tryRow(root: string, copy: string, row: Row): Promise<readonly Trial[]> {
  const { id, needsLease } = row;
  const isControl = CONTROLS.includes(row);
  if (!isControl) await plantInCopy(root, copy, id);
  const trials: Trial[] = [];
  for (const seed of SEEDS) {
    const command = [...COMMAND.split(' '), '--seed', `${seed}`];
    // Two runs of one seed may start in the same second. Only a shared folder gives them different
    // ids in Docker.
    command.push('--results', join(root, 'results'));
    if (needsLease) command.push('--reads', 'lease');
    if (!isControl) command.push('--stop-on-violation');
    const from = isControl ? root : copy;
    const result = await runCommand(from, command);
    const { verdict, sentence, report, check } = result;
    const isInHistory = verdict === 'violation' && check?.verdict === 'violation';
    const mark = isInHistory ? ' (in the history alone)' : '';
    process.stdout.write(`${id}, seed ${seed}${mark}: ${sentence.split('\n')[0]}\n`);
    trials.push({ id, seed, verdict, evidence: evidenceIn(result), isInHistory });
    if (verdict === 'valid' || (verdict === 'violation' && !isControl))
      rmSync(dirname(resolve(from, report)), { recursive: true });
    if (isInHistory && !isControl) break;
  }
  return trials;
}

function makePage(trials: readonly Trial[], jobs: number): Page {
  const select = ({ id }: Row) => trials.filter((trial) => trial.id === id);
  const findViolation = (row: Row) => select(row).find(({ verdict }) => verdict === 'violation');
  const findInHistory = (row: Row) => select(row).find(({ isInHistory }) => isInHistory);
  const name = ({ id, needsLease }: Row) => `${id}${needsLease ? ' †' : ''}`;
  const describe = (title: string, rows: readonly Row[]) => [
    `## ${title}`,
    `${rows.filter(findViolation).length} of ${rows.length} were found, and ${rows.filter(findInHistory).length} in the history alone.`,
    table(
      ['id', 'mistake', 'found by', 'in run', 'in the history alone, in run'],
      rows.map((row) => [
        name(row),
        row.bug,
        findViolation(row)?.evidence.join(', ') ?? '**not found**',
        findViolation(row)?.seed ?? '',
        findInHistory(row)?.seed ?? 'no',
      ]),
    ),
  ];
  const controls = CONTROLS.map((row) => [
    name(row),
    select(row)
      .map(({ verdict }) => verdict)
      .join(', '),
  ]);
  return {
    name: 'docker-mutants',
    title: 'Which mistakes of Raft does one minute in Docker find?',
    command: 'npm run bench -- mutants --docker',
    other: 'the bundled store',
    intro: `Each mistake is one broken rule in the bundled store. It gets up to ${SEEDS.length} runs of
\`splitbrain ${COMMAND} --stop-on-violation\`, with the seeds ${SEEDS.join(', ')}. Rows with † add \`--reads lease\`. ${jobs} runs share the machine.

The bundled store writes traces, in which splitbrain checks Raft's rules. Most other stores have none, so the last column counts only
histories that are not linearizable. The list was fixed before the first measurement. We wrote the chains about elections with the textbook mistakes in mind.`,
    body: [
      ...describe('Textbook mistakes', TEXTBOOK),
      ...describe('Further mistakes', FURTHER),
      '## The unchanged store',
      'A `violation` or an `error` is a false alarm.',
      table(['id', 'verdicts'], controls),
    ].join('\n\n'),
    data: { trials },
  };
}
