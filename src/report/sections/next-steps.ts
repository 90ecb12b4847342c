import { forFile } from '../../base/command-line.ts';
import { adviseOn } from '../../run/findings/kinds/index.ts';
import { adviseOnDoubt } from '../../run/findings/rule-wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { type Html, h } from '../html.ts';
import { doctorCommand, recheckCommand } from '../shown-commands.ts';
import { properTest } from './expected-violation.ts';
import { command, section } from './parts.ts';

/** What the page of a run knows besides its options and its verdict. */
interface RunExtras {
  /** Where the run is, as commands name it. */
  readonly folder: string;
  /** The files in `nodes/` that a reader may want to open. */
  readonly nodeFiles: readonly string[];
}

/** What the reader can do besides repeating the run, with commands to copy. */
export function nextSteps(
  run: RunFile,
  verdict: VerdictFile,
  { folder, nodeFiles }: RunExtras,
): Html {
  const isViolation = verdict.verdict === 'violation';
  const doctor =
    isViolation && !['exit', 'log'].includes(verdict.failure?.kind ?? '')
      ? doctorCommand(run)
      : null;
  const files = nodeFiles.map((name, at) => [
    at === 0 ? 'What the nodes wrote: ' : ', ',
    h('a', { href: `nodes/${encodeURIComponent(name)}` }, name),
  ]);
  const commands = [
    properTest(run, verdict),
    doctor !== null &&
      command('Look for mistakes in your client, which can cause wrong answers', doctor),
    recheck(folder, verdict),
    isViolation &&
      command(
        'Make a bug report, with all files that repeat the run',
        forFile.command('share', folder),
      ),
  ].filter(Boolean);
  const parts = [
    files.length > 0 && h('p', null, files),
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
    'The files of the nodes may hold secrets. A run saves them in its folder nodes only if you set ',
    h('code', null, 'SPLITBRAIN_NODE_FILES=1'),
    '.',
  ]);
}

export const ISOLATION_HINT =
  'Compare the level of consistency that your client asks for with the one that was checked. If they agree, look at how the store orders these operations.';

/** What to do about a run that proves nothing. */
export function suggestNextStep(verdict: VerdictFile): string | null {
  if (verdict.verdict === 'valid' || verdict.verdict === 'violation') return null;
  const { kind = 'unknown' } = verdict.findings?.[0] ?? {};
  if (kind === 'rule in doubt' && verdict.invariants?.doubt)
    return `${adviseOnDoubt(verdict.invariants.doubt)}.`;
  return kind === 'unknown'
    ? 'Run it again, with a longer --duration or another --seed.'
    : adviseOn(kind);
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
