import type { CheckSettings } from '../../../checker/formats/files/options.ts';
import { messageOf } from '../../base/errors.ts';
import { checkFiles } from '../check/check-files.ts';
import { formatResult } from '../check/show.ts';
import { addSuggestion } from '../check/suggest/suggest-fields.ts';

/**
 * Checks a file as a user would: if it is refused, once more with the command that the message
 * ends with. `output` has both answers.
 */
export async function followAdvice(
  file: string,
  settings: CheckSettings = {},
): Promise<{ verdict: string; output: string }> {
  const [first] = await checkFiles([file], settings);
  if (first === undefined) throw new Error('no result');
  const { result } = first;
  if (!('problem' in result))
    return { verdict: result.verdict, output: formatResult(result).join('\n') };
  const formatCommand = (changes: object) => `\n${JSON.stringify(changes)}`;
  const refusal = messageOf(
    await addSuggestion(result, { paths: [file], settings, formatCommand }),
  );
  const [, command] = refusal.split('\n');
  if (command === undefined) return { verdict: result.verdict, output: refusal };
  const { 'allow-truncated': allowTruncated, ...changes } = JSON.parse(command);
  const [second = first] = await checkFiles([file], { ...settings, allowTruncated, ...changes });
  const output = [refusal, ...formatResult(second.result)].join('\n');
  return { verdict: second.result.verdict, output };
}
