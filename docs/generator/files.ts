import type { Command } from './commands.ts';
import { code, matchDescriptions, renderPage, renderTable } from './markdown.ts';
import type { Declared, Source } from './source.ts';

/*
 * In these descriptions, `{RunFile}` links to a type. `{Check detail}` is the type `Check` that has
 * the word `detail` in its declaration.
 */
const TYPE = /\{([A-Z]\w+)(?: (\w+))?\}/g;

export const RUN_FOLDER: Readonly<Record<string, string>> = {
  'run.json':
    'The settings, the seed, the versions, and the command that repeats the run: {RunFile}',
  'scenario.json':
    'The faults and everything else that the seed decided, as a [scenario file](scenario-files.md). `run --scenario FILE` repeats the run.',
  'history.jsonl': 'What the clients saw, with one {HistoryEvent} per line.',
  'watches.jsonl': 'What [watches](watches.md#check-a-file) delivered, if the client has any.',
  'observations.jsonl':
    'What splitbrain saw: faults and their effects, leaders, clocks, and how the run ended. Each line is a {RunObservation}.',
  'operations.mjs':
    'A copy of the module with [your own operations](../own-operations.md), if the run had them.',
  'words.json': 'How the model in `operations.mjs` describes each operation, for the report.',
  'states.json': 'The states of your own model, for the report.',
  'nodes/<n>.jsonl':
    'The trace of a node of the bundled store: roles, votes, log entries, commits and state hashes, with the message that caused each (`cause`).',
  'nodes/<name>.log':
    "A node's output, if any, such as `nodes/n0.log` or `nodes/etcd1.log`. Each line begins with a timestamp. In containers and pods, lines with `--- splitbrain:` mark starts and exits. In the simulator, timestamps count from the start of the run, as in the report: `1970-01-01T00:00:14.454000000Z` is 14.454 s. Lines from before the start are dated 1969.",
  'nodes/<n>.log':
    "The same log under the node's number, starting at 1. If a node's name is a number or is not a valid file name, this is its only log file.",
  'nodes/kubernetes.json': "On Kubernetes: the context, the namespace, and the run's key prefix.",
  'nodes/messages.jsonl':
    'The messages between [programs that run as nodes](../test-a-node.md), or between simulated nodes of the bundled store: `time`, `from`, `to`, `id` and `body`. A line with `repeated` is a duplicate delivery. A long run keeps the last 32 to 64 MB.',
  'nodes/arrivals.jsonl':
    'When each of these messages arrived: `time` and `id`. `lost` means that the network dropped it, or that its receiver was down. A message without a line was still in flight when the run ended.',
  'nodes/answers.jsonl':
    "In the simulator: when a node (`from`) sent an answer (`time`), and when its client got it (`received`). To convert times in this file, `messages.jsonl` and `arrivals.jsonl` to history times, subtract the first observation's `traceNs`.",
  'nodes/processes.jsonl':
    'Lifecycle events of the nodes in `messages.jsonl`: `time`, `node` and `event`, which is `start`, `crash`, `power cut`, `shutdown`, `exit`, `failed write` or `failed sync`.',
  'nodes/senders.json':
    'For a simulated JavaScript node: the source lines that sent the messages and answers around a violation, as {Senders}.',
  'nodes/raft.jsonl':
    'The Raft events observed in your own store, such as votes and commits. Each has a `time`, a `node`, a `term` and an event type, `ev`.',
  'nodes/<n>-….tar.gz':
    "A volume from a node's container, if the run found a problem and `SPLITBRAIN_NODE_FILES=1` is set.",
  'nodes/<n>-data/':
    'The data folder of a node, if the run found a problem and `SPLITBRAIN_NODE_FILES=1` is set.',
  'docker/': 'The compose file that the run started, without the values of variables.',
  'shrunk/':
    'The [minimal run](reports.md#the-minimal-run) that fails in the same way, its `scenario.yaml` (also as JSON), and `shrunk.json`: {ShrunkFile}',
  'source.json':
    'For a simulated JavaScript node: the [source line](../simulate-javascript.md#pause-in-the-debugger) behind a violation, as a {SourceLine}.',
  'verdict.json': 'The verdict and the evidence for it: {VerdictFile}',
  'diagnosis.json':
    'The [diagnosis](reports.md#the-diagnosis) of a violation, which the other outputs use. It is written together with the report, and its format may change.',
  'report.html': 'The [report](../read-a-report.md).',
  'junit.xml': 'The verdict for a CI system.',
};

