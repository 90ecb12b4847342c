/** Writes a guess as one flat chain, which a maintainer can follow by hand. */
import { isDeepStrictEqual } from 'node:util';
import { listReplicas } from '../../../base/roles.ts';
import type { NodeId } from '../../../contract/system.ts';
import { MIN_FAULT_MS } from '../../../nemesis/chains/script.ts';
import { type FaultBody, isRequest } from '../../../nemesis/faults/list.ts';
import { nodeIn } from '../../../nemesis/scenario/conditions.ts';
import type { Action, ClientsAction, Step } from '../../../nemesis/scenario/scenario.ts';
import { mayHit } from '../../../nemesis/targets/clock-profiles.ts';
import { listTargets, TARGET_FIELDS } from '../../../nemesis/targets/fault-aim.ts';
import type { Target } from '../../../nemesis/targets/target.ts';
import type { ScenarioGuess } from './guesses.ts';
import { type PlayedFault, type RecordedRun, USUAL_CLIENTS } from './played.ts';
import { findBackMs, findRestMs, toAction } from './replay.ts';

/** Steps that follow each other, each with its own wait. The first one has none. */
export interface FlatChain {
  readonly steps: readonly Step[];
  /** About how long it takes until all nodes are back. */
  readonly lengthMs: number;
}

/**
 * One thing that the failed run did at one moment: it began or healed a fault, or steered its
 * clients.
 */
interface Move {
  /** The step, with its original waits. */
  readonly step: Step & { readonly action: Action };
  readonly fault?: PlayedFault;
  readonly atMs: number;
  /** When the next step could begin to wait. */
  readonly doneMs: number;
  /** Its position in its chain, for moves at the same time. */
  readonly place: number;
}

const LOAD_FIELDS = ['avoid', 'only'] as const;

/**
 * A wait for an event is kept if the step before it is kept, because that step caused the event.
 * Any other wait is replaced by the time that really passed.
 *
 * @param prefix the prefix of the chain's fault ids
 */
export function writeChain(guess: ScenarioGuess, prefix = ''): FlatChain {
  const kept = new Set(guess.faults);
  const moves = listMoves(guess, prefix);
  const roles = chooseRoles(guess, moves);
  const writer = new ChainWriter(findRestMs(guess.run));
  let followsKept = true;
  for (const move of moves) {
    const { fault, step } = move;
    const isKept = fault !== undefined && kept.has(fault);
    if (isKept && writer.isEmpty) writer.addLoad();
    const awaitedNode = step.waitUntil && nodeIn(step.waitUntil);
    const isCued = step.waitUntil !== undefined && !(awaitedNode && roles.has(awaitedNode));
    if (isCued && followsKept) writer.waitAs(move);
    if (fault === undefined) writer.load = move;
    else followsKept = isKept;
    if (followsKept && (isKept || !writer.isEmpty)) writer.addLoad();
    if (isKept) writer.add(move);
  }
  const { steps, lengthMs } = writer.finish();
  return { steps: steps.map((step) => rename(step, roles)), lengthMs };
}

/** Turns the times of moves into waits. */
class ChainWriter {
  /** The latest orders to the clients. They become a step only if a fault happens under them. */
  load: Move | undefined;
  readonly #restMs: number;
  readonly #steps: Step[] = [];
  #writtenLoad: Action = USUAL_CLIENTS;
  #cue: Step = {};
  /**
   * On the clock of the failed run: when the chain began, from when the next step waits, and when
   * all faults are over.
   */
  #firstMs = 0;
  #sinceMs = 0;
  #backMs = 0;
  #skippedMs = 0;

  /** @param restMs the longest pause between two faults */
  constructor(restMs: number) {
    this.#restMs = restMs;
  }

  get isEmpty(): boolean {
    return this.#steps.length === 0;
  }

  /** Lets the next step wait for the event for which this move has waited. */
  waitAs({ step: { waitUntil, limitMs, waitMs = 0 }, atMs }: Move): void {
    if (this.isEmpty) return;
    this.#cue = { waitUntil, limitMs };
    this.#sinceMs = atMs - waitMs;
  }

