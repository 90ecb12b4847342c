import { parseOptions } from '../../../checker/formats/event-stream.ts';
import type { CheckFilesOptions, CheckSettings } from '../../../checker/formats/files/options.ts';
import { messageOf } from '../../base/errors.ts';
import { checkFiles } from '../check/check-files.ts';
import { formatResult } from '../check/show.ts';
import { addSuggestion } from '../check/suggest/suggest-fields.ts';

const FURTHER_FIELDS =
  /read with --fields '?(.+?)'?(?: --model ([\w-]+))?[,.] .* add (\S+) to --fields.* marks timeouts, add (\S+)/;

/**
 * Checks a file as a user would: if it is refused, once more with the last command in the
 * message. `output` has both answers.
 *
 * @param untrue matches the readings that the user, who knows the file, would pass over. A
 *   further field is ignored if this matches `FIELD is needed`, and marks timeouts if it
 *   matches `FIELD does not matter`, but not `FIELD says that it timed out`
 * @throws Error if a reading's command does not give the verdict that the message states
 */
export async function followAdvice(
  file: string,
  settings: CheckSettings = {},
  untrue?: RegExp,
): Promise<{ verdict: string; output: string }> {
  const [first] = await checkFiles([file], settings);
  if (first === undefined) throw new Error('no result');
  const { result } = first;
  if (!('problem' in result))
    return { verdict: result.verdict, output: formatResult(result).join('\n') };
  const formatCommand = (changes: object) => `\t${JSON.stringify(changes)}`;
  const refusal = messageOf(
    await addSuggestion(result, { paths: [file], settings, formatCommand }),
  );
  const [, fields, model, ignored, asTimeout] = FURTHER_FIELDS.exec(refusal) ?? [];
  const paths = ignored?.replaceAll('ignore=', '').split(',');
  const timeout = paths?.find(
    (path) =>
      untrue?.test(`${path} does not matter`) && !untrue.test(`${path} says that it timed out`),
  );
  const isIgnored = paths?.every((path) => untrue?.test(`${path} is needed`));
  const added = isIgnored ? ignored : timeout && asTimeout?.replace('FIELD', timeout);
  if (added) {
    const changes = parseOptions({ fields: `${fields},${added}`, ...(model && { model }) });
    const { verdict, output } = await followAdvice(file, { ...settings, ...changes }, untrue);
    return { verdict, output: `${refusal}\n${output}` };
  }
  let followed = { verdict: result.verdict as string, output: refusal };
  for (const line of refusal.split('\n')) {
    const [claim = '', command] = line.split('\t');
    if (command === undefined) continue;
    const { 'allow-truncated': allowTruncated, ...changes } = JSON.parse(command);
    const changed = { ...settings, allowTruncated, ...parseOptions<CheckFilesOptions>(changes) };
    const [{ result: second } = first] = await checkFiles([file], changed);
    const output = [refusal, ...formatResult(second)].join('\n');
    const stated = /^ {2}(valid|violation) if/.exec(claim)?.[1];
    if ((stated ?? second.verdict) !== second.verdict) throw new Error(`not ${line}:\n${output}`);
    if (stated === undefined || !untrue?.test(claim))
      followed = { verdict: second.verdict, output };
  }
  return followed;
}
