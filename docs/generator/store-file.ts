import { CLAIM_ROLES, listByRole } from '../../src/contract/run-options.ts';
import { code, matchDescriptions, renderPage, renderTable } from './markdown.ts';
import type { Source } from './source.ts';

const SHARED = {
  name: 'The name of the store: letters, digits, dots and dashes.',
  electionTimeout:
    'How long the nodes wait before they replace a lost leader, from `50ms` to `60s`. This key does not configure your store, so set it to the value that your store uses. Faults last for several election timeouts. Default: `1s`',
  maxClockDrift:
    'How much too fast or too slow each clock may run, such as `10%` or `500ppm`. Random faults and the classics [go up to this bound](faults.md#clock-drift). Default: `8%`',
  snapshotAfter:
    'How many writes a node must miss before it needs a snapshot. [The classics about snapshots](../classics.md#blind-rounds), and some random faults in containers, keep a node away for that many writes. Default: they try 1100 to 11000',
  settings:
    'The [modes of the store](containers.md#settings), each with a list of values: `reads: [linearizable, serializable]`. The first value is the default, and `--set` chooses another.',
  consistency:
    'The [consistency model](../check-transactions.md#consistencies) that the store guarantees, such as `serializable`. Clients then run transactions, except with `sequential` and `causal`.',
  allowedExits:
    "Exit codes or regular expressions for [expected exits](../exits-and-logs.md#allow-an-exit): `[143, 'lost the lease']`. A node is restarted if its exit code or its last log lines match an entry. Default: none",
  logFindings:
    "Regular expressions for [log lines that count as a violation](../exits-and-logs.md#make-a-log-line-a-finding): `['digest mismatch']`. The simulator does not support this key. Default: none",
  claims: 'A list of [claims](#claims). Default: one claim that the store is linearizable.',
  knownBugs:
    'The [known bugs](../fix-a-bug.md#live-with-a-known-bug), each with a link: `{ stale-read: https://example.com/12 }`. They do not fail a night.',
};

const STORE = {
  compose:
    'The path of the compose file, or a list of files that are merged in order. A store on Kubernetes uses [`kubernetes`](#kubernetes) instead.',
  nodes: 'The services or pods under test: `[etcd1, etcd2, etcd3]`.',
  roles:
    'Named groups of `nodes`, which scenarios can use. Each [role](../drivers.md#roles) can have its own `port` (or `none`), `clients: false`, `disk: false` and `replica: false`.',
  port: 'The port on which a node serves clients.',
  client:
    'The path of the [client module](../test-your-store.md#2-write-the-client). Either `client` or `command` is required.',
  command:
    'A command that starts a [client in another language](clients.md#clients-in-other-languages): `python3 client.py`.',
  operations:
    'The path of a module with a generator and a model. Clients then run [your own operations](../own-operations.md) as the `own` workload.',
  workload:
    "Use [`no-lost-writes`](../lost-writes.md) if reads may be stale. Use `total-queue` or `unordered-queue` if the client has `enqueue`, `dequeue` and `drain`; runs then [test the store's queues](../test-a-queue.md) by default, and `doctor` checks these methods.",
  speed:
    'In containers: [speeds up the clocks of all services](../faster-clocks.md) by this factor, from 1 to 20. `doctor` tries out a faster clock for you. Default: 1',
  timeouts:
    'Timeouts for any of `operation`, `connect`, `setup`, `start`, `restart` and `fault`: `{ operation: 5s }`. The [defaults](roles.md#timeouts) are derived from `electionTimeout`.',
  outside:
    'The external addresses that a run may connect to: `[10.0.0.5:443, auth.example.com]`, or `[]` for none. `init` writes `[]`. On Kubernetes, this restricts only the client. Default: everything except your own copy of the store',
  faults:
    'The [kinds of fault that random runs may use](containers.md#which-faults-random-runs-use): `[partition, crash, ambush]`. Default: every kind that the store supports, except `power-cut`, `skew` and kinds that need crash points. On Kubernetes, the default omits `restart` and your own faults',
  quorum:
    'Use `majority` if any majority of the nodes must keep serving without the others; random runs in containers then test [bare majorities](faults.md#bare-majorities). Use `other` if a node may need all of its peers. Without this key, a run is inconclusive if [a node that has lost a peer exits although it can still reach a majority](blame.md#a-node-that-cannot-reach-a-peer), or if [a healthy majority stands still](faults.md#standstills)',
  raft: "With `off`, no [rule of Raft](raft-rules.md#from-the-status-of-nodes) is checked. Default: those that the client's `status` and `raftEvent` show",
  maxValueSize:
    'Clients write [strings of up to this size](../deletes-and-large-values.md#large-values), from `16B` to `16MiB`. Default: they write numbers',
  offersFaults:
    "Only with `command`: the names of [the client's own faults](faults.md#your-faults-in-other-languages).",
  offers:
    'Only with `command`: the optional requests that the client supports, out of `delete`, `watch`, `setup`, `leads`, `lead`, `status`, `state`, `addMember`, `removeMember`, `retireNode`, `enrollNode`, `promoteNode` and `connectCluster`.',
};

