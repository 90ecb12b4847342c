/** Lists the steps of a failure in words, with the faults, exits and new leaders between them. */

import { restoreTime } from '../../../checker/core/history/event-order.ts';
import type { Anomaly } from '../../../checker/index.ts';
import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import type { Diagnosis, DiagnosisStep } from '../../run/findings/diagnosis.ts';
import { isRead } from '../data/is-read.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Band, NumberedRow, PageData } from '../data/page-data.ts';
import { findStepEvent, formatEventId } from '../explorer/events.ts';
import type { Scene } from '../explorer/scene.ts';
import { findTurningPoints } from '../explorer/turning-points.ts';
import { duration, endSentence, joinWords, shorten, shortenExplanation } from '../format.ts';
import { OperationWords } from './operation-words.ts';

const MAX_TEXT_LENGTH = 120;
const MAX_NAMED_NODES = 3;

/** What the steps of a failure are made of. */
export interface StepSources {
  readonly scene: Scene;
  /** In the order of the scene's operations. */
  readonly operations: readonly ReportedOperation[];
  /** What the verdict says about the failure. */
  readonly statement: Statement;
  readonly anomaly?: Anomaly | undefined;
  /** The indices in the history of failed operations that would explain the answers. */
  readonly doubted?: readonly number[] | undefined;
  /** Whether one program has recorded all events, so that their order decides at equal times. */
  readonly hasOneRecorder: boolean;
}

type Row = Omit<DiagnosisStep, 'time'> & { readonly atNs: number };

/** The last step is the wrong one. A failure without events has its statement as its only step. */
export function listSteps(sources: StepSources): readonly DiagnosisStep[] {
  const { scene, statement } = sources;
  const { steps = [] } = scene.data.focus ?? {};
  const [, endNs = scene.data.endNs] = findTurningPoints(scene)?.lastStepNs ?? [];
  const words = new OperationWords(
    steps.flatMap((step) =>
      'operation' in step ? (sources.operations[step.operation] ?? []) : [],
    ),
    listCandidates(scene),
  );
  const numbered = steps.map((step, at): Row => {
    const told =
      'note' in step ? tellNote(sources, step, at) : tellOperation(sources, words, step, at);
    return {
      number: at + 1,
      // A message acts when it arrives.
      atNs: scene.getStepTimes(step)['note' in step ? 1 : 0],
      event: formatEventId(findStepEvent(scene, step)),
      ...(step.isWrong && { isWrong: true }),
      ...told,
    };
  });
  const last: Row = numbered.pop() ?? {
    number: 1,
    atNs: endNs,
    what: shortenExplanation(statement.claim ?? ''),
    isWrong: true,
    ...(statement.proof && { why: shortenExplanation(endSentence(statement.proof)) }),
  };
  // At equal times, what happened to the cluster comes first.
  const rows = [...listBetween(scene, last.number ?? 1), ...numbered].sort(
    (a, b) => a.atNs - b.atNs,
  );
  let number = 0;
  // The picture has numbered the steps in its own order, which must stay.
  const inOrder = rows.map((row) => (row.number === undefined ? row : (numbered[number++] as Row)));
  return [...inOrder, ...tellInForce(scene, last.number ?? 1), last].map(({ atNs, ...row }) => ({
    time: Number.isNaN(atNs) ? '' : scene.formatTime(atNs),
    ...row,
  }));
}

/** Lets the picture label the operations of a failure with the words of its diagnosis. */
export function labelSteps(data: PageData, diagnosis: Diagnosis | null): PageData {
  const { focus } = data;
  if (focus === null || diagnosis === null) return data;
  const steps = focus.steps.map((step, at) => {
    const { what, answer = 'ok' } = diagnosis.steps.find(({ number }) => number === at + 1) ?? {};
    if (!('operation' in step) || what === undefined) return step;
    return { ...step, label: ['ok', 'answered'].includes(answer) ? what : `${what} → ${answer}` };
  });
  return { ...data, focus: { ...focus, steps } };
}

/** The states in which the wrong operation itself is refused. */
function listCandidates(scene: Scene) {
  const { possibilities, steps = [] } = scene.data.focus ?? {};
  const { candidates = [] } = possibilities ?? {};
  const isWrong = (at: number) => scene.findStepNumber(at) === steps.length;
  return candidates.filter(({ refused }) => isWrong(refused));
}

