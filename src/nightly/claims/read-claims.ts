/** Reads and checks the claims in a `splitbrain.yaml`. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import {
  ADJECTIVES,
  isForSingleOperations,
} from '../../../checker/other-criteria/transactions/consistency.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { messageOf, UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { asWritten } from '../../base/yaml/as-written.ts';
import { parseWithSchema } from '../../base/yaml/parse-with-schema.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { RULE_NAMES } from '../../contract/rule-cases.ts';
import type { OptionsOfRole, RunNeeds } from '../../contract/run-options.ts';
import {
  CLAIM_ROLES,
  listByRole,
  pickByRole,
  readFlags,
  SCENARIO_OPTIONS,
} from '../../contract/run-options.ts';
import { getTraits } from '../../contract/runtime.ts';
import { SITUATION_NAMES } from '../../contract/situations.ts';
import type { System } from '../../contract/system.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { listByKind, toKind } from '../../nemesis/faults/list.ts';
import { parseKinds } from '../../nemesis/kinds.ts';
import { drawableFaults, possibleFaults } from '../../nemesis/needs.ts';
import { isScenarioFile, scenarioPath } from '../../nemesis/scenario/named-scenarios.ts';
import { describeGuarantee, isOwnWorkload, planRun, type RunOptions } from '../../run/plan/plan.ts';
import {
  type Claim,
  DEFAULT_CLAIM,
  DEFAULT_EVIDENCE,
  findDefaults,
  nameOnOneLine,
  PLANTED_BUG,
  REAL_TIME_EVIDENCE,
  type RequiredEvidence,
} from './claim.ts';
import { toRunOptions } from './claim-runs.ts';

const TEXT_KEYS = { names: ['name', 'scenario'], settings: 'set' };

/** What each key holds. It completes the sentence "expected …". */
const EXPECTED = {
  claims: 'a list of claims, each with a name',
  name: 'what is claimed to be linearizable, such as: Linearizable reads',
  set: 'settings of the store, such as { reads: linearizable }',
  faults: 'a list of faults, such as [partition, crash]',
  scenario: 'a scenario, such as leader-crash',
  expect: 'linearizable or violation',
  evidence: 'what runs must add up to, such as { operations: 10000, time: 10m }',
  operations: 'a whole number, such as 10000',
  time: 'a duration, such as 10m',
  counts: 'a number for each kind of fault, such as { partition: 5 }',
  situations: 'a number of runs for each situation, such as { split-vote: 5 }',
  rules: 'a number of cases for each rule of Raft, such as { election safety: 100 }',
} as const;

/**
 * The claims in a `splitbrain.yaml`. Without claims, the store is tested for linearizability. If no claim
 * expects a violation, a planted bug is added.
 *
 * @param file null for a program that was named with `--node`
 * @param system decides which settings and faults are possible
 * @throws UsageError that names the file, the line and the fix
 */
export function readClaims(file: string | null, system: System): readonly Claim[] {
  const operations = system.ownOperations?.digest;
  const isOwn = ({ workload = system.workloads[0], consistency }: Claim) =>
    isOwnWorkload(workload) && consistency === undefined;
  const drawnFrom = system.faultList?.kinds.map(toKind).sort();
  return listClaims(file, system).map((claim) => ({
    ...claim,
    ...findDefaults(system),
    ...(operations !== undefined && isOwn(claim) && { operations }),
    ...(drawnFrom && !claim.faults && !claim.scenario && { drawnFrom }),
  }));
}

