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
    'The faults and all that the seed decided, as a [scenario file](scenario-files.md). `run --scenario FILE` repeats the run.',
  'history.jsonl': 'What the clients saw, with one {HistoryEvent} per line.',
  'watches.jsonl': 'What [watches](watches.md#check-a-file) delivered, if the client has any.',
  'observations.jsonl':
    'What splitbrain saw: faults and their effects, leaders, clocks, and how the run ended. Each line is a {RunObservation}.',
  'operations.mjs':
    'A copy of the module with [your own operations](../own-operations.md), if the run had them.',
  'words.json': 'How the model of that module words each operation, for the report.',
  'states.json': "The states of the user's own model, for the report.",
  'nodes/<n>.jsonl':
    'The trace of a node of the bundled store: roles, votes, log entries, commits and state hashes, with the message that caused each (`cause`).',
  'nodes/<name>.log':
    'What a node printed, if anything, such as `nodes/n0.log` or `nodes/etcd1.log`. Each line begins with its time. In containers and pods, lines with `--- splitbrain:` mark starts and exits. In the simulator, that time counts from the start of the run, as in the report: `1970-01-01T00:00:14.454000000Z` is 14.454 s. Lines from before the start are dated 1969.',
  'nodes/<n>.log':
    'The same file under the number of the node, from 1. A node has only this one if its name is a number, or is unfit for a file.',
  'nodes/kubernetes.json':
    'On Kubernetes: the context, the namespace, and the prefix of all keys of the run.',
  'nodes/messages.jsonl':
    'The messages between [programs that run as nodes](../test-a-node.md), or between simulated nodes of the bundled store: `time`, `from`, `to`, `id` and `body`. A line with `repeated` is a second delivery. A long run keeps the last 32 to 64 MB.',
  'nodes/arrivals.jsonl':
    'When each of these messages arrived: `time` and `id`. `lost` means that the network dropped it, or that its receiver was down. A message without a line was still on its way when the run ended.',
  'nodes/answers.jsonl':
    'In the simulator: when a node (`from`) sent an answer (`time`), and when its client got it (`received`). In this file and the two before it, subtract `traceNs` of the first observation to get the times of the history.',
  'nodes/processes.jsonl':
    'For the same nodes: `time`, `node` and `event`, which is `start`, `crash`, `power cut`, `shutdown`, `exit`, `failed write` or `failed sync`.',
  'nodes/senders.json':
    'For a simulated JavaScript node: the lines of source that sent the messages and answers around a violation, as {Senders}.',
  'nodes/raft.jsonl':
    'The events of Raft that were observed in your own store, such as votes and commits. Each has a `time`, a `node`, a `term` and its kind, `ev`.',
  'nodes/<n>-….tar.gz':
    'A volume of a node in a container, if the run found a problem and `SPLITBRAIN_NODE_FILES=1` is set.',
  'nodes/<n>-data/':
    'The data folder of a node, if the run found a problem and `SPLITBRAIN_NODE_FILES=1` is set.',
  'docker/': 'The compose file that the run started, without the values of variables.',
  'shrunk/':
    'The [minimal run](reports.md#the-minimal-run) that fails in the same way, its `scenario.yaml` (also as JSON), and `shrunk.json`: {ShrunkFile}',
  'source.json':
    'For a simulated JavaScript node: the [line of source](../simulate-javascript.md#pause-in-the-debugger) behind a violation, as a {SourceLine}.',
  'verdict.json': 'The verdict, and what it rests on: {VerdictFile}',
  'diagnosis.json':
    'The [diagnosis](reports.md#the-diagnosis) of a violation, for the other outputs. It is written with the report, and its shape may change.',
  'report.html': 'The [report](../read-a-report.md).',
  'junit.xml': 'The verdict for a CI system.',
};

const NIGHT_FOLDER = {
  'index.html': 'The [page of the night](../run-nightly.md#the-page-of-a-night).',
  'night.json':
    'One line with all that the night learned, and in the latest night also the ledger of the earlier ones. The night before keeps a spare ledger, in case this file is damaged. It does not grow with the number of runs: {NightRecord}',
  'failures.jsonl': 'One {FailureLine} for each run that failed, and for each repetition of one.',
  'runs.jsonl':
    'One line for each run, for the tab Runs: its seed, claim, verdict, bugs, and numbers of operations and faults. No verdict depends on it.',
  'repeats.jsonl':
    'What `repeat` has measured while this night was unfinished, as lines of {RepeatLine}. The folder of a single run gets this file too.',
  'scenario-….json':
    'A [scenario](scenario-files.md) with which a bug has shown, or with the chains of one run.',
  'junit.xml':
    'The bugs and the claims as tests, for a CI system. Known bugs, unverified fixes and what was not checked are skipped tests.',
  '<run>/':
    'The folder of a run, with its report. A night keeps some for each bug, one for each error, for each reason of inconclusive runs, and for one valid run of each claim.',
};

