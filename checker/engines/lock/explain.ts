import type { Operation } from '../../history/operation.ts';
import { type Wording, wordingOf } from '../../models/wording.ts';
import type { Subject } from '../engine.ts';
import type { CriticalSection } from './critical-sections.ts';
import type { SectionTimes } from './order-sections.ts';

const WHAT = 'the lock';

/** Explains why the acquires and releases of one process cannot alternate. */
export function explainNotAlternating(subject: Subject, own: readonly Operation[]): string {
  const say = wordingOf(subject, WHAT, own);
  const acquires = own.filter(({ f, outcome }) => f === 'acquire' && outcome === 'ok').length;
  const releases = own.filter(({ f, outcome }) => f === 'release' && outcome === 'ok').length;
  const process = own[0]?.process ?? 0;
  const did = `process ${process} acquired ${say.where} ${times(acquires)} and released it ${times(releases)}`;
  const why =
    releases > acquires
      ? 'but a process can release only a lock that it holds'
      : 'but a process that holds the lock cannot acquire it again, unless the model is reentrant-lock';
  return `${did}, ${why}.`;
}

/** Explains a release that returned before its acquire was called. */
export function explainEarlyRelease(
  subject: Subject,
  { acquire, release }: CriticalSection,
): string {
  const say = wordingOf(subject, WHAT, release === null ? [acquire] : [acquire, release]);
  const at = say.at(release?.returnAt ?? 0);
  return `process ${acquire.process}'s release of ${say.where} had finished at ${at}, but the matching acquire was called only at ${say.at(acquire.callAt)}.`;
}

/** Explains two critical sections that must each come before the other. */
export function explainOverlap(subject: Subject, one: SectionTimes, other: SectionTimes): string {
  const operations = [one, other].flatMap(({ section }) => [
    section.acquire,
    ...(section.release === null ? [] : [section.release]),
  ]);
  const say = wordingOf(subject, WHAT, operations);
  const { process } = one.section.acquire;
  if (process === other.section.acquire.process) {
    return `process ${process} acquired ${say.where} twice before it released it: ${describe(one, say)}; ${describe(other, say)}. If a process may do that, the model is reentrant-lock.`;
  }
  return `processes ${one.section.acquire.process} and ${other.section.acquire.process} both held ${say.where}: ${describe(one, say)}; ${describe(other, say)}; neither can have come before the other.`;
}

function describe({ section: { acquire, release } }: SectionTimes, say: Wording): string {
  const acquired = `process ${acquire.process} acquired it ${say.when(acquire)}`;
  return release === null
    ? `${acquired} and never released it`
    : `${acquired} and released it ${say.when(release)}`;
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}
