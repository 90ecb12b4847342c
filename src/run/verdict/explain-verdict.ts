import { type Coverage, FAST_CLOCK, listMissing } from '../findings/coverage.ts';
import type { RunRecords } from '../records/records.ts';
import type { ExplanationPart } from '../records/verdict-parts/explanation.ts';
import { gatherAssumptions } from './assumptions.ts';
import { explain } from './explain.ts';
import type { GatheredFacts } from './gather-facts.ts';
import { listLeaders } from './leaders.ts';
import type { NamedSymptoms } from './symptom/name-symptoms.ts';

/** Says what led to a verdict, what it rests on, and what its run has left out. */
export function explainVerdict(
  records: RunRecords,
  gathered: GatheredFacts,
  { judgement, anomaly }: NamedSymptoms,
  coverage: Coverage,
): ExplanationPart {
  const { facts, contradiction, traces } = gathered;
  const { story, clues, advice } = explain(records, contradiction, traces, {
    ...judgement,
    faults: facts.faults,
    leaders: listLeaders(records),
    phases: facts.phases,
    anomaly,
  });
  const assumptions = gatherAssumptions(records, gathered, judgement.verdict);
  const { [FAST_CLOCK]: _, ...leftOut } = listMissing(coverage);
  return {
    ...(story.length > 0 && { story }),
    ...(assumptions.length > 0 && { assumptions }),
    ...(Object.keys(leftOut).length > 0 && { leftOut }),
    ...(clues.length > 0 && { clues }),
    ...(advice !== null && { advice }),
  };
}
