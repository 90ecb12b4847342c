import { getTraits } from '../../contract/runtime.ts';
import { FAILED_RESTART } from '../../run/findings/finding.ts';
import { readFindings } from '../../run/findings/stored-findings.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { bugReport } from '../bug-report.ts';
import type { Violation } from '../data/violation.ts';
import { type Html, h } from '../html.ts';
import { doctorCommand, recheckCommand, repeatCommand } from '../shown-commands.ts';
import { properTest } from './expected-violation.ts';
import { command, longText } from './parts.ts';
import type { SimplestRun } from './simplest.ts';
import { traceAdvice } from './trace-advice.ts';

/** What the reader can do now, with commands to copy. */
export function nextSteps(
  run: RunFile,
  verdict: VerdictFile,
  violation: Violation | null,
  simplest: SimplestRun | null,
): Html {
  const advice = adviceFor(verdict, violation);
  const doctor =
    verdict.verdict === 'violation' && !isFailedRestart(verdict) ? doctorCommand(run) : null;
  return h('div', { class: 'next-steps' }, [
    verdict.verdict !== 'valid' && h('h2', null, 'What to do next'),
    properTest(run, verdict),
    advice !== null && h('p', null, advice),
    doctor !== null &&
      command('Look for mistakes in your client, which can cause wrong answers', doctor),
    rerun(run, verdict),
    recheck(run, verdict),
    verdict.verdict === 'violation' &&
      longText('Copy a bug report', 'Show it', bugReport(run, verdict, simplest)),
    h('p', { class: 'note' }, 'Run these commands in the folder where splitbrain is installed.'),
  ]);
}

function isFailedRestart(verdict: VerdictFile): boolean {
  return readFindings(verdict)[0]?.key === FAILED_RESTART;
}

function adviceFor(verdict: VerdictFile, violation: Violation | null): Html | null {
  switch (verdict.verdict) {
    case 'valid':
      return null;
    case 'violation':
      if (isFailedRestart(verdict) && verdict.invariants === null) {
        return 'Read the whole log of the node. It is in the folder nodes, next to this page.';
      }
      return traceAdvice(verdict, violation);
    case 'inconclusive':
      if (verdict.ending.how !== 'complete') return 'Let the run finish.';
      return verdict.check?.exhausted
        ? 'Give the check more time and memory.'
        : 'Change the run so that it has what is missing above, for example with a longer --duration, a higher --rate or another --seed.';
    case 'error':
      return 'Fix the cause above. The output of the nodes is in the folder nodes, next to this page.';
  }
}

function rerun(run: RunFile, { verdict }: VerdictFile): Html {
  const again = repeatCommand(run);
  if (verdict !== 'violation') return command('Run it again', again);
  return getTraits(run.config).isRepeatable
    ? command('Reproduce the violation: the same seed gives the same history', again)
    : command(
        'Try to reproduce the violation: timing differs from run to run, so this makes 10 runs, the first one with the same faults',
        `${again} --seeds 10`,
      );
}

/** Nothing if there is no history to check. */
function recheck(run: RunFile, { check }: VerdictFile): Html | null {
  if (check === null) return null;
  const again = recheckCommand(run);
  return check.exhausted === null
    ? command('Check the records of this run again, on the machine that made it', again)
    : command(
        'Check the recorded history with higher limits',
        `${again}/history.jsonl --time-limit 10m --memory-limit 4096`,
      );
}
