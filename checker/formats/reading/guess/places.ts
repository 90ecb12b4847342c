import { objectIn } from '../../records/log/json-in-text.ts';
import { isTimeText } from '../../values/time-units.ts';
import { isObject, type Members } from '../reading.ts';

/** More different words are values, not types or operations. */
const MOST_WORDS = 40;
const DEEPEST = 5;

/** What the records of a file have at one place. */
export interface Place {
  readonly path: string;
  /** Its own name. */
  readonly name: string;
  /** The path of the object that it is in; empty for the record itself. */
  readonly holder: string;
  /** Its texts and numbers, if they are few. */
  readonly words: Set<string>;
  /** Whether all values but null are times. */
  areTimes: boolean;
  /** Whether a value is a list or an object. */
  hasLists: boolean;
  /** Whether a read has something here. */
  isRead: boolean;
}

/** Calls back with the path and the value of each member, also of objects in it and in its texts. */
export function walk(
  record: Members,
  take: (path: string, name: string, holder: string, value: unknown) => void,
  holder = '',
  depth = 0,
): void {
  for (const [name, value] of Object.entries(record)) {
    const path = holder === '' ? name : `${holder}.${name}`;
    const inner = typeof value === 'string' && value.includes('{') ? objectIn(value) : value;
    if (isObject(inner) && !Array.isArray(inner) && depth < DEEPEST) {
      walk(inner, take, path, depth + 1);
    }
    take(path, name, holder, value);
  }
}

/** Collects what is at the places of records. */
export class Places {
  readonly all: Map<string, Place> = new Map();

  add(record: Members, isRead: boolean): void {
    walk(record, (path, name, holder, value) => {
      let place = this.all.get(path);
      if (place === undefined) {
        const words = new Set<string>();
        place = { path, name, holder, words, areTimes: true, hasLists: false, isRead: false };
        this.all.set(path, place);
      }
      if (value === null || value === '') return;
      if (isRead) place.isRead = true;
      const isWord = typeof value === 'string' || typeof value === 'number';
      if (place.words.size < MOST_WORDS) place.words.add(isWord ? String(value) : '');
      place.hasLists ||= typeof value === 'object';
      place.areTimes &&= isWord && (typeof value === 'number' || isTimeText(value));
    });
  }

  /** The only member of a place that has a fitting name, or the place itself. */
  within(place: Place | null, names: RegExp): Place | null {
    const found = [...this.all.values()].filter(({ holder }) => holder === place?.path);
    return found.find(({ name }) => found.length === 1 && names.test(name)) ?? place;
  }

  /** The place with the first fitting name, preferably next to another one. */
  find(names: RegExp, holder: string, fits: (place: Place) => boolean = () => true): Place | null {
    const found = [...this.all.values()].filter((place) => names.test(place.name) && fits(place));
    return found.find((place) => place.holder === holder) ?? found[0] ?? null;
  }
}
