import type { Advice } from '../../contract/trace-check.ts';
import { type EventId, findStepEvent, formatEventId } from '../explorer/events.ts';
import type { Scene } from '../explorer/scene.ts';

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
export function findCitations(scene: Scene, advice: Advice | undefined): readonly Citation[] {
  const { focus, notes, bands, records } = scene.data;
  const steps = focus?.steps ?? [];
  const find = (atNs: number): EventId[] => {
    const isThen = (timeNs: number | undefined) => Math.abs((timeNs ?? Infinity) - atNs) <= 1;
    const sent = notes.findIndex((note) => note.message !== undefined && isThen(note.atNs));
    const places = {
      note: sent >= 0 ? sent : notes.findIndex((note) => isThen(note.atNs)),
      answer: scene.answered.find((at) => isThen(scene.getAnswerNs(at))) ?? -1,
      fault: bands.findIndex(({ startNs }) => isThen(startNs)),
      arrival: scene.arrivals.findIndex((arrival) => isThen(arrival.atNs)),
    };
    const found = Object.entries(places).find(([, at]) => at >= 0);
    return found === undefined ? [] : [{ kind: found[0] as keyof typeof places, at: found[1] }];
  };
  const citations = [...new Set(advice?.citedNs)].flatMap((atNs) =>
    find(atNs).map((event) => {
      const name = formatEventId(event);
      const step = steps.findIndex((row) => formatEventId(findStepEvent(scene, row)) === name) + 1;
      return { event, atNs, step };
    }),
  );
  const wrong = steps.findLast((step) => step.isWrong && 'note' in step);
  const wrongNs = wrong === undefined ? Infinity : scene.getStepTimes(wrong)[1];
  const isRefuted = ({ event: { kind, at } }: Citation) =>
    kind === 'note' &&
    records.messages[notes[at]?.message ?? -1]?.arrivalsNs?.every((ns) => ns > wrongNs);
  return focus?.hasLoop || !citations.some(isRefuted) ? citations : [];
}
