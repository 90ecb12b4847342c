import { z } from 'zod';
import type { UsageError } from '../../base/errors.ts';
import { nodeName } from '../../base/network.ts';
import type { Roles } from '../../base/roles.ts';
import { suggest } from '../../base/suggest.ts';
import { asWritten } from '../../base/yaml/as-written.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { linkEnd } from '../faults/fields.ts';
import { FAULT_TYPES, type FaultKind } from '../faults/list.ts';
import { faultKinds } from '../kinds.ts';
import { generalConditions } from './conditions.ts';
import { expandRoles, isRecord } from './expand-roles.ts';
import { ACTION_KEYS, keysAt, parseFile } from './file-schema.ts';
import type { Scenario } from './scenario.ts';

/** A scenario, with a function that creates errors about a path in its file. */
export interface ScenarioSource {
  readonly scenario: Scenario;
  error(path: readonly PropertyKey[], message: string): UsageError;
}

const TEXT_KEYS = { names: ['name', 'about', 'id', 'heal', 'fault'], settings: 'settings' };

/**
 * Reads a scenario from a YAML or JSON file. `checkScenario` then checks whether a system can run
 * it.
 *
 * @param nodeNames what users call nodes 1, 2, and so on. The file can also call them n1, n2, …
 * @param roles the file can name one wherever it can name nodes
 * @throws UsageError that names the file, the line and the fix
 */
export function readScenario(
  path: string,
  nodeNames: readonly string[] = [],
  roles: Roles = {},
): ScenarioSource {
  const yaml = new YamlFile(path);
  const file = expandRoles(withNodeNumbers(asWritten(yaml, TEXT_KEYS), nodeNames), roles);
  const error = (keys: readonly PropertyKey[], message: string) => yaml.error(keys, message);
  try {
    const scenario = parseFile(withLongForms(file));
    refuseContradictions(file as FileSteps, [], error);
    return { scenario, error };
  } catch (cause) {
    if (!(cause instanceof z.ZodError)) throw cause;
    throw explain(error, cause, nodeNames, Object.keys(roles));
  }
}

/** The seed in a scenario file, without a check of the rest. */
export function readSeed(path: string): unknown {
  const { value } = new YamlFile(path);
  return isRecord(value) && isRecord(value.run) ? value.run.seed : undefined;
}

/** Keys whose values never name a node. */
const WITHOUT_NODES = ['name', 'about', 'run', 'id', 'fault'];

/**
 * Writes `kv1` as `n1`, and `kv1 leads` as `n1 leads`. Words of scenario files keep their meaning.
 */
function withNodeNumbers(value: unknown, names: readonly string[], key = ''): unknown {
  if (WITHOUT_NODES.includes(key)) return value;
  if (Array.isArray(value)) return value.map((each) => withNodeNumbers(each, names));
  if (isRecord(value)) {
    const entries = Object.entries(value);
    return Object.fromEntries(entries.map(([k, each]) => [k, withNodeNumbers(each, names, k)]));
  }
  if (typeof value !== 'string' || key === 'heal' || isWord(value)) return value;
  const [, name, rest = ''] = /^(.*?)( leads)?$/.exec(value) ?? [];
  const index = names.indexOf(name ?? '');
  return index === -1 ? value : `n${index + 1}${rest}`;
}

function isWord(value: string): boolean {
  return linkEnd.safeParse(value).success || generalConditions.some((each) => each === value);
}

interface FileSteps {
  readonly steps?: readonly (object & FileSteps)[];
}

function refuseContradictions(
  { steps = [] }: FileSteps,
  parent: readonly PropertyKey[],
  error: ScenarioSource['error'],
): void {
  for (const [i, step] of steps.entries()) {
    const path = [...parent, 'steps', i];
    const isRepeated = parent.length > 0;
    const problem =
      isRepeated && 'at' in step
        ? "'at' does not work in repeated steps. Use 'wait'."
        : stepProblem(step);
    if (problem !== null) throw error(path, problem);
    refuseContradictions(step, path, error);
  }
}

