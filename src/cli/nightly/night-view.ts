import { plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import type { Claim } from '../../nightly/claims/claim.ts';
import { failureKey } from '../../nightly/failures.ts';
import type { NightOutcome } from '../../nightly/night.ts';
import type { Job, NightRecord, RunResult } from '../../nightly/records.ts';
import { refutesClaim, runsIn } from '../../nightly/tally.ts';
import { describeInconclusive, describeSeeds } from '../../report/night/inconclusive.ts';
import type { FailureRow, NightPage } from '../../report/night/night-page-data.ts';
import { omitVerdict } from '../../run/findings/wording.ts';
import { clearLiveLine, print, printLine, showLiveLine } from '../terminal/print.ts';
import { columnsOf, quoteLines } from '../terminal/text.ts';
import { claimLines } from './claims-table.ts';

/** On a terminal, one line is kept up to date. A log gets a line now and then. */
const INTERVAL_MS = { terminal: 500, log: 60_000 } as const;
/** The page lists all failures. */
const MAX_FAILURES = 5;

/** What a night prints while it goes on, and at its end. */
export class NightView {
  readonly #isSilent: boolean;
  readonly #isLive = process.stdout.isTTY;
  readonly #columns = columnsOf(process.stdout);
  readonly #found = new Set<string>();
  #startMs = 0;
  #budgetMs = 0;
  #runs = 0;
  #operations = 0;
  #shownMs = 0;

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
    this.#operations = tallies.reduce((sum, { operations }) => sum + operations, 0);
    this.#startMs = performance.now() - spentMs;
    this.#budgetMs = budgetMs;
    this.#shownMs = performance.now();
    if (spentMs === 0) return this.say(`Testing ${store} in ${folder}`);
    const again =
      running.length === 0 ? '' : `; ${plural(running.length, 'interrupted run')} will be repeated`;
    this.say(`Continuing ${folder} after ${plural(this.#runs, 'run')}${again}`);
  }

  /** Shows a run in a line of its own if it is the first that failed in this way. */
  show(job: Job, claim: Claim, result: RunResult): void {
    const { verdict, sentence, what, operations } = result;
    this.#runs++;
    if (verdict === 'valid') this.#operations += operations;
    const failure = failureKey({ claim: claim.name, what });
    const isFailed = verdict === 'violation' || verdict === 'error';
    if (isFailed && !this.#found.has(failure)) {
      this.#found.add(failure);
      const isExpected = claim.expect === 'violation' && refutesClaim(result);
      const text = isExpected ? `violation, as expected: ${claim.name}` : sentence;
      const [first, ...log] = quoteLines(text);
      const seed = `${job.cluster} seed ${job.seed}`;
      if (log.length === 0) this.say(`${first} (${seed})`);
      else for (const line of [`${seed}: ${first}`, ...log]) this.say(line);
    }
    this.#showProgress();
  }

  /** Removes the line that is kept up to date. */
  clear(): void {
    if (this.#isLive && !this.#isSilent) clearLiveLine();
  }

  end({ page, index }: NightOutcome, isStopped: boolean): void {
    print(page.sentence);
    for (const line of claimLines(page.claims, this.#columns - 2)) print(`  ${line}`);
    for (const line of failureLines(page.failures)) print(line);
    for (const line of inconclusiveLines(page)) print(line);
    if (isStopped) print('  To continue this night, run the same command again.');
    printLine(`  page  ${forReader.path(index)}`);
  }

  #showProgress(): void {
    const nowMs = performance.now();
    const intervalMs = this.#isLive ? INTERVAL_MS.terminal : INTERVAL_MS.log;
    if (this.#isSilent || nowMs - this.#shownMs < intervalMs) return;
    this.#shownMs = nowMs;
    const minutes = (ms: number) => (ms / 60_000).toFixed(0);
    const time = `${minutes(nowMs - this.#startMs)} of ${minutes(this.#budgetMs)} minutes`;
    const operations = this.#operations.toLocaleString('en');
    const line = `${time}: ${plural(this.#runs, 'run')}, ${operations} operations checked`;
    if (this.#isLive) showLiveLine(line);
    else print(line);
  }
}

/** The failures, each with the command that repeats it, and then those that no longer occur. */
export function failureLines(failures: readonly FailureRow[]): readonly string[] {
  const open = failures.filter(({ status }) => status !== 'fixed');
  const fixed = failures.filter(({ status }) => status === 'fixed');
  const shown = [...open.slice(0, MAX_FAILURES), ...fixed.slice(0, MAX_FAILURES)];
  const hidden = failures.length - shown.length;
  return [
    ...shown.flatMap((failure) => linesOf(failure)),
    ...(hidden === 0 ? [] : [`  and ${hidden} more on the page`]),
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
  const reasonIn = (row: NightPage['inconclusive'][number]) =>
    omitVerdict({ ...row, verdict: 'inconclusive' }).split('\n')[0];
  return [
    `  ${total}:`,
    ...shown.map((row) => `    ${row.claim}: ${reasonIn(row)} (${describeSeeds(row)})`),
    ...(hidden === 0 ? [] : [`    and ${plural(hidden, 'more reason')} on the page`]),
  ];
}

function linesOf(failure: FailureRow): readonly string[] {
  const { isNew, since, claim, what, sentence, status, failed, runs, command } = failure;
  if (status === 'fixed') return [`  fixed: ${claim}: ${what}`];
  const age = isNew ? 'new' : `since ${since.slice(0, 10)}`;
  const rate = status === 'not tried' ? 'not tried again yet' : `failed ${failed} of ${runs} runs`;
  return [...quoteLines(`  ${age}, ${rate}: ${claim}: ${sentence}`), `    repeat: ${command}`];
}
