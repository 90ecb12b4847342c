import type { RuleBreak } from '../../../contract/trace-check.ts';
import { CONSEQUENCES } from '../../../invariants/rule-break.ts';
import { FAILED_RESTART, isInvariant, OUTAGE, UNCAUGHT } from '../../findings/finding.ts';
import type { Symptom } from '../../findings/symptom.ts';
import type { RunRecords } from '../../records/records.ts';
import type { GatheredFacts } from '../gather-facts.ts';
import type { Judgement, RunFacts } from '../judge.ts';
import { nameCrash, nameStop } from './crash-symptom.ts';
import { nameOutage } from './outage-symptom.ts';

/** For the rules whose names are too long for a symptom. */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  'acknowledged entries are on disk': 'durable acknowledgements',
  'no vote during a lease': 'no vote during leases',
  'disk not ahead of memory': 'disk follows memory',
  'one change at a time': 'one membership change',
  'new incarnation after a restart': 'new incarnations',
};

const WAYS: Readonly<Record<NonNullable<RuleBreak['way']>, string>> = {
  restart: 'broken after a restart',
  'no campaign': 'broken by a leader without a campaign',
  'repeated vote': 'broken with a vote that arrived twice',
  'old votes': 'broken with votes of earlier terms',
  'own vote': 'broken by a candidate',
  'older term': 'broken for a log with an older term',
  'shorter log': 'broken for a shorter log',
  'old acknowledgements': 'broken with replies of earlier terms',
  'excess acknowledgement': 'broken after a follower acknowledged too much',
  follower: 'broken by a follower',
  'named term': 'broken by a wrong term in a request',
};

/**
 * Finds how the bug of a run shows; null without a violation. A broken rule comes first, as the likely
 * cause of all else. Nights store symptoms, so a change of their words makes known bugs new.
 *
 * @param anomaly what the wrong answers are called, if they are the first finding
 */
export function findSymptom(
  records: RunRecords,
  gathered: GatheredFacts,
  { verdict, findings: [first] = [] }: Judgement,
  anomaly: Symptom | null,
): Symptom | null {
  if (verdict !== 'violation' || first === undefined) return null;
  const { facts, workload, traces } = gathered;
  const { nodeNames } = facts;
  const traced = facts.invariants?.findings ?? [];
  const broken = traced.find(({ invariant }) => isInvariant(invariant));
  if (broken !== undefined) {
    const { rule, way } = facts.invariants?.ruleBreak ?? { rule: broken.invariant };
    // Many mistakes have the same consequence, so an exception says more.
    const crash = CONSEQUENCES.includes(rule) ? findCrash(facts) : null;
    return crash ?? { kind: SHORT_NAMES[rule] ?? rule, ...(way && { detail: WAYS[way] }) };
  }
  switch (first.kind) {
    case 'counterexample':
      return anomaly;
    case 'trace finding':
      return nameStop(
        traced[0]?.invariant ?? first.key,
        traced[0]?.events.at(-1)?.message ?? '',
        nodeNames,
      );
    case UNCAUGHT:
    case FAILED_RESTART:
      return findCrash(facts) ?? { kind: first.kind };
    case OUTAGE:
      return nameOutage(records, {
        reads: workload.reads,
        healedNs: facts.phases.find(({ name }) => name === 'healed')?.startNs ?? Infinity,
        activity: traces.stall,
      });
    case 'outdated state':
      return { kind: 'stale read' };
    case 'divergence':
      return { kind: 'diverged state' };
    default:
      return { kind: first.kind };
  }
}

function findCrash({ uncaught = [], failedRestarts, nodeNames }: RunFacts): Symptom | null {
  const [crash] = [...uncaught, ...failedRestarts];
  return crash === undefined ? null : nameCrash(crash.kind, crash.end, nodeNames);
}
