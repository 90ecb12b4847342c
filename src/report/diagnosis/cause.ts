import type { Advice, CitedEvent } from '../../contract/trace-check.ts';
import type { Operations } from '../data/focus/answers.ts';
import {
  type EventId,
  findStepEvent,
  formatEventId,
  isSameEvent,
  PageEvents,
} from '../explorer/events.ts';
import type { Scene } from '../explorer/scene.ts';
import { shorten } from '../format.ts';

const MAX_EVENT_LENGTH = 120;

/** An event that a cause rests on. */
export interface Citation {
  readonly event: EventId;
  readonly atNs: number;
  /** Its number in the picture; 0 if it has none. */
  readonly step: number;
}

/**
 * The cited events. Empty if the records refute one of them: a message that had not arrived by the
 * wrong event.
 */
export function findCitations(
  scene: Scene,
  operations: Operations,
  advice: Advice | undefined,
): readonly Citation[] {
  const { focus } = scene.data;
  const steps = focus?.steps ?? [];
  const stepEvents = steps.map((step) => formatEventId(findStepEvent(scene, step)));
  const found = (advice?.cited ?? []).flatMap((cited) => locate(scene, operations, cited) ?? []);
  const citations = [...new Map(found.map((place) => [formatEventId(place.event), place]))].map(
    ([name, place]) => ({ ...place, step: stepEvents.indexOf(name) + 1 }),
  );
  const wrong = steps.findLast((step) => step.isWrong && 'note' in step);
  const wrongNs = wrong === undefined ? Infinity : scene.getStepTimes(wrong)[1];
  const isRefuted = ({ event: { kind, at } }: Citation) =>
    kind === 'note' && scene.findNoteMessage(at)?.arrivalsNs?.every((ns) => ns > wrongNs);
  return focus?.hasLoop || !citations.some(isRefuted) ? citations : [];
}

/**
 * Words a cause. If it is about an event that the steps do not show, it says which one, and when.
 * Undefined unless it cites a recorded event.
 */
export function describeCause(
  scene: Scene,
  operations: Operations,
  advice: Advice | undefined,
): string | undefined {
  const [cited] = findCitations(scene, operations, advice);
  if (advice === undefined || cited === undefined || advice.look === '') return undefined;
  const { event } = (advice.subject && locate(scene, operations, advice.subject)) ?? cited;
  const steps = scene.data.focus?.steps ?? [];
  // A cited fault has a line between the steps.
  if (
    event.kind === 'fault' ||
    steps.some((step) => isSameEvent(findStepEvent(scene, step), event))
  )
    return advice.look;
  const { atNs, who, text } = new PageEvents(scene).describe(event);
  const what = shorten(event.kind === 'answer' ? text : `${who} ${text}`, MAX_EVENT_LENGTH);
  return `${advice.look} This refers to an event at ${scene.formatTime(atNs)} that the steps do not show: ${what}.`;
}

/** Null if the page lacks the event. */
function locate(
  scene: Scene,
  operations: Operations,
  cited: CitedEvent,
): Omit<Citation, 'step'> | null {
  const find = <T>(
    kind: EventId['kind'],
    events: readonly T[],
    isCited: (event: T) => boolean,
    getTime: (event: T) => number,
  ) => {
    const at = events.findIndex(isCited);
    return at < 0 ? null : { event: { kind, at }, atNs: getTime(events[at] as T) };
  };
  const findAnswer = (isCited: (operation: Operations[number]) => boolean) =>
    find(
      'answer',
      operations,
      (op) => op.endNs !== null && isCited(op),
      (op) => op.endNs ?? op.startNs,
    );
  const { notes, bands } = scene.data;
  if ('operation' in cited)
    return findAnswer(({ index, endIndex }) => [index, endIndex].includes(cited.operation));
  if ('clue' in cited)
    return find(
      'note',
      notes,
      ({ clue }) => clue === cited.clue,
      ({ atNs }) => atNs,
    );
  if ('fault' in cited)
    return find(
      'fault',
      bands,
      ({ id }) => id === cited.fault,
      ({ startNs }) => startNs,
    );
  const isThen = (ns: number | null) => Math.abs((ns ?? Infinity) - cited.deliveredNs) <= 1;
  return (
    findAnswer(({ endNs }) => isThen(endNs)) ??
    find(
      'arrival',
      scene.arrivals,
      ({ atNs }) => isThen(atNs),
      ({ atNs }) => atNs,
    )
  );
}