const NIGHT_FOLDER = {
  'index.html': "The [night's page](../run-nightly.md#the-page-of-a-night).",
  'night.json':
    "The night's results on a single line. In the latest night, it also contains the ledger of earlier nights, and the previous night keeps a backup ledger in case this file is damaged. The file does not grow with the number of runs: {NightRecord}",
  'failures.jsonl':
    'One {FailureLine} for each failed run, and for each repetition of a failed run.',
  'runs.jsonl':
    'Data for the Runs tab, with one line per run: its seed, claim, verdict, bugs, and numbers of operations and faults. No verdict depends on it.',
  'repeats.jsonl':
    "What `repeat` measured while this night was unfinished, with one {RepeatLine} per line. A standalone run's folder can also have this file.",
  'scenario-….json':
    'A [scenario](scenario-files.md) that triggered a bug, or that contains the chains of one run.',
  'junit.xml':
    'The bugs and claims as test cases, for a CI system. Known bugs, unverified fixes and anything that was not checked appear as skipped tests.',
  '<run>/':
    "A run's folder, with its report. A night keeps a few runs per bug, one per error, one per reason for an inconclusive verdict, and one valid run per claim.",
};

const SHARED_FOLDER = {
  'issue.md':
    'The text for a GitHub issue, at most 60,000 characters. Its first line is the title.',
  'README.md': 'What the folder includes and omits, and what the recipient must supply.',
  'share.json': 'The same information as JSON: {ShareFile}',
  'repeat.sh': 'Installs the packages, and repeats the run. It passes its arguments on to `run`.',
  'scenario.yaml':
    'The [scenario](scenario-files.md). This is the minimal scenario or the faults as they actually ran. If neither is available, it is the stored `scenario.json`.',
  'run/':
    "The report, the logs and the other records of the run, or of its minimal run if it has one. The nodes' data files are left out.",
  'store/':
    "`splitbrain.yaml`, compose files, the client or program with its imports, mounted files and [build contexts](bug-reports.md#builds-and-mounts), in their current state. A file or folder that would push the total above 20 MB is left out. A single file larger than that does not count towards its folder's size. Files that an absolute path refers to outside the store go in `store-2/` and so on.",
  'package.json':
    'The packages that the client imports, with their installed versions or [their sources](bug-reports.md#packages-and-images).',
  'splitbrain.tgz': 'A package of the splitbrain version that created the folder.',
};

const JSON_OUTPUT = {
  run: 'One line for each run: its {VerdictFile} without `leaders` and `clocks`, with [more fields](#run---json).',
  check: 'An [object](#check---json) for the file. With several files, an array of such objects.',
  nightly: 'A {NightOutcome}.',
  'nightly merge': 'A {NightOutcome}.',
  claims:
    'An object with the name of the store (`system`), the `version` of the last night or null, and `claims`: an array of {ClaimRow}.',
  bugs: 'An object with the name of the store (`system`), the `version` of the last night or null, and `bugs`: an array of {BugRow}.',
  repeat:
    'An object with the `bug`, the `result` (`reproduced`, `fixed` or `cannot tell yet`), its `sentence`, the number of `runs`, and the `folder` of the run that reproduced the bug (or null). `rate` is a {BugRate}, `needed` is the number of passing runs required to verify a fix, and `passed` is the number so far. All three are null if no rate is known.',
  share:
    'A {ShareFile}, plus `folder` (its path), `review` (an array of {SuspectLine}) and `advice` (tips for a better report).',
  list: 'An array with an object for each run: `runId`, `folder`, `startedAt`, `config` (a {RunConfig}), `verdict` (a {Verdict}, or null if it has none), `problem` if its files cannot be read, and `isSelfCheck` if a night set the run up to fail.',
  doctor:
    'An array of {Check detail}. A check with `isOptional` can fail even though the exit code is 0. With `--system`, an array of {ClientFinding}.',
  'wal print': 'One line for each {WalRecord}, with its `file` and its offset `at`.',
  'wal verify': 'An array of {WalFile}, {SnapshotFile} and {LogProblem}.',
  admin:
    'For `admin status`, an array of {AddressedStatus}. For a change, an {AdminReply}; if the change was accepted, `isDone` says whether it finished.',
};

