import type { CellParser } from './cell.ts';

/** Matches a logfmt pair: `name=value`. */
const PAIR = /(?:^|\s)([\w@][\w@.-]*)=("(?:[^"\\]|\\.)*"|[^\s"]*)(?=\s|$)/g;
const MIN_PAIRS = 2;

/** The logfmt pairs in one line. */
export interface Pairs {
  readonly properties: Readonly<Record<string, unknown>>;
  /** The offset of the first pair. */
  readonly from: number;
  /**
   * Text that belongs to no pair, like `b` in `value=a b f=read`. It suggests that a value with
   * spaces was not quoted.
   */
  readonly stray: string | null;
}

/** Parses a logfmt line. Returns null if it has fewer than two pairs. */
export function parseLogfmt(text: string, cells: CellParser): Pairs | null {
  const properties: Record<string, unknown> = Object.create(null);
  let count = 0;
  let from = 0;
  let end = 0;
  let stray: string | null = null;
  for (const found of text.matchAll(PAIR)) {
    const [all, name = '', value = ''] = found;
    if (count === 0) from = found.index;
    else stray ??= text.slice(end, found.index).trim() || null;
    if (/[,;]$/.test(value)) stray ??= value;
    properties[name] = value.startsWith('"')
      ? parseQuotedList(unquote(value), name, cells)
      : cells.read(value, name);
    end = found.index + all.length;
    count += 1;
  }
  if (count < MIN_PAIRS) return null;
  stray ??= text.slice(end).trim() || null;
  return { properties: { ...properties }, from, stray };
}

/** Parses a quoted value as a list if it is one, such as `[1,2]`. Other text stays a string. */
function parseQuotedList(text: string, name: string, cells: CellParser): unknown {
  const value = text.startsWith('[') ? cells.read(text, name) : text;
  return Array.isArray(value) ? value : text;
}

function unquote(value: string): string {
  try {
    return JSON.parse(value) as string;
  } catch {
    return value.slice(1, -1);
  }
}