type Told = Pick<Row, 'what' | 'answer' | 'note' | 'why'>;

function tellOperation(
  sources: StepSources,
  words: OperationWords,
  step: NumberedRow & { readonly operation: number },
  at: number,
): Told {
  const { scene, operations, anomaly, doubted = [] } = sources;
  const { steps = [], isCycle, outageNs, hasLoop } = scene.data.focus ?? {};
  const operation = operations[step.operation] as ReportedOperation;
  const node = scene.findStepNode(step);
  const via = node === null ? undefined : `via ${scene.nameNode(node)}`;
  const who =
    via ??
    (scene.isWatchEvent(step.operation)
      ? undefined
      : `by ${shorten(scene.nameProcess(step.operation), 24)}`);
  const call = words.describeCall(operation);
  const what = anomaly ? `T${operation.index}: ${call}` : call;
  if (scene.isWatchEvent(step.operation)) {
    const note = joinNotes(scene.nameProcess(step.operation), via);
    return { what, note, ...(step.isWrong && { why: explain(sources) }) };
  }
  const answer = words.describeAnswer(operation, step.isWrong === true);
  const note = joinNotes(
    namesHolder(operation) && via && `by ${scene.nameProcess(step.operation)}`,
    who,
  );
  if (isCycle) {
    const edge = anomaly?.cycle.find(({ from }) => from === operation.index);
    const next = steps.findIndex(
      (row) => 'operation' in row && operations[row.operation]?.index === edge?.to,
    );
    const why = edge && `Must come before step ${next + 1}: ${shortenExplanation(edge.reason)}`;
    return { what, answer, note, ...(why && { why }) };
  }
  if (at < steps.length - 1 || hasLoop) {
    const isDoubted = doubted.includes(operation.index);
    const doubt = isDoubted && `would explain step ${steps.length} if it took effect`;
    const isLastWrite = outageNs !== undefined && scene.getAnswerNs(step.operation) <= outageNs[0];
    const remark = isLastWrite
      ? 'the last write that succeeded'
      : doubt || describeOverlap(sources, at);
    return { what, answer, note: joinNotes(note, outageNs && !isLastWrite ? undefined : remark) };
  }
  if (outageNs !== undefined)
    return { what, answer: `${answer}, expected ok`, note, why: explain(sources) };
  const rival = steps.findIndex((row) => row.isWrong && row !== step);
  if (rival >= 0)
    return { what, answer: `${answer}, unlike step ${rival + 1}`, note, why: explain(sources) };
  const expected = words.expect(operation, listCandidates(scene));
  const isOpen = expected?.isExact && expected.state === undefined && hasLaterChange(scene);
  return {
    what,
    answer: expected ? `${answer}, ${expected.text}${isOpen ? ' or a later write' : ''}` : answer,
    note: joinNotes(
      note,
      expected?.state && `the state was ${expected.state}`,
      describeOrder(sources),
    ),
    ...(!expected?.isExact && { why: explain(sources) }),
  };
}

/** The state of a lock names a process, so its operations must too. */
function namesHolder({ f }: ReportedOperation): boolean {
  return /acquire|release|lock/.test(f);
}

function tellNote(
  sources: StepSources,
  step: NumberedRow & { readonly note: number },
  at: number,
): Told {
  const { scene } = sources;
  const { steps = [], hasLoop } = scene.data.focus ?? {};
  const {
    node = 0,
    text = '',
    atNs = 0,
    arrivedNs,
    remark,
    isEnd,
  } = scene.data.notes[step.note] ?? {};
  const isLast = at === steps.length - 1;
  const [firstNs = arrivedNs] = scene.findNoteMessage(step.note)?.arrivalsNs ?? [];
  const arrival =
    arrivedNs !== undefined &&
    !hasLoop &&
    `${firstNs === arrivedNs ? 'it' : 'a second copy'} arrives now, ${duration(arrivedNs - atNs)} after it was sent`;
  const note = joinNotes(
    arrival,
    isLast && hasLoop && 'these repeat without progress',
    isLast && !hasLoop && describeOrder(sources),
    remark,
  );
  const why = isEnd ? endSentence(sources.statement.claim ?? '') : explain(sources);
  return {
    what: `${scene.nameNode(node)} ${shorten(text, MAX_TEXT_LENGTH)}`,
    ...(note && { note }),
    ...(isLast && why && { why: shortenExplanation(why) }),
  };
}

