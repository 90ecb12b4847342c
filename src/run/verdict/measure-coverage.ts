import { addCases, listCheckedRules } from '../../contract/rule-cases.ts';
import { findInterruption } from '../../nemesis/fault-record.ts';
import { getRuleKey } from '../findings/catalogue.ts';
import type { Coverage } from '../findings/coverage.ts';
import {
  ANY_RULE,
  FAST_CLOCK,
  joinCoverage,
  LARGE_VALUES,
  LEAKED_CUT,
  markMissing,
  nameLogCheck,
  needEach,
  UPGRADE_STEPS,
} from '../findings/coverage.ts';
import type { RunRecords } from '../records/records.ts';
import { findLast } from '../records/records.ts';
import type { RunFacts } from './judge.ts';

/** What the checks of a run have covered. */
export function measureCoverage(records: RunRecords, facts: RunFacts): Coverage {
  const { speed, speedObstacle, system } = records.run.config;
  const dateObstacle =
    facts.circumstances?.['future date'] &&
    `at speed ${speed}, the store failed because its date had run ahead`;
  const obstacle = dateObstacle || speedObstacle;
  return joinCoverage(
    coverFaults(records, facts),
    coverClient(records),
    coverRules(facts),
    needEach(system.logFindings?.map(nameLogCheck) ?? []),
    facts.upgrade && { [UPGRADE_STEPS]: facts.upgrade.releases.length - 1 },
    obstacle ? { [FAST_CLOCK]: { missing: obstacle } } : needEach(speed ? [FAST_CLOCK] : []),
  );
}

/** A fault whose effect was not measured counts only if an ambush has interrupted it. */
function coverFaults({ run, observations }: RunRecords, { faults }: RunFacts): Coverage {
  const strikes = faults.flatMap(({ strikes = [] }) => strikes);
  const effective = faults.filter((fault) => fault.hadEffect ?? findInterruption(fault, strikes));
  const counts: Record<string, number> = {};
  for (const { kind, strikes = [] } of effective) {
    for (const other of [kind, ...strikes.map(({ how }) => how)])
      counts[other] = (counts[other] ?? 0) + 1;
  }
  const leak = faults.find(({ hasLeaked }) => hasLeaked);
  return {
    ...markMissing(run.config.leftOut),
    ...markMissing(findLast(observations, 'left out')?.reasons),
    ...(leak && { [LEAKED_CUT]: { missing: `${leak.what}, but ${leak.evidence}` } }),
    ...counts,
  };
}

function coverClient({ history, observations, watches = [] }: RunRecords): Coverage {
  const { methods = {}, maxValueBytes } = findLast(observations, 'usage') ?? {};
  const listUses = (method: string) =>
    method === 'watch'
      ? watches.filter(({ type }) => type === 'events')
      : history.filter(({ type, f, value }) => type === 'ok' && f === 'write' && value === null);
  const functions = Object.entries(methods).map(([method, missing]) => [
    method,
    missing === null ? listUses(method).length : { missing },
  ]);
  return {
    ...Object.fromEntries(functions),
    ...(maxValueBytes && { [LARGE_VALUES]: maxValueBytes }),
  };
}

function coverRules({ invariants }: RunFacts): Coverage {
  const rules = listCheckedRules(addCases(Object.values(invariants?.cases ?? {})));
  return needEach(rules.length === 0 ? [] : [ANY_RULE, ...rules.map(getRuleKey)]);
}
