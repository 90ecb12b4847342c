import { linesOf, readPieces, textOf } from '../../bytes/lines.ts';
import { type Guess, Guesser } from './guess.ts';

/**
 * Guesses where files have the fields of events.
 *
 * @param model that the caller has chosen
 * @returns null if they do not seem to be about operations
 */
export async function guessFields(
  files: readonly string[],
  model: string | undefined,
): Promise<Guess | null> {
  const guesser = new Guesser();
  for (const file of files) {
    guesser.begin();
    if (!(await addFile(guesser, file))) break;
  }
  return guesser.guess(model);
}

/** Guesses it from the beginning of a file that cannot be read again. */
export function guessFieldsIn(beginning: string, model: string | undefined): Guess | null {
  const guesser = new Guesser();
  for (const line of linesOf(beginning, true, 0).slice(0, -1)) guesser.add(line);
  return guesser.guess(model);
}

/** @returns whether more files can show something */
async function addFile(guesser: Guesser, file: string): Promise<boolean> {
  let before = 0;
  for await (const piece of readPieces([file], () => {})) {
    for (const line of linesOf(textOf(piece, file, before), piece.ended, before)) {
      before += 1;
      if (!guesser.add(line)) return false;
    }
  }
  return true;
}
