import { z } from 'zod';
import type { RunNeeds } from '../../contract/run-options.ts';
import { listOptions, SCENARIO_OPTIONS } from '../../contract/run-options.ts';
import { duration, nodeId, percent, target } from '../faults/fields.ts';
import { linkEnds } from '../faults/links/choice.ts';
import { FAULT_TYPES, type Fault, isPlainStop, selectKinds } from '../faults/list.ts';
import { type ConditionName, generalConditions } from './conditions.ts';
import type { Action, ClientsAction, Scenario, Step } from './scenario.ts';

const condition = z.union(
  [
    z.enum(generalConditions),
    z.string().regex(/^(n[1-9]\d* (leads|serves)|[1-9]\d* writes succeed)$/, { abort: true }),
  ],
  {
    error: `${generalConditions.join(', ')}, 100 writes succeed, or a node, such as <n1> leads`,
  },
) as z.ZodType<ConditionName>;

/** The keys of a step that inject a fault. */
export const FAULT_KEYS = Object.keys(FAULT_TYPES) as readonly Fault['kind'][];

const fields = Object.fromEntries(
  FAULT_KEYS.map((kind) => [kind, FAULT_TYPES[kind].fields.optional()]),
);

const WRITES = /^[1-9]\d* writes?$/;

const until = z.union(
  [
    z.literal('reaction'),
    z.codec(z.string().regex(WRITES, { abort: true }), z.strictObject({ writes: z.int() }), {
      decode: (text) => ({ writes: Number.parseInt(text, 10) }),
      encode: ({ writes }) => `${writes} writes`,
    }),
  ],
  { error: 'reaction, or a number of writes, such as 1000 writes' },
);

const healedLinks = z.strictObject({
  fault: z.string(),
  ...linkEnds,
});

const clients = z.strictObject({
  avoid: target.optional(),
  only: target.optional(),
  rate: z.number().nonnegative().optional(),
  writers: percent.optional(),
  readers: percent.optional(),
  patient: percent.optional(),
  deletes: percent.optional(),
  rewind: z.int().positive().optional(),
  fill: z.boolean().optional(),
  scouts: z.int().nonnegative().optional(),
});

const EXPECTED_TIMES = 'a number from 1 to 10000';

const singleStep = z.strictObject({
  at: duration.optional(),
  'wait-until': condition.optional(),
  expect: condition.optional(),
  limit: duration.optional(),
  wait: duration.optional(),
  background: z.boolean().optional(),
  'before-upgrade': z.boolean().optional(),
  id: z.string().min(1).optional(),
  ...fields,
  or: z.array(z.enum(selectKinds(isPlainStop))).optional(),
  for: duration.optional(),
  until: until.optional(),
  heal: z
    .union([z.string(), healedLinks], {
      error: 'a fault such as hold, or { fault: hold, from: <n1>, to: <n2> }',
    })
    .optional(),
  clients: clients.optional(),
  name: z.string().min(1).optional(),
  'blind-unless': condition.optional(),
  repeat: z.int(EXPECTED_TIMES).min(1, EXPECTED_TIMES).max(10_000, EXPECTED_TIMES).optional(),
});

type FileStep = z.output<typeof singleStep> & {
  readonly [kind in Fault['kind']]?: object;
} & { readonly steps?: readonly FileStep[] | undefined };

const step = singleStep
  .extend({ steps: z.lazy((): z.ZodType<readonly FileStep[]> => z.array(step)).optional() })
  .meta({ id: 'step' });

/** `planRun` checks their values. */
const options = Object.fromEntries(
  listOptions(SCENARIO_OPTIONS).map(({ flag, type, isDuration }) => [
    flag,
    (isDuration ? duration : z[type]()).optional(),
  ]),
) as { duration: z.ZodOptional<typeof duration> };

const run = z.strictObject({
  ...options,
  'network-latency': duration.optional(),
  'disk-latency': duration.optional(),
  settings: z
    .record(
      z.string(),
      z.union([z.string(), z.number(), z.boolean()], 'text, a number, true or false'),
    )
    .optional(),
});

const majorities = z.strictObject({
  by: z.enum(['crash', 'partition', 'pause']),
  without: z.array(z.array(nodeId).min(1)).min(1),
  leaders: z.boolean().optional(),
});

/** A scenario file, with the short forms written out. */
export const scenarioFile = z.strictObject(
  {
    name: z.string().min(1),
    about: z.string().optional(),
    sources: z.record(z.string(), z.url({ protocol: /^https?$/ })).optional(),
    classic: z.boolean().optional(),
    run: run.optional(),
    every: duration.optional(),
    'vary-timing': z.boolean().optional(),
    'follow-cluster': z.boolean().optional(),
    steps: z.array(step, 'a list, such as [{ crash: leader }]'),
    majorities: majorities.optional(),
    expect: z.array(condition).optional(),
  },
  "a scenario with 'name' and 'steps'",
);

type ScenarioFile = z.output<typeof scenarioFile>;

/** The keys that say what a step does. A step has at most one of them. */
export const ACTION_KEYS: readonly string[] = [...FAULT_KEYS, 'heal', 'clients', 'repeat'];

export const STEP_KEYS: readonly string[] = Object.keys(step.shape);

