import { forFile } from '../../base/command-line.ts';
import { adviseOn } from '../../run/findings/kinds/index.ts';
import { adviseOnDoubt } from '../../run/findings/rule-wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { type Html, h } from '../html.ts';
import { doctorCommand, recheckCommand, repeatCommand } from '../shown-commands.ts';
import { properTest } from './expected-violation.ts';
import { command, section } from './parts.ts';

/** What the reader can do besides repeating the run, with commands to copy. */
export function nextSteps(run: RunFile, verdict: VerdictFile, folder: string): Html {
  const isViolation = verdict.verdict === 'violation';
  const doctor =
    isViolation && verdict.failure?.kind !== 'exit' && verdict.failure?.kind !== 'log'
      ? doctorCommand(run)
      : null;
  const commands = [
    isViolation && command('Run it again with the same options', repeatCommand(run)),
    properTest(run, verdict),
    doctor !== null &&
      command('Look for mistakes in your client, which can cause wrong answers', doctor),
    recheck(folder, verdict),
    isViolation &&
      command(
        'Create a bug report with all files needed to repeat the run',
        forFile.command('share', folder),
      ),
  ].filter(Boolean);
  const parts = [
    describeNodeFiles(run, verdict),
    ...commands,
    commands.length > 0 &&
      h('p', { class: 'note' }, 'Run commands in the folder where splitbrain is installed.'),
  ];
  return parts.some(Boolean) && section('next', 'Next steps', ...parts);
}

/** How to get the files of the nodes, if the run has found a problem and can save them. */
function describeNodeFiles({ config }: RunFile, { verdict }: VerdictFile): Html | null {
  const hasFiles = config.cluster === 'docker' || config.cluster === 'processes';
  if (!hasFiles || (verdict !== 'violation' && verdict !== 'error')) return null;
  return h('p', { class: 'note' }, [
    'The files of the nodes may hold secrets. A run saves them in its nodes folder only if you set ',
    h('code', null, 'SPLITBRAIN_NODE_FILES=1'),
    '.',
  ]);
}

/** What to do about a run that proves nothing. */
export function suggestNextStep(verdict: VerdictFile): string | null {
  if (verdict.verdict === 'valid' || verdict.verdict === 'violation') return null;
  const { kind = 'unknown' } = verdict.findings?.[0] ?? {};
  if (kind === 'rule in doubt' && verdict.invariants?.doubt)
    return `${adviseOnDoubt(verdict.invariants.doubt)}.`;
  return adviseOn(kind);
}

/** Nothing if there is no history to check. */
function recheck(folder: string, { check }: VerdictFile): Html | null {
  if (check === null) return null;
  const again = recheckCommand(folder);
  return check.exhausted === null
    ? command('Check the records of this run again, on the machine that made it', again)
    : command(
        'Check the recorded history with higher limits',
        `${again}/history.jsonl --time-limit 10m --memory-limit 4096`,
      );
}