function listClaims(file: string | null, system: System): readonly Claim[] {
  const yaml = file === null ? null : new YamlFile(file);
  const { claims } = Object(yaml && asWritten(yaml, TEXT_KEYS)) as { readonly claims?: unknown };
  const promised = system.consistency;
  if (yaml === null || (claims === undefined && promised === undefined)) {
    const guarantee = describeGuarantee(system.workloads[0] ?? 'register', system);
    const claim = {
      ...DEFAULT_CLAIM,
      evidence: evidenceOf({ name: '' }, listPossibleFaults(system), system),
    };
    if (guarantee === undefined) return [claim, PLANTED_BUG];
    const name = guarantee.charAt(0).toUpperCase() + guarantee.slice(1);
    return [{ ...claim, name, guarantee }, PLANTED_BUG];
  }
  const subject = isForSingleOperations(promised) ? 'Reads and writes' : 'Transactions';
  const entries =
    claims === undefined && promised !== undefined
      ? [{ name: `${subject} are ${ADJECTIVES[promised]}` }]
      : parseClaims(yaml, claims);
  const read = entries.map((entry, index) => {
    const isRepeated = entries.findIndex(({ name }) => name === entry.name) < index;
    if (isRepeated) {
      const message = `there are two claims '${entry.name}'. Rename one.`;
      throw yaml.error(['claims', index, 'name'], message);
    }
    return claimOf(entry, system, yaml, index);
  });
  return addSelfCheck(read);
}

/** Adds the planted bug that suits these claims, unless one of them expects a violation. */
export function addSelfCheck(read: readonly Claim[]): readonly Claim[] {
  if (read.some(({ expect }) => expect === 'violation')) return read;
  // A client that can only transact cannot run the usual workload.
  if (read.some(({ workload }) => workload === 'bank'))
    return [...read, { ...PLANTED_BUG, workload: 'bank' }];
  // A client that only has queues cannot run the usual workload either.
  const queue = read.find(({ workload }) => workload === 'total-queue');
  if (queue?.guarantee !== undefined)
    return [...read, { ...PLANTED_BUG, workload: 'total-queue', guarantee: queue.guarantee }];
  if (read.some(({ consistency }) => consistency === undefined)) return [...read, PLANTED_BUG];
  // Old values violate the order of a session, but weaker transactional models allow them.
  const { consistency } = read.find((other) => isForSingleOperations(other.consistency)) ?? {};
  if (consistency !== undefined) return [...read, { ...PLANTED_BUG, consistency }];
  return [...read, { ...PLANTED_BUG, consistency: 'strict-serializable' }];
}

function claimOf(entry: ClaimEntry, system: System, yaml: YamlFile, index: number): Claim {
  /** Adds file and line to an error about one key. */
  const at = <T>(path: readonly string[], read: () => T): T => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      throw yaml.error(['claims', index, ...path], messageOf(error));
    }
  };
  const { name, set: settings = {}, expect = 'linearizable', scenario } = entry;
  const given: RunNeeds = readFlags(SCENARIO_OPTIONS, entry);
  const { consistency: asked, ...own } = pickByRole(given, ...CLAIM_ROLES);
  const { workload } = own;
  const plan = (options: Partial<RunOptions>) =>
    planRun({
      ...options,
      seed: 1,
      system,
      faults: [],
      ...(workload !== undefined && { workload }),
    }).config;
  const usual =
    workload === undefined ? system.consistency : at(['workload'], () => plan({})).consistency;
  const consistency = (asked as Claim['consistency']) ?? usual;
  at(['consistency'], () => consistency && plan({ consistency }));
  for (const { flag, property } of listByRole(...CLAIM_ROLES)) {
    if (property in own) at([flag], () => plan({ [property]: Object(own)[property] }));
  }
  const guarantee = describeGuarantee(workload ?? system.workloads[0] ?? 'register', system);
  const faults = at(
    ['faults'],
    () => entry.faults && parseKinds(entry.faults.join() || 'none', system.ownFaults),
  );
  const claim: Claim = {
    name,
    settings,
    expect,
    ...own,
    ...(consistency && { consistency }),
    ...(guarantee && { guarantee }),
    ...(faults !== undefined && { faults }),
    ...(scenario !== undefined && { scenario: pathOf(scenario, yaml.path) }),
    evidence: at(['evidence'], () =>
      evidenceOf(entry, faults ?? listPossibleFaults(system), system),
    ),
  };
  const decisive = ['scenario', 'faults', 'set'].find((key) => key in entry) ?? 'name';
  at([decisive], () => planRun({ seed: 1, system, ...toRunOptions(claim) }));
  if (claim.scenario === undefined) return claim;
  const scenarioHash = createHash('sha256')
    .update(readFileSync(scenarioPath(claim.scenario)))
    .digest('hex');
  return { ...claim, scenarioHash };
}

