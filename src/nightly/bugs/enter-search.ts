import { join, relative, sep } from 'node:path';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { listFaultKinds, sortKinds } from '../../nemesis/kinds.ts';
import { faultActions, type Scenario } from '../../nemesis/scenario/scenario.ts';
import type { Claim } from '../claims/claim.ts';
import type { Journal } from '../journal.ts';
import type { Bug, FailureLine, Reproducer, RunResult } from '../records.ts';
import type { PlayedOutcome, PlayedRequest, PlayedTrial } from '../runs/shrink-played.ts';
import { findBug, listSymptoms } from './identity.ts';
import { readReproducers, saveScenario } from './reproducers.ts';

/** A failed run of a night that is shrunk for one of its bugs. */
export interface ShrunkExample {
  readonly bug: string;
  readonly line: FailureLine;
  readonly claim: Claim;
}

/** How that bug has shown in that run, which may have shown others too, and how to tell it from the other known bugs. */
export function aimSearch(
  { bug, line }: ShrunkExample,
  bugs: readonly Bug[],
): Pick<PlayedRequest, 'failure' | 'isOtherBug'> {
  return {
    failure: listSymptoms(line).find((found) => findBug(bugs, line, found)?.name === bug),
    isOtherBug: (result, found) => (findBug(bugs, result, found)?.name ?? bug) !== bug,
  };
}

/**
 * Gives a bug the scenario that a search has found. The runs of that scenario measure its rate, and other
 * violations of the search count like any that the night finds.
 */
export function enterSearch(
  journal: Journal,
  example: ShrunkExample,
  { simplest, trials, others }: PlayedOutcome,
): void {
  const { bug, line, claim } = example;
  const origin = { claim: line.claim, cluster: line.cluster };
  const read = (run: string | null) => readReproducers(join(journal.folder, run ?? ''), line);
  const enter = (reproducer: Reproducer, { seed, result, command, costMs }: PlayedTrial) => {
    const { durationMs } = reproducer;
    const job = { ...origin, seed, durationMs, reproducer, why: 'trial' } as const;
    const { spentMs, busyMs } = journal.stored.night;
    saveScenario(journal.folder, reproducer);
    journal.end(
      { job, claim, result: setLength(result, durationMs), command, costMs },
      { spentMs, busyMs },
    );
  };
  const reproducers = read(line.run);
  journal.addStudy({
    ...origin,
    bug,
    seed: line.seed,
    scenario: line.scenario,
    reproducers,
    ...(simplest && {
      simplest: {
        run: relative(journal.folder, simplest.folder).split(sep).join('/'),
        seed: simplest.run.config.seed,
        faults: listFaultKinds(simplest.scenario),
        isMinimal: simplest.shrunk.isMinimal,
        trigger: listTrigger(simplest.scenario, line),
      },
    }),
  });
  const short = reproducers.find(({ source }) => source === 'simplest');
  if (short !== undefined) for (const trial of trials) enter(short, trial);
  for (const trial of others.filter((one) => !trials.includes(one))) {
    for (const own of read(trial.result.run)) {
      enter(own, trial);
      journal.addStudy({ ...origin, seed: trial.seed, scenario: own.id, reproducers: [own] });
    }
  }
}

/** The kinds of fault in a confirmed chain, as a failed run records them. The run from which it was taken must fit. */
function listTrigger(scenario: Scenario, { facts }: FailureLine): readonly FaultKind[] {
  const kills = faultActions(scenario).flatMap(({ fault }) =>
    fault.kind === 'ambush' ? (fault.how ?? 'crash') : [],
  );
  return sortKinds([...listFaultKinds(scenario), ...kills]).filter((kind) =>
    facts?.faults.includes(kind),
  );
}

/** The runs of a search differ in length. A short pass that counts as a whole one only lowers the rate. */
function setLength(result: RunResult, ofMs: number): RunResult {
  const { facts } = result;
  const time = facts?.time && { atMs: Math.min(facts.time.atMs, ofMs), ofMs };
  return { ...result, timeMs: ofMs, ...(facts && time && { facts: { ...facts, time } }) };
}
