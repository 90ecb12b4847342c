import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import type { Html } from '../html.ts';
import { repeatCommand } from '../shown-commands.ts';
import { command } from './parts.ts';

type SettingsNotes = NonNullable<RunFile['config']['system']['settingsNotes']>;
type ExpectedViolation = NonNullable<SettingsNotes['expectedViolation']>;

/** The settings of the run that explain what clients saw; undefined if they do not. */
export function expectedIn(
  { config }: RunFile,
  { check }: VerdictFile,
): ExpectedViolation | undefined {
  return check?.verdict === 'violation'
    ? config.system.settingsNotes?.expectedViolation
    : undefined;
}

/** The command that tests the store with settings for which a violation would be a bug. */
export function properTest(run: RunFile, verdict: VerdictFile): Html {
  const expected = expectedIn(run, verdict);
  const repeat = repeatCommand(run);
  if (expected === undefined || !repeat.includes(expected.option)) return null;
  const { option, instead } = expected;
  return command(
    `With ${instead}, the run should be valid; if not, you have found a bug`,
    repeat.replace(option, instead),
  );
}
