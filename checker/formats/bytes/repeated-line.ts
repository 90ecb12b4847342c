import { type Line, linesOf, readPieces, textOf } from './lines.ts';

/** Without times, different events may have equal texts. */
const HAS_TIME = /\d{4}-\d\d-\d\d[T ]\d\d:|\b(?:time|timestamp|ts|callAt)["']?\s*[:=]\s*["']?\d/i;

/**
 * Finds the first line with the text of another one, as in logs that were delivered twice.
 *
 * @param number the other line, from 1
 * @returns null if there is none before it
 */
export async function firstEqualLine(file: string, number: number): Promise<number | null> {
  const line = await findLine(file, (one) => one.number === number);
  if (line === null || !HAS_TIME.test(line.text)) return null;
  const first = await findLine(file, ({ text }) => text === line.text);
  return first === null || first.number === number ? null : first.number;
}

async function findLine(file: string, isIt: (line: Line) => boolean): Promise<Line | null> {
  let before = 0;
  for await (const piece of readPieces([file], () => {})) {
    const lines = linesOf(textOf(piece, file, before), piece.ended, before);
    const found = lines.find(isIt);
    if (found !== undefined) return found;
    before += lines.length;
  }
  return null;
}
