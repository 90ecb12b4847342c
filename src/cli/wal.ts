import type { CommandModule } from 'yargs';
import { plural } from '../../checker/plural.ts';
import {
  readSnapshots,
  readWal,
  type SnapshotFile,
  type WalFile,
} from '../store/server/host/inspect.ts';
import type { WalRecord } from '../store/server/wal/record-types.ts';
import { print, printJson, printWhileRead, tell } from './terminal/print.ts';
import { describeOptions, introduce, listing } from './usage/help.ts';

/** A problem with a whole log, even if each of its files is intact. @internal */
interface LogProblem {
  readonly file: string;
  readonly problem: string;
}

type Finding = WalFile | SnapshotFile | LogProblem;

/** The arguments of `wal`. */
interface WalArguments {
  readonly path: readonly string[];
  readonly json: boolean;
}

const EXIT_CORRUPTED = 1;

/** Other commands are set to use only the last of repeated arguments. */
const EVERY_PATH = { 'duplicate-arguments-array': true };

const VERIFY_CODES = [
  [
    '0',
    'A node can start with these files. On startup, it removes any torn tail and outdated files.',
  ],
  ['1', 'A file is corrupted or missing.'],
  ['64', 'A path cannot be read, or contains no log.'],
] as const;

const PATH_OPTION = {
  type: 'string',
  array: true,
  demandOption: true,
  describe: 'Log segments, or folders that contain a whole log',
} as const;

const printCommand: CommandModule<object, WalArguments> = {
  command: 'print <path..>',
  describe: 'Print every record of a log',
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'wal print <path..> [options]',
      about:
        'Print every record of a write-ahead log. Corruption is reported on standard error, with exit code 1.',
      example: ['wal', 'print', 'data'],
    })
      .parserConfiguration(EVERY_PATH)
      .positional('path', PATH_OPTION)
      .options(
        describeOptions({
          json: {
            type: 'boolean',
            default: false,
            describe: 'Print one JSON object per line',
          },
        }),
      ),
  handler: ({ path, json }) => {
    const findings = path.flatMap((folder) => {
      const { files, problem } = readWal(folder, (file, at, record) =>
        printWhileRead(
          json ? JSON.stringify({ file, at, ...record }) : `${file}:${at}  ${textOf(record)}`,
        ),
      );
      return [...files.filter(isUnsound), ...problemOf(folder, problem)];
    });
    for (const finding of findings) tell(`splitbrain: ${lineOf(finding)}`);
    if (findings.some(isCorrupted)) process.exitCode = EXIT_CORRUPTED;
  },
};

const verifyCommand: CommandModule<object, WalArguments> = {
  command: 'verify <path..>',
  describe: 'Check a log and its snapshots for corruption',
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'wal verify <path..> [options]',
      about:
        'Verify the checksums of a write-ahead log and its snapshots, and check that no segment or entry is missing.',
      example: ['wal', 'verify', 'data'],
    })
      .parserConfiguration(EVERY_PATH)
      .positional('path', PATH_OPTION)
      .options(
        describeOptions({
          json: {
            type: 'boolean',
            default: false,
            describe: 'Print a JSON array of the files, plus any folders that have a problem',
          },
        }),
      )
      .epilogue(listing('Exit codes', VERIFY_CODES)),
  handler: ({ path, json }) => {
    const findings = path.flatMap((folder): Finding[] => {
      const snapshots = readSnapshots(folder);
      const isSnapshot = snapshots[0]?.file === folder;
      if (isSnapshot) return snapshots;
      const { files, problem } = readWal(folder);
      return [...snapshots, ...files, ...problemOf(folder, problem)];
    });
    if (json) printJson(findings);
    else for (const finding of findings) print(lineOf(finding));
    if (findings.some(isCorrupted)) process.exitCode = EXIT_CORRUPTED;
  },
};

export const walCommand: CommandModule<object, object> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'wal <command> [options]',
      about:
        'Print or verify a write-ahead log of the bundled store. Each node keeps its log in its data folder.',
      example: ['wal', 'verify', 'data'],
    })
      .command([printCommand, verifyCommand] as unknown as CommandModule[])
      .demandCommand(1),
  handler: () => {},
};

function isUnsound({ corruption, tornBytes, isStale }: WalFile): boolean {
  return corruption !== null || tornBytes > 0 || isStale;
}

function isCorrupted(finding: Finding): boolean {
  return 'problem' in finding || finding.corruption !== null;
}

function problemOf(folder: string, problem: string | null): LogProblem[] {
  return problem === null ? [] : [{ file: folder, problem }];
}

function lineOf(finding: Finding): string {
  if ('problem' in finding) {
    return `${finding.file}: a node cannot start with this log: ${finding.problem}`;
  }
  const { file, bytes, corruption } = finding;
  if (corruption !== null) {
    return `${file}: corrupted at byte ${corruption.offset} of ${bytes}: ${corruption.problem}`;
  }
  if ('snapshot' in finding) {
    const { index, term } = finding.snapshot ?? { index: 0, term: 0 };
    const state = `state after entry ${index} of term ${term}, ${bytes} bytes`;
    if (!finding.isStale) return `${file}: ok; ${state}`;
    const content = finding.snapshot === null ? `unreadable, ${bytes} bytes` : state;
    return `${file}: outdated; ${content}. The next start removes it.`;
  }
  const { records, entries, tornBytes } = finding;
  const span = entries === null ? 'no entries' : `entries ${entries[0]} to ${entries[1]}`;
  const content = `${plural(records, 'record')}, ${span}, ${bytes} bytes`;
  if (finding.isStale) {
    return `${file}: outdated; ${content}. Entries are missing after it. The next start removes it.`;
  }
  if (tornBytes === 0) return `${file}: ok; ${content}`;
  return `${file}: torn tail; ${content}, of which the last ${tornBytes} are an incomplete record`;
}

function textOf(record: WalRecord): string {
  switch (record.type) {
    case 'incarnation':
      return `incarnation ${record.incarnation}`;
    case 'hardState': {
      const { term, votedFor, removedAtIndex } = record.hardState;
      const left =
        removedAtIndex === undefined ? '' : `, not a voter since entry ${removedAtIndex}`;
      return `term ${term}, ${votedFor === null ? 'no vote' : `voted for ${votedFor}`}${left}`;
    }
    case 'truncate':
      return `truncate from ${record.from}`;
    case 'snapshot': {
      const { index, term, keepsSuffix } = record;
      const rest = keepsSuffix ? 'later entries are kept' : 'later entries are discarded';
      return `snapshot of entry ${index} of term ${term}: ${rest}`;
    }
    case 'entry': {
      const { index, term, command, configuration } = record.entry;
      const what = configuration === undefined ? command : JSON.stringify(configuration);
      return `entry ${index} of term ${term}  ${what === '' ? '(no-op)' : what}`;
    }
  }
}