const KUBERNETES = {
  context: 'A context from your kubeconfig. splitbrain never falls back to the current context.',
  namespace: 'The namespace of the pods. It must have the label `splitbrain=allowed`.',
  image:
    'An image with `nft`, `sh`, `sleep`, `grep` and `rm`, for the container that injects faults into a pod.',
  connect:
    "How clients reach pods: `forward` uses `kubectl port-forward`, and `direct` uses the pods' addresses. Default: `forward`",
  crashDespite:
    'The [hooks and gates](kubernetes.md#pods-with-hooks) whose risks you accept, and the [files](kubernetes.md#where-the-data-is) that may be lost: `[etcd/preStop]`. splitbrain refuses to inject `crash` if a pod has any that are not listed. Default: none',
  restartDespite:
    'Like `crashDespite`, but for `restart`, which lets `preStop` run to completion. Accepting a hook in either list also allows the faults that can make a failing probe restart a container. Default: none',
};

const PROGRAM = {
  node: 'A command that starts one node, or a `.wasm`, `.js` or `.ts` file to run in the simulator.',
  nodes:
    'The number of nodes, from 1 to 50. Default: 3. For a key-value store in the simulator, the seed chooses 3 to 5',
  timeouts: 'How long a client waits for an answer: `{ operation: 5s }`. Default: `1s`',
  latency:
    'The delay of each message between nodes, as in `run --latency`: `100ms`. Default: none. For a key-value store in the simulator, the seed chooses up to 20 ms',
  quorum:
    'Use `majority` if any majority of the nodes must keep serving without the others; random runs then test [bare majorities](faults.md#bare-majorities). Otherwise, use `other`. Default: `majority` if splitbrain recognises the program as Raft, and `other` if the program shows no leader. For any other program, [a standstill](faults.md#standstills) is a doubt',
  raft: "`off`, or the program's names for the fields in Figure 2 of the Raft paper, such as `{ term: epoch }`. With `{ strict: true }`, every rule that the messages break is a violation. See [Check the rules of Raft](../check-raft-rules.md).",
  workload:
    'What the nodes do if they are not a key-value store, such as [`broadcast`](../test-an-exercise.md).',
};

const CLAIM = {
  name: 'What you claim, in your own words.',
  set: 'Settings of the store, as in `run --set`: `{ reads: linearizable }`.',
  consistency:
    "The [consistency model](../check-transactions.md#consistencies) to claim instead of linearizability, such as `serializable` or `sequential`. Default: the store's `consistency`, if it has one",
  workload:
    "What the clients do, such as [`set-full` or `bank`](models.md#weaker-guarantees). The claim then covers the guarantee that this workload checks. Default: the store's usual workloads",
  faults:
    'The kinds of fault in each run: `[partition, crash]`. Default: chosen at random for each run',
  upgrade:
    'Each run [upgrades the nodes](../test-an-upgrade.md) from one value of a setting to another: `version=1.4..1.5`. With `1.4..1.5..1.4`, the run also rolls them back.',
  scenario: 'Instead of `faults`: the name or the path of a [scenario](scenario-files.md).',
  evidence: 'The [evidence](#evidence) that the claim needs before it passes.',
  expect:
    'Use `violation` if the store is known to violate this claim. Every night must then find a violation, which proves that the night is able to find bugs. Default: `linearizable`',
};

