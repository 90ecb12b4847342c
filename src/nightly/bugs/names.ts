/** What bugs are called. Users list these names, so they never change. */
import { hashDetail, type Symptom, toOwnKind } from '../../run/findings/symptom.ts';
import type { Bug } from '../records.ts';

const MAX_NAME = 32;
const NUMBER = /-\d{1,2}$/;

/** A symptom, or its `unmasked` form. */
type Named = Symptom & { readonly hash?: string | undefined };

/** Such as `stale-read`, or `typeerror-3f2a`. */
export function nameSymptom(symptom: Named, maxLength: number = MAX_NAME): string {
  const { kind, hash = hashDetail(symptom) } = symptom;
  const words = kind.toLowerCase().match(/[a-z\d]+/g) ?? ['bug'];
  const start = words.join('-').slice(0, maxLength).replace(/-$/, '');
  return hash === undefined ? start : `${start}-${hash}`;
}

/**
 * Like `nameSymptom`, but includes the store's function that threw: `typeerror-onvote-3f2a`. A bug
 * has both names.
 */
export function nameBug(symptom: Named): string {
  const { kind, thrownIn } = symptom;
  if (thrownIn === undefined) return nameSymptom(symptom);
  return nameSymptom({ ...symptom, kind: toOwnKind(`${kind} ${thrownIn}`) }, 2 * MAX_NAME);
}

/**
 * Appends a letter if another bug already has this name: `lost-write-b`. A numeric suffix would
 * refer to the same bug.
 */
export function findFreeName(name: string, bugs: readonly Bug[]): string {
  let free = name;
  for (let letters = 'b'; bugs.some((bug) => isCalled(bug, free)); letters = countOn(letters))
    free = `${name}-${letters}`;
  return free;
}

function countOn(letters: string): string {
  const last = letters.slice(-1);
  return last === 'z'
    ? `${letters}a`
    : letters.slice(0, -1) + String.fromCharCode(last.charCodeAt(0) + 1);
}

/** Whether users may know a bug by this name. */
export function isCalled(bug: Bug, name: string): boolean {
  const names = [bug.name, ...bug.aliases];
  return names.includes(name) || names.includes(omitNumber(name));
}

/** A name that ends with a number, such as `lost-write-2`, means the same bug. */
export function omitNumber(name: string): string {
  return name.replace(NUMBER, '');
}
