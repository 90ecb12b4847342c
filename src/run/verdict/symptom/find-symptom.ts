import { quoteMessage } from '../../../base/logs/quote.ts';
import type { RuleBreak } from '../../../contract/trace-check.ts';
import { CONSEQUENCES } from '../../../invariants/rule-break.ts';
import { UNWRITTEN_VALUE } from '../../findings/answers/anomaly.ts';
import { getRuleKey } from '../../findings/catalogue.ts';
import { nameLogCheck } from '../../findings/coverage.ts';
import {
  FAILED_RESTART,
  type Finding,
  isInvariant,
  LOG_FINDING,
  OUTAGE,
  UNCAUGHT,
  UNEXPECTED_EXIT,
} from '../../findings/finding.ts';
import { describeFinding, makeFindingKey, toFailure } from '../../findings/kinds/index.ts';
import type { DoubtedSymptom } from '../../findings/symptom.ts';
import {
  type FoundSymptom,
  formatSymptom,
  isSameSymptom,
  nameByWords,
  type Symptom,
  toSymptom,
} from '../../findings/symptom.ts';
import { ofType, type RunRecords } from '../../records/records.ts';
import type { JudgementPart } from '../../records/verdict-parts/judgement.ts';
import type { GatheredFacts } from '../gather-facts.ts';
import { blameStore, type RunFacts } from '../judge.ts';
import { toDeadNode } from '../restarts.ts';
import type { Anomalies } from './anomaly-symptom.ts';
import { nameCrash, nameStop } from './crash-symptom.ts';
import type { LastingAnomaly } from './lasting-symptom.ts';
import { nameOutage } from './outage-symptom.ts';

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
 * Finds the symptom of a run's bug; null without a violation. A broken rule takes priority, as the
 * likely cause of all else. Older nights named bugs after this symptom, so its words must not
 * change.
 *
 * @param anomaly what the wrong answers are called, if they are the first finding
 */
export function findSymptom(
  records: RunRecords,
  gathered: GatheredFacts,
  { verdict, failure, findings: [first] = [] }: JudgementPart,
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
    return crash ?? { kind: getRuleKey(rule), ...(way && { detail: WAYS[way] }) };
  }
  switch (first.kind) {
    case 'counterexample':
      return anomaly;
    case 'trace finding':
      return nameStop(
        getRuleKey(traced[0]?.invariant ?? first.key),
        traced[0]?.events.at(-1)?.message ?? '',
        nodeNames,
      );
    case LOG_FINDING:
      return nameLine(facts.loggedLines?.find(({ pattern }) => pattern)?.text ?? '', facts);
    case UNEXPECTED_EXIT:
    case UNCAUGHT:
    case FAILED_RESTART:
      return findCrash(facts) ?? { kind: first.kind };
    case OUTAGE:
      return nameOutage(records, {
        reads: workload.reads,
        span: failure?.kind === 'outage' ? failure.span : undefined,
        healedNs: facts.phases.find(({ name }) => name === 'healed')?.startNs ?? Infinity,
        activity: traces.stall,
      });
    default:
      return toSymptom(failure?.name);
  }
}

/**
 * The plain symptom of each finding of a violation, without duplicates. The rule that broke first
 * leads, and data that stay wrong come before temporary wrong answers.
 */