const SHARED_FOLDER = {
  'issue.md':
    'The text for an issue on GitHub, of at most 60,000 characters. Its first line is the title.',
  'README.md': 'What the folder has and lacks, and what the receiver must supply.',
  'share.json': 'The same as data: {ShareFile}',
  'repeat.sh': 'Installs the packages, and repeats the run. It passes its arguments on to `run`.',
  'scenario.yaml':
    'The [scenario](scenario-files.md). It is the minimal one, or what was played. Otherwise it is the stored `scenario.json`.',
  'run/':
    'The page, the logs and the other records of the run, or of its minimal run if it has one. The data files of nodes are left out.',
  'store/':
    '`splitbrain.yaml`, compose files, the client or program with its imports, mounted files and [build contexts](bug-reports.md#builds-and-mounts), as they are now. A file or folder that would bring the sum above 20 MB is left out. A single file above that size does not count for its folder. What an absolute path names elsewhere is in `store-2/` and so on.',
  'package.json':
    'The packages that the client imports, with their installed versions or [their sources](bug-reports.md#packages-and-images).',
  'splitbrain.tgz': 'The splitbrain that made the folder, as a package.',
};

const JSON_OUTPUT = {
  run: 'One line for each run: its {VerdictFile} without `leaders` and `clocks`, with [more fields](#run---json).',
  check: 'An [object](#check---json) for the file. With several files, an array of these.',
  nightly: 'A {NightOutcome}.',
  'nightly merge': 'A {NightOutcome}.',
  claims:
    'An object with the name of the store (`system`), the `version` of the last night or null, and `claims`: an array of {ClaimRow}.',
  bugs: 'An object with the name of the store (`system`), the `version` of the last night or null, and `bugs`: an array of {BugRow}.',
  repeat:
    'An object with the `bug`, the `result` (`reproduced`, `fixed` or `cannot tell yet`), its `sentence`, the number of `runs`, and the `folder` of the run that showed it or null. `rate` is a {BugRate}, and `passed` of the `needed` runs prove a fix; all three are null without a rate.',
  share:
    'A {ShareFile}, with the path of the `folder`, `review`: an array of {SuspectLine}, and `advice`: sentences on how to get a better report.',
  list: 'An array with an object for each run: `runId`, `folder`, `startedAt`, `config` (a {RunConfig}), `verdict` (a {Verdict}, or null if it has none), `problem` if its files cannot be read, and `isSelfCheck` if a night has set it up to fail.',
  doctor:
    'An array of {Check detail}. One with `isOptional` can fail although the exit code is 0. With `--system`, an array of {ClientFinding}.',
  'wal print': 'One line for each {WalRecord}, with its `file` and its offset `at`.',
  'wal verify': 'An array of {WalFile}, {SnapshotFile} and {LogProblem}.',
  admin:
    'For `admin status`, an array of {AddressedStatus}. For a change, an {AdminReply}; if the change was accepted, `isDone` says whether it finished.',
};

export const RUN_FIELDS: Readonly<Record<string, string>> = {
  system: 'The name of the store that was tested.',
  seed: 'The seed of the run.',
  folder: 'The path of its folder.',
  history: 'The path of its history.',
  report: 'The path of its report.',
  command: 'The command that repeats it.',
};

export const CHECK_FIELDS: Readonly<Record<string, string>> = {
  file: 'The path of the history.',
  files: 'All files of the history, if it has several.',
  reading:
    'Why several files were read as one history, or why this one was read alone, such as without the other records of its run.',
  operationCount: 'The number of checked operations.',
  format: 'The {FormatName} of the file.',
  truncated: 'Whether an incomplete last line was ignored.',
  independent: 'Whether values were `[key value]` tuples.',
  skipped: 'The number of records that are not events, if there are any.',
  timeUnit: 'The unit of the times, if it was detected.',
  notes: 'What was guessed or ignored: {ReadingNotes}',
  evidence: 'What a `valid` rests on: {Evidence writtenValues}',
  readMs: 'The time to read the file.',
  calledAt: 'With several files: where the violating operation was called, as `FILE:LINE`.',
  calledInLine: 'The line of the violating operation, if the file holds whole operations.',
  report: 'The path of the report, if one was written.',
};

const CHECK_RESULT = [
  'The object has the fields of a {CheckResult} without `results`, and those below. With `--stream`, it is based on a {StreamResult}, and for transactions on a {TransactionResult} without `order`.',
  'For the folder of a run, it is the {VerdictFile} without `leaders` and `clocks`, with `file` and `operationCount`. If an option such as `--model` chose the check of its history, the fields of a history are added, and replace those of the same name except `verdict`. If a file cannot be checked, the object has `file`, `problem`, and the `verdict` `refused` (the file is wrong) or `error` (the checker failed).',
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
    'splitbrain writes its results to the folder `results`, or to the one that `--results` names. Names that end in `Ns` hold nanoseconds, and those in `Ms` milliseconds. Later versions [can read these files](../update.md#what-keeps-working), and may add fields.',
    '## The folder of a run',
    '`results/<run>/` is all that `check`, `report` and `shrink` need from a run. The records are written as they happen, so a killed run loses nothing.',
    table('file', RUN_FOLDER),
    '## The folder of a night',
    'Each [night](../run-nightly.md) has a folder `results/night-<time>/`. The next night needs only `night.json` and `failures.jsonl` of the latest one.',
    table('file', NIGHT_FOLDER),
    '## The folder of a bug report',
    '`splitbrain share` writes `results/share/<bug or run>/`, or the folder that `--out` names.',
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
