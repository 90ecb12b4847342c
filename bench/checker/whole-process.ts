import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HistoryEvent } from '../../checker/core/history/event.ts';
import {
  type SyntheticStore,
  syntheticHistory,
} from '../../checker/testing/histories/synthetic.ts';
import { formatMs, formatRatio, NOT_RUN, table } from '../page.ts';
import { median } from './measure.ts';
import type { Porcupine } from './porcupine.ts';
import { CSV_COLUMNS, formatCsv, formatEdn, TIME_FACTOR, writeHistory } from './source.ts';

const ROUNDS = 5;
const NEWEST_NODE = 26;
const VALUES = 5;
const OPERATIONS_PER_KEY = 200;
const KEYS_AT_A_TIME = 2;

export const COMMAND_INTRO: string = `\`splitbrain check FILE\` in a project that has installed the package, from the start of the process to its verdict. Porcupine gets a
small Go program, \`bench/porcupine/whole.go\`, that reads the same JSON Lines. The ratio is that of their times for JSON Lines.

* The history is valid. 10 clients read, write and cas ${VALUES} values. They use ${KEYS_AT_A_TIME} keys at a time, each for about
  ${OPERATIONS_PER_KEY} operations, and 0.2 % of the operations time out.
* A time is the CPU time of all threads and processes: the median of ${ROUNDS} rounds, in which the programs take turns. Memory is the highest peak.
* The first check after an installation does not count, because newer versions of Node then fill their compile cache.
* Node runs without \`NODE_EXTRA_CA_CERTS\`, which makes it read certificates at every start.`;

/** Makes a process print its peak memory in KiB and its CPU time in microseconds when it exits. */
const PRINT_USAGE = `data:text/javascript,process.on('exit', () => {
  const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage();
  process.stderr.write('\\nusage ' + maxRSS + ' ' + (userCPUTime + systemCPUTime) + '\\n');
})`;

/** What a process needs to check a file. */
export interface Cost {
  readonly cpuSeconds: number;
  readonly peakMiB: number;
}

/**
 * What a whole `check` process costs for one length of history, in each format and in Porcupine.
 */
export interface CommandRow {
  readonly operations: number;
  /** Its major version. */
  readonly node: string;
  readonly jsonl: Cost;
  readonly edn: Cost;
  readonly csv: Cost;
  readonly porcupine: Cost | null;
}

/**
 * Measures `splitbrain check` and Porcupine on one history of each size.
 *
 * @throws Error if one of them does not find a history valid
 */
export function measureCommands(
  root: string,
  folder: string,
  porcupine: Porcupine | null,
  sizes: readonly number[],
): CommandRow[] {
  const name = join(folder, 'whole');
  const jsonl = `${name}.jsonl`;
  const edn = `${name}.edn`;
  const csv = `${name}.csv`;
  const { command, nodes } = install(root, join(folder, 'project'));
  return sizes.flatMap((operations) => {
    const history = createHistory(operations);
    writeHistory(jsonl, history);
    writeHistory(edn, history, formatEdn);
    writeHistory(csv, history, formatCsv, `${CSV_COLUMNS.join()}\n`);
    return [...nodes].map(([node, program]) => {
      const check = (file: string) =>
        measureProcess(program, '--import', PRINT_USAGE, command, 'check', file);
      if (operations === sizes[0]) check(jsonl);
      const rounds = Array.from({ length: ROUNDS }, () => ({
        peer: porcupine === null ? [] : [measureProcess(porcupine.program, jsonl)],
        jsonl: check(jsonl),
        edn: check(edn),
        csv: check(csv),
      }));
      return {
        operations,
        node,
        jsonl: summarize(rounds.map((round) => round.jsonl)),
        edn: summarize(rounds.map((round) => round.edn)),
        csv: summarize(rounds.map((round) => round.csv)),
        porcupine: porcupine && summarize(rounds.flatMap(({ peer }) => peer)),
      };
    });
  });
}

