/**
 * Prints that something is not tested on this machine, so that nobody takes a skip for a pass.
 *
 * @param problem what the machine lacks; false if it lacks nothing
 * @returns whether to skip, for `test.skipIf`
 */
export function skipsLoudly(what: string, problem: string | false): boolean {
  if (problem !== false) process.stderr.write(`\nSKIPPED, NOT TESTED: ${what}\n  ${problem}\n\n`);
  return problem !== false;
}

/** Whether to skip a test that needs Linux, such as its `/proc` or its error codes. */
export function skipsWithoutLinux(what: string): boolean {
  return skipsLoudly(what, process.platform !== 'linux' && 'this needs Linux');
}
