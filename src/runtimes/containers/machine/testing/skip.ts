import { skipsLoudly } from '../../../../base/testing/skip.ts';
import { type Check, surveyMachine } from '../survey.ts';

let survey: Promise<readonly Check[]> | undefined;

/**
 * Whether to skip tests that need containers and these kinds of fault, because they do not work on
 * this machine. Says what was not tested and why. If SPLITBRAIN_REQUIRE_DOCKER is set, nothing is
 * skipped, so the tests fail instead.
 */
export async function skipsDocker(what: string, ...faults: readonly string[]): Promise<boolean> {
  if (process.env.SPLITBRAIN_REQUIRE_DOCKER !== undefined) return false;
  survey ??= surveyMachine(() => {});
  const missing = (await survey).filter(
    ({ name, ok, isOptional }) => !ok && (!isOptional || faults.includes(name)),
  );
  const why = missing.map(({ name, detail }) => `${name}: ${detail}`);
  return skipsLoudly(what, why.length > 0 && why.join('\n  '));
}
