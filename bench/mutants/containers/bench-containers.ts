import { rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../src/base/errors.ts';
import type { Verdict } from '../../../src/run/records/results.ts';
import { type Page, Publisher, table } from '../../page.ts';
import { runCommand } from '../../track-record/run-command.ts';
import { listArguments, MISTAKES, STORE, TWINS, type Variant } from './catalogue.ts';

/** A mistake gets as many minutes under test as a default night has. */
const SEEDS = { mistake: 10, twin: 2 };
/** A run mostly waits, so several share a core. */
const JOBS = 4;
const FAST_SPEED = 5;
const VARIANTS: readonly Variant[] = [...MISTAKES, ...TWINS];

/** One run of a variant. */
interface Trial {
  readonly id: string;
  readonly seed: number;
  readonly verdict: Verdict;
  readonly symptoms: readonly string[];
  /** Whether it ran at normal speed, because an earlier run had left a doubt. */
  readonly followsDoubt: boolean;
}

/**
 * Runs each variant of the small store in containers, with default settings. The folder of a run
 * that is neither valid nor a find stays in `results/`.
 *
 * @param only ids with commas between them. Then no page is written
 * @throws UsageError if there is no such variant
 */
export async function benchContainers(
  root: string,
  only: string | undefined,
  isFast = false,
): Promise<void> {
  const queue = only?.split(',').map(findVariant) ?? [...VARIANTS];
  const publisher = only === undefined ? await Publisher.begin(root) : null;
  const trials: Trial[] = [];
  const work = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift())
      trials.push(...(await tryVariant(root, next, isFast)));
  };
  await Promise.all(Array.from({ length: JOBS }, work));
  if (publisher !== null)
    process.stdout.write(`${await publisher.writePage(makePage(trials, isFast))}\n`);
}

function findVariant(id: string): Variant {
  const found = VARIANTS.find((variant) => variant.id === id);
  if (found !== undefined) return found;
  throw new UsageError(`--only: choose from ${VARIANTS.map((variant) => variant.id).join(', ')}.`);
}

async function tryVariant(
  root: string,
  variant: Variant,
  isFast: boolean,
): Promise<readonly Trial[]> {
  const isTwin = TWINS.includes(variant);
  const trials: Trial[] = [];
  let followsDoubt = false;
  while (trials.length < SEEDS[isTwin ? 'twin' : 'mistake']) {
    const seed = 100 * VARIANTS.indexOf(variant) + trials.length + 1;
    const command = [...listArguments(variant, seed), '--results', join(root, 'results')];
    if (!isTwin && !variant.readsStale) command.push('--stop-on-violation');
    if (isFast && !followsDoubt) command.push('--speed', `${FAST_SPEED}`);
    const {
      verdict,
      sentence,
      symptoms = [],
      doubts = [],
      report,
    } = await runCommand(root, command);
    process.stdout.write(`${variant.id}, seed ${seed}: ${sentence.split('\n')[0]}\n`);
    trials.push({
      id: variant.id,
      seed,
      verdict,
      symptoms: symptoms.map(({ kind }) => kind),
      followsDoubt,
    });
    followsDoubt ||= !isTwin && doubts.some(({ doubt }) => doubt === 'fast clock');
    const isFound = verdict === 'violation' && !isTwin;
    if (isFound || verdict === 'valid') rmSync(dirname(resolve(root, report)), { recursive: true });
    if (isFound) break;
  }
  return trials;
}

function makePage(trials: readonly Trial[], isFast: boolean): Page {
  const select = ({ id }: Variant, ...verdicts: readonly Verdict[]) =>
    trials.filter(
      (trial) => trial.id === id && (verdicts.length === 0 || verdicts.includes(trial.verdict)),
    );
  const name = ({ id, readsStale }: Variant) => `\`${id}\`${readsStale ? ' †' : ''}`;
  const found = MISTAKES.filter((mistake) => select(mistake, 'violation').length > 0).length;
  const alarms = TWINS.flatMap((twin) => select(twin, 'violation', 'error')).length;
  const mistakes = MISTAKES.map((mistake) => {
    const shown = select(mistake, 'violation')[0]?.symptoms.join(', ') ?? '**not found**';
    const mark = select(mistake).some(({ followsDoubt }) => followsDoubt) ? ' ‡' : '';
    return [name(mistake), mistake.area, mistake.what, shown + mark, select(mistake).length];
  });
  const twins = TWINS.map((twin) => {
    const groups = [select(twin), select(twin, 'inconclusive'), select(twin, 'violation', 'error')];
    return [name(twin), twin.what, ...groups.map(({ length }) => length)];
  });
  return {
    name: isFast ? 'container-mutants-fast' : 'container-mutants',
    title: `Which mistakes are found in containers${isFast ? ` at speed ${FAST_SPEED}` : ''}?`,
    command: `npm run bench -- mutants --containers${isFast ? ' --fast' : ''}`,
    other: `the store in ${STORE}`,
    intro: `Each mistake is planted in a small store with a primary and two replicas.
It gets default runs, one seed after another, until one is a violation or ${SEEDS.mistake} have passed. Without †, a violation ends its run early. ${JOBS} runs share the machine.
Variants with † allow stale reads, and run with \`--workload no-lost-writes\`. Those about upgrades and replacements ask for these. We wrote the store and its mistakes together with the checks.${isFast ? '\nA mistake with ‡ first showed as a doubt. Its further runs had normal speed.' : ''}`,
    body: [
      `${found} of ${MISTAKES.length} mistakes were found. ${alarms} of ${TWINS.length * SEEDS.twin} runs of correct stores were false alarms.`,
      '## Mistakes',
      table(['id', 'hides in', 'mistake', 'shown as', 'runs'], mistakes),
      '## Correct stores',
      'A `violation` or an `error` is a false alarm.',
      table(['id', 'what it does', 'runs', 'inconclusive', 'false alarms'], twins),
    ].join('\n\n'),
    data: { trials },
  };
}
