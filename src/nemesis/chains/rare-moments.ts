/**
 * The second source of chains: it notes which calls to the disk each occasion causes, and then sets
 * traps at each call.
 */

import type { NodeId } from '../../base/network.ts';
import { isVolatile } from '../../base/roles.ts';
import {
  type CellPlace,
  MAX_MISSES,
  nameMoment,
  type RareMoment,
  TRAP_COLUMNS,
  type Tried,
} from '../../contract/tried.ts';
import type { FaultKind } from '../faults/list.ts';
import { aimAt, type Target } from '../targets/target.ts';
import { type ChainOptions, drawMagnitude, type MagnitudeRange } from './chain-options.ts';
import {
  ARMING_MS,
  CATCH_UP,
  FEW_WRITES,
  listOccasions,
  type Occasion,
  REPLACEMENT,
  SNAPSHOT,
  START,
  USUAL_SNAPSHOT_WRITES,
} from './occasions.ts';
import { type ChainScript, PATIENCE } from './script.ts';

/**
 * In election timeouts: how long calls may follow the end of an occasion, and how long a call is
 * held during another fault.
 */
const SETTLING = 0.5;
const HOLD: MagnitudeRange = [0.2, 2];
/**
 * A power cut undoes what is not synced. That shows once the node has relied on it, and before the
 * kernel saves it anyway.
 */
const SOON_MS = 300;
const VARIED_SOON_MS: MagnitudeRange = [5, 2000];
/**
 * A rename puts a new state in place of an old one. Most removals are of files that nobody needs.
 */
const VERBS = ['rename', 'sync', 'remove'];

type TrapColumn = (typeof TRAP_COLUMNS)[number];

/**
 * A trap at a known call, or without `moment`, a survey: a visit of an occasion that only notes its
 * calls.
 */
export interface MomentCell extends CellPlace {
  readonly occasion: Occasion;
  readonly writes: number;
  readonly moment?: RareMoment;
  /** Among cells that were never tried, the lowest comes first. */
  readonly rank: readonly number[];
}

/** What the chain of such a cell looks at. */
export interface ChainFocus {
  readonly nodes: readonly NodeId[];
  /** The id of the fault that waits for the call. */
  readonly trap?: string;
}

/** The surveys of a store, and the traps for all calls that are known. */
export function listMomentCells(chainOptions: ChainOptions, tried: Tried): readonly MomentCell[] {
  const columns = TRAP_COLUMNS.filter((column) =>
    listNeededKinds(column).every((kind) => chainOptions.kinds.includes(kind)),
  );
  if (columns.length === 0 || isVolatile(chainOptions.system, chainOptions.plan.nodes)) return [];
  const known = Object.values(tried.moments).filter(({ misses }) => misses < MAX_MISSES);
  const isOrdered = (moment: RareMoment) =>
    chainOptions.plan.orders?.cells.some((name) => name.startsWith(`${nameMoment(moment)}: `));
  return listOccasions(chainOptions).flatMap((occasion) => {
    const surveys = occasion.writes.map(
      (writes): MomentCell => ({
        grid: 'survey',
        row: `survey of ${occasion.name}`,
        column: `${writes} writes`,
        occasion,
        writes,
        rank: rankSurvey(occasion, writes),
      }),
    );
    const own = known.filter(
      (moment) => moment.occasion === occasion.name && (!moment.isCovered || isOrdered(moment)),
    );
    return [
      ...surveys,
      ...own.flatMap((moment) => columns.map((column) => makeTrapCell(occasion, moment, column))),
    ];
  });
}

export function isQuickSurvey({
  occasion,
  moment,
  writes,
}: Pick<MomentCell, 'occasion' | 'moment' | 'writes'>): boolean {
  return moment === undefined && writes < USUAL_SNAPSHOT_WRITES[0] && occasion.name !== REPLACEMENT;
}

export function isLongSurvey({ moment, writes }: Pick<MomentCell, 'moment' | 'writes'>): boolean {
  return moment === undefined && writes > USUAL_SNAPSHOT_WRITES[0];
}

/**
 * Quick surveys come before all traps. Slower ones wait for the kills at renames, and long ones
 * also for those at syncs.
 */
