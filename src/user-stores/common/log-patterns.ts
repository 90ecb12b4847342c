import { z } from 'zod';
import { messageOf } from '../../base/errors.ts';
import { isExitCode } from '../../base/exits/judge-exit.ts';
import { compilePattern } from '../../base/logs/lines.ts';
import type { YamlFile } from '../../base/yaml/yaml-file.ts';
import { textField } from '../../systems/definition-file.ts';

/** A folder, or a regular expression as JavaScript writes it. */
const BETWEEN_SLASHES = /^\/((?:\\.|[^/\\])+)\/([gimsu]*)$/;
/** A word in brackets, or a class of letters that stands alone. */
const BRACKETED_WORD = /(?<!\\)\[([a-z]{3,})\](?=$|[ :[]|\\s|\.[*+])/i;
/** Nobody writes a class that repeats a letter, or that spells a level. */
const NO_CLASS = /(.).*\1|^(INFO|WARN|CRIT|PANIC|[Ii]nfo|[Ww]arn|[Cc]rit|[Pp]anic)$/;

const EXPECTED = {
  patterns: "a list of regular expressions in single quotes, such as ['lost the lease']",
  exits: "a list of exit codes and regular expressions, such as [143, 'lost the lease']",
} as const;

/** The keys of `splitbrain.yaml` that say what a node's log means, in every runtime. */
export const LOG_FIELDS = {
  allowedExits: z.array(textField(EXPECTED.exits), EXPECTED.exits).optional(),
  logFindings: z.array(textField(EXPECTED.patterns), EXPECTED.patterns).optional(),
};

/** The values of `LOG_FIELDS`, and the warnings about them. */
export interface LogPatterns {
  readonly allowedExits?: readonly string[] | undefined;
  readonly logFindings?: readonly string[] | undefined;
  readonly warnings?: readonly string[];
}

/**
 * Checks the values of `LOG_FIELDS`.
 *
 * @throws UsageError for a pattern that cannot be meant as it is written
 */
export function readLogPatterns(yaml: YamlFile, keys: LogPatterns): LogPatterns {
  const { allowedExits, logFindings } = keys;
  const warnings = [
    ...checkPatterns(yaml, 'allowedExits', allowedExits),
    ...checkPatterns(yaml, 'logFindings', logFindings),
  ];
  return { allowedExits, logFindings, ...(warnings.length > 0 && { warnings }) };
}

/**
 * Checks the regular expressions under a key of `splitbrain.yaml`.
 *
 * @returns a warning for each that is valid, but looks like a common mistake
 * @throws UsageError for one that cannot be meant as it is written
 */
function checkPatterns(
  yaml: YamlFile,
  key: string,
  patterns: readonly string[] = [],
): readonly string[] {
  return patterns.flatMap((pattern, i) => {
    if (key === 'allowedExits' && isExitCode(pattern)) return [];
    const locate = (phrase: string) => yaml.error([key, i], `${key}: '${pattern}' ${phrase}.`);
    const problem = findPatternProblem(pattern);
    if (problem !== null) throw locate(problem);
    const doubt = findAmbiguity(pattern);
    return doubt === null ? [] : [locate(doubt).message];
  });
}

function findAmbiguity(pattern: string): string | null {
  const [, inner] = BETWEEN_SLASHES.exec(pattern) ?? [];
  if (inner !== undefined)
    return `matches only lines that have these slashes. If you mean that, write '\\${pattern}'. Otherwise, write '${inner}'`;
  const [, word] = BRACKETED_WORD.exec(pattern) ?? [];
  if (word === undefined) return null;
  return `has [${word}], which matches any one of these letters. If you mean that, write (${[...word].join('|')}). Otherwise, write \\[${word}\\]`;
}

function findPatternProblem(pattern: string): string | null {
  if (isExitCode(pattern))
    return 'would also match dates and times. Include some words from the message';
  const [, inner, flags = ''] = BETWEEN_SLASHES.exec(pattern) ?? [];
  if (/^g?i$/.test(flags))
    return `would need these slashes in the log. Write '(?i)${inner}', or put a \\ before the first slash`;
  const [, word] = BRACKETED_WORD.exec(pattern) ?? [];
  if (word !== undefined && NO_CLASS.test(word))
    return `has [${word}], which matches any one of these letters. Write \\[${word}\\]`;
  try {
    if (!compilePattern(pattern).test('')) return null;
    return 'matches even an empty line. Include some words from the message';
  } catch (error) {
    const reason = messageOf(error).split(': ').at(-1)?.toLowerCase();
    return `is not a regular expression (${reason}). Put a \\ before a character such as ( or [ to match it`;
  }
}
