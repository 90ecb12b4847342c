import { Random } from '../../base/random.ts';
import {
  type Cell,
  type CellPlace,
  hasTakenEffect,
  isKillOfAll,
  joinTried,
  KILLS_OF_ALL,
  listBasics,
  MAX_MISSES,
  nameCell,
  type Tried,
} from '../../contract/tried.ts';
import type { ChainOptions } from './chain-options.ts';
import { isLongSurvey, isQuickSurvey, listMomentCells, type MomentCell } from './rare-moments.ts';
import { listSingleFaults, type SingleFault } from './single-faults.ts';

/** A long survey is repeated after this many chains, which is about ten default nights. */
const LONG_SURVEY_TURNS = 600;

/** A cell that some source can play. */
export type PlayableCell = SingleFault | MomentCell;

/**
 * The table of one run: what its night knew before it, and what it has added. It says which cell is
 * due.
 */
export class CellQueue {
  ever: Tried;
  version: Tried;
  tonight: Tried;
  /** What this run alone has tried. */
  here: Tried = joinTried();
  readonly #chainOptions: ChainOptions;
  readonly #singles: readonly SingleFault[];
  #turn: number;

  constructor(chainOptions: ChainOptions) {
    const { ever, version, tonight } = chainOptions.plan.orders ?? {};
    this.#chainOptions = chainOptions;
    this.#singles = listSingleFaults(chainOptions);
    this.ever = joinTried(ever);
    this.version = joinTried(version);
    this.tonight = joinTried(tonight);
    this.#turn = findLastTurn(ever);
  }

  takeTurn(): number {
    return ++this.#turn;
  }

  add(news: Tried): void {
    for (const scope of ['ever', 'version', 'tonight', 'here'] as const)
      this[scope] = joinTried(this[scope], news);
  }

  /** The cells that have become possible since they were last added, as not tried. */
  listUnlisted(): readonly Cell[] {
    return [...this.#singles, ...listMomentCells(this.#chainOptions, this.ever)]
      .filter((cell) => cell.grid !== 'survey' && !(nameCell(cell) in this.here.cells))
      .map(({ grid, row, column }) => ({
        grid,
        row,
        column,
        outcome: 'not tried',
        tries: 0,
        turn: 0,
      }));
  }

  /** The cells of bugs that have not yet taken effect in this run. */
  listOrdered(): readonly PlayableCell[] {
    return [...this.#singles, ...listMomentCells(this.#chainOptions, this.ever)].filter((cell) => {
      const { outcome = 'not tried', tries = 0 } = this.here.cells[nameCell(cell)] ?? {};
      return (
        this.#chainOptions.plan.orders?.cells.includes(nameCell(cell)) &&
        !hasTakenEffect({ outcome }) &&
        tries < MAX_MISSES
      );
    });
  }

  /** The cells of the basics that this version lacks. The kills of all nodes come first. */
  listBasics(): readonly SingleFault[] {
    const names = listBasics(this.version).flatMap(({ cells, isTried }) =>
      isTried ? [] : cells.map(nameCell),
    );
    return sortBy(
      this.#singles.filter((single) => names.includes(nameCell(single))),
      (fault) => [
        isKillOfAll(fault) ? KILLS_OF_ALL.indexOf(fault.row) : KILLS_OF_ALL.length,
        findTurn(this.ever, fault),
      ],
    );
  }

  /** The longest untried first. */
  listSingles(random: Random): readonly SingleFault[] {
    return this.#sort(random.shuffle(this.#singles));
  }

  /** Like `listSingles`, for the rare moments that were not tried tonight. */
  listMoments(random: Random): readonly MomentCell[] {
    const cells = listMomentCells(this.#chainOptions, this.ever);
    const isDue = (cell: MomentCell) =>
      findTurn(this.tonight, cell) === 0 &&
      (!isLongSurvey(cell) ||
        findTurn(this.ever, cell) <= Math.max(0, this.#turn - LONG_SURVEY_TURNS));
    return this.#sort(random.shuffle(cells.filter(isDue)));
  }

  /**
   * Clusters that run side by side know nothing of each other, so each prefers its own part of the
   * cells.
   */
  #sort<T extends PlayableCell>(cells: readonly T[]): readonly T[] {
    const { index = 0, count = 1 } = this.#chainOptions.plan.orders?.lane ?? {};
    return sortBy(cells, (cell) => [
      Number(findTurn(this.tonight, cell) > 0),
      Number(cell.grid !== 'survey' && new Random(0).fork(nameCell(cell)).int(count) !== index),
      // A survey may have been unlucky, and a new version may make other calls.
      'rank' in cell && isQuickSurvey(cell) ? 0 : findTurn(this.ever, cell),
      ...('rank' in cell ? cell.rank : []),
    ]);
  }
}

/** The number of the last chain in a table. */
export function findLastTurn({ cells, moments }: Tried = joinTried()): number {
  const entries = [...Object.values(cells), ...Object.values(moments)];
  return entries.reduce((last, { turn }) => Math.max(last, turn), 0);
}

/** 0 if that table has no try of the cell. */
export function findTurn({ cells }: Tried, cell: CellPlace): number {
  return cells[nameCell(cell)]?.turn ?? 0;
}

function sortBy<T>(items: readonly T[], listKeys: (item: T) => readonly number[]): readonly T[] {
  return items
    .map((item) => ({ item, keys: listKeys(item) }))
    .sort((a, b) => a.keys.map((key, at) => key - (b.keys[at] ?? 0)).find(Boolean) ?? 0)
    .map(({ item }) => item);
}
