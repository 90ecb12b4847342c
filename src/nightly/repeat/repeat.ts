import { getMachine, type Machine } from '../../base/machine.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import type { Coverage } from '../../run/findings/coverage.ts';
import { joinCoverage, markMissing } from '../../run/findings/coverage.ts';
import { Stop } from '../../run/stop.ts';
import { NightBudget } from '../budget.ts';
import { type BugEvidence, count } from '../bugs/evidence.ts';
import {
  countRun,
  findObstacles,
  narrowPrerequisites,
  type Prerequisites,
  toSample,
} from '../bugs/exposure.ts';
import { type FixProof, findMissingRun, judgeBug } from '../bugs/fix.ts';
import { unmaskAllowedExits } from '../bugs/identity.ts';
import { chooseFaults, isWorthReplaying } from '../bugs/next-run.ts';
import type { FailureRate } from '../bugs/rate.ts';
import { addSamples, restoreClaim } from '../bugs/reproducers.ts';
import type { Claim } from '../claims/claim.ts';
import type { EndedRun } from '../journal.ts';
import { Night, type NightScope } from '../night.ts';
import {
  type Job,
  type NextJob,
  NIGHT_FORMAT,
  type RepeatLine,
  type Reproducer,
  type RunResult,
  type Sample,
} from '../records.ts';
import { chooseSeed, playsChains } from '../runs/choose-seed.ts';
import { listReportKeys } from '../runs/run-in-folder.ts';
import type { RunnerRequest } from '../runs/runner.ts';
import { chooseJob } from '../schedule/choose-job.ts';
import type { Goal } from '../state/night-state.ts';
import { listBlockers } from '../state/verdict.ts';
import type { EarlierRuns } from '../strategy.ts';
import { listRepeatGoals } from './goals.ts';
import type { RepeatSubject } from './subject.ts';

/** A failure to repeat, and the means to do it. */
export interface RepeatRequest extends RunnerRequest {
  readonly subject: RepeatSubject;
  readonly claims: readonly Claim[];
  /**
   * The folder for the run that reproduces the failure, and for the first run that fails in each
   * other way. Outside the simulator, more runs are kept.
   */
  readonly results: string;
  readonly budgetMs: number;
  /** How long the failure rate may be measured once the failure has occurred. */
  readonly measureMs: number;
  readonly onProgress: (outcome: RepeatOutcome) => void;
  /** Called if not even one run fits into the budget, with the time that it will take anyway. */
  readonly onOverrun?: (runMs: number) => void;
}

/** What the runs of `repeat` have shown so far. */
export interface RepeatOutcome extends Pick<RepeatSubject, 'changedSettings'> {
  readonly result: 'reproduced' | 'fixed' | 'cannot tell yet';
  /** Whether this version of the store is known to have the bug. */
  readonly isUnchanged: boolean;
  /**
   * Whether more runs would prove nothing, because another failure stops them all, or because an
   * unknown failure has occurred.
   */
  readonly isBlocked: boolean;
  /** The features that the bug needs and runs cannot have, each with the reason. */
  readonly obstacles: Readonly<Record<string, string>>;
  /** Whether it has failures that its scenarios cannot explain. */
  readonly hasUnexplained: boolean;
  /** Includes earlier measurements. Null if no number of passes verifies a fix. */
  readonly proof: FixProof | null;
  /**
   * The rate of the proof, or else of the reproducer that failed most often. Null if no run has
   * failed with a fresh seed.
   */
  readonly rate: (FailureRate & Pick<Reproducer, 'source'>) | null;
  /** All runs, also those of old seeds. */
  readonly runs: number;
  /** The first run that showed it. */
  readonly example: (RunResult & { readonly seed: number }) | null;
  /** The folder of a run that passed; null if none was kept. */
  readonly passedRun: string | null;
  /** The first run of each kind that neither passed nor showed it, with their number. */
  readonly others: readonly (RunResult & { readonly runs: number })[];
  /** What was measured, for the ledger. */
  readonly lines: readonly RepeatLine[];
}

