/** The table of what chains have tried on a store. Nights store it, so its names never change. */

/** Where a chain comes from. @internal */
export type SourceName = 'single' | 'moment' | 'random' | 'classic';

/** The column of a fault that hits every node. */
export const ALL_NODES = 'all nodes';
/**
 * In the order in which they are tried. Only these faults reveal a write that no node has saved.
 */
export const KILLS_OF_ALL: readonly string[] = ['power-cut', 'crash'];
/** What is done at a call to the disk. */
export const TRAP_COLUMNS = [
  'kill before',
  'power cut soon after',
  'crash just after',
  'fault while held',
] as const;
/** So many rounds of a classic must reach its situation. */
export const CLASSIC_ROUNDS = 3;
/**
 * A call is forgotten when its occasion has come so often in a row without it. A classic is given
 * up after so many rounds without its situation.
 */
export const MAX_MISSES = 3;
/** After so many tries without an effect, a single fault is taken to have none on this store. */
const MAX_IDLE_TRIES = 2;

/**
 * A kind of fault and its target, a call and what is done at it, an occasion whose calls are
 * noted, or a classic.
 * @internal
 */
export interface CellPlace {
  readonly grid: 'single' | 'moment' | 'survey' | 'classic';
  readonly row: string;
  readonly column: string;
}

/**
 * From the least telling to the most. A round of a classic is `blind` if it was played without a
 * failure, but nothing has shown that it reached its situation.
 */
const OUTCOMES = ['not tried', 'no effect', 'blind', 'passed', 'failed'] as const;

/** What all tries of one cell have shown. @internal */
export interface Cell extends CellPlace {
  readonly outcome: (typeof OUTCOMES)[number];
  readonly tries: number;
  /** For a classic: the tries that have reached its situation. Default: 0 */
  readonly rounds?: number | undefined;
  /**
   * The chains of a claim are numbered over all its nights. This is the number of the cell's last
   * try, or 0.
   */
  readonly turn: number;
  /** The longest time in which the store took no write. */
  readonly pauseMs?: number | undefined;
  /** What went wrong, or why it had no effect or was blind. */
  readonly why?: string | undefined;
  /** The folder of the run that failed. On a page, the link to its report. */
  readonly run?: string | undefined;
}

/** A call to the disk that an occasion causes. @internal */
export interface RareMoment {
  readonly occasion: string;
  readonly point: string;
  /** How many writes the occasion needs for it. */
  readonly writes: number;
  readonly misses: number;
  /** Whether a simpler occasion causes it too, so that it is tried there. */
  readonly isCovered?: boolean;
  readonly turn: number;
}

/** What some runs have tried and learned. @internal */
export interface Tried {
  /** By `nameCell`. */
  readonly cells: Readonly<Record<string, Cell>>;
  /** By `nameMoment`. */
  readonly moments: Readonly<Record<string, RareMoment>>;
  readonly spentMs: Readonly<Partial<Record<SourceName, number>>>;
}

/** What a night tells the chains of one run. @internal */
export interface ChainOrders {
  /** How many faults of each kind a bug or a claim's evidence needs. */
  readonly faults: Readonly<Record<string, number>>;
  /** The cells in which those bugs have shown. */
  readonly cells: readonly string[];
  /** The kinds of fault that it leaves out, because they trigger a bug that its night has seen. */
  readonly avoids?: readonly string[];
  /** What the claim's runs have tried on any version, on this one, and in this night. */
  readonly ever?: Tried | undefined;
  readonly version?: Tried | undefined;
  readonly tonight?: Tried | undefined;
  /**
   * Which of the clusters that run side by side this is, from 0. Missing if the run is only for a
   * bug.
   */
  readonly lane?: { readonly index: number; readonly count: number };
  /** Set if the run continues its night's tour. Its length is then only a limit. */
  readonly tour?: TourOrders | undefined;
}

/** The part of a night's tour that one run plays. @internal */
export interface TourOrders {
  /** The names of the classics, in their order. Each gets one round. */
  readonly classics: readonly string[];
  /** If it has played them sooner, other chains follow until this time, for its claim's evidence. */
  readonly minMs: number;
  /** Whether the night has seen an outage, so that the run need not wait out another one. */
  readonly hasKnownOutage?: boolean;
}

export function nameCell({ row, column }: CellPlace): string {
  return `${row}: ${column}`;
}

