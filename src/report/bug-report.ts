import { nodeName } from '../base/network.ts';
import type { RunFile, VerdictFile } from '../run/records/results.ts';
import { moment } from './format.ts';
import { systemPhrase } from './sections/frame.ts';
import { headline } from './sections/headline.ts';
import { needText, type SimplestRun } from './sections/simplest.ts';
import { repeatCommand } from './shown-commands.ts';

/** What an issue about a violation needs, as plain text: what went wrong, how it came about, and how to see it again. */
export function bugReport(
  run: RunFile,
  verdict: VerdictFile,
  simplest: SimplestRun | null,
): string {
  const { config, versions } = run;
  const told = simplest?.verdict ?? verdict;
  const faults = told.faults.filter(({ state }) => state === 'done');
  const advice = told.advice ?? verdict.advice;
  const parts = [
    [headline(verdict)],
    simplest === null
      ? []
      : [
          needText(simplest, faults.length),
          ...faults.map(({ what, startNs }) => `* ${moment(startNs ?? 0)}  ${what}`),
        ],
    storyText(told, config.system.nodeNames),
    advice === undefined ? [] : [`The rule: ${advice.rule}`, advice.look],
    ['To repeat it:', `    ${repeatCommand(simplest ?? run)}`],
    [
      `${systemPhrase(run)}, workload ${config.workload}, seed ${config.seed}. splitbrain ${versions.splitbrain}, Node ${versions.node}.`,
    ],
  ];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function storyText(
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
