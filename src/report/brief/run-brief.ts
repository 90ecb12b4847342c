/** The top of the page of a run that is no violation. */
import { stripVTControlCharacters } from 'node:util';
import { NS_PER_S } from '../../base/time.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { WritePause } from '../../run/findings/write-pauses.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { RunEvidence } from '../diagnosis/diagnose.ts';
import { chooseExitLines } from '../diagnosis/exit-lines.ts';
import { capitalize, count, countNoun, duration, endSentence } from '../format.ts';
import { h } from '../html.ts';
import { suggestNextStep } from '../sections/next-steps.ts';
import { repeatCommand } from '../shown-commands.ts';
import { type Brief, type Figure, paragraph, renderEvidence } from './brief.ts';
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

function briefPass({ run, verdict, scene }: RunEvidence) {
  const { check, faults, leaderChanges, convergence, victim } = verdict;
  const { longestPauseNs } = scene.data;
  const { name, unit, isOrder } = describePromise(check);
  const checked = countNoun(check?.operations ?? 0, unit);
  const effective = faults.filter(({ hadEffect }) => hadEffect).length;
  const isSame =
    convergence.reached && run.config.system.evidence.includes('state') && victim === undefined;
  const figures: readonly (Figure | false | null | undefined)[] = [
    [count(effective), `${effective === 1 ? 'fault' : 'faults'} took effect`],
    leaderChanges && [
      count(leaderChanges.total),
      `leader ${leaderChanges.total === 1 ? 'change' : 'changes'}`,
    ],
    longestPauseNs && describePause(longestPauseNs),
    isSame && ['All', 'nodes ended with the same data'],
  ];
  return {
    headline: isOrder ? `All ${checked} are ${name}` : `${capitalize(name)}, after ${checked}`,
    paragraphs: [],
    figures: figures.flatMap((figure) => (figure ? [figure] : [])),
  };
}

/** Its link shows that time, and as much before and after it. */
function describePause([fromNs, toNs]: WritePause): Figure {
  const lastedNs = toNs - fromNs;
  const [from, to] = [fromNs - lastedNs, toNs + lastedNs].map((ns) => Math.max(0, ns) / NS_PER_S);
  const href = `#tab=timeline&rows=clients&from=${from}&to=${to}`;
  return [h('a', { href }, duration(lastedNs)), 'longest time without a write'];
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