function rankSurvey(occasion: Occasion, writes: number): MomentCell['rank'] {
  if (isQuickSurvey({ occasion, writes })) return [-1, writes];
  return [
    0,
    VERBS.indexOf(isLongSurvey({ writes }) ? 'remove' : 'sync'),
    -1,
    Number(occasion.name === REPLACEMENT),
    writes,
  ];
}

function makeTrapCell(occasion: Occasion, moment: RareMoment, column: TrapColumn): MomentCell {
  const { point, writes, misses } = moment;
  // A short absence is cheap to prolong. A long one gets a second chance first.
  const isTooShort = misses > Number(writes > FEW_WRITES);
  return {
    grid: 'moment',
    row: nameMoment(moment),
    column,
    occasion,
    moment,
    writes: occasion.writes.find((more) => isTooShort && more > writes) ?? writes,
    rank: [
      Number(column === 'fault while held'),
      VERBS.findIndex((verb) => point.startsWith(verb)),
      // It takes longest.
      Number(occasion.name === REPLACEMENT),
      TRAP_COLUMNS.indexOf(column),
      misses,
    ],
  };
}

function listNeededKinds(column: TrapColumn): readonly FaultKind[] {
  if (column === 'fault while held') return ['stalled-disk'];
  return column === 'power cut soon after' ? ['ambush', 'power-cut'] : ['ambush'];
}

/** How a cell is played this time. */
interface MomentOptions {
  /** Whether the seed chooses the node, the load and the times. */
  readonly isVaried: boolean;
  readonly node?: NodeId;
  /** Writes the fault that comes while the call is held. */
  readonly act?: () => void;
}

/** Prepares the occasion of a cell, sets its trap, and causes the call. */
export function writeMoment(
  script: ChainScript,
  cell: MomentCell,
  options: MomentOptions,
): ChainFocus {
  const { chainOptions, random } = script;
  const { occasion, writes, moment, column } = cell;
  const { isVaried, node = chooseNode(script, cell, isVaried) } = options;
  const { nodes, cause, awaitEnd } = occasion.prepare({
    script,
    node,
    writes,
    isQuiet: !isVaried || random.chance(50),
  });
  const aim = moment && { target: aimAt(nodes), point: moment.point };
  // After an empty trap, the next one is more patient.
  const patience = 1 + (moment?.misses ?? 0);
  const limitMs = patience * script.findLimitMs(occasion.name === SNAPSHOT ? writes : 0);
  if (aim && column === 'fault while held') {
    const act = options.act ?? (() => disturb(script, node, isVaried));
    return { nodes, trap: holdCall(script, aim, { limitMs, cause: () => cause(true), act }) };
  }
  const trap =
    aim && script.begin({ ...drawKill(script, column, isVaried), ...aim }, { until: 'reaction' });
  cause(false);
  if (trap && occasion.name === SNAPSHOT) script.waitUntil('all faults are over', limitMs);
  else {
    awaitEnd?.(limitMs);
    script.wait(chainOptions.toMs(patience * SETTLING));
  }
  if (trap === undefined) return { nodes };
  script.heal(trap);
  return { nodes, trap };
}

/**
 * Prefers the leader for an absence, because it then misses an election too. It also gets a
 * snapshot more surely than a follower, for which a leader may keep its log. A short survey uses a
 * follower, because the calls of an election would be mistaken for those of its occasion.
 */
function chooseNode(
  { chainOptions, random }: ChainScript,
  { occasion, writes, moment }: MomentCell,
  isVaried: boolean,
): NodeId {
  const isAway = occasion.name === CATCH_UP || occasion.name === START;
  const isShortSurvey = moment === undefined && writes <= FEW_WRITES;
  if (
    isAway &&
    !isShortSurvey &&
    chainOptions.hasFailedOver &&
    chainOptions.leader !== undefined &&
    (!isVaried || random.chance(50))
  )
    return chainOptions.leader;
  return random.pick(isVaried ? chainOptions.replicas : chainOptions.followers);
}

