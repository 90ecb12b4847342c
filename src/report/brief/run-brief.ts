/** The top of the page of a run that is no violation. */
import { stripVTControlCharacters } from 'node:util';
import { describePromise } from '../../run/findings/promise.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { isRead } from '../data/is-read.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { RunEvidence } from '../diagnosis/diagnose.ts';
import { chooseExitLines } from '../diagnosis/exit-lines.ts';
import { capitalize, count, countNoun, duration, endSentence } from '../format.ts';
import { h } from '../html.ts';
import { suggestNextStep } from '../sections/next-steps.ts';
import { repeatCommand } from '../shown-commands.ts';
import { type Brief, paragraph, renderEvidence } from './brief.ts';
import { toHeadline } from './headline.ts';

const MAX_REASONS = 2;

export function briefRun(evidence: RunEvidence): Brief {
  const { run, verdict } = evidence;
  const common = {
    verdict: verdict.verdict,
    command: ['Run it again', repeatCommand(run)],
  } as const;
  return {
    ...common,
    ...(verdict.verdict === 'valid' ? briefPass(evidence) : briefDoubt(verdict)),
  };
}

function briefPass({ run, verdict, operations }: RunEvidence) {
  const { check, faults, leaderChanges, convergence, victim } = verdict;
  const { name, unit, isOrder } = describePromise(check);
  const checked = countNoun(check?.operations ?? 0, unit);
  const effective = faults.filter(({ hadEffect }) => hadEffect).length;
  const pauseNs = findLongestPauseNs(operations, verdict);
  const isSame =
    convergence.reached && run.config.system.evidence.includes('state') && victim === undefined;
  const figures: readonly (readonly [string, string] | false | null)[] = [
    [count(effective), `${effective === 1 ? 'fault' : 'faults'} took effect`],
    leaderChanges && [
      count(leaderChanges.total),
      `leader ${leaderChanges.total === 1 ? 'change' : 'changes'}`,
    ],
    pauseNs !== null && [duration(pauseNs), 'longest time without a write'],
    isSame && ['All', 'nodes ended with the same data'],
  ];
  return {
    headline: isOrder ? `All ${checked} are ${name}` : `${capitalize(name)}, after ${checked}`,
    paragraphs: [],
    figures: figures.flatMap((figure) => (figure ? [figure] : [])),
  };
}

/** Clients stop writing on purpose before the final reads. Null if no write has succeeded. */
function findLongestPauseNs(
  operations: readonly ReportedOperation[],
  { phases }: VerdictFile,
): number | null {
  const finalNs = phases.find(({ name }) => name === 'final')?.startNs ?? Infinity;
  const writes = operations.filter(({ f, outcome }) => outcome === 'ok' && !isRead(f));
  const endsNs = Float64Array.from(writes, ({ endNs }) => endNs ?? Infinity)
    .filter((endNs) => endNs <= finalNs)
    .sort();
  if (endsNs.length === 0) return null;
  return endsNs.reduce((longest, endNs, at) => Math.max(longest, endNs - (endsNs[at - 1] ?? 0)), 0);
}

function briefDoubt(verdict: VerdictFile) {
  const { failure, reasons, summary } = verdict;
  const statement = failure?.statement ?? { claim: summary };
  // The message of an error may go on with the lines of a log.
  const [claim = '', ...log] = stripVTControlCharacters(statement.claim ?? '').split('\n');
  const fallback =
    verdict.verdict === 'error'
      ? 'The test setup or the machine failed, which says nothing about the store'
      : 'This run proves nothing about the store';
  const { headline, rest } = toHeadline({ ...statement, claim }, fallback);
  const lines = chooseExitLines(failure?.kind === 'exit' ? failure.output : log, false);
  const more = reasons.length - 1 - MAX_REASONS;
  const paragraphs = [
    paragraph(rest),
    lines.length > 0 && renderEvidence({ title: 'From the log', isQuoted: true, lines }),
    reasons.slice(1, 1 + MAX_REASONS).map((reason) => paragraph(endSentence(reason))),
    more > 0 && h('p', null, h('a', { href: '#findings' }, countNoun(more, 'more reason'))),
    h('p', null, [h('strong', null, 'What to do: '), suggestNextStep(verdict)]),
  ];
  return { headline, paragraphs };
}
