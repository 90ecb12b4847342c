import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { HistoryEvent } from '../../checker/core/history/event.ts';
import { readHistoryFile } from '../../checker/formats/history-file.ts';
import {
  type Synthetic,
  syntheticHistory,
  withFewValues,
  withStaleRead,
} from '../../checker/testing/histories/synthetic.ts';
import { structureHistory } from './structures.ts';

/**
 * Another process generates longer histories, because the garbage would disturb the measurement.
 */
const MAX_MADE_HERE = 10_000;

/** The histories, or the plan of one that another process generates. */
type Input =
  | { readonly histories: () => Promise<HistoryEvent[][]> | HistoryEvent[][] }
  | { readonly plan: Synthetic };

/** Something to measure with the checker and with Porcupine. */
export type Case = Input & {
  readonly name: string;
  readonly model: string;
  /** The model in `bench/porcupine/models.go`. */
  readonly porcupine: string;
  /** Whether Porcupine gets a harder problem, so that a ratio would compare no checkers. */
  readonly isUnequal?: boolean;
  /** For the etcd logs: the row is about the decision only, and more rows follow. */
  readonly hasDetails?: boolean;
  /** `not quick`: without `--quick`; `full`: only with `--full`. */
  readonly when: 'always' | 'not quick' | 'full';
  /** The limit of the check. Its verdict may then be `inconclusive`. */
  readonly timeLimitMs?: number;
};

/** The published histories: `SPLITBRAIN_HISTORIES`, or a folder beside the project; or null. */
export function publishedFolder(): string | null {
  const folder = resolve(process.env.SPLITBRAIN_HISTORIES ?? '../shared/histories');
  return existsSync(join(folder, 'porcupine')) ? folder : null;
}

/** Porcupine's etcd logs, without the empty one. */
export function etcdFiles(folder: string): string[] {
  const logs = join(folder, 'porcupine', 'jepsen');
  return readdirSync(logs)
    .filter((name) => /^etcd_\d+\.log$/.test(name) && name !== 'etcd_095.log')
    .map((name) => join(logs, name));
}

/** The histories on which the checker is compared with Porcupine. */
export function cases(): Case[] {
  const folder = publishedFolder();
  return [...(folder === null ? [] : publishedCases(folder)), ...registerCases(), ...otherCases()];
}

function publishedCases(folder: string): Case[] {
  const read = async (files: readonly string[]) => {
    const all = await Promise.all(files.map((file) => readHistoryFile(file)));
    return all.map(({ events }) => events);
  };
  const kv = (name: string, file: string, porcupine: string): Case => ({
    name,
    model: 'porcupine-kv',
    porcupine,
    isUnequal: porcupine === 'kv-no-partition',
    when: 'always',
    histories: () => read([join(folder, 'porcupine', 'kv', file)]),
  });
  return [
    {
      name: '102 etcd logs, decision only',
      model: 'etcd-log',
      porcupine: 'etcd',
      when: 'always',
      hasDetails: true,
      histories: () => read(etcdFiles(folder)),
    },
    kv('Kv50 ok', 'c50-ok.txt', 'kv'),
    kv('Kv50 bad', 'c50-bad.txt', 'kv'),
    kv('Kv10 ok, which only splitbrain divides by key', 'c10-ok.txt', 'kv-no-partition'),
    kv('Kv10 bad, which only splitbrain divides by key', 'c10-bad.txt', 'kv-no-partition'),
  ];
}

function registerCases(): Case[] {
  const makeCase = (
    name: string,
    [operations, clients, infoPerMille]: readonly [number, number, number],
    when: Case['when'],
    isStale = false,
  ): Case => ({
    name,
    model: 'cas-register',
    when,
    porcupine: 'register',
    ...madeOf({ operations, clients, infoPerMille, keys: 1, seed: 7 }, isStale),
  });
  return [
    makeCase('register with unique values, 1k operations, 50 clients', [1_000, 50, 0], 'always'),
    makeCase('… with a stale read', [1_000, 50, 0], 'always', true),
    makeCase('register, 100k operations, 10 clients', [100_000, 10, 0], 'always'),
    makeCase('register, 100k operations, 50 clients, 5 % unknown', [100_000, 50, 50], 'always'),
    makeCase('register, 1M operations, 10 clients', [1_000_000, 10, 0], 'not quick'),
    makeCase('register, 1M operations, 50 clients, 5 % unknown', [1_000_000, 50, 50], 'not quick'),
    makeCase('register, 10M operations, 10 clients', [10_000_000, 10, 0], 'full'),
  ];
}

function madeOf(plan: Synthetic, isStale: boolean): Input {
  if (plan.operations > MAX_MADE_HERE) return { plan };
  const make = () => syntheticHistory(plan);
  return { histories: () => [isStale ? withStaleRead(make()) : make()] };
}

function otherCases(): Case[] {
  const structures = ['fifo-queue', 'set', 'list-append', 'lock', 'counter'];
  return [
    ...structures.map(
      (model): Case => ({
        name: `${model}, 100k operations, 10 clients`,
        model,
        porcupine: model,
        when: 'always',
        histories: () => [
          structureHistory(model, {
            operations: 100_000,
            clients: 10,
            infoPerMille: 0,
            seed: 11,
          }),
        ],
      }),
    ),
    ...[3, 100].map((values): Case => {
      const name = `${values} repeated values, 50 writers, 1k operations`;
      const plan = { operations: 1_000, clients: 50, keys: 1, infoPerMille: 0, seed: 3 };
      return {
        name,
        model: 'register',
        porcupine: 'register',
        when: 'always',
        timeLimitMs: 5_000,
        histories: () => [withFewValues(syntheticHistory(plan), values)],
      };
    }),
  ];
}
