/** The goals of `repeat`: three of a night's kinds of goal, applied to a single bug. */
import { type BugEvidence, count } from '../bugs/evidence.ts';
import {
  type FixProof,
  findMissingRun,
  findUnmeasured,
  isUseless,
  judgeBug,
  orderToMeasure,
} from '../bugs/fix.ts';
import { measureUnmet } from '../goals/draft.ts';
import type { Job, NextJob, Reproducer } from '../records.ts';
import type { Goal } from '../state/night-state.ts';

/**
 * Without a scenario or a rate, no number of runs verifies a fix. This many runs then check whether
 * the failure still occurs.
 */
const RUNS_WITHOUT_PROOF = 20;

/** What `repeat` knows about its bug so far. */
interface RepeatFacts {
  readonly name: string;
  /** Includes the runs of this command. */
  readonly evidence: BugEvidence;
  /** The old seeds that have not run yet. */
  readonly replays: readonly Job[];
  readonly runs: number;
  readonly hasShown: boolean;
  /** Whether the time for measuring its rate is over. */
  readonly isMeasured: boolean;
  /** Whether runs cannot have a feature that the bug needs. */
  readonly hasObstacles: boolean;
  /** Whether a run has failed in a way that may be the same mistake in another form. */
  readonly hasUnknownFailure: boolean;
  /** Whether the command was stopped, possibly before the old seeds had run. */
  readonly isStopped: boolean;
}

/**
 * The most urgent goal first. The bug is fixed if it has not occurred and no goal blocks a pass.
 */
export function listRepeatGoals(facts: RepeatFacts): readonly Goal<null>[] {
  const { evidence, replays, hasShown } = facts;
  const { state, proof } = judgeBug(evidence);
  const subject = { type: 'bug', name: facts.name } as const;
  const isFixed = state === 'fixed' && !facts.hasUnknownFailure && !facts.isStopped;
  const findUnrated = () => findUnmeasured(evidence, orderToMeasure(evidence));
  return [
    {
      kind: 'replay',
      subject,
      progress: Number(hasShown || replays.length === 0),
      blocks: null,
      nextJob: () => (hasShown ? null : (replays[0] ?? null)),
    },
    {
      kind: 'rate',
      subject,
      progress: Number(proof !== null),
      blocks: null,
      nextJob: () => (hasShown && !facts.isMeasured ? planRun(findUnrated()) : null),
    },
    {
      kind: 'fix',
      subject,
      progress: isFixed ? 1 : measureUnmet(proof?.passed ?? 0, proof?.needed ?? 0),
      blocks: 'inconclusive',
      nextJob: () =>
        hasShown || facts.hasObstacles
          ? null
          : planRun(chooseProofRun(facts, proof, state === 'open')),
    },
  ];
}

function chooseProofRun(
  { evidence, runs }: RepeatFacts,
  proof: FixProof | null,
  isOpen: boolean,
): Reproducer | null {
  if (proof === null) return runs < RUNS_WITHOUT_PROOF ? findLeastTried(evidence) : null;
  if (!isOpen) return findMissingRun(evidence, proof);
  // The store is unchanged, so it still has the bug, and no run can verify a fix.
  return runs < proof.needed ? proof.reproducer : null;
}

/** The reproducer that has had the fewest runs on this version. */
function findLeastTried(evidence: BugEvidence): Reproducer | null {
  const countRuns = (reproducer: Reproducer) =>
    count(evidence, reproducer, [evidence.version]).runs;
  const usable = orderToMeasure(evidence).filter((reproducer) => !isUseless(evidence, reproducer));
  return usable.toSorted((a, b) => countRuns(a) - countRuns(b))[0] ?? null;
}

function planRun(reproducer: Reproducer | null): NextJob | null {
  if (reproducer === null) return null;
  const { claim, cluster, durationMs } = reproducer;
  return { claim, cluster, durationMs, reproducer, why: 'bug' };
}
