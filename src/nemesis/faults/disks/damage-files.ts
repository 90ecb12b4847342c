import type { Random } from '../../../base/random.ts';
import type { Files } from '../../../contract/system.ts';

export const DAMAGE_WAYS = ['flip', 'truncate', 'older', 'wipe'] as const;
export type DamageWay = (typeof DAMAGE_WAYS)[number];

/** A change of a node's files. */
export interface FileDamage {
  /** Null to remove all files. */
  readonly file: { readonly path: string; readonly bytes: Uint8Array } | null;
  /** What is done, as a phrase. */
  readonly what: string;
  /** Whether the damage certainly hits data that the node wrote on purpose, and the evidence. */
  readonly hitsData: boolean;
  readonly evidence: string;
  /** False if intact records follow the damage, so that it cannot pass for a torn tail. */
  readonly isDataLost: boolean;
}

/** What decides which file is damaged, and how. */
export interface DamageChoice {
  readonly how: DamageWay;
  /** A part of the path. */
  readonly file?: string | undefined;
  /** The digits of numbers that clients have written, and that are never overwritten. */
  readonly values: readonly string[];
  /** For `how: older`, an earlier copy of the same files. Otherwise empty. */
  readonly older: Files;
}

/**
 * The chance of choosing a file that contains one of the `values`. Other files may hold a vote or
 * the newest entries.
 */
const AIMED_PERCENT = 70;

/** A file that could be damaged. */
interface Candidate {
  readonly path: string;
  readonly bytes: Buffer;
  /** The offset of the last digit of each value, in ascending order. */
  readonly values: readonly number[];
}

/**
 * Chooses bytes that matter. Stores reserve space that they fill with zeros, so a random offset
 * hardly ever has an effect.
 *
 * @returns the reason as a phrase, if there is nothing to damage
 */
export function chooseDamage(
  files: Files,
  { how, file = '', values, older }: DamageChoice,
  random: Random,
): FileDamage | string {
  const used = [...files]
    .filter(([path]) => path.includes(file))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, { buffer, byteOffset, length }]) => {
      const bytes = Buffer.from(buffer, byteOffset, length);
      return { path, bytes, values: findValues(bytes, values) };
    })
    .filter(({ bytes }) => countUsed(bytes) > 0);
  if (used.length === 0) return `it had no file with data${file && ` whose path has '${file}'`}`;
  if (how === 'wipe') {
    const evidence = `${used.length} of its files had data`;
    return { file: null, what: 'wiped its disk', evidence, hitsData: true, isDataLost: true };
  }
  const changed = used.filter(({ path, bytes }) => !bytes.equals(older.get(path) ?? bytes));
  // If no file differs from an older copy, for example because all are new, truncate one instead.
  const possible = changed.length > 0 ? changed : used;
  const withValues = possible.filter((file) => file.values.length > 0);
  const isAimed = withValues.length > 0 && (file !== '' || random.chance(AIMED_PERCENT));
  const chosen = random.pick(isAimed ? withValues : possible);
  if (how === 'flip') return flipBit(chosen, random);
  const { path, bytes } = chosen;
  const usedBytes = countUsed(bytes);
  const copy = changed.length > 0 ? older.get(path) : undefined;
  const rest = copy ?? bytes.subarray(0, random.int(usedBytes));
  return {
    file: { path, bytes: rest },
    what: copy ? `put back an older copy of ${path}` : `cut ${path} short`,
    evidence: `the file had ${usedBytes} bytes in use, and then ${countUsed(rest)}`,
    hitsData: true,
    isDataLost: true,
  };
}

/**
 * Flips the lowest bit of a value's digit, so that it stays a digit and clients can still parse the
 * value. In a file without values, flips a random bit.
 */
function flipBit({ path, bytes, values }: Candidate, random: Random): FileDamage {
  const hitsData = values.length > 0;
  let offset = hitsData ? random.pick(values) : random.int(countUsed(bytes));
  while (bytes[offset] === 0) offset += 1;
  const flipped = Buffer.from(bytes);
  flipped.writeUInt8(bytes.readUInt8(offset) ^ (hitsData ? 1 : 1 << random.int(8)), offset);
  return {
    file: { path, bytes: flipped },
    what: `flipped a bit in ${path}`,
    evidence: `byte ${offset} was ${hitsData ? 'in' : 'not known to be in'} a value that a client had written`,
    hitsData,
    // A store may write a value twice in one record.
    isDataLost: !hitsData || values.filter((later) => later > offset).length < 2,
  };
}

function findValues(bytes: Buffer, values: readonly string[]): number[] {
  const offsets: number[] = [];
  for (const value of values) {
    for (let at = bytes.indexOf(value); at >= 0; at = bytes.indexOf(value, at + 1)) {
      offsets.push(at + value.length - 1);
    }
  }
  return offsets.sort((a, b) => a - b);
}

const ZEROS = Buffer.alloc(4096);

/** The length without the zeros at the end. */
function countUsed(bytes: Uint8Array): number {
  let end = bytes.length;
  while (end >= ZEROS.length && ZEROS.equals(bytes.subarray(end - ZEROS.length, end))) {
    end -= ZEROS.length;
  }
  while (end > 0 && bytes[end - 1] === 0) end -= 1;
  return end;
}