/**
 * Replays the seeds of a failure and then tries fresh seeds, until the failure occurs, enough runs
 * have passed to verify a fix, or the time is up. This is a night with only the goals of one bug.
 */
export async function repeatFailure(request: RepeatRequest): Promise<RepeatOutcome> {
  const { subject, claims, systems, results, budgetMs } = request;
  const canRun = (reproducer: Reproducer) =>
    reproducer.cluster === systems[0].cluster && restoreClaim(claims, reproducer) !== undefined;
  const reproducers = subject.evidence.reproducers.filter(canRun);
  const replays = subject.replays.filter(
    (job) => job.reproducer && canRun(job.reproducer) && isWorthReplaying(job, subject.evidence),
  );
  const usualMs = Math.max(0, ...reproducers.map((reproducer) => reproducer.durationMs));
  const budget = new NightBudget(
    { budgetMs, spentMs: 0, busyMs: 0 },
    usualMs,
    getMachine(systems[0]),
  );
  const stop = new Stop(request.stop);
  const possible = { ...subject, replays, evidence: { ...subject.evidence, reproducers } };
  const scope = new BugScope({ ...request, subject: possible, stop }, budget);
  await new Night({ ...request, stop }, results, budget).run(scope);
  return scope.conclude();
}

/** The scope of `repeat`. It counts in memory, because `--bisect` must record nothing. */
class BugScope implements NightScope {
  readonly #request: RepeatRequest & { readonly stop: Stop };
  readonly #machine: Machine;
  readonly #budget: NightBudget;
  readonly #replays: Job[];
  #samples: readonly Sample[] = [];
  readonly #others = new Map<string, RepeatOutcome['others'][number]>();
  /** The runs that have a folder. */
  readonly #kept: RunResult[] = [];
  #example: RepeatOutcome['example'] = null;
  #measuredUntilMs = Number.POSITIVE_INFINITY;
  #runs = 0;
  #hasBegun = false;
  /**
   * The other known bugs that the runs have shown, and the faults that preceded the failures of the
   * user's scenario.
   */
  readonly #otherBugs = new Set<string>();
  #ownFaults: Prerequisites = {};
  /** The kinds of fault before each random run that has shown it. */
  readonly #failedAfter: (readonly FaultKind[])[] = [];
  /** The passes that count for other bugs too, by their names. */
  readonly #shared = new Map<string, readonly Sample[]>();
  #coverage: Coverage;
  #hasUnknownFailure = false;

  /** @param request its `stop` also interrupts the runs in progress */
  constructor(request: RepeatRequest & { readonly stop: Stop }, budget: NightBudget) {
    const [system] = request.systems;
    this.#request = request;
    this.#coverage = markMissing(system.obstacles);
    this.#machine = getMachine(system);
    this.#replays = [...request.subject.replays];
    this.#budget = budget;
  }

