import { join } from 'node:path';
import { plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import type { BugState, FixProof } from '../../nightly/bugs/fix.ts';
import type { RepeatOutcome } from '../../nightly/repeat/repeat.ts';
import {
  describeObstacles,
  describePasses,
  describeProgress,
  describeProofTime,
  describeRate,
  describeSettings,
} from '../../report/night/fix-wording.ts';
import { formatAccount, formatHeadline } from '../../run/findings/diagnosis.ts';
import { RUN_FILES, readDiagnosis } from '../../run/records/folder.ts';
import { clearLiveLine, print, printLine, showLiveLine } from '../terminal/print.ts';
import { quoteLines } from '../terminal/text.ts';

/** A log gets a line of progress so often. */
const LOG_INTERVAL_MS = 30_000;

/** What `repeat` prints while it goes on, and at its end. */
export class RepeatView {
  readonly #name: string;
  readonly #results: string;
  readonly #isSilent: boolean;
  #hasShownExample = false;
  #shownMs = performance.now();

  constructor(name: string, results: string, isSilent: boolean) {
    this.#name = name;
    this.#results = results;
    this.#isSilent = isSilent;
  }

  /** Says how long the proof of a fix will take. */
  begin({ state, proof }: { readonly state: BugState; readonly proof: FixProof | null }): void {
    if (state === 'not reproduced') this.#printTime(proof, false);
  }

  #printTime(proof: FixProof | null, isOpen: boolean): void {
    const time = proof && describeProofTime(proof, isOpen);
    if (time && !this.#isSilent) print(`  ${time}`);
  }

  show({ result, example, proof, runs, isUnchanged }: RepeatOutcome): void {
    if (this.#isSilent || result === 'fixed') return;
    if (example !== null && !this.#hasShownExample) {
      this.#hasShownExample = true;
      this.clear();
      const diagnosis =
        example.run === null ? null : readDiagnosis(join(this.#results, example.run));
      const summary = diagnosis ? formatHeadline(diagnosis) : example.summary;
      for (const line of quoteLines(`  seed ${example.seed}: ${summary}`)) print(line);
      for (const line of diagnosis ? formatAccount(diagnosis) : []) print(`  ${line}`);
      this.#printReport(example.run);
    }
    const isProving = proof !== null && !isUnchanged;
    const state = example
      ? 'measuring its rate'
      : isProving
        ? describeProgress({ proof })
        : 'looking for it';
    const line = `  ${plural(runs, 'run')}: ${state}`;
    if (process.stdout.isTTY) return showLiveLine(line);
    if (performance.now() - this.#shownMs < LOG_INTERVAL_MS) return;
    this.#shownMs = performance.now();
    print(line);
  }

  clear(): void {
    if (process.stdout.isTTY && !this.#isSilent) clearLiveLine();
  }

  end(outcome: RepeatOutcome): void {
    for (const other of outcome.others) {
      const [reason] = other.sentence.split('\n');
      const what =
        other.verdict === 'valid'
          ? 'passed, but could not have reproduced it'
          : `ended differently: ${reason}`;
      print(`  ${plural(other.runs, 'run')} ${what}`);
      this.#printReport(other.run);
    }
    if (outcome.passedRun !== null) print('  a run that did not reproduce it:');
    this.#printReport(outcome.passedRun);
    if (outcome.result !== 'fixed')
      this.#printTime(outcome.proof, outcome.isUnchanged || outcome.example !== null);
    print(wordOutcome(this.#name, outcome));
  }

  #printReport(run: string | null): void {
    if (run !== null)
      printLine(`  report  ${forReader.path(join(this.#results, run, RUN_FILES.report))}`);
  }
}

/** The last line of `repeat`. It begins with the result. */
export function wordOutcome(name: string, outcome: RepeatOutcome): string {
  const { result, proof, runs, isUnchanged, isBlocked } = outcome;
  const rate = outcome.rate && describeRate(outcome.rate);
  if (result === 'reproduced') return `reproduced: ${name}${rate ? `, so far in ${rate}` : ''}`;
  const obstacles = describeObstacles(outcome.obstacles);
  if (result !== 'fixed' && obstacles.length > 0) {
    return `cannot tell yet: all failures of ${name} involved something that is unavailable here: ${obstacles.join('; ')}. Repeat it where that is available`;
  }
  if (isUnchanged) {
    return `cannot tell yet: ${name} did not occur in ${plural(runs, 'run')}, but the store is not known to have changed since it last failed`;
  }
  if (proof === null && outcome.hasUnexplained) {
    return `cannot tell yet: the scenario of ${name} has passed, but the bug has also occurred without the faults of that scenario. A night shrinks that failure too, or closes the bug after ${QUIET_NIGHTS} nights without it`;
  }
  if (proof === null) {
    return `cannot tell yet: ${name} did not occur in ${plural(runs, 'run')}, but no known scenario reproduces it reliably. To find one, run shrink or repeat with the code that failed`;
  }
  if (result === 'fixed') {
    const parts = proof.parts.map(({ reproducer: { source }, needed }) => ({ source, needed }));
    return `fixed: ${name} occurred in ${rate}, and now ${describePasses(parts)}${describeSettings(outcome)}`;
  }
  if (proof.passed >= proof.needed) {
    return outcome.others.length > 0
      ? `cannot tell yet: ${name} did not occur, but another failure may hide it, so fix that first`
      : `cannot tell yet: ${name} is ${describeProgress({ proof })}. A fix requires a new commit or a change in the working tree`;
  }
  if (isBlocked && proof.lacked.length > 0)
    return `cannot tell yet: ${name} is ${describeProgress({ proof })}. Restore that first`;
  const advice = isBlocked
    ? 'Another failure may hide it, so fix that first'
    : 'For more runs, raise --budget';
  return `cannot tell yet: ${name} is ${describeProgress({ proof })}. ${advice}`;
}
