import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../src/base/package-folder.ts';
import { SCENARIO_OPTIONS } from '../../src/contract/run-options.ts';
import { code, matchDescriptions, renderPage, renderTable } from './markdown.ts';
import { renderKeys } from './store-file.ts';

/** The parts of JSON Schema that the page uses. */
interface Schema {
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly enum?: readonly string[];
}

const FILE = {
  name: 'The name of the scenario.',
  about: 'A description for the report.',
  sources: 'The bugs and papers that the scenario is based on, as a map from title to URL.',
  classic:
    'If `true`, the scenario [runs as a classic](../classics.md#how-a-classic-is-played): its timings assume an election timeout of 1 s, and the seed varies its rounds.',
  run: '[Options for the run](#run).',
  every: 'Starts the steps again after this duration. Default: they run once',
  'vary-timing':
    'If `true`, every second round scales all its timings by a factor between 0.5 and 2, chosen by the seed.',
  'follow-cluster':
    'If `true`, steps with `at` [wait for the store to recover](faults.md#faults-follow-the-cluster) before they stop or isolate nodes. If any step has `until`, these steps also start early whenever the store has recovered.',
  steps: 'A list of [steps](#steps). One pass through them is a *round*.',
  majorities:
    'After the last round, the store [must keep serving](faults.md#bare-majorities) while each of these minorities is taken out in turn: `{ by: crash, without: [[n1], [n2]] }`. `by` is `crash`, `partition` or `pause`. With `leaders: true`, the leader is swapped with the first node of each minority that does not already include the leader.',
  expect:
    'A [condition](#conditions), or a list of them. A round counts only if every condition was true at some point.',
};

const RUN = {
  'network-latency': 'In the simulator, messages between nodes take this much longer.',
  'disk-latency': 'In the simulator, a sync takes up to this much longer.',
  settings:
    "The store's own settings: `{ reads: log, preVote: false }`. A run's `run.json` lists them all, but you cannot change `electionTimeoutMs`. Values are read as text, exactly as written, so `16.10` differs from `16.1`.",
};

const STEP = {
  wait: 'Waits for this duration. With `wait-until`, the wait begins when the condition is true.',
  'wait-until':
    'Waits until a [condition](#conditions) is true. If it is still false after 10 s, the round fails.',
  expect:
    'Like `wait-until`, but the round fails if the condition stays false, even if you set a `limit`.',
  limit:
    'With `wait-until`: continues after this duration, even if the condition is false. With `expect`: how long to wait.',
  at: "Starts the step at this time in the round, independently of the other steps, which do not wait for this step's `wait-until`.",
  background: 'If `true`, the next step begins without waiting for this one.',
  'before-upgrade':
    'If `true`, the step runs on its own, before the other steps and before the run [upgrades a node](../test-an-upgrade.md#an-upgrade-that-fails). Its duration is added to the run. Its faults end when the step ends, at most 30 s after its waits and its `for` have elapsed.',
  or: 'With a fault in a classic: other kinds that the seed may use on the same target.',
  for: 'With a fault: how long it lasts. Default: until a step heals it, or the round ends',
  until:
    'With a fault: ends the fault early, either once the store has reacted ([`reaction`](faults.md#faults-follow-the-cluster)) or after a number of writes (`500 writes`).',
  id: 'With a fault: a name that `heal` can refer to.',
  heal: 'Ends all faults of a kind (`heal: pause`), the fault with an `id`, or `all`. It can also [heal individual links](#heal).',
  clients: 'Changes what the [clients](#clients) do. `clients: {}` restores the default.',
  name: 'With `steps`: marks the steps as one round of the named classic. Runs save their rounds in this form.',
  'blind-unless':
    'With `name`: the round is [played blind](../classics.md#blind-rounds), unless one of its steps sees this condition.',
  repeat: 'How many times to run the nested `steps`, from 1 to 10000.',
  steps:
    'With `repeat`: the steps to repeat. Without `repeat`: a [sequence](faults.md#sequences-of-steps).',
};

const HEAL = {
  fault: 'The kind or the `id` of the fault.',
  from: 'Heals only the links from this [target](#targets).',
  to: 'Heals only the links to this target.',
};

