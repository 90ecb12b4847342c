import { CULPRIT_PHRASES, describeFrame, type SourceLine } from '../../contract/source-line.ts';
import type { Scene } from '../explorer/scene.ts';
import { type Html, h } from '../html.ts';
import type { SendingLine } from '../records/node-records.ts';

const LOOK_EARLIER = ' The bug is often in code that ran earlier.';

/**
 * Which nodes show the failure, and where in the user's source. The checker blames the last of the
 * answers that contradict each other, but an earlier one may be the wrong one.
 *
 * @param named the indices in the history of the operations that the verdict gives as its proof
 */
export function renderSenders(
  scene: Scene,
  source: SourceLine | null,
  named: readonly number[],
): Html {
  const answers = listAnswers(scene, named, source?.kind === 'answer' ? source : undefined);
  const hasLines = answers.some(({ line }) => line !== undefined);
  const hasNodes = new Set(answers.map(({ node }) => node)).size > 1;
  if (answers.length < 2 || !(hasLines || hasNodes)) return source && renderCulprit(source);
  const culprit = source !== null && source.kind !== 'answer' && renderCulprit(source);
  const sentences = answers.map(({ node, step, line }) => [
    `${scene.nameNode(node)} answered step ${step}`,
    line && [' at ', renderLine(line)],
    '. ',
  ]);
  return [h('p', null, [sentences, hasLines && !culprit && LOOK_EARLIER.trim()]), culprit];
}

/** The steps among the blamed and the named operations that a known node has answered. */
function listAnswers(scene: Scene, named: readonly number[], blamedLine: SourceLine | undefined) {
  const { focus, operations } = scene.data;
  const last = focus?.steps.at(-1);
  const blamed = last?.isWrong && 'operation' in last ? last.operation : undefined;
  return (focus?.steps ?? []).flatMap((step, at) => {
    const node = scene.findStepNode(step);
    if (!('operation' in step) || node === null) return [];
    const { operation } = step;
    const isNamed = operation === blamed || named.some((id) => id === operations.index[operation]);
    if (!isNamed || scene.getOutcome(operation) === 'info') return [];
    const sentBy = scene.findAnswerSource(operation);
    return { node, step: at + 1, line: (operation === blamed && blamedLine) || sentBy };
  });
}

function renderCulprit(source: SourceLine): Html {
  return h('p', null, [
    `${source.node} ${CULPRIT_PHRASES[source.kind]} at `,
    renderLine(source),
    '.',
    source.kind !== 'exception' && LOOK_EARLIER,
  ]);
}

function renderLine(line: SourceLine | SendingLine): Html {
  const frames = 'frames' in line ? line.frames.map(describeFrame) : [];
  return h('code', { title: [line.text, ...frames].join('\n') }, describeFrame(line));
}