function joinNotes(...notes: readonly (string | false | undefined)[]): string {
  return notes.filter(Boolean).join('; ');
}

function explain({ statement: { claim = '', proof = '' }, anomaly }: StepSources): string {
  const text = [claim, proof, anomaly?.meaning ?? ''].filter(Boolean).map(endSentence).join(' ');
  return shortenExplanation(text);
}

/** Whether one step had certainly ended before another began. */
function precedes(
  { scene, operations, hasOneRecorder }: StepSources,
  a: NumberedRow,
  b: NumberedRow,
): boolean {
  const [[, endNs], [startNs]] = [scene.getStepTimes(a), scene.getStepTimes(b)];
  if (!('operation' in a && 'operation' in b)) return endNs <= startNs;
  const [earlier, later] = [operations[a.operation], operations[b.operation]];
  if (earlier === undefined || later === undefined || earlier.outcome === 'info') return false;
  if (earlier.endNs !== later.startNs) return (earlier.endNs ?? Infinity) < later.startNs;
  return hasOneRecorder && (earlier.endIndex ?? Infinity) < later.index;
}

/** Steps follow each other, unless they say otherwise. */
function describeOverlap(sources: StepSources, at: number): string | undefined {
  const { scene } = sources;
  const { steps = [] } = scene.data.focus ?? {};
  const [previous, own] = [steps[at - 1], steps[at] as NumberedRow];
  const isTimed = (step: NumberedRow) =>
    'operation' in step &&
    scene.getOutcome(step.operation) !== 'info' &&
    !scene.isWatchEvent(step.operation);
  return previous && isTimed(previous) && !precedes(sources, previous, own)
    ? `overlaps step ${at}`
    : undefined;
}

/** Why the last step comes after the others. */
function describeOrder(sources: StepSources): string | undefined {
  const { scene } = sources;
  const { steps = [] } = scene.data.focus ?? {};
  const last = steps.at(-1) as NumberedRow;
  const getEnd = (step: NumberedRow) => scene.getStepTimes(step)[1];
  const others = steps.slice(0, -1);
  const earlier = others
    .filter((step) => precedes(sources, step, last))
    .sort((a, b) => getEnd(a) - getEnd(b))
    .at(-1);
  if (earlier === undefined) {
    const later = others.findIndex((step) => precedes(sources, last, step));
    const next = others[later];
    if (next !== undefined) {
      const isTie = restoreTime(scene.getStepTimes(next)[0]) - restoreTime(getEnd(last)) < 1;
      const tie = isTie ? ': the times are equal, but this answer was recorded first' : '';
      return `ended before step ${later + 1} began${tie}`;
    }
    return others.length === 0 ? undefined : 'no order of these steps fits';
  }
  const name = `step ${steps.indexOf(earlier) + 1}`;
  const gapNs = restoreTime(scene.getStepTimes(last)[0]) - restoreTime(getEnd(earlier));
  const gap = gapNs >= 1 && !scene.data.areEvents ? `${duration(gapNs)} ` : '';
  if ('note' in last) return gap ? `${gap}after ${name}` : `in the same instant as ${name}`;
  const tie = gapNs < 1 ? ': the times are equal, but that answer was recorded first' : '';
  return `began ${gap}after ${name} had ended${tie}`;
}

/** Whether an operation that is no step may have changed the key after the steps did. */
function hasLaterChange(scene: Scene): boolean {
  const { operations, focus } = scene.data;
  const shown = (focus?.steps ?? []).flatMap((step) => ('operation' in step ? step.operation : []));
  const wrong = shown.at(-1);
  if (wrong === undefined) return false;
  const sinceNs = Math.max(...shown.slice(0, -1).map((at) => scene.getCallNs(at)));
  return operations.key.some(
    (key, at) =>
      key === operations.key[wrong] &&
      scene.getCallNs(at) <= scene.getAnswerNs(wrong) &&
      scene.getOutcome(at) === 'ok' &&
      scene.getAnswerNs(at) >= sinceNs &&
      !isRead(scene.getFunction(at)) &&
      !shown.includes(at),
  );
}

