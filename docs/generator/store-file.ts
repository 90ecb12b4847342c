import { CLAIM_ROLES, listByRole } from '../../src/contract/run-options.ts';
import { code, matchDescriptions, renderPage, renderTable } from './markdown.ts';
import type { Source } from './source.ts';

const SHARED = {
  name: 'The name of the store: letters, digits, dots and dashes.',
  electionTimeout:
    'How long the nodes wait before they replace a lost leader, from `50ms` to `60s`. It does not configure your store: set it to the value that your store uses. Faults last several times as long. Default: `1s`',
  settings:
    'The [modes of the store](containers.md#settings), each with a list of values: `reads: [linearizable, serializable]`. The first value is the default, and `--set` chooses another.',
  consistency:
    'The [consistency](../check-transactions.md#consistencies) that it promises, such as `serializable`. Clients then run transactions, except with `sequential` and `causal`.',
  claims: 'A list of [claims](#claims). Default: one claim that the store is linearizable.',
  knownBugs:
    'The [bugs that you know](../fix-a-bug.md#live-with-a-known-bug), each with a link: `{ stale-read: https://example.com/12 }`. They do not fail a night.',
};

const STORE = {
  compose:
    'The path of the compose file, or a list of files that are merged in this order. A store on Kubernetes has [`kubernetes`](#kubernetes) instead.',
  nodes: 'The services or pods under test: `[etcd1, etcd2, etcd3]`.',
  roles:
    'Named groups of `nodes`, which scenarios can use. Each [role](../drivers.md#roles) can have its own `port` (or `none`), `clients: false`, `disk: false` and `replica: false`.',
  port: 'The port on which a node serves clients.',
  client:
    'The path of the [client module](../test-your-store.md#2-write-the-client). Either `client` or `command` is required.',
  command:
    'A command that starts a [client in another language](clients.md#clients-in-other-languages): `python3 client.py`.',
  operations:
    'The path of a module with a generator and a model. Clients then do [your own operations](../own-operations.md), as the workload `own`.',
  workload:
    '[`no-lost-writes`](../lost-writes.md), if reads may be stale. Or `total-queue` or `unordered-queue`, if the client has `enqueue`, `dequeue` and `drain`. Runs then [test its queues](../test-a-queue.md) by default, and `doctor` checks these methods.',
  speed:
    'In containers: how many times as fast [the clocks of all services run](../faster-clocks.md), from 1 to 20. `doctor` tries one. Default: 1',
  timeouts:
    'Durations for some of `operation`, `connect`, `setup`, `start`, `restart` and `fault`: `{ operation: 5s }`. The [defaults](roles.md#timeouts) follow from `electionTimeout`.',
  allowedExits:
    "Exit codes or regular expressions for [exits that are normal](../exits-and-logs.md#allow-an-exit): `[143, 'lost the lease']`. A node whose code or last lines match one is started again. Default: none",
  logFindings:
    "Regular expressions for [log lines that are a violation](../exits-and-logs.md#make-a-log-line-a-finding): `['digest mismatch']`. Default: none",
  outside:
    'All that a run may reach beyond itself: `[10.0.0.5:443, auth.example.com]`, or `[]` for nothing. `init` writes `[]`. On Kubernetes, it limits only the client. Default: everything but your own copy of the store',
  faults:
    'The [kinds of fault that random runs may use](containers.md#which-faults-random-runs-use): `[partition, crash, ambush]`. Default: all that the store supports, except `power-cut`, `skew` and those that need crash points; on Kubernetes, except `restart` and your own',
  quorum:
    '`majority` if any majority of the nodes must serve without the others, so that seeds try [bare majorities](faults.md#bare-majorities) in containers; `other` if a node may need each of its peers. Without this key, [an exit with a majority](blame.md#a-node-that-cannot-reach-a-peer) is in doubt',
  snapshotAfter:
    'After how many writes a node that is away needs a snapshot. Now and then, runs in containers keep a node away for that long. Default: 1100, 5500 or 11000',
  maxValueSize:
    'Clients write [texts of up to this size](../deletes-and-large-values.md#large-values), from `16B` to `16MiB`. Default: they write numbers',
  offersFaults:
    'Only with `command`: the names of [its own faults](faults.md#your-faults-in-other-languages).',
  offers:
    'Only with `command`: the optional requests that it answers, from `delete`, `watch`, `setup`, `leads`, `lead`, `status`, `state`, `addMember`, `removeMember`, `retireNode`, `enrollNode`, `promoteNode` and `connectCluster`.',
};

const KUBERNETES = {
  context: 'A context of your kubeconfig. The current one is never used.',
  namespace: 'The namespace of the pods. It must have the label `splitbrain=allowed`.',
  image:
    'An image with `nft`, `sh`, `sleep`, `grep` and `rm`, for the container that injects faults into a pod.',
  connect:
    'How clients reach pods: `forward` uses `kubectl port-forward`, and `direct` their addresses. Default: `forward`',
  crashDespite:
    'The [hooks and gates](kubernetes.md#pods-with-hooks) whose risks you accept, and the [files](kubernetes.md#where-the-data-is) that may be lost: `[etcd/preStop]`. If a pod has any other, `crash` is refused. Default: none',
  restartDespite:
    'The same for `restart`, which lets `preStop` run to its end. Either list also allows the faults that can make a probe restart a container. Default: none',
};

