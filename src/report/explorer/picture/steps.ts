import { isRead } from '../../data/is-read.ts';
import type { NumberedRow } from '../../data/page-data.ts';
import { circle, countNoun, duration, shorten } from '../../format.ts';
import { h } from '../../html.ts';
import { findStepEvent, formatEventId, isSameEvent } from '../events.ts';
import { round, type SvgPicture } from './drawing.ts';
import { type Extent, measure, placeLabels, wrap } from './labels.ts';

const ROW_PX = 25;
const BAR_PX = 20;
const LINE_PX = 15;
const MAX_OPERATION_LENGTH = 110;
const MAX_NOTE_LENGTH = 150;

/**
 * Draws a numbered row for each step of the failure.
 *
 * @returns the middle of each row
 */
export function drawSteps(drawing: SvgPicture): readonly number[] {
  const { steps = [], hiddenCulprits, possibilities } = drawing.scene.data.focus ?? {};
  const others = possibilities === undefined ? 0 : countOtherWrites(drawing, steps);
  if (others > 0) {
    drawing.hints.push(
      `the green band leaves out ${countNoun(others, 'other change')}, which cannot explain the answer either`,
    );
  } else if (hiddenCulprits !== undefined) {
    drawing.hints.push(`the whole proof has ${countNoun(hiddenCulprits, 'more operation')}`);
  }
  return steps.map((step, at) => drawStep(drawing, step, at + 1));
}

/** How many operations besides the steps may have changed their key in the time of the picture. */
function countOtherWrites({ scene, view }: SvgPicture, steps: readonly NumberedRow[]): number {
  const { key, fromNs, atNs } = view.initial;
  const { operations } = scene.data;
  const shown = steps.flatMap((step) => ('operation' in step ? step.operation : []));
  let others = 0;
  for (let at = 0; at < operations.key.length && scene.getCallNs(at) <= atNs; at++) {
    if (operations.key[at] !== key || scene.getAnswerNs(at) < fromNs || shown.includes(at))
      continue;
    if (scene.getOutcome(at) !== 'fail' && !isRead(scene.getFunction(at))) others++;
  }
  return others;
}

function describeStep({ scene, state }: SvgPicture, step: NumberedRow): string {
  const { notes, operations, isKeyless, focus } = scene.data;
  const entry =
    focus?.isAboutLog && 'operation' in step
      ? `, at log entry ${operations.logIndex[step.operation]}`
      : '';
  if (step.label !== undefined) return shorten(step.label, MAX_OPERATION_LENGTH) + entry;
  const verdict = step.isWrong && focus?.verdict ? `: ${focus.verdict}` : '';
  if ('note' in step) {
    const { text = '', atNs = 0, arrivedNs } = notes[step.note] ?? {};
    const age =
      arrivedNs === undefined || focus?.hasLoop
        ? ''
        : `; it arrives ${duration(arrivedNs - atNs)} later`;
    return shorten(text, MAX_NOTE_LENGTH) + age + verdict;
  }
  const { operation } = step;
  const key = operations.key[operation];
  const node = operations.node[operation] ?? null;
  const on = isKeyless || key === state.key ? '' : ` on ${shorten(scene.getKey(operation), 20)}`;
  const via = node === null ? '' : ` via ${scene.nameNode(node)}`;
  const text = shorten(scene.describeOperation(operation, on + via), MAX_OPERATION_LENGTH);
  // A cycle names single operations like transactions.
  const name = `T${operations.index[operation]}: `;
  return `${focus?.isCycle && !text.startsWith(name) ? name : ''}${text}${entry}${verdict}`;
}

/** Writes a text on lines of its own, as near to its mark as it fits. */
function drawLines(drawing: SvgPicture, text: string, mark: Extent, name: string): void {
  const { left, right } = drawing.plot;
  const lines = wrap(text, right - left);
  const x = Math.max(left, Math.min(mark.left, right - Math.max(...lines.map(measure))));
  for (const line of lines) {
    drawing.text(line, x, drawing.y + LINE_PX / 2 + 1, name);
    drawing.y += LINE_PX;
  }
}

