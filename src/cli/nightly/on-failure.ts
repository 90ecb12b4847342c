import { resolve } from 'node:path';
import { execa } from 'execa';
import { messageOf } from '../../base/errors.ts';
import type { NightOutcome } from '../../nightly/pages/live-page.ts';
import { isNewBug } from '../../report/night/briefing.ts';
import { tell } from '../terminal/print.ts';

/** A command that hangs must not keep the night alive. */
const TIME_LIMIT_MS = 60_000;

/** What went wrong in a night. */
interface Trouble {
  readonly verdict: 'violation' | 'error';
  readonly sentence: string;
  readonly newFailures: number;
  /** Null if the night could not even start. */
  readonly index: string | null;
}

/**
 * Waits for a night, and runs the user's command if somebody has to know about it: after a
 * violation or an error, and if the night could not start.
 *
 * @param command undefined if the user named none
 */
export async function notifyAfter(
  command: string | undefined,
  night: () => Promise<NightOutcome>,
): Promise<void> {
  const tell = (trouble: Trouble) => command !== undefined && notify(command, trouble);
  const outcome = await night().catch(async (error) => {
    const sentence = `error: ${messageOf(error)}`;
    await tell({ verdict: 'error', sentence, newFailures: 0, index: null });
    throw error;
  });
  const { verdict, sentence, bugs } = outcome.page;
  if (verdict !== 'violation' && verdict !== 'error') return;
  const newFailures =
    bugs.filter(isNewBug).length + outcome.page.errors.filter(({ isNew }) => isNew).length;
  await tell({ verdict, sentence, newFailures, index: outcome.index });
}

/** Runs the user's command. Whatever happens to it, the result of the night stays the same. */
async function notify(command: string, trouble: Trouble): Promise<void> {
  const { failed, shortMessage } = await execa(command, {
    shell: true,
    reject: false,
    timeout: TIME_LIMIT_MS,
    // Standard output is for the result of the night.
    stdio: ['ignore', 2, 2],
    env: {
      SPLITBRAIN_VERDICT: trouble.verdict,
      SPLITBRAIN_SENTENCE: trouble.sentence,
      SPLITBRAIN_NEW_FAILURES: String(trouble.newFailures),
      SPLITBRAIN_PAGE: trouble.index === null ? '' : resolve(trouble.index),
    },
  });
  if (failed) tell(`splitbrain: --on-failure failed: ${shortMessage}`);
}