const PROGRAM = {
  node: 'A command that starts one node, or a `.wasm`, `.js` or `.ts` file to run in the simulator.',
  nodes:
    'The number of nodes, from 1 to 50. Default: 3, or 3 to 5 by the seed for a key-value store in the simulator',
  latency:
    'The delay of each message between nodes, as in `run --latency`: `100ms`. Default: none, or up to 20 ms by the seed for a key-value store in the simulator',
  quorum:
    '`majority` if any majority of the nodes must serve without the others, so that seeds try [bare majorities](faults.md#bare-majorities); `other` if not. Default: `majority` for a recognised Raft',
  raft: '`off`, or the names that the program has for fields of Figure 2, such as `{ term: epoch }`. With `{ strict: true }`, every rule that the messages break is a violation. See [Check the rules of Raft](../check-raft-rules.md).',
  workload:
    'What the nodes do if they are not a key-value store, such as [`broadcast`](../test-an-exercise.md).',
};

const CLAIM = {
  name: 'What you claim, in your own words.',
  set: 'Settings of the store, as in `run --set`: `{ reads: linearizable }`.',
  consistency:
    "The [consistency](../check-transactions.md#consistencies) that it claims instead of linearizability, such as `serializable` or `sequential`. Default: the store's `consistency`, if it has one",
  workload:
    "What the clients do, such as [`set-full` or `bank`](models.md#weaker-guarantees). The claim is then about what this workload checks. Default: the store's usual workloads",
  faults:
    'The kinds of fault in each run: `[partition, crash]`. Default: chosen at random for each run',
  upgrade:
    'Each run [moves the nodes](../test-an-upgrade.md) from one value of a setting to another: `version=1.4..1.5`. With `1.4..1.5..1.4`, they also go back.',
  scenario: 'Instead of `faults`: the name or the path of a [scenario](scenario-files.md).',
  evidence: 'The [evidence](#evidence) that the claim needs before it passes.',
  expect:
    '`violation` if the store is known to fail here. Every night must then find a violation, which shows that it could find others. Default: `linearizable`',
};

/** An option of runs that has no text above gets that of its flag. */
const CLAIM_OPTIONS = Object.fromEntries(
  listByRole(...CLAIM_ROLES).map(({ flag, describe }) => [flag, describe]),
);

const EVIDENCE = {
  operations:
    'The number of checked operations that got an answer. Default: 10000 in the simulator, and 2000 elsewhere',
  time: 'The time under test. In the simulator, this is simulated time. Default: `10m` there, and `2m` elsewhere',
  faults:
    'For each kind, the number of faults that had an effect: `{ partition: 10 }`. Default: 5 each of `partition`, `crash` and `pause` in the simulator, and 2 elsewhere, if the runs can have them; none with a `scenario`. The numbers that you write also hold for a kind that triggers a [known bug](nights.md#known-bugs)',
  situations:
    'For each [situation](situations.md), the number of runs that reached it: `{ split-vote: 5 }`. Default: none',
  rules:
    'For each [rule of Raft](../check-raft-rules.md#what-was-checked), the number of cases in which it was decided: `{ election safety: 100 }`. Default: none',
};

/** The page on `splitbrain.yaml`. The keys come from the zod schemas. */
export function renderStoreFile(source: Source): string {
  const compose = source.findSchemaKeys('compose');
  const program = source.findSchemaKeys('node', 'nodes', 'workload');
  const select = (keys: Map<string, boolean>, isShared: boolean) =>
    new Map([...keys].filter(([key]) => key in SHARED === isShared));
  return renderPage('`splitbrain.yaml`', [
    'This file describes a store. `splitbrain init` writes it, and `--system` names it or its folder. It may also be called `splitbrain.yml`, but a folder with both is an error. Paths in it are relative to the file, and commands run in its folder. Unknown keys are errors.',
    "Without `--system`, commands use the nearest file from the current folder up to the project's root. That is the root of the Git repository or, without Git, the highest folder with a `package.json`. If there is neither, a file in a folder above is not read: the command stops and asks for `--system`. The default of `--results` is always in the current folder.",
    'A file with `compose` describes a store in containers, one with `kubernetes` a store on Kubernetes, and one with `node` a program, whatever its name. To make your own claims about the bundled store, write only `claims`.',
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
    'Each entry of `claims` says that the store is linearizable, or has a consistency, with some settings. [Run nightly](../run-nightly.md#say-what-your-store-claims) has an example.',
    renderKeys('claims', source.findSchemaKeys('expect', 'evidence'), {
      ...CLAIM,
      ...CLAIM_OPTIONS,
      ...CLAIM,
    }),
    '### Evidence',
    'Valid runs of the same version of the store add up to the evidence, also over several nights.',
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
