import { merged } from '../../history/merged.ts';
import type { Paired } from '../../history/pairing.ts';
import { FileFormatError, type FileLocation } from '../file-format-error.ts';

import type { FilePart } from '../file-part.ts';

/** A history that was recorded in several files. */
export interface MergedFiles {
  readonly history: Paired;
  /** The place of an event. The events of all files count from 0, one file after another. */
  readonly placeOf: (event: number) => FileLocation;
}

/**
 * Makes one history of files with times. Their clients are different ones: where a later file uses the process
 * of an earlier one, it is called `0 of FILE`.
 *
 * @throws FileFormatError if a file has no times, or another clock or time zone than the others, or if only some have keys
 */
export function mergeFiles(files: readonly FilePart[]): MergedFiles {
  const earliest = files.reduce((least, { origin }) => (origin < least ? origin : least), LAST);
  for (const file of files) checkClock(file, earliest);
  checkZones(files);
  checkKeys(files);
  const places: { readonly first: number; readonly placeOf: PlaceOf }[] = [];
  let eventsBefore = 0;
  const parts = files.map(({ file, history, placeOf, origin, events }) => {
    places.push({ first: eventsBefore, placeOf });
    const startsAt = Number(origin - earliest);
    const part = { history, name: file, startsAt, eventsBefore };
    eventsBefore += events;
    return part;
  });
  const placeOf = (event: number): FileLocation => {
    const place = places.findLast(({ first }) => first <= event) ?? places[0];
    if (place === undefined) throw new Error('internal error: a history without files');
    return place.placeOf(event - place.first);
  };
  return { history: merged(parts), placeOf };
}

type PlaceOf = FilePart['placeOf'];
/** Later than any time. */
const LAST = 2n ** 80n;
/** In nanoseconds: 52 days. Beyond this, a number cannot hold every nanosecond. */
const LONGEST = 2n ** 52n;
/** In nanoseconds: half an hour. */
const MIN_ZONE = 1_800_000_000_000n;

function checkClock({ file, history, origin }: FilePart, earliest: bigint): void {
  if (history.clock !== 'time') {
    const problem = 'has no times, so it cannot be merged with other files';
    throw new FileFormatError(file, null, `${problem}; expected a time in each event`);
  }
  if (origin - earliest < LONGEST) return;
  const problem =
    'has times of another clock: they are more than 50 days after those of other files';
  throw new FileFormatError(file, null, `${problem}; files of one history need the same clock`);
}

/** Dates without a time zone are often in UTC. If they are not, they are hours away from the times of other files. */
function checkZones(files: readonly FilePart[]): void {
  const local = files.find(({ times }) => times.isLocal);
  if (local === undefined) return;
  const other = files.find(({ times: { isLocal }, origin }) => {
    const distance = origin - local.origin;
    return !isLocal && (distance > MIN_ZONE || -distance > MIN_ZONE);
  });
  if (other === undefined) return;
  const problem = `has dates without a time zone, which are far from the times of ${other.file}`;
  const fix = 'write the zone behind the dates, such as Z for UTC';
  throw new FileFormatError(local.file, null, `${problem}; ${fix}`);
}

function checkKeys(files: readonly FilePart[]): void {
  const [first, ...more] = files.filter(({ history }) => history.table.length > 0);
  const hasKeys = (part: FilePart) => part.history.table.at(0).key !== null;
  const other = more.find((part) => first !== undefined && hasKeys(part) !== hasKeys(first));
  if (first === undefined || other === undefined) return;
  const [has, had] = hasKeys(other) ? ['keys', 'none'] : ['no keys', 'some'];
  const problem = `has ${has}, ${first.file} has ${had}; expected all files of a history to have keys, or none`;
  const fix =
    'pass --independent if values are [key value] tuples of jepsen.independent, or --no-merge if these are two tests';
  throw new FileFormatError(other.file, null, `${problem}; ${fix}`);
}