const CLIENTS = {
  avoid: 'Clients send no requests to this [target](#targets).',
  only: 'Clients send all requests to this target, which may forward writes to the leader.',
  rate: 'Operations per second. 0 stops the clients.',
  writers: 'The percentage of clients that only write.',
  readers: 'The percentage of clients that only read.',
  patient:
    'The maximum percentage of clients that [wait for late answers](clients.md#late-answers). Default: 34, or 0 in the simulator.',
  deletes:
    'The percentage of changes that are [deletes](../deletes-and-large-values.md), if the client supports them.',
  fill: 'If `true`, clients fill the log as cheaply as they can: they write small values, without `cas` or deletes, and the nodes that they use have no watches. A wait for writes then ends early if they come too slowly for its limit.',
  rewind:
    'The maximum number of events to rewind when the [watch](../watches.md) that moves from node to node resumes.',
  scouts:
    'The number of clients that act as [scouts](faults.md#scouts), up to half of all clients.',
};

const FAULT_FIELDS = {
  target:
    'The [nodes](#targets) to target. A network fault affects both what they send and receive.',
  from: 'Instead of `target`: affects only what this target sends. Default: all other nodes',
  to: 'Instead of `target`: affects only what this target receives. Default: all other nodes',
  groups:
    'Cuts the links between groups: `[[n1, n2], [n3, n4]]`. A node that is in no group can reach all other nodes.',
  split:
    '`halves`, or `leader-minority`, which cuts off the leader with the largest minority. [All other services are also assigned to a side](roles.md#every-service-has-a-side).',
  order:
    'A list of nodes. In a `split`, replicas join the first side in this order, along with any non-replicas listed before the first replica. `transfer` chooses the first node that is not already the leader.',
  links: 'Cuts exactly these [links](#links).',
  type: 'For `hold`: only messages of this type are held, and all others pass. Not supported in containers.',
  lag: 'The links heal one by one, with this duration between them.',
  jitter:
    'For `slow`: how much the latency varies. Otherwise, [connections come back one by one](faults.md#connections-that-come-back-one-by-one) within this duration.',
  latency: 'The delay of each message or disk operation.',
  drop: 'The percentage of messages that are lost.',
  duplicate: 'The percentage of messages that arrive twice.',
  after:
    'For `ambush` in containers: the node makes its disk call, and [is killed this much later](disks.md#ambushes). By default, it is killed before the call.',
  how: 'The [kind of damage](faults.md#damaged-files), by default `flip`. For `ambush` in containers: `crash` (the default) or `power-cut`.',
  point:
    'The [crash point](../crash-points.md) to wait for. Only in containers. By default, an ambush accepts any point, starting with the rare ones, and a disk stalls immediately. With `rare`, a disk stalls at any point, starting with the rare ones.',
  hold: 'Which calls are blocked at a crash point: `disk` for all disk calls, or `point` for only the calls at that point. Default: `disk`',
  torn: 'A power cut in containers [keeps some of the unsynced pages](disks.md#torn-power-cuts). The simulator decides this on its own. Default: `false`',
  name: 'A [fault defined by your client](../choose-faults.md#add-a-fault-of-your-own). `compact: leader` is short for `own: { name: compact, target: leader }`.',
  file: 'Part of the path of the file to damage. Default: chosen by the seed',
  force:
    'Damages the node without waiting until the other nodes have accepted writes. Default: `false`',
  reorder: 'Messages are delayed by up to this duration, so they overtake each other.',
  offset: 'How far the wall clock jumps, such as `-2s`.',
  rate: "The speed of all the node's clocks, from 0.01 to 100. 1 is normal.",
};

const LINK = {
  from: 'The sender: a node such as `n1`, or a client host such as `c1`.',
  to: 'The receiver.',
  carries:
    '`requests`: connections that the sender opened. `replies`: connections that the receiver opened. Or `both`.',
};

const TARGETS = {
  leader: 'The current leader.',
  'old-leader':
    'The leader that the last fault hit, or that `transfer` chose, even if another node leads now.',
  follower: 'A follower. Each round picks a different one.',
  'old-follower':
    'The node that `follower` referred to when the round began, even if it is now unavailable or has become the leader.',
  'other-follower': 'Another node that was a follower when the round began.',
  all: 'All nodes.',
  clients: 'All clients. Only in `from` and `to`.',
};

/**
 * The page on scenario files, from their JSON schema. Another test keeps that equal to the code.
 */