function listPossibleFaults(system: System): readonly FaultKind[] {
  const kinds = (system.faultList ? drawableFaults : possibleFaults)(system);
  return kinds.filter((kind) => kind !== 'partition' || system.nodeCount !== 1);
}

function pathOf(scenario: string, file: string): string {
  return isScenarioFile(scenario) ? resolve(dirname(file), scenario) : scenario;
}

/** @param possible the kinds of fault that the claim's runs can have */
function evidenceOf(
  { evidence, scenario, faults: chosen }: ClaimEntry,
  possible: readonly FaultKind[],
  system: System,
): RequiredEvidence {
  const { operations, time, faults, situations, rules } = evidence ?? {};
  requireKnown('situation', situations, SITUATION_NAMES);
  requireKnown('rule', rules, RULE_NAMES);
  const kinds =
    faults === undefined ? [] : parseKinds(Object.keys(faults).join() || 'none', system.ownFaults);
  const impossible = kinds.find((kind) => !possible.includes(kind));
  if (impossible !== undefined && scenario === undefined) {
    const fix = `Its runs can have: ${possible.join(', ')}`;
    throw new UsageError(`the runs of this claim never have the fault '${impossible}'. ${fix}`);
  }
  const drawn = chosen === undefined ? drawableFaults(system) : possible;
  const usual = getTraits(system).hasVirtualTime ? DEFAULT_EVIDENCE : REAL_TIME_EVIDENCE;
  const byDefault = listByKind(usual.faults).filter(
    ([kind]) => scenario === undefined && possible.includes(kind) && drawn.includes(kind),
  );
  return {
    operations: operations ?? usual.operations,
    timeMs: time === undefined ? usual.timeMs : parseDurationMs(time, 'time'),
    faults: faults ?? Object.fromEntries(byDefault),
    ...(faults === undefined && { hasDefaultFaults: true }),
    ...(evidence === undefined && getTraits(system).usesContainers && { hasBasics: true }),
    ...(situations && { situations }),
    ...(rules && { rules }),
  };
}

function requireKnown(noun: string, counts: object | undefined, names: readonly string[]): void {
  const unknown = Object.keys(counts ?? {}).find((name) => !names.includes(name));
  if (unknown === undefined) return;
  throw new UsageError(
    `there is no ${noun} '${unknown}'.${suggest(unknown, names)} Choose from ${names.join(', ')}.`,
  );
}

const count = (error: string): z.ZodInt => z.int(error).min(0, error);
const evidence = z.strictObject(
  {
    operations: count(EXPECTED.operations).optional(),
    time: z.string(EXPECTED.time).optional(),
    faults: z.record(z.string(), count(EXPECTED.counts), EXPECTED.counts).optional(),
    situations: z.record(z.string(), count(EXPECTED.situations), EXPECTED.situations).optional(),
    rules: z.record(z.string(), count(EXPECTED.rules), EXPECTED.rules).optional(),
  },
  EXPECTED.evidence,
);

/** The run options of a claim. `planRun` checks their values. */
const options = Object.fromEntries(
  listByRole(...CLAIM_ROLES).map(({ flag, type, choices, expected }) => [
    flag,
    (choices ? z.enum(choices, expected) : z[type](expected)).optional(),
  ]),
) as object as Record<keyof OptionsOfRole<'store' | 'promise'>, z.ZodOptional>;

const claim = z.strictObject(
  {
    name: z.string(EXPECTED.name).overwrite(nameOnOneLine).min(1, EXPECTED.name),
    set: z.record(z.string(), z.json(), EXPECTED.set).optional(),
    ...options,
    faults: z.array(z.string(EXPECTED.faults), EXPECTED.faults).optional(),
    scenario: z.string(EXPECTED.scenario).optional(),
    expect: z.enum(['linearizable', 'violation'], EXPECTED.expect).optional(),
    evidence: evidence.optional(),
  },
  EXPECTED.claims,
);
const file = z.object({ claims: z.array(claim, EXPECTED.claims).min(1, EXPECTED.claims) });

/** A claim as it is written in the file. */
type ClaimEntry = z.output<typeof claim>;

function parseClaims(yaml: YamlFile, claims: unknown): readonly ClaimEntry[] {
  return parseWithSchema(yaml, file, { claims }).claims;
}
