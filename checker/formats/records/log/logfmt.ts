import type { Cells } from './cell.ts';

/** `name=value`, as logfmt has it. */
const PAIR = /(?:^|\s)([\w@][\w@.-]*)=("(?:[^"\\]|\\.)*"|[^\s"]*)(?=\s|$)/g;
const FEWEST = 2;

/** The pairs in a line of text. */
export interface Pairs {
  readonly members: Readonly<Record<string, unknown>>;
  /** Where they begin. */
  readonly from: number;
  /** Text between the pairs: it may belong to a value that has no quotes. */
  readonly stray: string | null;
}

/** Reads the pairs of logfmt; null if there are none. */
export function pairsIn(text: string, cells: Cells): Pairs | null {
  const members: Record<string, unknown> = Object.create(null);
  let count = 0;
  let from = 0;
  let end = 0;
  let stray: string | null = null;
  for (const found of text.matchAll(PAIR)) {
    const [all, name = '', value = ''] = found;
    if (count === 0) from = found.index;
    else stray ??= text.slice(end, found.index).trim() || null;
    if (/[,;]$/.test(value)) stray ??= value;
    members[name] = value.startsWith('"')
      ? listIn(unquoted(value), name, cells)
      : cells.read(value, name);
    end = found.index + all.length;
    count += 1;
  }
  if (count < FEWEST) return null;
  stray ??= text.slice(end).trim() || null;
  return { members: { ...members }, from, stray };
}

/** A list needs quotes because of its commas. Other text in quotes stays text. */
function listIn(text: string, name: string, cells: Cells): unknown {
  const value = text.startsWith('[') ? cells.read(text, name) : text;
  return Array.isArray(value) ? value : text;
}

function unquoted(value: string): string {
  try {
    return JSON.parse(value) as string;
  } catch {
    return value.slice(1, -1);
  }
}