function drawKill({ chainOptions, random }: ChainScript, column: string, isVaried: boolean) {
  const drawn = chainOptions.drawFault(random, 'ambush');
  const kind = 'ambush';
  if (column === 'crash just after') return { kind, after: 0 } as const;
  if (column === 'kill before')
    return isVaried && drawn.kind === kind
      ? drawn
      : ({ kind, how: chainOptions.hardestKill } as const);
  const after = isVaried ? Math.round(drawMagnitude(random, VARIED_SOON_MS)) : SOON_MS;
  return { kind, how: 'power-cut', after } as const;
}

/** Holds a call while another fault begins. Returns the id of the stall. */
export function holdCall(
  script: ChainScript,
  aim: { readonly target: Target; readonly point: string },
  { limitMs, cause, act }: { readonly limitMs: number; cause(): void; act(): void },
): string {
  const { chainOptions, random } = script;
  const hold = random.pick(['point', 'disk'] as const);
  const id = script.begin(
    { kind: 'stalled-disk', ...aim, hold },
    { forMs: limitMs, isInBackground: true },
  );
  script.wait(ARMING_MS);
  cause();
  script.waitUntil('a disk call is held', limitMs);
  act();
  script.wait(chainOptions.drawMs(random, HOLD));
  script.heal(id);
  return id;
}

/**
 * At first the leader leaves, which overtakes whatever the node is doing. Later, any kind hits the
 * leader or the node.
 */
function disturb(script: ChainScript, node: NodeId, isVaried: boolean): void {
  const { chainOptions, random } = script;
  const kinds = random.shuffle(
    chainOptions.kinds.filter((kind) => kind !== 'ambush' && kind !== 'stalled-disk'),
  );
  const [kind] = isVaried ? kinds : [...chainOptions.absences, ...kinds];
  const isAtLeader = chainOptions.causes.includes('new leader') && (!isVaried || random.chance(50));
  if (kind !== undefined)
    script.begin(chainOptions.drawFault(random, kind, isAtLeader ? 'leader' : { node }), {
      forMs: chainOptions.toMs(PATIENCE / 2),
    });
}

/**
 * Updates the known calls of an occasion after a visit. If its trap has fired, the node was
 * interrupted, so a call that is missing does not count as a miss.
 *
 * @param points the rare calls that were made during it
 */
export function learnMoments(
  { occasion, writes, moment: trapped }: MomentCell,
  {
    points,
    isCaught,
    turn,
  }: { readonly points: readonly string[]; readonly isCaught: boolean; readonly turn: number },
  tried: Tried,
): readonly RareMoment[] {
  const known = Object.values(tried.moments).filter((moment) => moment.occasion === occasion.name);
  if (trapped && isCaught) {
    const confirmed = known.filter(
      ({ point, misses }) => point === trapped.point || (misses > 0 && points.includes(point)),
    );
    return confirmed.map((moment) => ({ ...moment, writes, misses: 0, turn }));
  }
  const missed = known.filter(
    (moment) =>
      moment.point === trapped?.point ||
      (moment.misses < MAX_MISSES && moment.writes <= writes && !points.includes(moment.point)),
  );
  // Only a survey adds calls: the fault of a hold causes its own, and two traps that come too late
  // must not revive each other.
  const seen = trapped
    ? []
    : points.map((point) => {
        const before = known.find((moment) => moment.point === point && moment.misses === 0);
        return {
          occasion: occasion.name,
          point,
          writes: Math.min(writes, before?.writes ?? writes),
          misses: 0,
          turn,
        };
      });
  return [...seen, ...missed.map((moment) => ({ ...moment, misses: moment.misses + 1, turn }))];
}

/** The known calls whose `isCovered` has changed. */
export function markCovered(chainOptions: ChainOptions, tried: Tried): readonly RareMoment[] {
  const known = Object.values(tried.moments).filter(({ misses }) => misses < MAX_MISSES);
  return listOccasions(chainOptions).flatMap(({ name, includes }) => {
    const elsewhere = new Set(
      known.filter((moment) => includes.includes(moment.occasion)).map(({ point }) => point),
    );
    return known
      .filter(
        ({ occasion, point, isCovered = false }) =>
          occasion === name && elsewhere.has(point) !== isCovered,
      )
      .map((moment) => ({ ...moment, isCovered: !moment.isCovered }));
  });
}
