import { z } from 'zod';
import { suggest } from '../suggest.ts';
import type { YamlFile } from './yaml-file.ts';

type Path = readonly PropertyKey[];

/**
 * For a value that was rewritten before it is parsed: messages must speak of what the user wrote.
 */
export interface Spelling {
  nameField?(path: Path): string;
  rewrite?(message: string): string;
}

const MAX_QUOTED = 200;

const TYPES: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number without quotes',
  array: 'a list',
  object: 'keys and values',
  record: 'keys and values',
};

/**
 * Parses the content of a user's file. The schema's messages complete the sentence "expected …".
 *
 * @throws UsageError that names the file, the line and the fix
 */
export function parseWithSchema<T>(
  yaml: Pick<YamlFile, 'error'>,
  schema: z.ZodType<T>,
  value: unknown,
  { nameField = joinKeys, rewrite = (message) => message }: Spelling = {},
): T {
  const parsed = schema.safeParse(value, { reportInput: true, error: describeExpected });
  if (parsed.success) return parsed.data;
  const { issues } = parsed.error;
  // Reported first, because a key may be missing only because it is misspelled.
  const unknown = issues.find((issue) => issue.code === 'unrecognized_keys');
  if (unknown !== undefined) {
    const [key = ''] = unknown.keys;
    const known = listKeys(schema, unknown.path);
    const parent = typeof unknown.path.at(-1) === 'string' ? `${joinKeys(unknown.path)}: ` : '';
    const problem = `${parent}there is no key '${key}'.${suggest(key, known)}`;
    throw yaml.error([...unknown.path, key], `${problem} The keys are: ${known.join(', ')}`);
  }
  const issue = issues[0] as z.core.$ZodIssue;
  const { path, input, message } = issue;
  if (path.length === 0) throw yaml.error([], `expected ${message}`);
  const problem =
    input === undefined
      ? `'${nameField(path)}' is missing. Add ${message}.`
      : `${nameField(path)}: expected ${message}, got ${quote(input)}${suggestValue(issue)}`;
  throw yaml.error(path, rewrite(problem));
}

/** In an item of a list, the name begins at that item: the line number says which it is. */
function joinKeys(path: Path): string {
  const keys = path.slice(0, path.findLastIndex((key) => typeof key === 'string') + 1);
  return keys.slice(keys.findLastIndex((key) => typeof key === 'number') + 1).join('.');
}

function listKeys(schema: z.core.$ZodType | undefined, path: Path): string[] {
  const [key, ...rest] = path;
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodLazy)
    return listKeys(schema.unwrap(), path);
  if (schema instanceof z.ZodUnion)
    return schema.options.flatMap((option) => listKeys(option, path));
  if (schema instanceof z.ZodArray) return listKeys(schema.element, rest);
  if (schema instanceof z.ZodEnum) return schema.options.map(String);
  if (schema instanceof z.ZodRecord)
    return listKeys(key === undefined ? schema.keyType : schema.valueType, rest);
  if (!(schema instanceof z.ZodObject)) return [];
  if (key === undefined) return Object.keys(schema.shape);
  return listKeys(schema.shape[String(key)] ?? schema.def.catchall, rest);
}

function quote(value: unknown): string {
  const text = value === null || value === '' ? 'nothing' : JSON.stringify(value);
  return text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text;
}

function suggestValue(issue: z.core.$ZodIssue): string {
  if (typeof issue.input !== 'string') return '';
  const issues = issue.code === 'invalid_union' ? issue.errors.flat() : [issue];
  const allowed = issues.flatMap((each) => (each.code === 'invalid_value' ? each.values : []));
  return allowed.length === 0 ? '' : `.${suggest(issue.input, allowed.map(String))}`;
}

/** For a field without a message of its own. */
function describeExpected(issue: z.core.$ZodRawIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return TYPES[issue.expected] ?? issue.expected;
    case 'invalid_value':
      return `one of ${issue.values.map((value) => `'${String(value)}'`).join('|')}`;
    case 'too_small':
      return describeLimit(issue.origin, `${issue.inclusive ? '>=' : '>'}${issue.minimum}`);
    case 'too_big':
      return describeLimit(issue.origin, `${issue.inclusive ? '<=' : '<'}${issue.maximum}`);
    default:
      return 'another value';
  }
}

function describeLimit(type: string, limit: string): string {
  if (type === 'string') return 'text';
  return type === 'array' ? `array to have ${limit} items` : `${type} to be ${limit}`;
}
