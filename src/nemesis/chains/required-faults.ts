import { kindsIn } from '../draw/fault-group.ts';
import type { FaultRecord } from '../fault-record.ts';
import { type FaultKind, getFaultType, toKind } from '../faults/list.ts';
import { aimAt } from '../targets/target.ts';
import type { ChainOptions } from './chain-options.ts';
import type { SingleFault } from './single-faults.ts';

/** Like timed faults, chains unseat this many leaders in every run that has the time. */
const MIN_FAILOVERS = 2;

/** A fault that a run still lacks. Any of these kinds will do. */
export interface MissingFault {
  readonly kinds: readonly FaultKind[];
  /** Whether that fault must lead to a new leader. */
  readonly isFailover?: boolean;
  /** Whether the run has no verdict without it. */
  readonly isVital?: boolean;
  /** Whether the run must try it at once. Otherwise it waits until time gets short. */
  readonly isUrgent: boolean;
}

/**
 * Counts what every run must have: the kinds that the user or its night has asked for, two
 * failovers, and any effect at all.
 */
export class RequiredFaults {
  readonly #chainOptions: ChainOptions;
  readonly #faults: FaultRecord[] = [];
  #failovers = 0;
  #attacksOnLeader = 0;

  constructor(chainOptions: ChainOptions) {
    this.#chainOptions = chainOptions;
  }

  /** @param faults those of one chain */
  note(faults: readonly FaultRecord[]): void {
    this.#faults.push(...faults);
    const attacks = faults.filter(
      ({ kind, nodes }) =>
        this.#chainOptions.absences.includes(kind) &&
        nodes.length < this.#chainOptions.replicas.length,
    );
    this.#failovers += Number(faults.some(({ leaderChanged }) => leaderChanged));
    this.#attacksOnLeader += Number(
      attacks.some(({ nodes }) => nodes.includes(this.#chainOptions.leader ?? 0)),
    );
  }

  /** The kinds that were tried least come first. */
  list(): readonly MissingFault[] {
    const { kinds, plan, causes, absences } = this.#chainOptions;
    const select = (kind: FaultKind) => this.#faults.filter((fault) => fault.kind === kind);
    const failovers = causes.includes('new leader') ? MIN_FAILOVERS - this.#failovers : 0;
    const missing = kinds
      .toSorted((a, b) => select(a).length - select(b).length)
      .flatMap((kind): MissingFault[] => {
        const effective = select(kind).filter(({ hadEffect }) => hadEffect).length;
        const isExcused = getFaultType({ kind }).mayFindNothing && select(kind).length > 0;
        const isVital = !plan.areKindsDrawn && effective === 0 && !isExcused;
        const isMissing = isVital || effective < (plan.orders?.faults[kind] ?? 0);
        const isFailover = failovers > 0 && absences.includes(kind);
        return isMissing
          ? [{ kinds: [kind], isVital, isFailover, isUrgent: select(kind).length === 0 }]
          : [];
      });
    for (
      let count = missing.filter(({ isFailover }) => isFailover).length;
      count < failovers;
      count++
    )
      missing.push({
        kinds: absences,
        isFailover: true,
        // A night's run is long, and mostly gets them anyway.
        isUrgent:
          !this.#chainOptions.isInNight &&
          this.#attacksOnLeader < MIN_FAILOVERS &&
          this.#chainOptions.leader !== undefined,
      });
    if (missing.length > 0 || this.#faults.some(({ hadEffect }) => hadEffect)) return missing;
    return [{ kinds: kindsIn('disruptions', kinds), isUrgent: false }];
  }
}

/** A single fault. It has no cell if the user has asked for a kind that suits no target. */
type ChosenFault = SingleFault | Pick<SingleFault, 'row' | 'target'>;

/**
 * Chooses a single fault for each missing one, the urgent ones first. If none is missing, chooses a
 * fault that the end of the run can cut short.
 *
 * @param singles the longest untried first
 */
export function chooseForMissing(
  missing: readonly MissingFault[],
  singles: readonly SingleFault[],
  chainOptions: ChainOptions,
): readonly [ChosenFault, ...ChosenFault[]] {
  const choose = ({ kinds, isFailover, isVital, isUrgent }: MissingFault): ChosenFault => {
    const fitting = singles.filter(({ row }) => kinds.includes(row));
    // A fault is surest to have an effect there.
    const atLeader = fitting.find(
      ({ target }) => target === 'leader' && (isFailover || (isVital && isUrgent)),
    );
    return (
      atLeader ??
      fitting[0] ?? { row: kinds[0] ?? toKind(''), target: aimAt(chainOptions.replicas) }
    );
  };
  const filler = {
    kinds: [
      ...kindsIn('disruptions', chainOptions.kinds),
      ...kindsIn('parallel', chainOptions.kinds),
    ],
    isUrgent: false,
  };
  const [first = filler, ...others] = missing.toSorted(
    (a, b) => Number(b.isUrgent) - Number(a.isUrgent),
  );
  return [choose(first), ...others.map(choose)];
}

/**
 * Selects as many faults as can show their effects in one chain, and counts the chains that all
 * faults would take.
 */
export function combineFaults(faults: readonly ChosenFault[]): {
  readonly together: readonly ChosenFault[];
  readonly turns: number;
} {
  const [parallel = [], orders = [], disruptions = []] = (
    ['parallel', 'orders', 'disruptions'] as const
  ).map((schedule) => faults.filter(({ row }) => kindsIn(schedule, [row]).length > 0));
  return {
    together: [...parallel, ...orders.slice(0, 1), ...disruptions.slice(0, 1)],
    turns: Math.max(1, orders.length, disruptions.length),
  };
}
