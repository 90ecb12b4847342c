import type { NodeRecords } from '../records/node-records.ts';
import type { PageData } from './page-data.ts';

type Columns = Readonly<Record<string, readonly unknown[]>>;
type Timed = { readonly atNs: number };

const LISTS = ['logs', 'messages', 'processes', 'answers', 'output'] as const;

/**
 * `PageData` in a form that compresses to about half the size: columns, and differences of times.
 */
export interface PackedData extends Omit<PageData, 'records'> {
  readonly records: Omit<NodeRecords, (typeof LISTS)[number]>;
  readonly columns: Readonly<Record<string, Columns>>;
}

function toDifferences(values: readonly number[]): number[] {
  return values.map((value, at) => value - (values[at - 1] ?? 0));
}

function toSums(differences: readonly number[]): number[] {
  let sum = 0;
  return differences.map((difference) => (sum += difference));
}

/** Applies `convert` to the columns whose values rise slowly. */
function convertRising<T extends Pick<PageData, 'operations' | 'orders'>>(
  data: T,
  convert: (values: readonly number[]) => number[],
): T {
  const { operations, orders } = data;
  return {
    ...data,
    operations: {
      ...operations,
      index: convert(operations.index),
      startNs: convert(operations.startNs),
    },
    orders: orders.map((order) => ({ ...order, operations: convert(order.operations) })),
  };
}

/** Moves the later times of a row, which are close to its own. */
function shiftTimes(row: Timed, byNs: number): Timed {
  const { arrivalsNs, receivedNs } = row as { arrivalsNs?: number[] | null; receivedNs?: number };
  return {
    ...row,
    ...(arrivalsNs && { arrivalsNs: arrivalsNs.map((atNs) => atNs + byNs) }),
    ...(receivedNs !== undefined && { receivedNs: receivedNs + byNs }),
  };
}

/** Marks a property that a row lacks. No property has this value. */
const MISSING = false;

function toColumns(given: readonly Timed[]): Columns {
  const rows = given.map((row): Record<string, unknown> => ({ ...shiftTimes(row, -row.atNs) }));
  const names = new Set(rows.flatMap((row) => Object.keys(row)));
  const columns = [...names].map((name) => {
    return [name, rows.map((row) => (row[name] === undefined ? MISSING : row[name]))];
  });
  return { ...Object.fromEntries(columns), atNs: toDifferences(given.map(({ atNs }) => atNs)) };
}

function toRows({ atNs: times = [], ...others }: Columns): Timed[] {
  const columns = Object.entries(others);
  return toSums(times as readonly number[]).map((atNs, at) => {
    const row: Timed & Record<string, unknown> = { atNs };
    for (const [name, values] of columns) if (values[at] !== MISSING) row[name] = values[at];
    return shiftTimes(row, atNs);
  });
}

export function packData(data: PageData): PackedData {
  const { roles, sources, excerpts, statuses } = data.records;
  return {
    ...convertRising(data, toDifferences),
    records: { roles, sources, excerpts, ...(statuses && { statuses }) },
    columns: Object.fromEntries(LISTS.map((name) => [name, toColumns(data.records[name])])),
  };
}

export function unpackData({ columns, ...packed }: PackedData): PageData {
  const lists = Object.fromEntries(LISTS.map((name) => [name, toRows(columns[name] ?? {})]));
  const records = { ...packed.records, ...lists } as NodeRecords;
  return { ...convertRising(packed, toSums), records };
}
