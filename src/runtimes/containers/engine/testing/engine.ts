import { checkDocker } from '../doctor.ts';

/**
 * Whether to skip tests that need containers, because a prerequisite is missing. Says what was not
 * tested and why. If SPLITBRAIN_REQUIRE_DOCKER is set, nothing is skipped, so the tests fail
 * instead.
 */
export async function skipsDocker(what: string): Promise<boolean> {
  const missing = (await checkDocker()).filter(({ ok }) => !ok);
  if (missing.length === 0 || process.env.SPLITBRAIN_REQUIRE_DOCKER !== undefined) return false;
  const why = missing.map(({ name, detail, fix }) => `  ${name}: ${detail}; fix: ${fix}`);
  process.stderr.write(`\nSKIPPED, NOT TESTED: ${what}\n${why.join('\n')}\n\n`);
  return true;
}
