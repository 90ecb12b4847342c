import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CheckFilesOptions, checkHistoryFiles } from '../../../formats/index.ts';
import { folder } from '../../../formats/testing/history-files.ts';

/**
 * Checks a Jepsen history of operations that follow each other. Call `useFolder` first.
 *
 * @param text operations like `0 read nil -> [1]` or `1 add 2 -> info`, each on a line
 * @returns the verdict with its reason, and the remarks
 */
export async function checkEdn(text: string, options: CheckFilesOptions): Promise<string[]> {
  const events = text
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [, process, f, input, end = input] = /(\d+) (\S+) (.*?)(?: -> (.*))?$/.exec(line) ?? [];
      const [, type = 'ok', output] = /^(fail|info)? ?(.*)$/.exec(end ?? '') ?? [];
      const event = (is: string, value = '') =>
        `{:type :${is}, :process ${process}, :f :${f}, :value ${value}}`;
      return [event('invoke', input), event(type, output || input)];
    });
  const file = join(folder, 'history.edn');
  writeFileSync(file, events.join('\n'));
  const [checked] = await checkHistoryFiles([file], options);
  if (checked === undefined || !('result' in checked))
    return [`${checked?.verdict}: ${checked?.problem.replace(file, 'line')}`];
  const { verdict, result, notes } = checked;
  const why =
    'counterexample' in result && (result.counterexample?.explanation ?? result.exhausted);
  return [why ? `${verdict}: ${why}` : verdict, ...notes.remarks];
}
