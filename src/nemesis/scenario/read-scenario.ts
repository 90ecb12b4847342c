import type { UsageError } from '../../base/errors.ts';
import { nodeName } from '../../base/network.ts';
import type { Roles } from '../../base/roles.ts';
import { asWritten } from '../../base/yaml/as-written.ts';
import { parseWithSchema } from '../../base/yaml/parse-with-schema.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { linkEnd } from '../faults/fields.ts';
import { FAULT_TYPES, type Fault } from '../faults/list.ts';
import { generalConditions } from './conditions.ts';
import { ACTION_KEYS, FAULT_KEYS, scenarioFile, toScenario } from './file-schema.ts';
import type { Scenario } from './scenario.ts';

/** The keys whose values can name nodes. */
const NODE_KEYS: readonly string[] = [
  ...FAULT_KEYS,
  ...['target', 'from', 'to', 'order', 'avoid', 'only'],
];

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
 * @param roles the file can name a role wherever it can name nodes
 * @param ownFaults the kinds that the store's client offers
 * @throws UsageError that names the file, the line and the fix
 */
export function readScenario(
  path: string,
  nodeNames: readonly string[] = [],
  roles: Roles = {},
  ownFaults: readonly string[] = [],
): ScenarioSource {
  const yaml = new YamlFile(path);
  const written = withOwnFaults(asWritten(yaml, TEXT_KEYS), ownFaults);
  const file = expandRoles(withNodeNumbers(written, nodeNames), roles);
  const error = (keys: readonly PropertyKey[], message: string) => yaml.error(keys, message);
  const rewrite = (message: string) => restoreNames(message, nodeNames, Object.keys(roles));
  const parsed = parseWithSchema(yaml, scenarioFile, withLongForms(file), { nameField, rewrite });
  refuseContradictions(file as FileSteps, [], error);
  return { scenario: toScenario(parsed), error };
}

/** The seed in a scenario file, without a check of the rest. */
export function readSeed(path: string): unknown {
  const { value } = new YamlFile(path);
  return isRecord(value) && isRecord(value.run) ? value.run.seed : undefined;
}

/** Writes `compact: leader` as `own: { name: compact, target: leader }`. */
function withOwnFaults(parent: unknown, names: readonly string[]): unknown {
  if (!isRecord(parent) || !Array.isArray(parent.steps)) return parent;
  const steps = parent.steps.map((each) => {
    const step = withOwnFaults(each, names);
    if (!isRecord(step)) return step;
    const name = Object.keys(step).find((key) => names.includes(key));
    if (name === undefined) return step;
    const { [name]: value, ...rest } = step;
    return { ...rest, own: { name, ...(isRecord(value) ? value : { target: value }) } };
  });
  return { ...parent, steps };
}

/** Keys whose values never name a node. */
export const WITHOUT_NODES: readonly string[] = ['name', 'about', 'sources', 'run', 'id', 'fault'];

/** Writes `kv1` as `n1`, and `kv1 leads` as `n1 leads`. Keywords are left unchanged. */
function withNodeNumbers(value: unknown, names: readonly string[], key = ''): unknown {
  if (WITHOUT_NODES.includes(key)) return value;
  if (Array.isArray(value)) return value.map((each) => withNodeNumbers(each, names));
  if (isRecord(value)) {
    const entries = Object.entries(value);
    return Object.fromEntries(entries.map(([k, each]) => [k, withNodeNumbers(each, names, k)]));
  }
  if (typeof value !== 'string' || key === 'heal' || isWord(value)) return value;
  const [, name, rest = ''] = /^(.*?)( leads| serves)?$/.exec(value) ?? [];
  const index = names.indexOf(name ?? '');
  return index === -1 ? value : `n${index + 1}${rest}`;
}

/** Whether a string is a keyword in scenario files, so that it cannot name a node. */
export function isWord(value: string): boolean {
  return linkEnd.safeParse(value).success || generalConditions.some((each) => each === value);
}