  next(cluster: Job['cluster']): Job | null {
    const job = chooseJob(this.#listGoals(), null, (next) => this.#complete(next));
    if (job === null) return null;
    const fits = this.#budget.hasTimeFor(cluster, job.durationMs);
    const { hasVirtualTime, overheadMs } = getTraits(job);
    // Without any run, there would be no answer.
    const isFirst = hasVirtualTime ? this.#runs === 0 : !this.#hasBegun;
    if (!fits && isFirst && !hasVirtualTime) this.#request.onOverrun?.(job.durationMs + overheadMs);
    this.#hasBegun = true;
    return fits || isFirst ? job : null;
  }

  findClaim({ reproducer }: Job): Claim | undefined {
    return reproducer && restoreClaim(this.#request.claims, reproducer);
  }

  review({ reproducer }: Job): EarlierRuns {
    const others = [...this.#others.values()];
    return {
      folder: this.#request.results,
      kept: this.#kept,
      tables: { ever: this.#request.subject.tried },
      reported: [...(this.#example ? [this.#example] : []), ...others].flatMap(listReportKeys),
      needsPass: this.#findPassedRun() === null,
      isProven: reproducer?.source === 'simplest',
      hasOtherBug: () => others.some(({ verdict }) => verdict === 'violation'),
    };
  }

  /** Takes an old seed off the list, or draws a new one. */
  #complete(next: NextJob): Job | null {
    if (next === this.#replays[0]) return this.#replays.shift() ?? null;
    const { reproducer } = next;
    return reproducer
      ? { ...next, durationMs: reproducer.durationMs, ...this.#aim(reproducer) }
      : null;
  }

  /** Gives a run the faults that the bug needs. */
  #aim(reproducer: Reproducer): Pick<Job, 'seed' | 'chains'> {
    const { claims, systems, subject } = this.#request;
    const first = this.#machine.drawSeed();
    const claim = restoreClaim(claims, reproducer);
    if (claim === undefined) return { seed: first };
    const wanted = chooseFaults(this.#gatherEvidence(), reproducer);
    const system = { ...systems[0], speed: reproducer.speed };
    const request = { system, claim, durationMs: reproducer.durationMs, wanted };
    const seed = first + chooseSeed(request, (position) => first + position);
    const isGuided = reproducer.file === undefined && playsChains(request);
    return { seed, ...(isGuided && { chains: { faults: wanted, cells: subject.cells ?? [] } }) };
  }

  #findPassedRun(): string | null {
    return this.#kept.find(({ verdict }) => verdict === 'valid')?.run ?? null;
  }

  #findObstacles(): RepeatOutcome['obstacles'] {
    return findObstacles(this.#request.subject.evidence, this.#coverage);
  }

  #listGoals(): readonly Goal<null>[] {
    return listRepeatGoals({
      name: this.#request.subject.name,
      evidence: this.#gatherEvidence(),
      replays: this.#replays,
      runs: this.#runs,
      hasShown: this.#example !== null,
      isMeasured: this.#machine.nowMs() >= this.#measuredUntilMs,
      hasObstacles: Object.keys(this.#findObstacles()).length > 0,
      hasUnknownFailure: this.#hasUnknownFailure,
      isStopped: this.#request.stop.stopped,
    });
  }

  note({ job: { seed, why, reproducer }, result: ended }: EndedRun): void {
    const { subject, measureMs, stop, onProgress } = this.#request;
    const result =
      unmaskAllowedExits(ended).find((run) => subject.identify(run, reproducer) === 'subject') ??
      ended;
    const identity = result.verdict === 'violation' ? subject.identify(result, reproducer) : null;
    const isShown = identity === 'subject';
    const { evidence: bug } = subject;
    const sample = reproducer && toSample(countRun(reproducer, result, [bug]), bug.version, bug);
    const isPassed = sample?.passed === 1;
    this.#hasUnknownFailure ||= identity === 'unknown' || result.doubted !== undefined;
    this.#coverage = joinCoverage(this.#coverage, result.coverage);
    this.#runs++;
    if (result.run !== null) this.#kept.push(result);
    if (identity === 'other bug')
      for (const name of subject.listOthers?.(result) ?? []) this.#otherBugs.add(name);
    if (isShown && reproducer?.source === 'own' && result.facts)
      this.#ownFaults = narrowPrerequisites(this.#ownFaults, result.facts);
    if (isShown && reproducer?.source === 'claim' && result.facts)
      this.#failedAfter.push(result.facts.faults);
    // Where a seed does not reproduce a run, a replay counts as a fresh run. The exception is a
    // failed replay of chains that have failed before, which would inflate the rate of random runs.
    const isFresh =
      reproducer &&
      !getTraits(reproducer).isRepeatable &&
      (reproducer.file !== undefined || !isShown);
    if ((why === 'bug' || isFresh) && sample !== undefined) {
      this.#samples = addSamples([...this.#samples, { ...sample, failed: Number(isShown) }]);
    }
    if (isFresh && isPassed) this.#share(reproducer, result);
    if (isShown && this.#example === null) {
      this.#example = { ...result, seed };
      this.#measuredUntilMs = this.#machine.nowMs() + measureMs;
      if (measureMs === 0) stop.set();
    } else if (!isShown && !isPassed) {
      const [key = ''] = listReportKeys(result);
      const first = this.#others.get(key) ?? { ...result, runs: 0 };
      this.#others.set(key, { ...first, runs: first.runs + 1 });
    }
    onProgress(this.conclude());
  }

  /** Runs in real time are expensive, so a pass counts for every bug with the same reproducer. */
  #share(reproducer: Reproducer, result: RunResult): void {
    for (const { name, evidence } of this.#request.subject.companions ?? []) {
      if (!evidence.reproducers.some(({ id }) => id === reproducer.id)) continue;
      const sample = toSample(countRun(reproducer, result, [evidence]), evidence.version, evidence);
      this.#shared.set(name, addSamples([...(this.#shared.get(name) ?? []), sample]));
    }
  }

  #gatherEvidence(): BugEvidence {
    const { evidence } = this.#request.subject;
    const { version, badVersions, samples } = evidence;
    const isNewlyBad = this.#example !== null && !badVersions.includes(version);
    return {
      ...evidence,
      samples: [...samples, ...this.#samples],
      ...(isNewlyBad && { badVersions: [...badVersions, version], laterVersions: [] }),
    };
  }

  conclude(): RepeatOutcome {
    const { subject } = this.#request;
    const { name, evidence: before } = subject;
    const others = [...this.#others.values()];
    const evidence = this.#gatherEvidence();
    const { state, proof } = judgeBug(evidence);
    const isReproduced = this.#example !== null;
    const isFixed = listBlockers(this.#listGoals()).length === 0;
    const none = {
      format: NIGHT_FORMAT,
      ...subject.version,
      reproducer: '',
      runs: 0,
      passed: 0,
      failed: 0,
    };
    const { faults } = this.#ownFaults;
    const lines = before.reproducers.map((other, i) => ({
      bug: name,
      ...none,
      reproducer: other.id,
      ...this.#samples.find(({ reproducer }) => reproducer === other.id),
      ...(other.source === 'own' && faults && { own: { reproducer: other, faults } }),
      isReproduced,
      ...(i === 0 && this.#failedAfter.length > 0 && { failedAfter: this.#failedAfter }),
      ...(isReproduced && subject.isFixed && { hasReturned: true }),
    }));
    const sightings = [...this.#otherBugs].map((bug) => ({ bug, ...none, isReproduced: true }));
    const shared = [...this.#shared].flatMap(([bug, samples]) =>
      samples.map((sample) => ({ bug, ...none, ...sample, isReproduced: false })),
    );
    return {
      result: isReproduced ? 'reproduced' : isFixed ? 'fixed' : 'cannot tell yet',
      changedSettings: subject.changedSettings ?? [],
      isUnchanged: before.badVersions.includes(before.version),
      isBlocked:
        state === 'fixed'
          ? this.#hasUnknownFailure
          : proof !== null && findMissingRun(evidence, proof) === null,
      obstacles: this.#findObstacles(),
      hasUnexplained: (evidence.unexplained ?? []).length > 0,
      proof,
      rate: findRate(evidence, proof),
      runs: this.#runs,
      example: this.#example,
      passedRun: this.#findPassedRun(),
      others,
      lines: [
        ...lines.filter(({ runs }, i) => runs > 0 || (isReproduced && i === 0)),
        ...shared,
        ...sightings,
      ],
    };
  }
}

function findRate(evidence: BugEvidence, proof: FixProof | null): RepeatOutcome['rate'] {
  if (proof !== null) return { ...proof.rate, source: proof.reproducer.source };
  const rates = evidence.reproducers.map((reproducer) => {
    const { failed, runs } = count(evidence, reproducer, evidence.badVersions);
    return { failed, runs, source: reproducer.source };
  });
  return rates.filter(({ failed }) => failed > 0).sort((a, b) => b.failed - a.failed)[0] ?? null;
}