/**
 * Installs the package in a new project. Returns its command, and the programs of Node by version:
 * this one, and on Linux the newest.
 */
function install(root: string, project: string) {
  const npm = (cwd: string, ...words: string[]) =>
    execFileSync('npm', [...words, '--silent', '--ignore-scripts'], { cwd });
  mkdirSync(project);
  npm(root, 'pack', '--pack-destination', project);
  const packages = readdirSync(project).map((name) => `./${name}`);
  const nodes = new Map([[process.versions.node.split('.')[0] ?? '', process.execPath]]);
  if (process.platform === 'linux') {
    const newest = `node-linux-${process.arch}`;
    packages.push(`${newest}@${NEWEST_NODE}`);
    nodes.set(`${NEWEST_NODE}`, join(project, 'node_modules', newest, 'bin', 'node'));
  }
  writeFileSync(join(project, 'package.json'), '{}');
  npm(project, 'install', ...packages);
  return { command: join(project, 'node_modules', 'splitbrain', 'bin', 'splitbrain.js'), nodes };
}

export function commandTable(rows: readonly CommandRow[]): string {
  const show = (cost: Cost | null) =>
    cost === null
      ? NOT_RUN
      : `${formatMs(1_000 * cost.cpuSeconds)}, ${cost.peakMiB.toFixed(0)} MiB`;
  return table(
    ['operations', 'Node', 'CSV', 'EDN', 'JSON Lines', 'Porcupine', 'ratio'],
    rows.map(({ operations, node, jsonl, edn, csv, porcupine }) => [
      operations.toLocaleString('en'),
      node,
      ...[csv, edn, jsonl, porcupine].map(show),
      porcupine === null ? '' : formatRatio(porcupine.cpuSeconds / jsonl.cpuSeconds),
    ]),
  );
}

function summarize(runs: readonly Cost[]): Cost {
  return {
    cpuSeconds: median(runs.map(({ cpuSeconds }) => cpuSeconds)),
    peakMiB: Math.max(...runs.map(({ peakMiB }) => peakMiB)),
  };
}

/** @throws Error unless its verdict is `valid` */
function measureProcess(...words: readonly string[]): Cost {
  // Linux counts the memory of the parent in a child's peak, so the parent is a small shell.
  const { status, stderr } = spawnSync('sh', ['-c', '"$@"; exit $?', 'sh', ...words], {
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
  });
  if (status !== 0)
    throw new Error(
      `expected ${words.at(-1)} to be valid, got exit code ${status} from ${words[0]}`,
    );
  // For a large file, the command starts a second process. Both count.
  const usages = [...stderr.matchAll(/^usage (\d+) (\d+)$/gm)];
  const sum = (group: number) => usages.reduce((all, usage) => all + Number(usage[group]), 0);
  return { peakMiB: sum(1) / 1024, cpuSeconds: sum(2) / 1e6 };
}

function createHistory(operations: number): HistoryEvent[] {
  const registers = new Map<string, number>();
  const store: SyntheticStore = {
    perform: ({ int, number, client, takesEffect }) => {
      const generation = Math.floor(number / (KEYS_AT_A_TIME * OPERATIONS_PER_KEY));
      const key = `k${KEYS_AT_A_TIME * generation + (client % KEYS_AT_A_TIME)}`;
      const held = registers.get(key) ?? null;
      const value = int(VALUES);
      const kind = int(4);
      if (kind < 2) return { f: 'read', key, output: held };
      if (takesEffect()) registers.set(key, value);
      return kind === 2
        ? { f: 'write', key, input: value }
        : { f: 'cas', key, input: [held, value] };
    },
  };
  const plan = { operations, clients: 10, keys: 1, infoPerMille: 2, seed: 9 };
  return syntheticHistory(plan, store).map((event) => ({
    ...event,
    time: (event.time ?? 0) * TIME_FACTOR,
  }));
}