/** An option of runs that has no text above gets that of its flag. */
const CLAIM_OPTIONS = Object.fromEntries(
  listByRole(...CLAIM_ROLES).map(({ flag, describe }) => [flag, describe]),
);

const EVIDENCE = {
  operations:
    'The number of checked operations that got an answer. Default: 10000 in the simulator, and 2000 elsewhere',
  time: 'The time under test. In the simulator, this is simulated time. Default: `10m` in the simulator, and `2m` elsewhere',
  faults:
    'For each kind, the number of faults that had an effect: `{ partition: 10 }`. Default: 5 each of `partition`, `crash` and `pause` in the simulator, and 2 elsewhere, if the runs can use those faults; none with a `scenario`. Numbers that you set explicitly apply even to a kind that triggers a [known bug](nights.md#known-bugs)',
  situations:
    'For each [situation](situations.md), the number of runs that reached it: `{ split-vote: 5 }`. Default: none',
  rules:
    'For each [Raft rule](../check-raft-rules.md#what-was-checked), the number of cases in which the rule was checked: `{ election safety: 100 }`. Default: none',
};

/** The page on `splitbrain.yaml`. The keys come from the zod schemas. */
export function renderStoreFile(source: Source): string {
  const compose = source.findSchemaKeys('compose');
  const program = source.findSchemaKeys('node', 'nodes', 'workload');
  const select = (keys: Map<string, boolean>, isShared: boolean) =>
    new Map([...keys].filter(([key]) => key in SHARED === isShared));
  return renderPage('`splitbrain.yaml`', [
    "This file describes a store. `splitbrain init` creates it, and you pass the file or its folder with `--system`. You can also name it `splitbrain.yml`, but having both in one folder is an error. Paths are relative to the file, and commands run in the file's folder. Unknown keys are errors.",
    'Without `--system`, commands use the nearest `splitbrain.yaml`, searching from the current folder up to the project root. The project root is the root of the Git repository or, without Git, the highest folder with a `package.json`. If there is no project root, splitbrain does not read a file in a parent folder; it stops and asks for `--system`. The default `--results` folder is always in the current folder.',
    "The file's keys, not its name, determine the kind of store: `compose` for a store in containers, `kubernetes` for a store on Kubernetes, and `node` for a program. To make your own claims about the bundled store, write only `claims`.",
    '## Every store',
    renderKeys('splitbrain.yaml', select(compose, true), SHARED),
    '## A store in containers or on Kubernetes',
    'See [Test your store](../test-your-store.md) for a tutorial.',
    renderKeys('splitbrain.yaml with compose', select(compose, false), STORE),
    '### Kubernetes',
    'The keys under `kubernetes`. See [Test a store on Kubernetes](../test-on-kubernetes.md) for a tutorial.',
    renderKeys('kubernetes', source.findSchemaKeys('connect', 'image'), KUBERNETES),
    '## A program that runs as a node',
    'See [Test a node](../test-a-node.md) for a tutorial.',
    renderKeys('splitbrain.yaml with node', select(program, false), PROGRAM),
    '## Claims',
    'Each entry of `claims` states that the store, with given settings, is linearizable or meets a consistency model. [Run nightly](../run-nightly.md#say-what-your-store-claims) has an example.',
    renderKeys('claims', source.findSchemaKeys('expect', 'evidence'), {
      ...CLAIM,
      ...CLAIM_OPTIONS,
      ...CLAIM,
    }),
    '### Evidence',
    'Evidence accumulates over all valid runs of the same version of the store, even across nights.',
    renderKeys('evidence', source.findSchemaKeys('operations', 'time'), EVIDENCE),
  ]);
}

/**
 * Writes the table of some keys of `splitbrain.yaml`.
 *
 * @param keys whether each key is required
 */
export function renderKeys(
  subject: string,
  keys: ReadonlyMap<string, boolean>,
  descriptions: Readonly<Record<string, string>>,
): string {
  const rows = matchDescriptions(subject, [...keys.keys()], descriptions);
  return renderTable(
    ['key', 'meaning'],
    rows.map(([key, meaning]) => [code(key), `${keys.get(key) ? 'Required. ' : ''}${meaning}`]),
  );
}
