import { inflect } from '../../../checker/plural.ts';
import { nodeName } from '../../base/network.ts';
import { getTraits } from '../../contract/runtime.ts';
import {
  FAILED_RESTART,
  findRecoveryProblem,
  OUTAGE,
  UNCAUGHT,
  WRONG_ANSWER_KINDS,
} from '../../run/findings/finding.ts';
import { describeOutside, listOutside } from '../../run/findings/outside-wording.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { readFindings } from '../../run/findings/stored-findings.ts';
import { describeRefusals } from '../../run/findings/wording.ts';
import type { RunFile, Verdict, VerdictFile } from '../../run/records/results.ts';
import type { Violation } from '../data/violation.ts';
import { count, countNoun, duration, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { assumptions, diagnosis, sourceLine } from './advice.ts';
import { anomalyFigure } from './cycle.ts';
import { expectedViolation } from './expected-violation.ts';
import { logExcerpt, pageHeadline } from './headline.ts';
import { countFindings } from './invariants.ts';
import { nextSteps, type RunExtras } from './next-steps.ts';
import { facts } from './parts.ts';
import { ruleNotes } from './rules.ts';
import { simplestRun } from './simplest.ts';
import { LEADER_FACTS, situationFacts } from './situation.ts';
import { storyTable } from './story.ts';

const MARKS: Readonly<Record<Verdict, string>> = {
  valid: '✓',
  violation: '✗',
  inconclusive: '?',
  error: '!',
};

const RECOVERY_MEANINGS = {
  [FAILED_RESTART]: 'A node could not start again after a fault.',
  [OUTAGE]: 'The store did not serve clients, although no fault kept it from doing so.',
  [UNCAUGHT]: 'An uncaught exception or a panic ended a node.',
};

/** Explains the verdict to someone who sees a report for the first time. */
function meaningOf(file: VerdictFile): string {
  const { verdict, check } = file;
  const [first] = readFindings(file);
  const problem = findRecoveryProblem(first?.key);
  if (problem !== null) {
    const answers = check?.verdict === 'valid' ? ' No client got a wrong answer in this run.' : '';
    return RECOVERY_MEANINGS[problem] + answers;
  }
  switch (verdict) {
    case 'valid':
      return `In this run, ${describePromise(check).kept}.`;
    case 'violation':
      if (check?.verdict === 'violation') {
        const who = describePromise(check).broken;
        return first?.kind === 'trace finding'
          ? `The store broke one of its own rules, and clients got answers that ${who}.`
          : `Clients got answers that ${who}.`;
      }
      if (WRONG_ANSWER_KINDS.some((kind) => kind === first?.kind)) {
        return 'Clients got answers that contradict the log.';
      }
      return check?.verdict === 'valid'
        ? 'The store broke one of its own rules. No client got a wrong answer in this run.'
        : 'The store broke one of its own rules.';
    case 'inconclusive':
      return 'This run proves nothing about the store.';
    case 'error':
      return 'The test setup or the machine failed. This says nothing about the store.';
  }
}

/** The verdict as a coloured word with a mark, because not everybody sees the colours. */
export function badge(verdict: Verdict, word: string = verdict): Html {
  return h('span', { class: `badge ${verdict}` }, [
    h('span', { 'aria-hidden': 'true' }, MARKS[verdict]),
    ` ${word}`,
  ]);
}

function number(value: string, label: string, isDoubtful = false): Html {
  return h('div', { class: isDoubtful ? 'doubtful' : undefined }, [
    h('dd', null, value),
    h('dt', null, label),
  ]);
}

function effectsNumber({ faults }: VerdictFile): Html {
  const effective = faults.filter((fault) => fault.hadEffect).length;
  return number(
    `${effective} of ${faults.length}`,
    'faults had an effect on the cluster',
    effective < faults.length || faults.length === 0,
  );
}

function leaderChangesNumber({ leaderChanges }: VerdictFile): Html {
  if (leaderChanges === null) return null;
  const { total, duringFaults } = leaderChanges;
  const changes = inflect(total, 'leader change seen', 'leader changes seen');
  return number(count(total), `${changes}, ${duringFaults} during faults`);
}

/** How long the run was, or how much of it was recorded. */
function lengthNumber({ config }: RunFile, { ending }: VerdictFile): Html {
  const planned = durationOfMs(config.durationMs);
  const nodes = countNoun(config.nodes.length, 'node');
  const time = getTraits(config).hasVirtualTime ? 'simulated time' : 'run time';
  return ending.how === 'complete'
    ? number(planned, `${time}, ${nodes}`)
    : number(duration(ending.atNs), `of ${planned} recorded, ${nodes}`, true);
}

/** What makes a pass credible, or shows what it lacks. A violation needs no such numbers. */
function numbers(run: RunFile, verdict: VerdictFile): Html {
  const { check } = verdict;
  const { ok } = verdict.operations;
  return h('dl', { class: 'numbers' }, [
    check === null
      ? number(count(ok), 'operations succeeded', ok === 0)
      : number(count(check.operations), 'operations checked', ok === 0),
    effectsNumber(verdict),
    leaderChangesNumber(verdict),
    lengthNumber(run, verdict),
  ]);
}

/** Reasons that neither the headline nor a table below has, then links to these tables. */
function reasonList(verdict: VerdictFile): Html {
  const others = (verdict.check?.counterexamples ?? []).slice(1);
  const kinds = readFindings(verdict).map(({ kind }) => kind);
  const traced = verdict.invariants?.findings ?? [];
  // A finding at the start of a node is the headline only if there is no other one.
  const first = traced.find(({ isAtStart }) => isAtStart !== true) ?? traced[0];
  const findings = traced.filter((one) => kinds[0] !== 'trace finding' || one !== first);
  const reasons: Html[] = verdict.reasons.filter(
    (_, i) => i > 0 && kinds[i] !== 'counterexample' && kinds[i] !== 'trace finding',
  );
  if (kinds.indexOf('counterexample') > 0) {
    reasons.push(h('a', { href: '#violation' }, 'Clients got wrong answers, too'));
  }
  if (others.length > 0) {
    const text = describePromise(verdict.check).describeOthers(others.length);
    reasons.push(h('a', { href: '#other-violations' }, text));
  }
  if (findings.length > 0) {
    const text = `The nodes’ traces show ${countNoun(countFindings(findings), 'more problem')}`;
    reasons.push(h('a', { href: '#invariants' }, text));
  }
  if (reasons.length === 0) return null;
  return h(
    'ul',
    { class: 'reasons' },
    reasons.map((reason) => h('li', null, reason)),
  );
}

/** The top of the page: what happened, under which circumstances, and what to do next. */
export function verdictSection(
  run: RunFile,
  verdict: VerdictFile,
  violation: Violation | null,
  extras: RunExtras,
): Html {
  const isViolation = verdict.verdict === 'violation';
  const { story = [], clues = [] } = verdict;
  const { nodeNames } = run.config.system;
  const told = story.some(({ leads }) => leads === true) ? LEADER_FACTS : [];
  const circumstances = situationFacts(verdict, violation, nodeNames).filter(
    ([name]) => !told.includes(name),
  );
  const situation = isViolation && h('div', { class: 'situation' }, facts(circumstances));
  return h('header', { class: `verdict ${verdict.verdict}` }, [
    h('p', { class: 'kicker' }, [badge(verdict.verdict), h('span', null, meaningOf(verdict))]),
    h('h1', null, pageHeadline(verdict)),
    logExcerpt(verdict),
    anomalyFigure(
      verdict.check?.counterexamples[0]?.anomaly,
      (violation?.related ?? []).map(({ operation }) => operation),
    ),
    verdict.refusals &&
      h('p', { class: 'note' }, `The simulator ${describeRefusals(verdict.refusals)}.`),
    verdict.disturbance !== undefined &&
      h('p', { class: 'note' }, `Restarts: ${verdict.disturbance}.`),
    describeOutside(listOutside(verdict)).map((phrase) =>
      h('p', { class: 'note' }, `Outside the run: ${phrase}.`),
    ),
    verdict.victim !== undefined && h('p', { class: 'note' }, `${verdict.victim}.`),
    ruleNotes(verdict),
    expectedViolation(run, verdict),
    simplestRun(extras.simplest),
    // The clues tell the circumstances that matter.
    clues.length === 0 && situation,
    assumptions(verdict),
    isViolation && sourceLine(extras.source),
    diagnosis(verdict, nodeNames),
    storyTable(verdict, (node) => nodeName(node, nodeNames)),
    clues.length > 0 && situation,
    reasonList(verdict),
    !isViolation && numbers(run, verdict),
    nextSteps(run, verdict, violation, extras),
  ]);
}
