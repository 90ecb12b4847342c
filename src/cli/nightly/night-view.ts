import { dirname, join } from 'node:path';
import { inflect, plural } from '../../../checker/plural.ts';
import { forReader, restateCommand } from '../../base/command-line.ts';
import { SITUATIONS } from '../../contract/situations.ts';
import type { Claim } from '../../nightly/claims/claim.ts';
import type { NightOutcome } from '../../nightly/pages/live-page.ts';
import type { Job, NightRecord, RunResult } from '../../nightly/records.ts';
import { countTotals, readRuns } from '../../nightly/run-list.ts';
import { listReportKeys } from '../../nightly/runs/run-in-folder.ts';
import type { CurrentRun } from '../../nightly/runs/runner.ts';
import { refutesClaim } from '../../nightly/tally.ts';
import { selectBlocking } from '../../report/night/briefing.ts';
import { listFigures } from '../../report/night/figures.ts';
import { describeInconclusive, describeSeeds } from '../../report/night/inconclusive.ts';
import type { BugRow, ErrorRow, NightPage } from '../../report/night/night-page-data.ts';
import { listNotices, listUnchecked, listWarnings } from '../../report/night/scope.ts';
import { print, printLine } from '../terminal/print.ts';
import { describePhase, showLiveLines } from '../terminal/progress.ts';
import { columnsOf, formatClock, quoteLines, wrap } from '../terminal/text.ts';
import { printBug, printBugLine, printDoubt } from './bug-lines.ts';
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
  #hasEstimate = false;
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

  begin(
    folder: string,
    { running, spentMs, budgetMs, onlyClaim }: NightRecord,
    store: string,
  ): void {
    ({ runs: this.#runs, operations: this.#operations } = countTotals(readRuns(folder), []));
    this.#startMs = performance.now() - spentMs;
    this.#budgetMs = budgetMs;
    const again =
      running.length === 0 ? '' : `; ${plural(running.length, 'interrupted run')} will be repeated`;
    const subject = onlyClaim === undefined ? store : `only the claim '${onlyClaim}' of ${store}`;
    if (spentMs === 0) this.say(`Testing ${subject} in ${folder}`);
    else this.say(`Continuing ${folder} after ${plural(this.#runs, 'run')}${again}`);
    // A log gets its first line of progress when there is some.
    if (this.#isLive) this.#showProgress();
    else this.#shownMs = performance.now();
    this.#timer = setInterval(() => this.#showProgress(), INTERVAL_MS.terminal).unref();
  }

  /** Says how long a night will take whose length the user has not chosen. */
  expect(totalMs: number): void {
    this.#budgetMs = totalMs;
    if (this.#hasEstimate) return;
    this.#hasEstimate = true;
    const minutes = plural(Math.ceil(totalMs / 60_000), 'minute');
    this.say(`With its tour, this night will take about ${minutes}. --budget sets a limit.`);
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
    const isSelfCheck = claim.expect === 'violation';
    if (!isSelfCheck || job.reproducer !== undefined) {
      this.#runs++;
      this.#operations += operations;
    }
    if (isSelfCheck && refutesClaim(result)) return;
    const [failure = ''] = listReportKeys(result);
    const isFailed = verdict === 'violation' || verdict === 'error' || result.doubted !== undefined;
    if (isFailed && !this.#found.has(failure) && !this.#found.has(sentence)) {
      this.#found.add(failure).add(sentence);
      const [first, ...log] = quoteLines(sentence);
      const seed = `${job.cluster} seed ${job.seed}${result.speed ? ` at speed ${result.speed}` : ''}`;
      if (log.length === 0) this.say(`${first} (${seed})`);
      else for (const line of [`${seed}: ${first}`, ...log]) this.say(line);
    }
  }

  /** Removes the lines that are kept up to date. */
  clear(): void {
    if (this.#isLive && !this.#isSilent) showLiveLines([], process.stdout);
  }

  /** Prints the verdict, and what the user can act on. The page has the rest. */
  end({ page, index }: NightOutcome, isStopped: boolean): void {
    print(page.sentence);
    print(`  ${listFigures(page).join(', ')}`);
    printBugs(page);
    for (const line of errorLines(page.errors)) print(line);
    const unsettled = page.claims.filter(({ state, lacks, isRefutedByKnownBugs }) =>
      page.verdict === 'inconclusive'
        ? lacks !== undefined
        : state === 'refuted' && !isRefutedByKnownBugs,
    );
    for (const line of claimLines(unsettled, this.#columns - 2)) print(`  ${line}`);
    if (page.verdict === 'inconclusive') for (const line of inconclusiveLines(page)) print(line);
    printWarnings(page, dirname(index));
    for (const advice of listNotices(page)) print(`  ${advice}`);
    if (page.verdict === 'valid') printGaps(page);
    if (isStopped) print('  To continue this night, run the same command again.');
    else if (unsettled.some(({ leftMs }) => leftMs))
      print(
        '  Evidence accumulates across nights on the same version, so run another night or raise --budget.',
      );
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
    else for (const text of lines) printLine(text);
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
export function errorLines(errors: readonly ErrorRow[]): readonly string[] {
  const hidden = errors.length - MAX_FAILURES;
  return [
    ...errors.slice(0, MAX_FAILURES).flatMap(linesOf),
    ...(hidden > 0 ? [`  and ${hidden} more on the page`] : []),
  ];
}

/** How many runs were inconclusive, and the most frequent reasons with their seeds. */
export function inconclusiveLines(
  page: Pick<NightPage, 'claims' | 'inconclusive' | 'nights'>,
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

function linesOf(failure: ErrorRow): readonly string[] {
  const { isNew, since, claim, sentence, status, failed, runs, command } = failure;
  const age = isNew ? 'new' : `since ${since.slice(0, 10)}`;
  const rate = status === 'not tried' ? 'not tried again yet' : `failed ${failed} of ${runs} runs`;
  return [
    ...quoteLines(`  ${age}, ${rate}: ${claim}: ${sentence}`),
    `    repeat: ${restateCommand(command)}`,
  ];
}

/**
 * The most urgent bug or doubt in full, and a line for each other one that the verdict does not
 * name.
 */
function printBugs(page: NightPage): void {
  const [first] = page.bugs.filter(({ isFailing }) => isFailing);
  const [urgent] = first ? [] : selectBlocking(page.doubts, 'doubt', page);
  if (first) printBug(first);
  if (urgent) printDoubt(urgent);
  const isNamed = ({ state, isQuiet }: BugRow) =>
    page.verdict === 'valid' && (state === 'fixed' || isQuiet);
  const others = page.bugs.filter((bug) => bug !== first && !isNamed(bug));
  for (const bug of others.slice(0, MAX_FAILURES)) printBugLine(bug);
  const hidden = others.length - MAX_FAILURES;
  if (hidden > 0) print(`  and ${plural(hidden, 'more bug')} on the page`);
  for (const doubt of page.doubts ?? []) if (doubt !== urgent) print(`  in doubt: ${doubt.name}`);
}

function printWarnings(page: NightPage, folder: string): void {
  for (const warning of listWarnings(page)) {
    print(`  warning: ${warning.sentence} (${describeSeeds(warning)})`);
    if (warning.href !== null) printLine(`    ${forReader.path(join(folder, warning.href))}`);
  }
  const [worst, ...others] = page.logged ?? [];
  const more = others.length > 0 ? `, and ${plural(others.length, 'more severe line')}` : '';
  if (worst) print(`  warning: the nodes logged '${worst.text}'${more}`);
}

/** One line on what a pass says nothing about. It names only what the night could not use. */
function printGaps(page: NightPage): void {
  const names = Object.keys(page.leftOut ?? {}).filter((name) => !(name in SITUATIONS));
  const inconclusive = describeInconclusive(page);
  if (inconclusive !== null) print(`  ${inconclusive}`);
  if (names.length > 0) print(`  not tested: ${names.join(', ')}; see Coverage on the page`);
  else if (listUnchecked(page).length > 0)
    print('  for what was not tested, see Coverage on the page');
}