/** Converts the contents of a scenario file to a scenario. */
export function toScenario(file: ScenarioFile): Scenario {
  const {
    every,
    steps,
    run,
    'follow-cluster': followsCluster,
    'vary-timing': varies,
    classic: isClassic,
    ...rest
  } = file;
  return {
    ...rest,
    run: run && toRunNeeds(run),
    everyMs: every,
    followsCluster,
    ...(isClassic && { isClassic }),
    ...(varies && { variesTiming: true }),
    expect: rest.expect ?? [],
    steps: toSteps(steps, { count: 0 }),
  };
}

function toRunNeeds(file: z.output<typeof run>): RunNeeds {
  const {
    duration: durationMs,
    'network-latency': networkMs = 0,
    'disk-latency': diskMs = 0,
    ...needs
  } = file;
  return {
    ...needs,
    durationMs,
    ...(networkMs + diskMs > 0 && { latency: { networkMs, diskMs } }),
  };
}

/**
 * @param numbers counts all steps, also repeated ones, because a fault without an `id` is named
 * after its step's number
 */
function toSteps(steps: readonly FileStep[], numbers: { count: number }): readonly Step[] {
  return steps.map((step) => toStep(step, numbers));
}

function toStep(step: FileStep, numbers: { count: number }): Step {
  numbers.count += 1;
  return {
    atMs: step.at,
    waitUntil: step['wait-until'] ?? step.expect,
    ...(step.expect && { isExpected: true }),
    limitMs: step.limit,
    waitMs: step.wait,
    ...(step.background && { isInBackground: true }),
    ...(step['before-upgrade'] && { isBeforeUpgrade: true }),
    action: toAction(step, numbers),
  };
}

function toAction(step: FileStep, numbers: { count: number }): Action | undefined {
  if (step.repeat !== undefined) {
    return { type: 'repeat', times: step.repeat, steps: toSteps(step.steps ?? [], numbers) };
  }
  if (step.steps !== undefined) {
    const { name, 'blind-unless': blindUnless } = step;
    return {
      type: 'sequence',
      ...(name && { name }),
      ...(blindUnless && { blindUnless }),
      steps: toSteps(step.steps, numbers),
    };
  }
  if (typeof step.heal === 'string') return { type: 'heal', what: step.heal };
  if (step.heal !== undefined) {
    const { fault: what, ...links } = step.heal;
    return { type: 'heal', what, links };
  }
  if (step.clients !== undefined) return { type: 'clients', ...step.clients };
  const kind = FAULT_KEYS.find((each) => step[each] !== undefined);
  if (kind === undefined) return undefined;
  const fault = { kind, ...step[kind] } as Extract<Action, { type: 'fault' }>['fault'];
  return {
    type: 'fault',
    id: step.id ?? `f${numbers.count}`,
    forMs: step.for,
    ...(step.until && { until: step.until }),
    ...(step.or && { substitutes: step.or }),
    fault,
  };
}

/** Converts a scenario to the format of scenario files. */
export function toScenarioFile(scenario: Scenario): unknown {
  const {
    everyMs,
    followsCluster,
    chains: _,
    steps,
    majorities,
    expect,
    run,
    ...others
  } = scenario;
  const { variesTiming, isClassic, ...rest } = others;
  const file: ScenarioFile = {
    ...rest,
    classic: isClassic,
    run: run && toFileRun(run),
    every: everyMs,
    'vary-timing': variesTiming,
    'follow-cluster': followsCluster,
    majorities: majorities as ScenarioFile['majorities'],
    steps: steps.map(toFileStep),
    expect: expect.length === 0 ? undefined : [...expect],
  };
  return withoutUndefined(z.encode(scenarioFile, file));
}

function toFileRun({ durationMs: duration, latency, ...needs }: RunNeeds): ScenarioFile['run'] {
  const latencies = { 'network-latency': latency?.networkMs, 'disk-latency': latency?.diskMs };
  return { ...needs, duration, ...latencies } as ScenarioFile['run'];
}

function toFileStep(step: Step): FileStep {
  const { atMs, waitUntil, isExpected, limitMs, waitMs, isInBackground, action } = step;
  const timing = {
    at: atMs,
    [isExpected ? 'expect' : 'wait-until']: waitUntil,
    limit: limitMs,
    wait: waitMs,
    background: isInBackground,
    'before-upgrade': step.isBeforeUpgrade,
  };
  if (action === undefined) return timing;
  if (action.type === 'heal') {
    const { what, links } = action;
    return { ...timing, heal: links === undefined ? what : { fault: what, ...links } };
  }
  if (action.type === 'clients') return { ...timing, clients: toFileClients(action) };
  if (action.type === 'repeat') {
    return { ...timing, repeat: action.times, steps: action.steps.map(toFileStep) };
  }
  if (action.type === 'sequence') {
    const { name, blindUnless, steps } = action;
    return { ...timing, name, 'blind-unless': blindUnless, steps: steps.map(toFileStep) };
  }
  const { kind, ...fields } = action.fault;
  const or = action.substitutes as FileStep['or'];
  return { ...timing, id: action.id, or, for: action.forMs, until: action.until, [kind]: fields };
}

function toFileClients({ type, ...clients }: ClientsAction): FileStep['clients'] {
  return clients;
}

function withoutUndefined(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value));
}
