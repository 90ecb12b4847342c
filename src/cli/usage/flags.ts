import type { InferredOptionTypes, Options } from 'yargs';
import { parseDurationMs } from '../../base/duration.ts';
import { listOptions, type OptionTable } from '../../contract/run-options.ts';

/** What yargs returns for these options. Those without a default may be missing. */
export type Flags<
  Table extends Record<string, Options>,
  All = InferredOptionTypes<Table>,
> = Partial<All> & {
  [Name in keyof All as undefined extends All[Name] ? never : Name]: All[Name];
};

type Values = Readonly<Record<string, unknown>>;

/** Turns `--session-timeout 2s` into `{ sessionTimeoutMs: 2000 }`. Missing flags are left out. */
export function readFlags(table: OptionTable, flags: Values): Values {
  const given = listOptions(table).filter(({ flag }) => flags[flag] !== undefined);
  return Object.fromEntries(
    given.map(({ flag, property, isDuration }) => [
      property,
      isDuration ? parseDurationMs(String(flags[flag]), `--${flag}`) : flags[flag],
    ]),
  );
}

/** The inverse of `readFlags`. */
export function toFlags(table: OptionTable, values: Values): Values {
  const given = listOptions(table).filter(({ property }) => values[property] !== undefined);
  return Object.fromEntries(
    given.map(({ flag, property, isDuration }) => [
      flag,
      isDuration ? `${values[property]}ms` : values[property],
    ]),
  );
}

/** The words of a command line, without the flags that have their default. */
export function formatFlags(table: OptionTable, flags: Values): string[] {
  return Object.entries(table).flatMap(([flag, option]) =>
    [flags[flag] ?? []].flat().flatMap((value) => {
      if (value === (option.default ?? option.defaultDescription)) return [];
      return value === true ? [`--${flag}`] : [`--${flag}`, String(value)];
    }),
  );
}
