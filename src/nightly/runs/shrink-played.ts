import { cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { plural } from '../../../checker/plural.ts';
import { forFile } from '../../base/command-line.ts';
import { getMachine, type Machine } from '../../base/machine.ts';
import { Random } from '../../base/random.ts';
import { getTraits } from '../../contract/runtime.ts';
import { formatChoice } from '../../contract/store-choice.ts';
import type { System } from '../../contract/system.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { writeReport } from '../../report/write.ts';
import { accountsFor, omitEchoes, type Sign, standsFor } from '../../run/findings/same-failure.ts';
import { describeTrueSpeedTry } from '../../run/findings/speed-wording.ts';
import { type FoundSymptom, formatSymptom, toOwnKind } from '../../run/findings/symptom.ts';
import { planPhases } from '../../run/plan/phases.ts';
import { describeGuarantee } from '../../run/plan/plan.ts';
import { RUN_FILES, readRunFile, readVerdictFile, writeJson } from '../../run/records/folder.ts';
import { listChains, listGuesses, type ScenarioGuess } from '../../run/shrink/played/guesses.ts';
import { listPlayed } from '../../run/shrink/played/played.ts';
import { type RecordedFailure, readFailure } from '../../run/shrink/played/read-failure.ts';
import {
  type AttemptResult,
  findBlamed,
  type ShrinkAttempt,
  ShrinkSearch,
  type TriedGuess,
} from '../../run/shrink/played/search.ts';
import { replayAtTrueSpeed } from '../../run/shrink/played/true-speed.ts';
import { wholeScenario } from '../../run/shrink/shrink.ts';
import {
  formatShrunkCommand,
  readShrunk,
  type ShrunkFile,
  type ShrunkOutcome,
  saveShrunk,
} from '../../run/shrink/shrunk-folder.ts';
import type { Job, RunResult } from '../records.ts';
import type { Runner } from './runner.ts';

/** How long the search takes, unless the user or a short night says otherwise. */
export const PLAYED_BUDGET_MS = 300_000;
/** The part of the budget that is kept for writing the result and its reports. */
const SAVING_MS = 10_000;
/** The search ends after this many consecutive runs that did not start. */
const MAX_OBSTACLES = 3;

/** The kinds of fault in a guess. */
export type GuessedKinds = TriedGuess<AttemptResult>['kinds'];

/** A failed run that no seed reproduces, and what is needed to replay its faults. */
export interface PlayedRequest {
  readonly folder: string;
  readonly system: System;
  readonly runner: Runner;
  readonly budgetMs: number;
  /** Default: all lanes of the runner. */
  readonly lanes?: readonly Job['cluster'][];
  /** Which of the run's findings to look for. Default: the one that leads. */
  readonly failure?: Sign | undefined;
  /**
   * Whether a finding belongs to another bug, although it looks like `failure`. Default: no finding
   * does
   */
  readonly isOtherBug?: ((result: RunResult, found: FoundSymptom) => boolean) | undefined;
  /** Runs are numbered from 1. */
  readonly onBegin?: (number: number, scenario: Scenario, guesses: readonly GuessedKinds[]) => void;
  readonly onEnd?: (number: number, trial: PlayedTrial) => void;
}

/** A run of the search. */
export interface PlayedTrial extends AttemptResult {
  readonly seed: number;
  readonly command: string;
  readonly result: RunResult;
  /** Whether it would have gone on to its final reads after a wrong answer. */
  readonly isWhole: boolean;
  /** If the run played several guesses: the guess during which it failed. */
  readonly blamed?: GuessedKinds | undefined;
  /** The run's findings that are not a form of the failure being shrunk. */
  readonly others: readonly FoundSymptom[];
}

/** The result of a search. The folders of the listed runs are inside the runner's folder. */
export interface PlayedOutcome {
  /** Null if no run has failed in the same way. */
  readonly simplest: ShrunkOutcome | null;
  /** The runs of the simplest scenario, without their folders. */
  readonly trials: readonly PlayedTrial[];
  /** The first run with each other finding. It is kept, because no seed reproduces it. */
  readonly others: readonly PlayedTrial[];
  /** The last run, if the search has ended because none could start. */
  readonly obstacle: RunResult | null;
}

/**
 * Searches for a few of a run's faults that often cause the same failure, measures how often, and
 * saves them in the run's folder. The search continues from the result of an earlier search. If it
 * is stopped, it uses the best result so far.
 *
 * @throws UsageError if the run's records cannot be read
 */
export async function shrinkPlayed(request: PlayedRequest): Promise<PlayedOutcome> {
  const { folder, system } = request;
  const original = await readWhole(folder, system);
  const shrunk = readShrunk(folder);
  const isKept = shrunk !== null && existsSync(join(folder, shrunk.run, RUN_FILES.verdict));
  const earlier = isKept
    ? readResult(await readWhole(join(folder, shrunk.run), system), shrunk)
    : undefined;
  const search = new ShrinkSearch<PlayedTrial>(
    earlier ? [] : listGuesses(original, original.sites),
    {
      earlier,
      showsLate:
        describeGuarantee(original.config.workload, system) !== undefined || isLate(original),
    },
  );
  return await new Shrinking(request, original, search).run();
}

/** Whether a run has failed only after its faults. Watches are only checked then. */
function isLate({ sites: [site], verdict }: RecordedFailure): boolean {
  const endNs = verdict.phases.find(({ name }) => name === 'faults')?.endNs ?? 0;
  return site === undefined || site.atNs > endNs || verdict.failure?.kind === 'event';
}

/** Reads a failed run, and completes its scenario with all of the run's options except the seed. */
async function readWhole(folder: string, system: System): Promise<RecordedFailure> {
  const recorded = await readFailure(folder);
  const { run: needs, ...scenario } = wholeScenario({ ...recorded, system });
  const { seed: _, nodes, settings, ...load } = needs;
  const run = {
    ...load,
    ...(recorded.scenario.run?.nodes !== undefined && { nodes }),
    ...(Object.keys(settings).length > 0 && { settings }),
  };
  return { ...recorded, scenario: { ...scenario, run } };
}

/**
 * Turns the result of an earlier search into a guess. It uses the round with the most faults,
 * because the failure may have cut the last round short.
 */
function readResult(run: RecordedFailure, { passes = {} }: ShrunkFile) {
  const played = listPlayed(run);
  const [faults = []] = listChains(played).toSorted((a, b) => b.length - a.length);
  const guess: ScenarioGuess = { run, played, faults, hasOwnLoad: true };
  return { guess, passes };
}

/** One such search in progress: it makes the runs that `ShrinkSearch` asks for. */
class Shrinking {
  readonly #request: PlayedRequest;
  readonly #original: RecordedFailure;
  readonly #failure: Sign;
  readonly #search: ShrinkSearch<PlayedTrial>;
  readonly #trials: PlayedTrial[] = [];
  readonly #machine: Machine;
  readonly #endMs: number;
  /** Keeps a second search from using the seeds of the first. */
  readonly #salt: string;
  #begun = 0;
  #hasTriedTrueSpeed = false;
  #failsAtTrueSpeed: boolean | undefined;
  /** The longest time that a run has taken beyond its length. */
  #overheadMs: number;

  constructor(
    request: PlayedRequest,
    original: RecordedFailure,
    search: ShrinkSearch<PlayedTrial>,
  ) {
    this.#request = request;
    this.#machine = getMachine(request.system);
    this.#original = original;
    this.#failure = request.failure ?? original.verdict.symptoms?.[0] ?? { kind: toOwnKind('') };
    this.#search = search;
    this.#salt = readShrunk(request.folder)?.run ?? '';
    this.#endMs = this.#machine.nowMs() + request.budgetMs - SAVING_MS;
    this.#overheadMs = getTraits(original.config).overheadMs;
  }

  async run(): Promise<PlayedOutcome> {
    const { runner, lanes } = this.#request;
    await runner.schedule(() => this.#begin(), lanes);
    const { best } = this.#search;
    await runner.schedule(() => this.#beginAtTrueSpeed(), lanes);
    const seen = new Set<string>();
    const others = this.#trials.filter((trial) => {
      const before = seen.size;
      for (const other of trial.others) seen.add(formatSymptom(other));
      return seen.size > before;
    });
    const simplest = best === undefined ? null : await this.#save(best, others);
    for (const { result } of this.#trials.filter((trial) => !others.includes(trial))) {
      if (result.run !== null)
        rmSync(join(runner.folder, result.run), { recursive: true, force: true });
    }
    const trials = (best?.runs ?? []).map((run) =>
      others.includes(run) ? run : { ...run, result: { ...run.result, run: null } },
    );
    return { simplest, trials, others, obstacle: this.#findObstacle() };
  }

  #begin(): Promise<void> | null {
    if (this.#findObstacle() !== null) return null;
    const reservedMs = this.#planTrueSpeed()?.costMs ?? 0;
    const attempt = this.#search.begin(
      this.#endMs - this.#machine.nowMs() - this.#overheadMs - reservedMs,
    );
    if (attempt === null) return null;
    return this.#try(attempt).then((trial) => {
      const hasRun =
        trial !== null && trial.result.obstacle !== 'failed start' && !isCutShort(trial.result);
      this.#search.end(attempt, hasRun ? trial : null);
    });
  }

  /**
   * Plans the final run at normal speed for a search on a fast clock. Null if no such run is
   * needed, or there is no time for it.
   */
  #planTrueSpeed(): (ShrinkAttempt<PlayedTrial> & { readonly costMs: number }) | null {
    const { best } = this.#search;
    if (best?.guess.run.config.speed === undefined) return null;
    const scenario = replayAtTrueSpeed(best.guess);
    const costMs = scenario.run.durationMs + this.#overheadMs;
    const hasTime = this.#machine.nowMs() + costMs <= this.#endMs;
    return hasTime ? { scenario, candidates: [best], isAlone: true, costMs } : null;
  }

  #beginAtTrueSpeed(): Promise<void> | null {
    const attempt = this.#planTrueSpeed();
    if (attempt === null || this.#hasTriedTrueSpeed) return null;
    this.#hasTriedTrueSpeed = true;
    return this.#try(attempt).then((trial) => {
      if (trial?.outcome === 'same' || trial?.outcome === 'milder') this.#failsAtTrueSpeed = true;
      else if (trial?.result.verdict === 'valid') this.#failsAtTrueSpeed = false;
    });
  }

  /** Null if it was interrupted. */
  async #try(attempt: ShrinkAttempt<PlayedTrial>): Promise<PlayedTrial | null> {
    const { folder, runner, onBegin, onEnd } = this.#request;
    const { scenario, candidates, isAlone } = attempt;
    const { config } = this.#original;
    const number = ++this.#begun;
    // A night identifies runs by seed and has already used the following seeds, so draw a new one.
    const seed = new Random(config.seed).fork(`shrink ${number}${this.#salt}`).int(2 ** 31);
    // Another wrong answer must not end each run before the failure has had its chance.
    const isHidden = isAlone && candidates.some((candidate) => candidate.count('other') > 0);
    const isWhole = isHidden || this.#needsFinalReads(attempt);
    const command = formatShrunkCommand(folder, runner.nameStore(config));
    onBegin?.(
      number,
      scenario,
      candidates.map(({ kinds }) => kinds),
    );
    const startMs = this.#machine.nowMs();
    const result = await runner.play(() => ({
      cluster: config.cluster,
      options: { seed, scenario, stopOnViolation: !isWhole },
      command,
      hasPlantedBug: false,
      windsDown: !isHidden,
      wanted: { verdicts: ['violation'], known: [] },
    }));
    if (result === null) return null;
    const costMs = this.#machine.nowMs() - startMs;
    const { outcome, others } = this.#judge(result);
    const durationMs = scenario.run?.durationMs ?? config.durationMs;
    this.#overheadMs = Math.max(this.#overheadMs, costMs - durationMs);
    const own = others.length > 0 && result.run !== null && (await this.#detach(result.run));
    const counts = {
      outcome,
      costMs,
      isLate: (result.facts?.time?.atMs ?? 0) > durationMs - planPhases(durationMs).healedMs,
      tries: result.rounds ?? 0,
      chains: result.chains ?? [],
    };
    const blamed = isAlone ? undefined : findBlamed(attempt, counts)?.kinds;
    const trial = { ...counts, seed, result, isWhole, others, blamed, command: own || command };
    this.#trials.push(trial);
    onEnd?.(number, trial);
    return trial;
  }

  /**
   * One whole run must show that the wrong answers of a guess persist. All other tries stop at the
   * first wrong answer.
   */
  #needsFinalReads({ isAlone, candidates }: ShrinkAttempt<PlayedTrial>): boolean {
    const guarantee = describeGuarantee(this.#original.config.workload, this.#request.system);
    const isUnproven = isAlone && candidates.some((candidate) => candidate.count('same') === 0);
    return (this.#failure.isLasting === true && isUnproven) || guarantee !== undefined;
  }

  /** Gives a run with another failure a command that plays its own scenario, and returns it. */
  async #detach(name: string): Promise<string> {
    const folder = join(this.#request.runner.folder, name);
    const run = readRunFile(folder);
    const command = forFile.command(
      'run',
      ...formatChoice(run.store ?? {}),
      '--scenario',
      forFile.path(join(folder, RUN_FILES.scenario)),
    );
    writeJson(join(folder, RUN_FILES.run), { ...run, command });
    await writeReport(folder);
    return command;
  }

  #judge(result: RunResult): Pick<PlayedTrial, 'outcome' | 'others'> {
    const { facts, obstacle, verdict } = result;
    const failure = this.#failure;
    const symptoms = facts?.symptoms ?? [];
    const own = symptoms.filter(
      (symptom) =>
        (standsFor([symptom], failure) || accountsFor(failure, symptom, true)) &&
        !this.#request.isOtherBug?.(result, symptom),
    );
    const others = omitEchoes(symptoms).filter((symptom) => !own.includes(symptom));
    if (obstacle === 'mistake') return { outcome: 'refused', others };
    if (own.length > 0) return { outcome: standsFor(own, failure) ? 'same' : 'milder', others };
    return { outcome: verdict === 'violation' ? 'other' : 'passed', others };
  }

  #findObstacle(): RunResult | null {
    const last = this.#trials
      .slice(-MAX_OBSTACLES)
      .filter(({ result }) => result.obstacle !== undefined || isCutShort(result));
    return last[MAX_OBSTACLES - 1]?.result ?? null;
  }

  /** @param kept the runs whose folders must stay where they are */
  async #save(
    best: TriedGuess<PlayedTrial>,
    kept: readonly PlayedTrial[],
  ): Promise<ShrunkOutcome | null> {
    const { runs, failed, guess } = best;
    const { folder: original, runner } = this.#request;
    const [quickest] = runs
      .filter(({ outcome }) => outcome === 'same')
      .sort((a, b) => a.others.length - b.others.length || a.tries - b.tries);
    if (!quickest?.result.run) return null;
    const folder = join(runner.folder, quickest.result.run);
    const verdict = readVerdictFile(folder);
    if (verdict === null) return null;
    const failsAtTrueSpeed = this.#failsAtTrueSpeed;
    const rate = `This has failed in ${failed} of ${plural(runs.length, 'run')}`;
    const { speed } = guess.run.config;
    const about = speed
      ? `${rate} at speed ${speed}. ${describeTrueSpeedTry(failsAtTrueSpeed)}`
      : `${rate}.`;
    const simplest = saveShrunk(
      original,
      { folder, verdict, run: readRunFile(folder) },
      { ...best.makeScenario(), about },
      {
        faults: { before: listPlayed(this.#original).length, left: guess.faults.length },
        isMinimal: this.#search.isMinimal,
        repeated: { failed, runs: runs.length },
        passes: this.#search.passes,
        ...(failsAtTrueSpeed !== undefined && { failsAtTrueSpeed }),
      },
    );
    if (kept.includes(quickest)) cpSync(simplest.folder, folder, { recursive: true });
    // Both reports are written, because they link to each other.
    await writeReport(simplest.folder);
    await writeReport(original);
    return simplest;
  }
}

/** Whether a lack of disk space or memory ended a run before it could show a failure. */
function isCutShort({ shortage, verdict }: RunResult): boolean {
  return shortage !== undefined && verdict === 'error';
}