function drawStep(drawing: SvgPicture, step: NumberedRow, number: number): number {
  const { scene, state, plot } = drawing;
  const [fromNs, toNs] = scene.getStepTimes(step);
  const event = findStepEvent(scene, step);
  const operation = 'operation' in step ? step.operation : null;
  // An operation with an unknown outcome may take effect at any later time.
  const isOpen = operation !== null && scene.getOutcome(operation) === 'info';
  const extent = drawing.clip(fromNs, isOpen ? scene.getAnswerNs(operation) : toNs, 6);
  const mark =
    operation === null
      ? { left: extent.left - 5, right: Math.max(extent.left + 5, extent.right) }
      : extent;
  const text = `${circle(number)} ${describeStep(drawing, step)}`;
  const style = operation === null ? 'event' : scene.getStyle(operation);
  const name = step.isWrong ? 'violation' : style === 'violation' ? 'ok-write' : style;
  const beside = step.isWrong ? 'beside wrong' : 'beside';
  const [label = null] = placeLabels([{ ...mark, texts: [text] }], plot);
  if (label === null) drawLines(drawing, text, mark, beside);
  const middleY = drawing.y + ROW_PX / 2;
  if (label !== null)
    drawing.text(label.text, label.x, middleY, label.isInside ? `on ${name}` : beside);
  const row = { x: 0, y: drawing.y, width: drawing.widthPx, height: ROW_PX };
  const rowName =
    state.isInspecting && isSameEvent(event, state.selected) ? 'step selected' : 'step';
  drawing.add('back', h('rect', { ...row, class: rowName, 'data-event': formatEventId(event) }));
  if (drawing.isVisible(fromNs, isOpen ? Infinity : toNs)) {
    const height = operation === null ? 10 : BAR_PX;
    drawing.bar({ ...mark, class: name, event }, middleY - height / 2, height);
    if (isOpen)
      drawing.path('lines', 'open', `M${round(mark.right)} ${middleY + BAR_PX / 2}H${plot.right}`);
  }
  const process = operation === null ? '' : scene.nameProcess(operation);
  const { node, message } = ('note' in step && scene.data.notes[step.note]) || {};
  const link =
    message === undefined
      ? []
      : [drawing.view.events.describe({ kind: 'message', at: message }).who];
  drawing.nameRow(
    node === undefined
      ? [process, process.replace(/^process /, 'p')]
      : [...link, scene.nameNode(node)],
    middleY,
  );
  drawing.y += ROW_PX;
  return middleY;
}

/** Draws a line from each step to the lane of its node. An answer leaves when the node sent it. */
export function connectSteps(
  drawing: SvgPicture,
  rowsY: readonly number[],
  lanesY: ReadonlyMap<number, number>,
): void {
  const { scene } = drawing;
  const { focus } = scene.data;
  for (const [at, rowY] of rowsY.entries()) {
    const step = focus?.steps[at] as NumberedRow;
    const node = scene.findStepNode(step);
    const laneY = node === null ? undefined : lanesY.get(node);
    const endNs = scene.getStepTimes(step)['note' in step ? 0 : 1];
    const sentNs = 'note' in step ? endNs : scene.findSentAnswer(step.operation)?.atNs;
    if (laneY === undefined || !drawing.isVisible(endNs) || !drawing.isVisible(sentNs ?? endNs))
      continue;
    const [rowX, laneX] = [endNs, sentNs ?? endNs].map((atNs) => round(drawing.x(atNs)));
    const name = step.isWrong ? 'wrong' : '';
    drawing.path('lines', `link ${name}`, `M${rowX} ${rowY}L${laneX} ${laneY - 8}`);
    // Without the node's own time, a dot would claim that it answered when the client heard it.
    if (sentNs === undefined) continue;
    drawing.add('cursor', h('circle', { class: `dot ${name}`, cx: laneX, cy: laneY - 8, r: 3.5 }));
  }
}
