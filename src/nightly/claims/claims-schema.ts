import { z } from 'zod';
import { CONSISTENCIES } from '../../../checker/transactions/consistency.ts';
import { parseWithSchema } from '../../base/yaml/parse-with-schema.ts';
import type { YamlFile } from '../../base/yaml/yaml-file.ts';
import { nameOnOneLine } from './claim.ts';

/** What each key holds. It completes the sentence "expected …". */
const EXPECTED = {
  claims: 'a list of claims, each with a name',
  name: 'what is claimed to be linearizable, such as: Linearizable reads',
  set: 'settings of the store, such as { reads: linearizable }',
  consistency: `one of ${CONSISTENCIES.join(', ')}`,
  workload: 'a workload, such as set-full',
  faults: 'a list of faults, such as [partition, crash]',
  scenario: 'a scenario, such as leader-crash',
  expect: 'linearizable or violation',
  evidence: 'what runs must add up to, such as { operations: 10000, time: 10m }',
  operations: 'a whole number, such as 10000',
  time: 'a duration, such as 10m',
  counts: 'a number for each kind of fault, such as { partition: 5 }',
  situations: 'a number of runs for each situation, such as { split-vote: 5 }',
} as const;

const count = (error: string): z.ZodInt => z.int(error).min(0, error);
const evidence = z.strictObject(
  {
    operations: count(EXPECTED.operations).optional(),
    time: z.string(EXPECTED.time).optional(),
    faults: z.record(z.string(), count(EXPECTED.counts), EXPECTED.counts).optional(),
    situations: z.record(z.string(), count(EXPECTED.situations), EXPECTED.situations).optional(),
  },
  EXPECTED.evidence,
);

const claim = z.strictObject(
  {
    name: z.string(EXPECTED.name).overwrite(nameOnOneLine).min(1, EXPECTED.name),
    set: z.record(z.string(), z.json(), EXPECTED.set).optional(),
    faults: z.array(z.string(EXPECTED.faults), EXPECTED.faults).optional(),
    consistency: z.enum(CONSISTENCIES, EXPECTED.consistency).optional(),
    workload: z.string(EXPECTED.workload).optional(),
    scenario: z.string(EXPECTED.scenario).optional(),
    expect: z.enum(['linearizable', 'violation'], EXPECTED.expect).optional(),
    evidence: evidence.optional(),
  },
  EXPECTED.claims,
);
const file = z.object({ claims: z.array(claim, EXPECTED.claims).min(1, EXPECTED.claims) });

/** A claim as it is written in the file. */
export type ClaimEntry = z.output<typeof claim>;

export function parseClaims(yaml: YamlFile, claims: unknown): readonly ClaimEntry[] {
  return parseWithSchema(yaml, file, { claims }).claims;
}
