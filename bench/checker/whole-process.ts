import { join } from 'node:path';
import type { HistoryEvent } from '../../checker/core/history/event.ts';
import {
  type SyntheticStore,
  syntheticHistory,
} from '../../checker/testing/histories/synthetic.ts';
import { formatMs, formatRatio, NOT_RUN, table } from '../page.ts';
import { median } from './measure.ts';
import type { Porcupine } from './porcupine.ts';
import { type Cost, type Installation, measureCheck } from './processes.ts';
import { CSV_COLUMNS, formatCsv, formatEdn, TIME_FACTOR, writeHistory } from './source.ts';

const ROUNDS = 5;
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
  installed: Installation,
  porcupine: Porcupine | null,
  sizes: readonly number[],
): CommandRow[] {
  const name = join(installed.project, 'whole');
  const jsonl = `${name}.jsonl`;
  const edn = `${name}.edn`;
  const csv = `${name}.csv`;
  return sizes.flatMap((operations) => {
    const history = createHistory(operations);
    writeHistory(jsonl, history);
    writeHistory(edn, history, formatEdn);
    writeHistory(csv, history, formatCsv, `${CSV_COLUMNS.join()}\n`);
    return [...installed.nodes.keys()].map((node) => {
      const check = (file: string) => measureCheck(installed, node, [file]);
      if (operations === sizes[0]) check(jsonl);
      const rounds = Array.from({ length: ROUNDS }, () => ({
        peer: [porcupine?.measureFile('registers', jsonl)].filter(
          (cost) => typeof cost === 'object',
        ),
        jsonl: check(jsonl),
        edn: check(edn),
        csv: check(csv),
      }));
      const peer = rounds.flatMap((round) => round.peer);
      return {
        operations,
        node,
        jsonl: summarize(rounds.map((round) => round.jsonl)),
        edn: summarize(rounds.map((round) => round.edn)),
        csv: summarize(rounds.map((round) => round.csv)),
        porcupine: peer.length === 0 ? null : summarize(peer),
      };
    });
  });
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