export const RUN_FIELDS: Readonly<Record<string, string>> = {
  system: 'The name of the store that was tested.',
  seed: 'The seed of the run.',
  folder: "The path of the run's folder.",
  history: "The path of the run's history.",
  report: "The path of the run's report.",
  command: 'The command that repeats the run.',
};

export const CHECK_FIELDS: Readonly<Record<string, string>> = {
  file: 'The path of the history.',
  files: 'All files of the history, if it has several.',
  reading:
    'Why several files were read as one history, or why this file was read on its own, for example without the other records of its run.',
  operationCount: 'The number of checked operations.',
  format: 'The {FormatName} of the file.',
  truncated: 'Whether an incomplete last line was ignored.',
  independent: 'Whether values were `[key value]` tuples.',
  skipped: 'The number of records that are not events, if there are any.',
  timeUnit: 'The unit of the times, if it was detected.',
  notes: 'What was guessed or ignored: {ReadingNotes}',
  evidence: 'The evidence for a `valid` verdict: {Evidence writtenValues}',
  readMs: 'How long it took to read the file.',
  calledAt: 'With several files: where the violating operation was called, as `FILE:LINE`.',
  calledInLine: 'The line of the violating operation, if the file holds whole operations.',
  report: 'The path of the report, if one was written.',
};

const CHECK_RESULT = [
  'The object has the fields of a {CheckResult} except `results`, plus the fields below. With `--stream`, it is based on a {StreamResult} instead, and for transactions on a {TransactionResult} without `order`.',
  "For a run folder, the object is the {VerdictFile} without `leaders` and `clocks`, plus `file` and `operationCount`. If you choose how to check the run's history with an option such as `--model`, the object also gets the fields for a history, which replace any fields of the same name except `verdict`. If a file cannot be checked, the object has `file`, `problem`, and a `verdict` of `refused` (the file is invalid) or `error` (the checker failed).",
];

/** The types that the page links to. */
export function listStoredTypes(source: Source): Declared[] {
  const texts = [RUN_FOLDER, NIGHT_FOLDER, SHARED_FOLDER, JSON_OUTPUT, CHECK_FIELDS, CHECK_RESULT];
  const matches = [...JSON.stringify(texts).matchAll(TYPE)];
  return matches.map(([, name = '', word]) => source.findType(name, word));
}

/** Writes the reference page of result files and JSON output. */
export function renderFiles(
  source: Source,
  commands: readonly Command[],
  link: (type: Declared) => string,
): string {
  const table = (header: string, rows: Readonly<Record<string, string>>) =>
    renderTable(
      [header, 'contents'],
      Object.entries(rows).map(([name, text]) => [code(name), text]),
    );
  const withJson = commands.filter(({ options }) => options.some(([key]) => key === 'json'));
  matchDescriptions(
    'output of --json',
    withJson.map(({ name }) => name),
    JSON_OUTPUT,
  );
  const page = renderPage('Files and JSON output', [
    'splitbrain writes its results to the `results` folder, or to the folder that you pass with `--results`. Fields ending in `Ns` are in nanoseconds, and fields ending in `Ms` are in milliseconds. Later versions [can read these files](../../CHANGELOG.md#upgrading), and may add fields.',
    '## The folder of a run',
    '`results/<run>/` contains everything that `check`, `report` and `shrink` need from a run. Events are recorded as they happen, so a killed run loses nothing.',
    table('file', RUN_FOLDER),
    '## The folder of a night',
    'Each [night](../run-nightly.md) has a folder `results/night-<time>/`. The next night needs only `night.json` and `failures.jsonl` from the latest night.',
    table('file', NIGHT_FOLDER),
    '## The folder of a bug report',
    '`splitbrain share` writes `results/share/<bug or run>/`, or the folder that you pass with `--out`.',
    table('file', SHARED_FOLDER),
    '## Output of `--json`',
    'JSON goes to standard output, and messages go to standard error. The exit code is the same as without `--json`.',
    table('command', JSON_OUTPUT),
    '### `run --json`',
    table('field', RUN_FIELDS),
    '### `check --json`',
    ...CHECK_RESULT,
    table('field', CHECK_FIELDS),
  ]);
  return page.replaceAll(TYPE, (_, name: string, word?: string) =>
    link(source.findType(name, word)),
  );
}