/** Something in a scenario file that has steps, which may have steps of their own. */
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
    const isInner = parent.length > 0;
    const problem =
      isInner && 'at' in step
        ? "'at' does not work in repeated steps or in a sequence. Use 'wait'."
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
  const isFault = FAULT_KEYS.some((kind) => kind === first);
  const stray = ['for', 'until', 'id', 'or'].find((key) => key in step);
  if (!isFault && stray !== undefined)
    return `'${stray}' needs a fault in the same step. Remove it.`;
  if (first === 'repeat' && !('steps' in step)) return "'repeat' needs 'steps'. Add them.";
  if (first !== undefined && first !== 'repeat' && 'steps' in step)
    return `a step with 'steps' cannot also have '${first}'. Make that one of its steps.`;
  if ('name' in step && (first !== undefined || !('steps' in step)))
    return "'name' is only for a step that has nothing but 'steps'. Remove it.";
  if ('blind-unless' in step && !('name' in step)) return "'blind-unless' needs 'name'. Remove it.";
  const waits = ['wait-until', 'expect'].filter((key) => key in step).length;
  if (waits > 1) return "a step has 'wait-until' or 'expect', but not both. Write two steps.";
  if ('limit' in step && waits === 0) return "'limit' needs 'wait-until'. Remove it.";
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
    ...(Array.isArray(steps) && { steps: steps.map(withLongFaults) }),
    ...(typeof expect === 'string' && { expect: [expect] }),
  };
}

function withLongFaults(step: unknown): unknown {
  if (!isRecord(step)) return step;
  const long = Object.entries(step).map(([key, value]) => {
    if (key === 'steps' && Array.isArray(value)) return [key, value.map(withLongFaults)];
    const isFault = FAULT_KEYS.some((kind) => kind === key);
    if (!isFault || isRecord(value)) return [key, value];
    const { mainField = 'target' } = FAULT_TYPES[key as Fault['kind']];
    const isList = mainField !== 'target' && typeof value === 'string';
    return [key, { [mainField]: isList ? [value] : value }];
  });
  return Object.fromEntries(long);
}

/**
 * The last name in a path. For `crash: boss` it is `crash`, because the file does not contain
 * `target`.
 */
function nameField(path: readonly PropertyKey[]): string {
  const [kind = '', field = ''] = path.filter((part) => typeof part === 'string').slice(-2);
  const type = FAULT_TYPES[kind as Fault['kind']];
  const isMain = type !== undefined && field === (type.mainField ?? 'target');
  return isMain || field === '' ? kind : field;
}

/** Fills in `<n1>`, and undoes `withNodeNumbers` in the values that a message quotes. */
function restoreNames(message: string, names: readonly string[], roles: readonly string[]): string {
  const restored = message.replaceAll(
    /<n(\d)>|(?<=")n(\d+)(?=(?: leads| serves)?")/g,
    (_, example, quoted) => nodeName(Number(example ?? quoted), names),
  );
  if (roles.length === 0 || !/<n\d>/.test(message)) return restored;
  return `${restored}${/[.?]$/.test(restored) ? '' : '.'} The roles are ${roles.join(', ')}.`;
}

/** Replaces the name of each role in a scenario file by a list of its nodes: `[n2, n3]`. */
function expandRoles(value: unknown, roles: Roles, key = ''): unknown {
  const find = (name: unknown) =>
    typeof name === 'string' && Object.hasOwn(roles, name)
      ? roles[name]?.nodes.map((node) => `n${node}`)
      : undefined;
  const toList = (names: unknown) => [names].flat().flatMap((name) => find(name) ?? [name]);
  if (!Array.isArray(value)) {
    if (!isRecord(value)) return (NODE_KEYS.includes(key) ? find(value) : undefined) ?? value;
    const entries = Object.entries(value).map(([k, each]) => [k, expandRoles(each, roles, k)]);
    return key === 'run' ? value : Object.fromEntries(entries);
  }
  if (key === 'groups') return value.map(toList);
  if (key === 'links') {
    return value.flatMap((link) => {
      if (!isRecord(link) || !(find(link.from) ?? find(link.to))) return [link];
      const ends = toList(link.from).flatMap((from) => toList(link.to).map((to) => ({ from, to })));
      return ends.filter(({ from, to }) => from !== to).map((each) => ({ ...link, ...each }));
    });
  }
  if (!NODE_KEYS.includes(key)) return value.map((each) => expandRoles(each, roles));
  // Roles may overlap.
  return value.some(find) ? [...new Set(toList(value))] : value;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
