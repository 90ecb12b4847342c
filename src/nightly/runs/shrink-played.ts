import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { plural } from '../../../checker/plural.ts';
import { forFile } from '../../base/command-line.ts';
import { getMachine, type Machine } from '../../base/machine.ts';
import { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { getTraits } from '../../contract/runtime.ts';
import { formatChoice, readChoice } from '../../contract/store-choice.ts';
import type { System } from '../../contract/system.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { writeReport } from '../../report/write.ts';
import { accountsFor, type Sign, standsFor } from '../../run/findings/same-failure.ts';
import { describeTrueSpeedTry } from '../../run/findings/speed-wording.ts';
import { planPhases } from '../../run/plan/phases.ts';
import { describeGuarantee } from '../../run/plan/plan.ts';
import { RUN_FILES, readRunFile, readVerdictFile, writeJson } from '../../run/records/folder.ts';
import { listPlayed } from '../../run/shrink/played/played.ts';
import { type RecordedFailure, readFailure } from '../../run/shrink/played/read-failure.ts';
import { Candidate, Search, type Trial } from '../../run/shrink/played/search.ts';
import { replayAtTrueSpeed } from '../../run/shrink/played/true-speed.ts';
import { wholeScenario } from '../../run/shrink/shrink.ts';
import {
  formatShrunkCommand,
  type ShrunkOutcome,
  saveShrunk,
} from '../../run/shrink/shrunk-folder.ts';
import type { Job, RunResult } from '../records.ts';
import { listReportKeys } from './run-in-folder.ts';
import type { Runner } from './runner.ts';

/** How long the search takes, unless the user or a short night says otherwise. */
export const PLAYED_BUDGET_MS = 300_000;
/** The part of the budget that is kept for writing the result and its reports. */
const SAVING_MS = 10_000;
/** After so many runs in a row that did not start, the next one would not either. */
const MAX_OBSTACLES = 3;

/** A failed run that no seed repeats, and the means to play its faults again. */
export interface PlayedRequest {
  readonly folder: string;
  readonly system: System;
  readonly runner: Runner;
  readonly budgetMs: number;
  /** Default: all of the runner. */
  readonly lanes?: readonly Job['cluster'][];
  /** Which of the run's findings to look for. Default: the one that leads. */
  readonly failure?: Sign | undefined;
  /** Runs are numbered from 1. */
  readonly onBegin?: (number: number, scenario: Scenario) => void;
  readonly onEnd?: (number: number, trial: PlayedTrial) => void;
}

/** A run of the search. */
export interface PlayedTrial extends Trial {
  readonly seed: number;
  readonly command: string;
  readonly result: RunResult;
}

/** What a search has found. The folders of the runs in its lists are in that of the runner. */
export interface PlayedOutcome {
  /** Null if no run has failed in the same way. */
  readonly simplest: ShrunkOutcome | null;
  /** The runs of the simplest scenario, without their folders. */
  readonly trials: readonly PlayedTrial[];
  /** The first run of each other violation. No seed repeats it, so it is kept. */
  readonly others: readonly PlayedTrial[];
  /** The last run, if the search has ended because none could start. */
  readonly obstacle: RunResult | null;
}

/**
 * Looks for a few faults of a run that often fail like it, measures how often, and saves them in the
 * folder of that run. After a stop, the best so far counts.
 *
 * @throws UsageError if the run's records cannot be read
 */
export async function shrinkPlayed(request: PlayedRequest): Promise<PlayedOutcome> {
  const recorded = await readFailure(request.folder);
  const { run: needs, ...scenario } = wholeScenario({ ...recorded, system: request.system });
  const { seed: _, nodes, settings, ...load } = needs;
  const run = {
    ...load,
    ...(recorded.scenario.run?.nodes !== undefined && { nodes }),
    ...(Object.keys(settings).length > 0 && { settings }),
  };
  return await new Shrinking(request, { ...recorded, scenario: { ...scenario, run } }).run();
}

/** One such search in progress: it makes the runs that `Search` asks for. */
class Shrinking {
  readonly #request: PlayedRequest;
  readonly #original: RecordedFailure;
  readonly #failure: Sign;
  readonly #search: Search<PlayedTrial>;
  readonly #trials: PlayedTrial[] = [];
  readonly #machine: Machine;
  readonly #endMs: number;
  #begun = 0;
  /** The faults of the best candidate, once they are tried at true speed. */
  #slowed: Candidate<PlayedTrial> | null = null;
  /** The most that a run takes besides its length. */
  #overheadMs: number;

  constructor(request: PlayedRequest, original: RecordedFailure) {
    this.#request = request;
    this.#machine = getMachine(request.system);
    this.#original = original;
    this.#failure = request.failure ?? original.verdict.symptoms?.[0] ?? { kind: '' };
    this.#search = new Search(original, original.sites);
    this.#endMs = this.#machine.nowMs() + request.budgetMs - SAVING_MS;
    this.#overheadMs = getTraits(original.config).overheadMs;
  }

  async run(): Promise<PlayedOutcome> {
    const { runner, lanes } = this.#request;
    await runner.schedule(() => this.#begin(), lanes);
    const { best } = this.#search;
    await runner.schedule(() => this.#beginAtTrueSpeed(), lanes);
    const simplest = best === undefined ? null : await this.#save(best);
    const violations = this.#trials.filter(
      ({ outcome, result }) => outcome === 'other' && result.verdict === 'violation',
    );
    const others = [
      ...new Map(
        violations.toReversed().map((one) => [listReportKeys(one.result)[0], one]),
      ).values(),
    ];
    for (const { result } of this.#trials.filter((one) => !others.includes(one))) {
      if (result.run !== null)
        rmSync(join(runner.folder, result.run), { recursive: true, force: true });
    }
    const trials = (best?.trials ?? []).map((one) =>
      others.includes(one) ? one : { ...one, result: { ...one.result, run: null } },
    );
    return { simplest, trials, others, obstacle: this.#findObstacle() };
  }

  #begin(): Promise<void> | null {
    if (this.#findObstacle() !== null) return null;
    const reservedMs = this.#planTrueSpeed()?.costMs ?? 0;
    // However small the budget is, one run is made.
    const limitMs =
      this.#begun === 0
        ? Infinity
        : this.#endMs - this.#machine.nowMs() - this.#overheadMs - reservedMs;
    const candidate = this.#search.begin(limitMs);
    return candidate && this.#try(candidate, candidate.makeScenario(limitMs), ++this.#begun);
  }

  /** The last run of a search on a fast clock. Null if there is none, or no time for it. */
  #planTrueSpeed(): { readonly scenario: Scenario; readonly costMs: number } | null {
    const { best } = this.#search;
    if (best?.run.config.speed === undefined) return null;
    const scenario = replayAtTrueSpeed(best.faults, best.run);
    const costMs = (scenario.run?.durationMs ?? 0) + this.#overheadMs;
    return this.#machine.nowMs() + costMs <= this.#endMs ? { scenario, costMs } : null;
  }

  #beginAtTrueSpeed(): Promise<void> | null {
    const { best } = this.#search;
    const planned = this.#planTrueSpeed();
    if (best === undefined || planned === null || this.#slowed !== null) return null;
    this.#slowed = new Candidate(best.faults, best.run);
    return this.#try(this.#slowed, planned.scenario, ++this.#begun);
  }

  get #failsAtTrueSpeed(): boolean | undefined {
    const [trial] = this.#slowed?.trials ?? [];
    if (trial?.outcome === 'same' || trial?.outcome === 'milder') return true;
    return trial?.result.verdict === 'valid' ? false : undefined;
  }

  async #try(candidate: Candidate<PlayedTrial>, scenario: Scenario, number: number): Promise<void> {
    const { folder, runner, onBegin, onEnd } = this.#request;
    const { config } = this.#original;
    // A night tells its runs apart by their seeds, and has used the next ones.
    const seed = new Random(config.seed).fork(`shrink ${number}`).int(2 ** 31);
    // Another wrong answer must not end each run before the failure has had its chance.
    const isHidden = this.#trials.some(
      ({ outcome, result }) => outcome !== 'same' && result.verdict === 'violation',
    );
    const command = formatShrunkCommand(folder, runner.nameStore(config));
    onBegin?.(number, scenario);
    const startMs = this.#machine.nowMs();
    const result = await runner.play(() => ({
      cluster: config.cluster,
      options: { seed, scenario, stopOnViolation: !isHidden && !this.#needsFinalReads },
      command,
      hasPlantedBug: false,
      windsDown: !isHidden,
      wanted: { verdicts: ['violation'], known: [] },
    }));
    if (result === null) return;
    const costMs = this.#machine.nowMs() - startMs;
    const outcome = this.#judge(result);
    const durationMs = scenario.run?.durationMs ?? config.durationMs;
    const { warmUpMs, faultsMs } = planPhases(durationMs);
    const verdict = result.run === null ? null : readVerdictFile(join(runner.folder, result.run));
    const failedMs = (verdict?.sites?.[0]?.atNs ?? Infinity) / NS_PER_MS;
    // A round is one chance, however early in it the failure comes.
    const { everyMs = 1 } = scenario;
    const exposureMs =
      everyMs * Math.ceil(Math.max(0, Math.min(faultsMs, failedMs - warmUpMs)) / everyMs);
    this.#overheadMs = Math.max(
      this.#overheadMs,
      costMs - Math.min(durationMs, isHidden ? Infinity : failedMs),
    );
    const own = outcome === 'other' && result.run !== null && (await this.#detach(result.run));
    const trial = { outcome, exposureMs, costMs, seed, result, command: own || command };
    // A cluster that did not start says nothing about its scenario.
    if (result.obstacle === 'failed start') candidate.begun -= 1;
    else candidate.trials.push(trial);
    this.#trials.push(trial);
    onEnd?.(number, trial);
  }

  get #needsFinalReads(): boolean {
    const guarantee = describeGuarantee(this.#original.config.workload, this.#request.system);
    return this.#failure.isLasting === true || guarantee !== undefined;
  }

  /** Gives a run with another failure the command for its own scenario, and returns that. */
  async #detach(name: string): Promise<string> {
    const folder = join(this.#request.runner.folder, name);
    const run = readRunFile(folder);
    const command = forFile.command(
      'run',
      ...formatChoice(readChoice(run) ?? {}),
      '--scenario',
      forFile.path(join(folder, RUN_FILES.scenario)),
    );
    writeJson(join(folder, RUN_FILES.run), { ...run, command });
    await writeReport(folder);
    return command;
  }

  #judge({ facts, obstacle }: RunResult): Trial['outcome'] {
    const symptoms = facts?.symptoms ?? [];
    if (obstacle === 'mistake') return 'refused';
    if (standsFor(symptoms, this.#failure)) return 'same';
    return symptoms.some((one) => accountsFor(this.#failure, one, true)) ? 'milder' : 'other';
  }

  #findObstacle(): RunResult | null {
    const last = this.#trials
      .slice(-MAX_OBSTACLES)
      .filter(({ result }) => result.obstacle !== undefined);
    return last[MAX_OBSTACLES - 1]?.result ?? null;
  }

  async #save(best: Candidate<PlayedTrial>): Promise<ShrunkOutcome | null> {
    const { trials, failed, faults } = best;
    const { folder: original, runner } = this.#request;
    const [quickest] = trials
      .filter(({ outcome }) => outcome === 'same')
      .sort((a, b) => a.exposureMs - b.exposureMs);
    const folder = join(runner.folder, quickest?.result.run ?? '');
    const verdict = readVerdictFile(folder);
    if (verdict === null) return null;
    const failsAtTrueSpeed = this.#failsAtTrueSpeed;
    const rate = `This has failed in ${failed} of ${plural(trials.length, 'run')}`;
    const { speed } = best.run.config;
    const about = speed
      ? `${rate} at speed ${speed}. ${describeTrueSpeedTry(failsAtTrueSpeed)}`
      : `${rate}.`;
    const simplest = saveShrunk(
      original,
      { folder, verdict, run: readRunFile(folder) },
      { ...best.makeScenario(), about },
      {
        faults: { before: listPlayed(this.#original).length, left: faults.length },
        isMinimal: this.#search.isMinimal,
        repeated: { failed, runs: trials.length },
        ...(failsAtTrueSpeed !== undefined && { failsAtTrueSpeed }),
      },
    );
    // They link to each other.
    await writeReport(simplest.folder);
    await writeReport(original);
    return simplest;
  }
}
