/** Chooses the best evidence for a failure: lines of source, a stack, or else clues. */
import { visible } from '../../../checker/core/history/visible.ts';
import { describeFewSyncs } from '../../contract/crash-points.ts';
import { describeFrame, type SourceLine } from '../../contract/source-line.ts';
import type { DiagnosisEvidence } from '../../run/findings/diagnosis.ts';
import { UNCAUGHT } from '../../run/findings/finding.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { isRead } from '../data/is-read.ts';
import type { Scene } from '../explorer/scene.ts';
import { endSentence } from '../format.ts';
import { describeCircumstances, describeFall } from './circumstances.ts';
import { chooseExitLines } from './exit-lines.ts';
import { listEntriesAtFault } from './unusual-entries.ts';

const MAX_QUOTES = 2;
const MAX_CIRCUMSTANCES = 3;
const MAX_ENTRIES = 4;
const FACTS = 'Clues';

/** Weaker evidence is left to the tab Details, so that the picture stays on the first screen. */
export function chooseEvidence(
  verdict: VerdictFile,
  scene: Scene,
  source: SourceLine | null,
): readonly DiagnosisEvidence[] {
  const { failure, advice, fewSyncs, victim } = verdict;
  const node =
    failure?.kind === 'exit' || failure?.kind === 'log' ? scene.nameNode(failure.node) : '';
  const output =
    failure?.kind === 'exit' ? chooseExitLines(failure.output, failure.name === UNCAUGHT) : [];
  const code = [
    ...(source === null ? [] : [quoteSource(source, scene), ...quoteOtherReader(scene, source)]),
    // The only frame of a stack is that line of source.
    ...(source?.kind === 'exception' && output.length < 2
      ? []
      : [quote(`The output of ${node}`, output)]),
    quote(
      `The log of ${node}`,
      failure?.kind === 'log' ? [{ text: visible(failure.text), isMarked: true }] : [],
    ),
  ].filter(({ lines }) => lines.length > 0);
  const strong = [
    advice?.loop,
    advice?.waits,
    fewSyncs && describeFewSyncs(fewSyncs),
    victim,
    ...(failure?.kind === 'exit' ? [] : describeFall(scene)),
  ].map((fact) => fact && endSentence(fact));
  if (code.length > 0) return [...code.slice(0, MAX_QUOTES), ...state(strong)];
  const entries = advice?.loop === undefined ? listEntriesAtFault(scene, MAX_ENTRIES) : [];
  const circumstances = describeCircumstances(scene).slice(
    0,
    entries.length > 0 ? 1 : MAX_CIRCUMSTANCES,
  );
  return [
    ...state([...strong, ...circumstances]),
    ...(entries.length > 0 ? [quote('Unusual in the logs', entries)] : []),
  ];
}

function quote(title: string, lines: DiagnosisEvidence['lines']): DiagnosisEvidence {
  return { title, isQuoted: true, lines };
}

function state(facts: readonly (string | undefined)[]): readonly DiagnosisEvidence[] {
  const lines = [...new Set(facts)].flatMap((fact) => (fact ? { text: visible(fact) } : []));
  return lines.length === 0 ? [] : [{ title: FACTS, isQuoted: false, lines }];
}

function quoteSource(source: SourceLine, scene: Scene): DiagnosisEvidence {
  const { kind, node, line, text, context = { first: line, lines: [text] } } = source;
  const last = scene.data.focus?.steps.at(-1);
  const number = scene.data.focus?.steps.length ?? 0;
  const isLast = last !== undefined && 'operation' in last === (kind === 'answer');
  const deeds = {
    answer: isLast ? `Step ${number} was answered` : `${node} sent a wrong answer`,
    message: isLast ? `Step ${number} was sent` : `Earlier, ${node} broke a Raft rule`,
    exception: `${node} threw the exception`,
  };
  const plain = context.lines.map((text) => text.replaceAll('\t', '  '));
  const indent = Math.min(...plain.filter((text) => text !== '').map((text) => text.search(/\S/)));
  const lines = plain.map((text, at) => ({
    label: String(context.first + at),
    text: visible(text.slice(indent)),
    ...(context.first + at === line && { isMarked: true as const }),
  }));
  return quote(visible(`${deeds[kind]} at ${describeFrame(source)}`), lines);
}

/** If two reads contradict each other, the line behind the earlier one is as suspect. */
function quoteOtherReader(scene: Scene, source: SourceLine): readonly DiagnosisEvidence[] {
  const { focus } = scene.data;
  const others = (source.kind === 'answer' ? (focus?.steps ?? []) : [])
    .slice(0, -1)
    .flatMap((step, at) => {
      if (!('operation' in step) || !isRead(scene.getFunction(step.operation))) return [];
      const sent = scene.findAnswerSource(step.operation);
      if (sent === undefined || (sent.file === source.file && sent.line === source.line)) return [];
      const title = visible(`Step ${at + 1} was answered at ${describeFrame(sent)}`);
      return quote(title, [{ label: String(sent.line), text: sent.text }]);
    });
  return others.slice(-1);
}