export function renderScenarioFiles(): string {
  const path = join(packageFolder(), 'scenarios/scenario.schema.json');
  const file = JSON.parse(readFileSync(path, 'utf8')) as Schema & { $defs: { step: Schema } };
  const { step } = file.$defs;
  // Only faults have a description in the schema.
  const faults = Object.entries(step.properties ?? {}).filter(([, schema]) => schema.description);
  const stepKeys = [...listKeys(step)].filter(([key]) => !faults.some(([kind]) => kind === key));
  const fields = faults.flatMap(([, fault]) => [...listKeys(fault).keys()]);
  const partition = getProperty(step, 'partition');
  const targets = getProperty(partition, 'from').anyOf?.[0]?.enum ?? [];
  const conditions = getProperty(step, 'wait-until').anyOf?.[0]?.enum ?? [];
  return renderPage('Scenario files', [
    'A scenario is a YAML or JSON file. [Write a scenario](../write-a-scenario.md) is the tutorial, and [scenario.schema.json](../../scenarios/scenario.schema.json) is the schema for editors. Durations need a unit, as in `30ms` or `2s`.',
    renderKeys('scenario', listKeys(file), FILE),
    '## `run`',
    `${Object.keys(SCENARIO_OPTIONS).map(code).join(', ')} are the [options of \`run\`](commands.md#run). The command line overrides both these options and \`settings\`.`,
    renderKeys(
      'run',
      new Map(
        [...listKeys(getProperty(file, 'run'))].filter(([key]) => !(key in SCENARIO_OPTIONS)),
      ),
      RUN,
    ),
    '## Steps',
    'A step can wait, act, or wait and then act. Its action is one [fault](#faults), `heal`, `clients` or `repeat`.',
    renderKeys('step', new Map(stepKeys), STEP),
    '### `heal`',
    renderKeys('heal', listKeys(getProperty(step, 'heal')), HEAL),
    '### `clients`',
    renderKeys('clients', listKeys(getProperty(step, 'clients')), CLIENTS),
    '## Faults',
    '`crash: leader` is short for `crash: { target: leader }`, and `transfer: n2` for `transfer: { order: [n2] }`. Required fields are bold. [Choose faults](../choose-faults.md#kinds-of-fault) explains what each fault does and which stores it works with.',
    renderTable(
      ['fault', 'fields'],
      faults.map(([kind, fault]) => [code(kind), formatFields(fault)]),
    ),
    renderKeys('fields of faults', new Map(fields.map((key) => [key, false])), FAULT_FIELDS),
    '### `links`',
    renderKeys('links', listKeys(getProperty(partition, 'links')), LINK),
    '## Targets',
    'A target is a node such as `n1`, a list such as `[n1, n2]`, or one of the names below. The nodes of your own store are named after their services, such as `kv1`.',
    renderTable(
      ['target', 'meaning'],
      matchDescriptions('targets', targets, TARGETS).map(([name, text]) => [code(name), text]),
    ),
    '## Conditions',
    '`another node leads` means a node other than `old-leader`. Paused nodes do not count as leaders. `n2 serves` means that an operation succeeds through that node. Only operations since the start of the wait count, and the same applies to `a write succeeds`, `an operation succeeds` and `100 writes succeed`. `a disk call is held` waits until an `ambush`, or a `stalled-disk` with a `point`, has trapped a disk call.',
    ['n2 leads', 'n2 serves', '100 writes succeed', ...conditions]
      .map((condition) => `* ${code(condition)}`)
      .join('\n'),
  ]);
}

/** The object that a schema describes: itself, one of its alternatives, or its items. */
function findObject(schema: Schema): Schema {
  return schema.anyOf?.find(({ properties }) => properties) ?? schema.items ?? schema;
}

function getProperty(schema: Schema, key: string): Schema {
  const property = findObject(schema).properties?.[key];
  if (property === undefined) throw new Error(`the schema of scenarios has no key ${key}`);
  return property;
}

function listKeys(schema: Schema): Map<string, boolean> {
  const { properties = {}, required = [] } = findObject(schema);
  return new Map(Object.keys(properties).map((key) => [key, required.includes(key)]));
}

function formatFields(fault: Schema): string {
  const keys = [...listKeys(fault)];
  return keys.map(([key, isRequired]) => (isRequired ? `**${code(key)}**` : code(key))).join(', ');
}
