import { parseArgs } from 'node:util';
import { TooManyOrdersError } from '../../checker/testing/brute-force/try-orders.ts';
import { smallPlan } from '../../checker/testing/histories/random-run.ts';
import type { Tally, Trial } from '../../checker/testing/trials/try-many.ts';
import { tryMany } from '../../checker/testing/trials/try-many.ts';
import { fuzzFormats } from './fuzz-formats.ts';
import { fuzzLogs } from './fuzz-logs.ts';
import { fuzzTargets, type Target } from './fuzz-targets.ts';
import { fuzzTransactions } from './fuzz-transactions.ts';

/**
 * `npm run fuzz -- checker [--minutes 10] [--engine NAME] [--seed N]`: compares every engine and
 * the search with brute force on random histories. The targets share the time.
 * `npm run fuzz -- formats` reads random histories in every form, and `transactions` compares their
 * checker with brute force. `lives` compares what nights and `repeat` say about generated stores
 * with their real flaws, and `life` prints the story of one. `logs` times the readers of logs. A
 * mismatch gives exit code 1. All but `lives` stop at the first one.
 */
const BATCH = 2_000;
const MAX_OPERATIONS = [8, 8, 8, 8, 8, 11, 11, 16];
/** In percent of the operations, in some histories. */
const MANY_CRASHES = 70;
const SHOW_EVERY_MS = 5_000;
const USAGE = 64;
const HOW =
  'usage: npm run fuzz -- checker|formats|transactions|lives|life|logs [--minutes 10] [--engine NAME] [--seed N]';

/** What one target of the fuzzer has tried so far. */
interface Score extends Tally {
  readonly target: Target;
}

/** Null if there is an unknown option. */
function argumentsGiven() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        minutes: { type: 'string' },
        engine: { type: 'string' },
        seed: { type: 'string' },
      },
    });
  } catch {
    return null;
  }
}

async function main(): Promise<number> {
  const given = argumentsGiven();
  if (given === null) return fail(HOW, USAGE);
  const { values, positionals } = given;
  const minutes = Number(values.minutes ?? 10);
  const seed = Number(values.seed ?? Date.now() % 2 ** 31);
  const all = fuzzTargets();
  const targets = all.filter(({ engine }) => engine === (values.engine ?? engine));
  const [what] = positionals;
  if (
    positionals.length !== 1 ||
    !['checker', 'formats', 'transactions', 'lives', 'life', 'logs'].includes(what ?? '') ||
    !(minutes > 0) ||
    !Number.isSafeInteger(seed)
  ) {
    return fail(HOW, USAGE);
  }
  if (targets.length === 0) {
    const known = [...new Set(all.map(({ engine }) => engine))].join(', ');
    return fail(`no engine is called '${values.engine}'; expected one of ${known}`, USAGE);
  }
  if (what === 'life' || what === 'lives') return playLives(what, seed, minutes);
  if (what === 'formats' || what === 'transactions' || what === 'logs')
    return sayCount(what, seed, minutes);
  say(`${targets.length} targets, ${minutes} minutes, seed ${seed}\n`);
  try {
    showAll(run(targets, seed, minutes * 60_000));
    return 0;
  } catch (error) {
    return fail(`\n${error instanceof Error ? error.message : String(error)}`, 1);
  }
}

async function playLives(what: 'life' | 'lives', seed: number, minutes: number): Promise<number> {
  // It loads the whole suite, which the other targets do not need.
  const { fuzzLives, printLife } = await import('./fuzz-lives.ts');
  const playing = what === 'life' ? printLife(seed, say) : fuzzLives(seed, minutes * 60_000, say);
  return (await playing) ? 0 : 1;
}

async function sayCount(
  what: 'formats' | 'transactions' | 'logs',
  seed: number,
  minutes: number,
): Promise<number> {
  try {
    say(`${what}, ${minutes} minutes, seed ${seed}\n`);
    const forMs = minutes * 60_000;
    const fuzz = { formats: fuzzFormats, transactions: fuzzTransactions, logs: fuzzLogs }[what];
    const count = await fuzz(seed, forMs, say);
    say(`${count} ${what === 'logs' ? what : 'histories'}, no mismatch\n`);
    return 0;
  } catch (error) {
    return fail(`MISMATCH: ${error instanceof Error ? error.message : String(error)}`, 1);
  }
}

function run(targets: readonly Target[], seed: number, forMs: number): Score[] {
  const scores = targets.map((target): Score => ({ target, valid: 0, violation: 0, unknown: 0 }));
  const startMs = performance.now();
  let shownMs = startMs;
  for (let round = 0; ; round++) {
    for (const score of scores) {
      if (performance.now() - startMs > forMs) return scores;
      tryBatch(score, seed + round * BATCH);
      if (performance.now() - shownMs < SHOW_EVERY_MS) continue;
      shownMs = performance.now();
      const seconds = Math.round((shownMs - startMs) / 1_000);
      say(`${seconds} s: ${scores.reduce((sum, target) => sum + total(target), 0)} histories\n`);
    }
  }
}

function tryBatch(score: Score, seed: number): void {
  const { model, trial, name, draw } = score.target;
  try {
    const tally = tryMany(model, skipWithoutAnswer(trial), {
      seed,
      runs: BATCH,
      draw,
      // Drawn from the history's own seed, so that this seed alone reproduces it.
      plan: (chance) => {
        const plan = smallPlan(model, chance, chance.pick(MAX_OPERATIONS));
        return chance.percent(20) ? { ...plan, crashes: MANY_CRASHES } : plan;
      },
    });
    score.valid += tally.valid;
    score.violation += tally.violation;
    score.unknown += tally.unknown;
  } catch (error) {
    throw new Error(`MISMATCH: ${name}: ${error instanceof Error ? error.message : error}`);
  }
}

/** A history that brute force cannot decide counts as undecided. */
function skipWithoutAnswer(trial: Trial): Trial {
  return (testCase) => {
    try {
      return trial(testCase);
    } catch (error) {
      if (error instanceof TooManyOrdersError) return 'unknown';
      throw error;
    }
  };
}

function showAll(scores: readonly Score[]): void {
  say(
    '\ntarget                                                histories      valid  violation      undecided\n',
  );
  for (const score of scores) {
    const { target, valid, violation, unknown } = score;
    const numbers = [total(score), valid, violation].map((n) => String(n).padStart(11)).join('');
    say(`${target.name.padEnd(52)}${numbers}${String(unknown).padStart(16)}\n`);
  }
  say('no mismatch\n');
}

function total({ valid, violation, unknown }: Tally): number {
  return valid + violation + unknown;
}

function say(text: string): void {
  process.stdout.write(text);
}

function fail(text: string, code: number): number {
  process.stderr.write(`${text}\n`);
  return code;
}

process.exitCode = await main();
