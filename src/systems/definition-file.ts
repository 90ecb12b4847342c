import { statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { CONSISTENCIES, type Consistency } from '../../checker/transactions/consistency.ts';
import { forReader } from '../base/command-line.ts';
import { durationMsOf } from '../base/duration.ts';
import { UsageError } from '../base/errors.ts';
import type { YamlFile } from '../base/yaml/yaml-file.ts';

/** What all kinds of `splitbrain.yaml` have in common. */

export const DEFINITION_FILE = 'splitbrain.yaml';

/** The default of etcd and others. */
const ELECTION_TIMEOUT = '1s';
/**
 * Below the minimum, stopping a container takes longer than an election. Above the maximum, runs
 * are too short.
 */
const ELECTION_TIMEOUT_MS = { min: 50, max: 60_000 };
const isElectionTimeout = (text: string): boolean => {
  const value = durationMsOf(text) ?? 0;
  return value >= ELECTION_TIMEOUT_MS.min && value <= ELECTION_TIMEOUT_MS.max;
};

const MAX_PORT = 65_535;
export const isPort = (text: string): boolean =>
  /^\d+$/.test(text) && Number(text) > 0 && Number(text) <= MAX_PORT;

/** Describes the value of each shared key, as the end of the sentence "expected …". */
const EXPECTED = {
  name: 'a name of letters, digits, dots and dashes, such as etcd',
  electionTimeout:
    'how long nodes wait before they replace a leader that is gone, from 50ms to 60s, such as 1s',
  consistency: `what it promises instead of linearizability, one of ${CONSISTENCIES.join(', ')}`,
  settings: 'a list of values for each setting, such as reads: [linearizable, serializable]',
} as const;

export const textField = (
  error: string,
  isValid: (value: string) => boolean = (value) => value !== '',
): z.ZodString => z.string(error).refine(isValid, error);

/** The keys that each kind has. */
export const SHARED_FIELDS: {
  readonly name: z.ZodString;
  readonly electionTimeout: z.ZodDefault<z.ZodString>;
  readonly settings: z.ZodOptional<z.ZodRecord<z.ZodString, z.ZodArray<z.ZodString>>>;
  readonly consistency: z.ZodOptional<z.ZodType<Consistency>>;
  readonly claims: z.ZodOptional<z.ZodUnknown>;
} = {
  name: textField(EXPECTED.name, (name) => /^[\w.-]+$/.test(name)),
  electionTimeout: textField(EXPECTED.electionTimeout, isElectionTimeout).default(ELECTION_TIMEOUT),
  settings: z
    .record(
      z.string(),
      z.array(textField(EXPECTED.settings), EXPECTED.settings).min(1, EXPECTED.settings),
      EXPECTED.settings,
    )
    .optional(),
  consistency: z.enum(CONSISTENCIES, EXPECTED.consistency).optional(),
  /** Only a night reads them. */
  claims: z.unknown().optional(),
};

export function definitionFile(path: string): string {
  if (isFile(path)) return path;
  const inFolder = join(path, DEFINITION_FILE);
  if (isFile(inFolder)) return inFolder;
  const init = forReader.command('init', path, '--compose', 'compose.yaml');
  throw new UsageError(`${inFolder} does not exist. To write one, run: ${init}`);
}

/** @param keys all keys that the file can have */
export function problemIn(
  yaml: YamlFile,
  { issues }: z.ZodError,
  keys: readonly string[],
): UsageError {
  // Reported first, because a key may be missing only because it is misspelled.
  const unknown = issues
    .filter(({ path }) => path.length === 0)
    .find((issue) => issue.code === 'unrecognized_keys')?.keys[0];
  if (unknown !== undefined) {
    return yaml.error([unknown], `there is no key '${unknown}'. The keys are: ${keys.join(', ')}`);
  }
  const [issue] = issues;
  const key = issue?.path[0];
  if (issue === undefined || key === undefined) {
    return yaml.error([], 'expected keys and values, such as name: etcd');
  }
  const misspelled = issues.find((each) => each.code === 'unrecognized_keys');
  if (misspelled !== undefined) {
    const {
      path,
      keys: [name = ''],
      message,
    } = misspelled;
    return yaml.error(
      [...path, name],
      `${path.join('.')}: there is no key '${name}'. Expected ${message}`,
    );
  }
  if (issue.input === undefined) {
    return yaml.error(
      issue.path.slice(0, -1),
      `'${issue.path.join('.')}' is missing. Add ${issue.message}.`,
    );
  }
  const got = typeof issue.input === 'string' && issue.input !== '' ? `, got '${issue.input}'` : '';
  return yaml.error(issue.path, `${issue.path.join('.')}: expected ${issue.message}${got}`);
}

export function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