export function listSymptoms(
  facts: RunFacts,
  anomalies: Anomalies | null,
  lasting: LastingAnomaly | null,
): readonly FoundSymptom[] {
  const findings = blameStore(facts).violations;
  const rules = findings.flatMap((finding) =>
    finding.kind === 'trace finding' && isInvariant(finding.invariant) ? finding.invariant : [],
  );
  const hasCause = rules.some((rule) => !CONSEQUENCES.includes(rule));
  const counterexamples = findings.filter(({ kind }) => kind === 'counterexample');
  const name = (finding: Finding): readonly Omit<FoundSymptom, 'what'>[] => {
    switch (finding.kind) {
      case 'counterexample': {
        const at = counterexamples.indexOf(finding);
        return [at === 0 ? anomalies?.whole : null, anomalies?.each[at]].flatMap((anomaly) => {
          if (!anomaly) return [];
          const { detail: _, ...plain } = anomaly;
          return { ...plain, group: 'answer' };
        });
      }
      case 'trace finding': {
        const { invariant: rule, detail } = finding;
        const traced = facts.invariants?.findings.find(({ message }) => message === detail);
        if (!isInvariant(rule))
          return [
            nameStop(getRuleKey(rule), traced?.events.at(-1)?.message ?? '', facts.nodeNames),
          ];
        return hasCause && CONSEQUENCES.includes(rule)
          ? []
          : [{ kind: getRuleKey(rule), group: 'rule' }];
      }
      case LOG_FINDING:
        return [{ ...nameLine(finding.text, facts), check: nameLogCheck(finding.pattern ?? '') }];
      case UNEXPECTED_EXIT:
      case UNCAUGHT:
      case FAILED_RESTART:
      case OUTAGE:
        return [nameStall(finding, facts)];
      // Watch symptoms have no group, so that a known watch bug cannot excuse a wrong answer.
      case 'wrong event':
      case 'silent watch':
      case 'failed watch':
        return [toSymptom(toFailure(finding).name)];
      case 'divergence':
      case 'disagreement':
        return [{ kind: 'diverged state', group: 'answer', isLasting: true }];
      default:
        return [{ ...toSymptom(toFailure(finding).name), group: 'answer' }];
    }
  };
  const all: FoundSymptom[] = findings.flatMap((finding) =>
    name(finding).map((symptom) => {
      // The overall name of the wrong answers may come from a key other than the first.
      const own =
        counterexamples[anomalies?.each.findIndex((one) => one?.kind === symptom.kind) ?? -1];
      const shown = (finding.kind === 'counterexample' && own) || finding;
      const reason =
        (symptom.kind === UNWRITTEN_VALUE.kind && anomalies?.unwritten) ||
        (shown !== findings[0] && describeFinding(shown));
      return { ...symptom, what: makeFindingKey(finding), ...(reason && { reason }) };
    }),
  );
  if (lasting !== null) all.unshift(toLastingSymptom(lasting, all));
  const first = facts.invariants?.ruleBreak?.rule;
  const rank = ({ kind, group, isLasting }: FoundSymptom) =>
    group !== 'rule'
      ? 2 + Number(!isLasting)
      : Number(first === undefined || kind !== getRuleKey(first));
  return all
    .filter((symptom, at) => all.findIndex((other) => isSameSymptom(symptom, other)) === at)
    .sort((a, b) => rank(a) - rank(b));
}

/** The symptoms that the doubted findings of a run would have as violations, each once. */
export function listDoubts(facts: RunFacts): readonly DoubtedSymptom[] {
  const all = blameStore(facts).doubts.map((doubt) => ({
    ...nameStall(doubt.finding, facts),
    doubt: doubt.kind,
    reason: describeFinding(doubt),
  }));
  return all.filter(
    (symptom, at) => all.findIndex((other) => isSameSymptom(symptom, other)) === at,
  );
}

/** The symptoms that allowed and known exits would have as violations, each once. */
export function listAllowedExits(
  { observations }: RunRecords,
  facts: RunFacts,
): readonly FoundSymptom[] {
  const all = ofType(observations, 'allowed exit').map((exit) => {
    const finding = toDeadNode(exit.kind, exit);
    const what = makeFindingKey(finding);
    const known = exit.isKnown && { isKnown: exit.isKnown };
    return { ...nameStall(finding, facts), what, reason: describeFinding(finding), ...known };
  });
  return [
    ...new Map(all.toReversed().map((symptom) => [formatSymptom(symptom), symptom])).values(),
  ];
}

function nameStall(finding: Finding, { nodeNames }: RunFacts): Symptom {
  if ('end' in finding) return nameCrash(finding.kind, finding.end, nodeNames, true);
  return toSymptom(toFailure(finding).name);
}

function toLastingSymptom(
  { kind, counterexample }: LastingAnomaly,
  others: readonly FoundSymptom[],
): FoundSymptom {
  const { kind: name = 'not linearizable', explanation: detail } = counterexample;
  const finding = { kind: 'counterexample', name, detail } as const;
  const own = { kind, what: makeFindingKey(finding), reason: describeFinding(finding) };
  return {
    ...(others.find((other) => other.kind === kind) ?? own),
    group: 'answer',
    isLasting: true,
  };
}

/** One pattern may match the lines of several bugs, so the line names the bug. */
function nameLine(text: string, { nodeNames }: RunFacts): Symptom {
  return nameByWords((read) => ({
    kind: LOG_FINDING,
    detail: `with ${quoteMessage(read(text), nodeNames)}`,
  }));
}

function findCrash({ uncaught = [], failedRestarts, nodeNames }: RunFacts): Symptom | null {
  const [crash] = [...uncaught, ...failedRestarts];
  return crash === undefined ? null : nameCrash(crash.kind, crash.end, nodeNames);
}
