import { dirname, join } from 'node:path';
import { inflect, plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import type { Claim } from '../../nightly/claims/claim.ts';
import type { Job, NightRecord, RunResult } from '../../nightly/records.ts';
import { listReportKeys } from '../../nightly/runs/run-in-folder.ts';
import type { CurrentRun } from '../../nightly/runs/runner.ts';
import { countAnswered, refutesClaim, runsIn } from '../../nightly/tally.ts';
import type { NightOutcome } from '../../nightly/whole-night.ts';
import {
  describeTested,
  listErrors,
  listNotices,
  listUnchecked,
} from '../../report/night/briefing.ts';
import {
  describeInconclusive,
  describeSeeds,
  LOG_ADVICE,
} from '../../report/night/inconclusive.ts';
import type { FailureRow, NightPage } from '../../report/night/night-page-data.ts';
import { print, printLine } from '../terminal/print.ts';
import { describePhase, showLiveLines } from '../terminal/progress.ts';
import { columnsOf, formatClock, quoteLines, wrap } from '../terminal/text.ts';
import { printBug, printDoubt } from './bug-lines.ts';
import { claimLines } from './claims-table.ts';

/** On a terminal, the progress is kept up to date. A log gets it now and then. */
const INTERVAL_MS = { terminal: 500, log: 60_000 } as const;
/** The page lists all bugs and errors. */
const MAX_FAILURES = 5;

/** What a night prints while it goes on, and at its end. */
export class NightView {
  readonly #isSilent: boolean;
  readonly #isLive = process.stdout.isTTY;
  readonly #columns = columnsOf(process.stdout);
  readonly #found = new Set<string>();
  #running: readonly CurrentRun[] = [];
  #startMs = 0;
  #budgetMs = 0;
  #runs = 0;
  #operations = 0;
  #shownMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(isSilent: boolean) {
    this.#isSilent = isSilent;
  }

  say(line: string): void {
    if (this.#isSilent) return;
    this.clear();
    print(line);
  }

  begin(folder: string, { tallies, running, spentMs, budgetMs }: NightRecord, store: string): void {
    this.#runs = tallies.reduce((sum, tally) => sum + runsIn(tally), 0);
    this.#operations = tallies.reduce((sum, tally) => sum + countAnswered(tally), 0);
    this.#startMs = performance.now() - spentMs;
    this.#budgetMs = budgetMs;
    const again =
      running.length === 0 ? '' : `; ${plural(running.length, 'interrupted run')} will be repeated`;
    if (spentMs === 0) this.say(`Testing ${store} in ${folder}`);
    else this.say(`Continuing ${folder} after ${plural(this.#runs, 'run')}${again}`);
    this.#showProgress();
    this.#timer = setInterval(() => this.#showProgress(), INTERVAL_MS.terminal).unref();
  }

  /** Shows on a terminal what takes time before the first run. */
  prepare(text: string): void {
    if (this.#isLive && !this.#isSilent) showLiveLines([text], process.stdout);
  }

  noteRunning(runs: readonly CurrentRun[]): void {
    this.#running = runs;
  }

  /** Ends the progress lines for good. */
  close(): void {
    clearInterval(this.#timer);
    this.clear();
  }

  /** Shows a run in a line of its own if it is the first that failed in this way. */
  show(job: Job, claim: Claim, result: RunResult): void {
    const { verdict, sentence, operations } = result;
    this.#runs++;
    this.#operations += operations;
    const isExpected = claim.expect === 'violation' && refutesClaim(result);
    const [failure = ''] = isExpected ? [claim.name] : listReportKeys(result);
    const isFailed = verdict === 'violation' || verdict === 'error' || result.doubted !== undefined;
    if (isFailed && !(isExpected && claim.hasPlantedBug) && !this.#found.has(failure)) {
      this.#found.add(failure);
      const text = isExpected ? `violation, as expected: ${claim.name}` : sentence;
      const [first, ...log] = quoteLines(text);
      const seed = `${job.cluster} seed ${job.seed}${result.speed ? ` at speed ${result.speed}` : ''}`;
      if (log.length === 0) this.say(`${first} (${seed})`);
      else for (const line of [`${seed}: ${first}`, ...log]) this.say(line);
    }
  }

  /** Removes the lines that are kept up to date. */
  clear(): void {
    if (this.#isLive && !this.#isSilent) showLiveLines([], process.stdout);
  }

  end({ page, index }: NightOutcome, isStopped: boolean): void {
    print(page.sentence);
    if (page.verdict === 'valid') print(`  ${describeTested(page)}`);
    for (const bug of page.bugs.slice(0, MAX_FAILURES)) printBug(bug);
    const hidden = page.bugs.length - MAX_FAILURES;
    if (hidden > 0) print(`  and ${plural(hidden, 'more bug')} on the page`);
    for (const doubt of page.doubts ?? []) printDoubt(doubt);
    for (const one of page.incidents ?? []) {
      print(`  worth a look: ${one.sentence} (${describeSeeds(one)})`);
      if (one.href !== null) printLine(`    ${forReader.path(join(dirname(index), one.href))}`);
    }
    printLogged(page);
    for (const advice of listNotices(page)) print(`  ${advice}`);
    for (const line of errorLines(listErrors(page))) print(line);
    const unchecked = listUnchecked(page);
    if (unchecked.length > 0) print('  not checked:');
    const [total = '', ...reasons] = inconclusiveLines(page);
    for (const phrase of unchecked) {
      print(`    ${phrase}`);
      if (total === `  ${phrase}:`) for (const line of reasons) print(`  ${line}`);
    }
    for (const line of claimLines(page.claims, this.#columns - 2)) print(`  ${line}`);
    if (isStopped) print('  To continue this night, run the same command again.');
    printLine(`  page  ${forReader.path(index)}`);
  }

  #showProgress(): void {
    const nowMs = performance.now();
    const intervalMs = this.#isLive ? INTERVAL_MS.terminal : INTERVAL_MS.log;
    if (this.#isSilent || nowMs - this.#shownMs < intervalMs) return;
    this.#shownMs = nowMs;
    const time = `${formatClock(nowMs - this.#startMs)} of ${formatClock(this.#budgetMs)}`;
    const operations = this.#operations.toLocaleString('en');
    const line = `${time}: ${plural(this.#runs, 'run')}, ${operations} operations checked`;
    const lines = [line, ...runningLines(this.#running, this.#columns - 1)];
    if (this.#isLive) showLiveLines(lines, process.stdout);
    else for (const one of lines) printLine(one);
  }
}

/** The runs that are going on, each with its faults, and below them what it waits for. */
export function runningLines(runs: readonly CurrentRun[], columns: number): readonly string[] {
  const simulated = runs.flatMap(({ seed, status }) => (status === undefined ? seed : []));
  const real = runs.flatMap(({ cluster, seed, status }) => {
    if (status === undefined) return [];
    const { progress, delay } = status;
    const phase = progress === undefined ? 'starting' : describePhase(progress);
    const faults = progress?.faults.length ? ` | ${progress.faults.join(' + ')}` : '';
    const waits = delay === undefined ? [] : wrap(`    ${delay}`, columns);
    return [`  ${cluster} seed ${seed}: ${phase}${faults}`, ...waits];
  });
  if (simulated.length === 0) return real;
  return [...real, `  sim ${inflect(simulated.length, 'seed')} ${simulated.join(', ')}`];
}

/** The errors of the test, each with the command that repeats it. */
export function errorLines(errors: readonly FailureRow[]): readonly string[] {
  const hidden = errors.length - MAX_FAILURES;
  return [
    ...errors.slice(0, MAX_FAILURES).flatMap(linesOf),
    ...(hidden > 0 ? [`  and ${hidden} more on the page`] : []),
  ];
}

/** How many runs were inconclusive, and the most frequent reasons with their seeds. */
export function inconclusiveLines(
  page: Pick<NightPage, 'inconclusive' | 'nights'>,
): readonly string[] {
  const total = describeInconclusive(page);
  if (total === null) return [];
  const shown = page.inconclusive.toSorted((a, b) => b.runs - a.runs).slice(0, MAX_FAILURES);
  const hidden = page.inconclusive.length - shown.length;
  const reasonIn = (row: NightPage['inconclusive'][number]) => row.summary.split('\n')[0];
  return [
    `  ${total}:`,
    ...shown.map((row) => `    ${row.claim}: ${reasonIn(row)} (${describeSeeds(row)})`),
    ...(hidden === 0 ? [] : [`    and ${plural(hidden, 'more reason')} on the page`]),
  ];
}

function linesOf(failure: FailureRow): readonly string[] {
  const { isNew, since, claim, sentence, status, failed, runs, command } = failure;
  const age = isNew ? 'new' : `since ${since.slice(0, 10)}`;
  const rate = status === 'not tried' ? 'not tried again yet' : `failed ${failed} of ${runs} runs`;
  return [...quoteLines(`  ${age}, ${rate}: ${claim}: ${sentence}`), `    repeat: ${command}`];
}

function printLogged({ logged = [] }: NightOutcome['page']): void {
  if (logged.length === 0) return;
  print('  severe lines in the logs:');
  for (const { text, count } of logged.slice(0, MAX_FAILURES))
    print(`    ${text} (${plural(count, 'time')})`);
  if (logged.length > MAX_FAILURES)
    print(`    and ${logged.length - MAX_FAILURES} more on the page`);
  print(`    ${LOG_ADVICE}`);
}