/** Why the keys of a step contradict each other, and how to fix that. Null if they do not. */
function stepProblem(step: object): string | null {
  const actions = Object.keys(step).filter((key) => ACTION_KEYS.includes(key));
  const [first, second] = actions;
  if (second !== undefined) {
    return `a step does one thing, but this one has '${first}' and '${second}'. Write two steps.`;
  }
  const isFault = faultKinds.some((kind) => kind === first);
  const stray = ['for', 'id'].find((key) => key in step);
  if (!isFault && stray !== undefined)
    return `'${stray}' needs a fault in the same step. Remove it.`;
  if (first === 'repeat' && !('steps' in step)) return "'repeat' needs 'steps'. Add them.";
  if (first !== 'repeat' && 'steps' in step) return "'steps' needs 'repeat', such as repeat: 5.";
  if ('limit' in step && !('wait-until' in step)) return "'limit' needs 'wait-until'. Remove it.";
  return Object.keys(step).length === 0 ? 'the step is empty. Remove it.' : null;
}

/**
 * Writes out `crash: leader` as `crash: { target: leader }`, and a single expectation as a list.
 */
function withLongForms(file: unknown): unknown {
  if (!isRecord(file)) return file;
  const { steps, expect } = file;
  return {
    ...file,
    ...(Array.isArray(steps) ? { steps: steps.map(withLongFaults) } : {}),
    ...(typeof expect === 'string' ? { expect: [expect] } : {}),
  };
}

function withLongFaults(step: unknown): unknown {
  if (!isRecord(step)) return step;
  const long = Object.entries(step).map(([key, value]) => {
    if (key === 'steps' && Array.isArray(value)) return [key, value.map(withLongFaults)];
    const isFault = faultKinds.some((kind) => kind === key);
    if (!isFault || isRecord(value)) return [key, value];
    const { mainField = 'target' } = FAULT_TYPES[key as FaultKind];
    const isList = mainField !== 'target' && typeof value === 'string';
    return [key, { [mainField]: isList ? [value] : value }];
  });
  return Object.fromEntries(long);
}

function explain(
  error: ScenarioSource['error'],
  { issues }: z.ZodError,
  nodeNames: readonly string[],
  roleNames: readonly string[],
): UsageError {
  const unknown = issues.find((issue) => issue.code === 'unrecognized_keys');
  if (unknown !== undefined) {
    const [key = ''] = unknown.keys;
    const known = keysAt(unknown.path);
    return error(
      [...unknown.path, key],
      `there is no '${key}'.${suggest(key, known)} Choose from ${known.join(', ')}.`,
    );
  }
  const [issue] = issues;
  if (issue === undefined || issue.path.length === 0) {
    return error([], "expected a scenario with 'name' and 'steps'");
  }
  const name = fieldName(issue.path);
  if (issue.input === undefined) return error(issue.path, `'${name}' is missing`);
  const expected = issue.message.replaceAll(/<n(\d)>/g, (_, node) =>
    nodeName(Number(node), nodeNames),
  );
  const got = quoteValue(issue.input, nodeNames);
  const hint = suggestion(issue);
  const isAboutNodes = roleNames.length > 0 && expected !== issue.message;
  const roles = isAboutNodes
    ? `${hint === '' ? '.' : ''} The roles are ${roleNames.join(', ')}.`
    : '';
  return error(issue.path, `${name}: ${expected}, got ${got}${hint}${roles}`);
}

/**
 * The last name in a path. For `crash: boss` it is `crash`, because the file does not contain
 * `target`.
 */
function fieldName(path: readonly PropertyKey[]): string {
  const [kind = '', field = ''] = path.filter((part) => typeof part === 'string').slice(-2);
  const type = FAULT_TYPES[kind as FaultKind];
  const isMain = type !== undefined && field === (type.mainField ?? 'target');
  return isMain || field === '' ? kind : field;
}

/** Undoes `withNodeNumbers` in a value that a message quotes. */
function quoteValue(value: unknown, names: readonly string[]): string {
  const rename = (text: string) =>
    text.replace(/^n(\d+)(?= leads$|$)/, (_, node) => nodeName(Number(node), names));
  if (value === null) return 'nothing';
  return JSON.stringify(value, (_, part) => (typeof part === 'string' ? rename(part) : part));
}

/** Suggests the closest allowed value. */
function suggestion(issue: z.core.$ZodIssue): string {
  if (typeof issue.input !== 'string') return '';
  const issues = issue.code === 'invalid_union' ? issue.errors.flat() : [issue];
  const allowed = issues.flatMap((each) => (each.code === 'invalid_value' ? each.values : []));
  return allowed.length === 0 ? '' : `.${suggest(issue.input, allowed.map(String))}`;
}
