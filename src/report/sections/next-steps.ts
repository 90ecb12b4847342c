import { nodeName } from '../../base/network.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { SourceLine } from '../../contract/source-line.ts';
import { FAILED_RESTART, type FindingLabel, UNCAUGHT } from '../../run/findings/finding.ts';
import { adviseOnDoubt } from '../../run/findings/rule-wording.ts';
import { readFindings } from '../../run/findings/stored-findings.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import type { Violation } from '../data/violation.ts';
import { moment } from '../format.ts';
import { type Html, h } from '../html.ts';
import { doctorCommand, recheckCommand, repeatCommand } from '../shown-commands.ts';
import { properTest } from './expected-violation.ts';
import { systemPhrase } from './frame.ts';
import { headline } from './headline.ts';
import { command, longText } from './parts.ts';
import { needText, type SimplestRun } from './simplest.ts';

/** What the page of a run knows besides its options and its verdict. */
export interface RunExtras {
  /** Where the run is, as commands name it. */
  readonly folder: string;
  readonly simplest: SimplestRun | null;
  readonly source: SourceLine | null;
}

/** What the reader can do now, with commands to copy. */
export function nextSteps(
  run: RunFile,
  verdict: VerdictFile,
  violation: Violation | null,
  { simplest, folder }: RunExtras,
): Html {
  const advice = suggestNextStep(verdict, violation);
  const doctor =
    verdict.verdict === 'violation' && !hasNodeEnded(verdict) ? doctorCommand(run) : null;
  return h('div', { class: 'next-steps' }, [
    verdict.verdict !== 'valid' && h('h2', null, 'What to do next'),
    properTest(run, verdict),
    advice !== null && h('p', null, advice),
    doctor !== null &&
      command('Look for mistakes in your client, which can cause wrong answers', doctor),
    rerun(run, verdict),
    recheck(folder, verdict),
    verdict.verdict === 'violation' &&
      longText('Copy a bug report', 'Show it', formatBugReport(run, verdict, simplest)),
    h('p', { class: 'note' }, 'Run these commands in the folder where splitbrain is installed.'),
  ]);
}

function hasNodeEnded(verdict: VerdictFile): boolean {
  const key = readFindings(verdict)[0]?.key;
  return key === FAILED_RESTART || key === UNCAUGHT;
}

/** For the doubts that no longer run and no other seed removes. */
const DOUBT_STEPS: Partial<Record<FindingLabel['kind'], string>> = {
  'fault disproved':
    'Find out how the client reaches the store without its own links. Look for a pool of connections that it shares, or for a fixed address.',
  standstill:
    'Read the logs of the other nodes, in the folder nodes next to this page. If they were only slow to take over, tell splitbrain how long that takes: electionTimeout in splitbrain.yaml.',
};

function suggestNextStep(verdict: VerdictFile, violation: Violation | null): Html | null {
  switch (verdict.verdict) {
    case 'valid':
      return null;
    case 'violation':
      if (hasNodeEnded(verdict) && (verdict.invariants?.findings.length ?? 0) === 0) {
        return 'Read the whole log of the node. It is in the folder nodes, next to this page.';
      }
      return suggestTraces(verdict, violation);
    case 'inconclusive':
      if (verdict.ending.how !== 'complete') return 'Let the run finish.';
      if (verdict.invariants?.doubt) return `${adviseOnDoubt(verdict.invariants.doubt)}.`;
      if (verdict.check?.exhausted) return 'Give the check more time and memory.';
      return (
        readFindings(verdict).flatMap(({ kind }) => DOUBT_STEPS[kind] ?? [])[0] ??
        'Change the run so that it has what is missing above, for example with a longer --duration, a higher --rate or another --seed.'
      );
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

/** Names the traces of the nodes that were involved; nothing if there are no traces. */
function suggestTraces({ invariants }: VerdictFile, violation: Violation | null): Html | null {
  const suspects = violation
    ? [violation.operation.node]
    : (invariants?.findings[0]?.events.map(({ node }) => node) ?? []);
  const nodes = [...new Set(suspects)].filter((node) => node !== null).sort((a, b) => a - b);
  if (invariants === null || nodes.length === 0) return null;
  if (invariants.rules !== undefined) {
    const file = h('a', { href: 'nodes/raft.jsonl' }, h('code', null, 'nodes/raft.jsonl'));
    return ['Read all observed events of Raft in ', file, ' (times in nanoseconds).'];
  }
  const names = nodes.map((node) => `n${node}`).join(' and ');
  const files = nodes.map((node, i) => [
    i === 0 ? '' : ' and ',
    h('a', { href: `nodes/${node}.jsonl` }, h('code', null, `nodes/${node}.jsonl`)),
  ]);
  return [`Read what ${names} did in `, files, ' (times in nanoseconds).'];
}

/**
 * What an issue about a violation needs, as plain text: what went wrong, how it came about, and how
 * to see it again.
 */
function formatBugReport(run: RunFile, verdict: VerdictFile, simplest: SimplestRun | null): string {
  const { config, versions } = run;
  const { advice } = verdict;
  const parts = [
    [headline(verdict)],
    simplest?.isThisRun === true
      ? [
          needText(simplest),
          ...simplest.done.map(({ what, startNs }) => `* ${moment(startNs ?? 0)}  ${what}`),
        ]
      : [],
    formatStory(verdict, config.system.nodeNames),
    advice === undefined
      ? []
      : [
          `The rule: ${advice.rule}`,
          ...(advice.loop === undefined ? [] : [advice.loop]),
          advice.look,
        ],
    ['To repeat it:', `    ${repeatCommand(run)}`],
    [
      `${systemPhrase(run)}, workload ${config.workload}, seed ${config.seed}. splitbrain ${versions.splitbrain}, Node ${versions.node}.`,
    ],
  ];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function formatStory(
  { story = [] }: Pick<VerdictFile, 'story'>,
  nodeNames: readonly string[] | undefined,
): readonly string[] {
  if (story.length === 0) return [];
  const lines = story.map(({ atNs, node, text, isWrong }) => {
    const mark = isWrong === true ? '   <- must not happen' : '';
    return `    ${moment(atNs).padStart(10)}  ${nodeName(node, nodeNames)} ${text}${mark}`;
  });
  return ['What happened before:', ...lines];
}