/** The cell of a classic. */
export function placeClassic(name: string): CellPlace {
  return { grid: 'classic', row: name, column: 'classic' };
}

export function nameMoment({ occasion, point }: Pick<RareMoment, 'occasion' | 'point'>): string {
  return `${occasion}, ${point}`;
}

export function makeTried(
  cells: readonly Cell[],
  moments: readonly RareMoment[] = [],
  spentMs: Tried['spentMs'] = {},
): Tried {
  return {
    cells: Object.fromEntries(cells.map((cell) => [nameCell(cell), cell])),
    moments: Object.fromEntries(moments.map((moment) => [nameMoment(moment), moment])),
    spentMs,
  };
}

/** Adds up the tables of runs, shards or nights. No pass outweighs a failure. */
export function joinTried(...all: readonly (Tried | undefined)[]): Tried {
  const cells: Record<string, Cell> = {};
  const moments: Record<string, RareMoment> = {};
  const spentMs: Record<string, number> = {};
  for (const table of all.filter((tried) => tried !== undefined)) {
    for (const [name, cell] of Object.entries(table.cells))
      cells[name] = cells[name] ? joinCells(cells[name], cell) : cell;
    for (const [name, moment] of Object.entries(table.moments))
      if (moment.turn >= (moments[name]?.turn ?? 0)) moments[name] = moment;
    for (const [source, ms] of Object.entries(table.spentMs))
      spentMs[source] = (spentMs[source] ?? 0) + ms;
  }
  return { cells, moments, spentMs };
}

function joinCells(a: Cell, b: Cell): Cell {
  const lead =
    OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome) ||
    Number(!b.run) - Number(!a.run) ||
    Number(!b.why) - Number(!a.why) ||
    (a.pauseMs ?? 0) - (b.pauseMs ?? 0);
  const rounds = (a.rounds ?? 0) + (b.rounds ?? 0);
  const sums = { tries: a.tries + b.tries, ...(rounds > 0 && { rounds }) };
  return { ...(lead > 0 ? a : b), ...sums, turn: Math.max(a.turn, b.turn) };
}

/** The table with other paths for the runs of its failed cells. */
export function relinkTried(
  tried: Tried,
  relink: (run: string | undefined) => string | null | undefined,
): Tried {
  const cells = Object.values(tried.cells).map((cell) =>
    cell.outcome === 'failed' ? { ...cell, run: relink(cell.run) ?? undefined } : cell,
  );
  return { ...tried, cells: makeTried(cells).cells };
}

/**
 * The table without the calls that are forgotten, such as those with a random word in their names.
 */
export function pruneTried({ cells, moments, spentMs }: Tried): Tried {
  const isKnown = (name: string) => (moments[name]?.misses ?? 0) < MAX_MISSES;
  return makeTried(
    Object.values(cells).filter(({ row }) => isKnown(row)),
    Object.values(moments).filter((moment) => isKnown(nameMoment(moment))),
    spentMs,
  );
}

export function hasTakenEffect({ outcome }: Pick<Cell, 'outcome'>): boolean {
  return outcome === 'passed' || outcome === 'failed';
}

export function isKillOfAll({ row, column }: CellPlace): boolean {
  return column === ALL_NODES && KILLS_OF_ALL.includes(row);
}

/** The basic for which a single fault counts. */
export function nameBasic(cell: CellPlace): string {
  return isKillOfAll(cell) ? nameCell(cell) : cell.row;
}

/**
 * What each version of a store must get: each kill of all nodes, and each kind once. Any cell of a
 * basic will do.
 */
export function listBasics({
  cells,
}: Tried): readonly { readonly cells: readonly Cell[]; readonly isTried: boolean }[] {
  const basics = new Map<string, Cell[]>();
  for (const cell of Object.values(cells).filter(({ grid }) => grid === 'single')) {
    const name = nameBasic(cell);
    basics.set(name, [...(basics.get(name) ?? []), cell]);
  }
  return [...basics.values()].map((some) => ({
    cells: some,
    isTried: isSettled(some),
  }));
}

/** Whether one of these single faults has had an effect, or further tries would hardly have one. */
export function isSettled(cells: readonly Cell[]): boolean {
  return (
    cells.some(hasTakenEffect) || cells.reduce((sum, { tries }) => sum + tries, 0) >= MAX_IDLE_TRIES
  );
}
