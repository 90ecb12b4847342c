import { join } from 'node:path';
import { forReader } from '../../base/command-line.ts';
import { isStrayError } from '../../base/stray-error.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import type { RunResult } from '../records.ts';

/**
 * Whether a run ended with an error that the machine may have caused. Many such errors in a row end
 * a lane, whereas an error that escapes from the user's client ends only its run.
 */
export function isMachineError(result: RunResult | null): boolean {
  return result?.verdict === 'error' && !isStrayError(result.what);
}

/**
 * Decides when more runs of a night would only repeat an error. Each obstacle gets a second try,
 * because a slow machine can look like a mistake in the user's files, such as a `setup` that fails.
 */
export class RepeatedErrors {
  readonly #night: string;
  /** By claim: whether its last run met an obstacle. */
  readonly #wasBlocked = new Map<string, boolean>();

  /** @param night the folder of the night */
  constructor(night: string) {
    this.#night = night;
  }

  /** Returns why the night must stop; null if it can go on. */
  note(claim: string, { obstacle, summary, sentence, run }: RunResult): string | null {
    const wasBlocked = this.#wasBlocked.get(claim);
    this.#wasBlocked.set(claim, obstacle !== undefined);
    if (obstacle === undefined || !wasBlocked) return null;
    const [reason = ''] = (summary ?? sentence).split('\n');
    const logs = run === null ? null : forReader.path(join(this.#night, run, RUN_FILES.nodes));
    return [
      `the night stopped, because more runs of '${claim}' would end the same way: ${reason.replace(/[.:]$/, '')}.`,
      ...(logs === null ? [] : [`The nodes' logs are in ${logs}.`]),
      'Fix this, and repeat the command to continue',
    ].join(' ');
  }
}
