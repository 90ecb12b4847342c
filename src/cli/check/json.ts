import type { FileResult } from './check-file.ts';

/**
 * The result for a file, as `--json` prints it.
 *
 * @param file one of the history's files, if it has several
 */
export function jsonOf(
  one: FileResult,
  file: string = one.file,
): Readonly<Record<string, unknown>> {
  const about = one.files === undefined ? one : { ...one, file };
  if ('run' in about) {
    const { leaders, clocks, ...run } = about.run;
    return { file: about.file, ...run, operationCount: run.check?.operations ?? 0 };
  }
  if (!('result' in about)) return about;
  const { result, history, timeUnit, skipped, ...rest } = about;
  // Orders have as many entries as the history has operations.
  const { results, order, ...found } = { order: null, ...result };
  const times = timeUnit === null ? {} : { timeUnit };
  const others = skipped === 0 ? {} : { skipped };
  return { ...found, operationCount: found.operations, ...times, ...others, ...rest };
}