/** @param last the number of the last step */
function listBetween(scene: Scene, last: number): readonly Row[] {
  const { bands, records, moments, focus } = scene.data;
  const points = findTurningPoints(scene);
  if (points === null) return [];
  const { named, inForce, exit, leaders, lastStepNs } = points;
  const faults = named.map((at): Row => {
    const { kind, what, group, startNs, endNs, isMomentary, leavesNodes } = bands[at] as Band;
    const isOver = !inForce.includes(at) || leavesNodes === 'down';
    const until =
      isMomentary || endNs > lastStepNs[1] ? undefined : `until ${scene.formatTime(endNs)}`;
    const note = isOver ? until : `in force at step ${last}`;
    const event = formatEventId({ kind: 'fault', at });
    return {
      atNs: startNs,
      what: `${kind}: ${shorten(what, MAX_TEXT_LENGTH)}`,
      group,
      event,
      ...(note && { note }),
    };
  });
  const exits = (exit === undefined ? [] : [exit]).map((at): Row => {
    const { node = 0, atNs = 0 } = records.processes[at] ?? {};
    return {
      atNs,
      what: `${scene.nameNode(node)} exits by itself`,
      event: formatEventId({ kind: 'process', at }),
    };
  });
  const how = records.roles.length > 0 ? 'becomes the leader' : 'is seen as the new leader';
  const healedNs = Math.max(...bands.map(({ endNs }) => endNs));
  const [fromNs = Infinity, toNs = 0] = focus?.outageNs ?? [];
  // A history says of its faults only what its nemesis has logged.
  const logged =
    scene.nodes.length > 0 ? -1 : moments.findLastIndex(({ atNs }) => atNs <= lastStepNs[1]);
  return [
    ...faults,
    ...exits,
    ...leaders.map(({ node, atNs }) => ({ atNs, what: `${scene.nameNode(node)} ${how}` })),
    ...(fromNs < healedNs && healedNs < Math.min(toNs, lastStepNs[1])
      ? [{ atNs: healedNs, what: 'all faults have ended' }]
      : []),
    ...moments.slice(logged, logged + 1).map(({ name, atNs }) => ({
      atNs,
      what: `nemesis: ${shorten(name, MAX_TEXT_LENGTH)}`,
      event: formatEventId({ kind: 'moment', at: logged }),
    })),
  ];
}

/** The faults in force that have no line of their own. If there is no fault to name, it says so. */
function tellInForce(scene: Scene, last: number): readonly Row[] {
  const { named = [], inForce = [], lastStepNs = [0, 0] } = findTurningPoints(scene) ?? {};
  const { bands, focus } = scene.data;
  const others = inForce.filter((at) => !named.includes(at)).map((at) => bands[at] as Band);
  const kinds = [...new Set(others.map(({ kind }) => kind))].map((kind) => {
    const hit = new Set(others.flatMap((other) => (other.kind === kind ? other.nodes : [])));
    const names = scene.nodes.filter((node) => hit.has(node)).map((node) => scene.nameNode(node));
    if (names.length === 0) return kind;
    if (names.length > 1 && names.length === scene.nodes.length) return `${kind} (all nodes)`;
    return `${kind} (${names.length > MAX_NAMED_NODES ? `${names.length} nodes` : names.join(', ')})`;
  });
  if (kinds.length > 0) {
    const also = inForce.length > others.length ? 'also ' : '';
    return [
      { atNs: Number.NaN, what: `${also}in force at step ${last}: ${joinWords(kinds, 'and')}` },
    ];
  }
  const endedNs = Math.max(
    ...bands.map(({ endNs }) => (endNs <= lastStepNs[0] ? endNs : -Infinity)),
  );
  if (named.length > 0 || endedNs === -Infinity || focus?.outageNs) return [];
  return [
    {
      atNs: Number.NaN,
      what: `no fault is in force; the last one ended at ${scene.formatTime(endedNs)}`,
    },
  ];
}
