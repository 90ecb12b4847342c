import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeSegment } from '../../testing/segment.ts';
import type { WalRecord } from '../../wal/record-types.ts';
import { segmentName } from '../../wal/segment-files.ts';

/** An entry of term 2 with a unique command. */
export function entryAt(index: number): WalRecord {
  return { type: 'entry', entry: { index, term: 2, command: `{"n":${index}}` } };
}

/** Writes a log of two segments, with entries 1 and 2, and 3 and 4. @returns both paths */
export function writeLog(folder: string): readonly [string, string] {
  const incarnation = { type: 'incarnation', incarnation: 1 } as const;
  const hardState = { type: 'hardState', hardState: { term: 2, votedFor: 3 } } as const;
  const first = makeSegment([incarnation, hardState, entryAt(1), entryAt(2)]);
  const two = makeSegment(
    [entryAt(3), { type: 'truncate', from: 3 }, entryAt(3), entryAt(4)],
    first.next,
  );
  const paths = [join(folder, segmentName(1)), join(folder, segmentName(2))] as const;
  writeFileSync(paths[0], first.bytes);
  writeFileSync(paths[1], two.bytes);
  return paths;
}

/** Returns a copy with one changed byte. */
export function flipByte(bytes: Buffer, at: number): Buffer {
  const changed = Buffer.from(bytes);
  changed.writeUInt8(changed.readUInt8(at) ^ 1, at);
  return changed;
}