  addLoad(): void {
    const { load } = this;
    if (load === undefined || isDeepStrictEqual(load.step.action, this.#writtenLoad)) return;
    this.#writtenLoad = load.step.action;
    this.add(load);
  }

  add({ step: { action, isInBackground }, fault, atMs, doneMs }: Move): void {
    if (this.isEmpty) [this.#firstMs, this.#sinceMs] = [atMs, atMs];
    const calmMs = atMs - Math.max(this.#sinceMs, this.#backMs);
    const skippedMs = Math.max(0, calmMs - this.#restMs);
    this.#skippedMs += skippedMs;
    this.#sinceMs += skippedMs;
    const waitMs = roundWait(atMs - this.#sinceMs);
    this.#steps.push({
      ...this.#cue,
      ...(waitMs > 0 && { waitMs }),
      ...(isInBackground && { isInBackground }),
      action,
    });
    this.#backMs = Math.max(this.#backMs, atMs, findBackMs(fault ? [fault] : []));
    // A background step delays no other step, so the next step gets the same wait.
    if (!isInBackground) [this.#cue, this.#sinceMs] = [{}, Math.max(this.#sinceMs, doneMs)];
  }

  finish(): FlatChain {
    const lengthMs = this.#backMs - this.#firstMs - this.#skippedMs;
    const [begin, end] = this.#steps.slice(-2);
    const isPlain =
      begin?.action?.type === 'fault' &&
      end?.action?.type === 'heal' &&
      end.action.what === begin.action.id &&
      !(begin.isInBackground || end.waitUntil || end.action.links);
    if (!isPlain) return { steps: this.#steps, lengthMs };
    // A fault that is directly followed by its healing becomes a single step with `forMs`.
    const action = { ...begin.action, forMs: Math.max(MIN_FAULT_MS, end.waitMs ?? 0) } as Action;
    return { steps: [...this.#steps.slice(0, -2), { ...begin, action }], lengthMs };
  }
}

/**
 * Lists the moves of a guess's chains in the order in which they happened, including the moves of
 * faults that the guess leaves out.
 */
function listMoves(
  { run, played, faults, hasOwnLoad }: ScenarioGuess,
  prefix: string,
): readonly Move[] {
  const groups = new Set(faults.flatMap(({ origin, group }) => (origin ? group : [])));
  const isKept = ({ number }: PlayedFault) => faults.some((fault) => fault.number === number);
  const others = played.filter(
    (fault) => fault.origin && groups.has(fault.group) && !isKept(fault),
  );
  const moves = [...faults, ...others].flatMap((fault, at) =>
    listMovesOf(fault, `${prefix}f${at + 1}`, run),
  );
  const loads = [
    ...[...groups].flatMap((group) =>
      listLoads(moves.filter(({ fault }) => fault?.group === group)),
    ),
    ...faults.flatMap(({ origin, clients, startMs, leadMs = 0 }) =>
      clients && !origin ? makeLoad({ action: clients[0] }, startMs - leadMs, -1) : [],
    ),
  ];
  return [...moves, ...(hasOwnLoad ? loads : [])].sort(
    (a, b) => a.atMs - b.atMs || a.place - b.place,
  );
}

/** The start of a fault, and its end if separate steps healed it. */
function listMovesOf(fault: PlayedFault, id: string, run: RecordedRun): readonly Move[] {
  const { origin, startMs, leadMs = 0, injectionMs } = fault;
  const measured = toAction(fault, id, run);
  const place = origin?.steps.indexOf(origin.step) ?? 0;
  const begin = (step: Step, action: Action) => ({
    step: { ...step, action },
    fault,
    atMs: startMs - leadMs,
    doneMs: startMs + injectionMs,
    place,
  });
  const planned = origin?.step.action;
  // An ambush has already been replaced by its kills.
  if (origin === undefined || planned?.type !== 'fault' || planned.fault.kind === 'ambush')
    return [begin({ isInBackground: isRequest(fault.fault) }, measured)];
  const { forMs, until } = planned;
  if (until !== undefined) return [begin(origin.step, { ...measured, forMs, until })];
  const heals = listHeals(fault, planned.id, id);
  if (heals.length === 0) return [begin(origin.step, { ...measured, ...(forMs && { forMs }) })];
  return [begin(origin.step, { type: 'fault', id, fault: fault.fault }), ...heals];
}

/**
 * The steps that healed a fault, including steps that healed only some of its links. The fault's
 * record has the start of the first step and the end of the last.
 */
function listHeals(fault: PlayedFault, plannedId: string, id: string): readonly Move[] {
  const { origin, endMs, healingMs } = fault;
  const heals: Move[] = [];
  for (const [place, step] of origin?.steps.entries() ?? []) {
    const { action, waitMs = 0 } = step;
    if (action?.type !== 'heal' || action.what !== plannedId) continue;
    const last = heals.at(-1);
    const doneMs = action.links ? -Infinity : endMs + healingMs;
    const atMs = last ? Math.max(last.atMs + waitMs, doneMs) : endMs;
    const healed = { ...step, action: { ...action, what: id } };
    heals.push({ step: healed, fault, atMs, doneMs: Math.max(atMs, doneMs), place });
    if (!action.links) break;
  }
  return heals;
}

/**
 * The orders to clients in one chain. They are not recorded, so their times are derived from the
 * moves around them.
 *
 * @param moves the moves of all faults of the chain
 */
function listLoads(moves: readonly Move[]): readonly Move[] {
  const steps = moves[0]?.fault?.origin?.steps ?? [];
  const sorted = moves.toSorted((a, b) => a.place - b.place);
  const loads: Move[] = [];
  let last: Move | undefined;
  // A step may do nothing but wait.
  let waitedMs = 0;
  for (const [place, step] of steps.entries()) {
    const next = sorted.find((move) => move.place >= place);
    // The run has failed before this fault.
    if (next === undefined && step.action?.type === 'fault') break;
    if (next?.place === place) [last, waitedMs] = [next, 0];
    else waitedMs += step.waitMs ?? 0;
    if (step.action?.type !== 'clients') continue;
    const latestMs = next ? next.atMs - (next.step.waitMs ?? 0) : Infinity;
    const freeMs = last && (last.step.isInBackground ? last.atMs : last.doneMs);
    const atMs =
      freeMs === undefined || (step.waitUntil && next)
        ? Math.max(latestMs, last?.atMs ?? -Infinity)
        : Math.min(next?.atMs ?? Infinity, freeMs + waitedMs);
    last = makeLoad({ ...step, action: step.action }, atMs, place);
    waitedMs = 0;
    loads.push(last);
  }
  return loads;
}

function makeLoad(step: Step & { action: ClientsAction }, atMs: number, place: number): Move {
  return { step, atMs, doneMs: atMs, place };
}

/** Real faults are no more precise than this. */
function roundWait(ms: number): number {
  const grainMs = ms < 200 ? 10 : 100;
  return grainMs * Math.round(ms / grainMs);
}

/**
 * Names a node by its role if one role fits it in all steps, because another node may lead in the
 * next run.
 */
function chooseRoles(
  { run, faults }: ScenarioGuess,
  moves: readonly Move[],
): ReadonlyMap<NodeId, Target> {
  const replicas = listReplicas(run.config.system, run.config.nodes);
  const inLoads = moves.flatMap(({ step: { action } }) =>
    action.type === 'clients' ? LOAD_FIELDS.flatMap((field) => listNamed(action[field])) : [],
  );
  const hitsLeader = ({ leader, nodes }: PlayedFault) => leader !== null && nodes.includes(leader);
  const findRole = (node: NodeId): Target | undefined => {
    const hits = faults.filter(({ fault }) => listTargets(fault).flatMap(listNamed).includes(node));
    // Each node is upgraded once, whoever leads. And a list of nodes cannot contain a role.
    const needsNumber = hits.some(
      ({ fault }) =>
        fault.kind === 'upgrade-node' ||
        listTargets(fault).some((target) => listNamed(target).length > 1),
    );
    if (hits.length === 0 || needsNumber) return undefined;
    if (hits.every(({ leader }) => leader === node) && !inLoads.includes(node)) return 'leader';
    // `old-leader` passes on to any later leader that a fault hits or elects.
    const keepsName = faults
      .slice(0, -1)
      .every(
        (fault) => fault.fault.kind !== 'transfer' && (!hitsLeader(fault) || fault.leader === node),
      );
    return faults[0]?.leader === node && keepsName ? 'old-leader' : undefined;
  };
  const roles = replicas.length > 1 ? replicas.map((node) => [node, findRole(node)] as const) : [];
  return new Map(roles.flatMap(([node, role]) => (role ? [[node, role]] : [])));
}

function listNamed(target: Target | undefined): readonly NodeId[] {
  return target === undefined ? [] : mayHit(target, []);
}

function rename(step: Step, roles: ReadonlyMap<NodeId, Target>): Step {
  const inFields = <T extends object>(owner: T, fields: readonly string[]): T => {
    const entries = Object.entries(owner).map(([field, value]) => [
      field,
      (fields.includes(field) && roles.get(Object(value).node)) || value,
    ]);
    return Object.fromEntries(entries);
  };
  const { action } = step;
  if (action?.type === 'clients') return { ...step, action: inFields(action, LOAD_FIELDS) };
  if (action?.type === 'heal' && action.links)
    return { ...step, action: { ...action, links: inFields(action.links, TARGET_FIELDS) } };
  if (action?.type !== 'fault') return step;
  return {
    ...step,
    action: { ...action, fault: inFields<FaultBody>(action.fault, TARGET_FIELDS) },
  };
}
