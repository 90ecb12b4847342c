/** Chains whose order chance would hardly find. Each is a scenario file, which the seed varies. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../base/network.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { minoritySize } from '../changes/member-operator.ts';
import type { FaultBody, FaultKind } from '../faults/list.ts';
import type { ConditionName } from '../scenario/conditions.ts';
import { nodeIn } from '../scenario/conditions.ts';
import { readScenario } from '../scenario/read-scenario.ts';
import type { Scenario, Step } from '../scenario/scenario.ts';
import { faultActions } from '../scenario/scenario.ts';
import { mayHit } from '../targets/clock-profiles.ts';
import { getTarget } from '../targets/fault-aim.ts';
import type { Target } from '../targets/target.ts';
import { aimAt } from '../targets/target.ts';
import type { MagnitudeRange } from './chain-options.ts';
import { type ChainOptions, drawMagnitude } from './chain-options.ts';
import type { ChainScript } from './script.ts';

/** The files are written for this election timeout. */
const WRITTEN_ELECTION_MS = 1000;
const STRETCH: MagnitudeRange = [0.5, 2];
/** These delays must outlast a timeout, so none gets shorter. */
const ELECTION_STRETCH: MagnitudeRange = [1, 1.3];

const filesByFolder = new Map<string, readonly Scenario[]>();

/** The files of a folder for which a run has the nodes. */
function listFiles(folder: string, can: ChainOptions): readonly Scenario[] {
  const path = join(packageFolder(), folder);
  const files =
    filesByFolder.get(folder) ??
    readdirSync(path)
      .filter((name) => name.endsWith('.yaml'))
      .sort()
      .map((name) => readScenario(join(path, name)).scenario);
  filesByFolder.set(folder, files);
  return files.filter(({ run }) => can.replicas.length >= (run?.nodes ?? 1));
}

/** The chains for any store, if a run has their kinds of fault. */
export function listWrittenChains(can: ChainOptions): readonly Scenario[] {
  return listFiles('scenarios/chains', can).filter((file) =>
    faultActions(file).every(({ fault }) => listSubstitutes(fault, can).length > 0),
  );
}

/**
 * The chains for a store with a leader, if a run may inject their very faults. A crashed leader
 * could not play its part.
 */
export function listElectionChains(can: ChainOptions): readonly Scenario[] {
  if (!can.causes.includes('new leader')) return [];
  return listFiles('scenarios/chains/elections', can).filter((file) =>
    faultActions(file).every(({ fault }) => can.plan.faults.some((body) => covers(body, fault))),
  );
}

/** A run skews its clocks in only one way, and has told its store how far they drift at most. */
function covers(strongest: FaultBody, fault: FaultBody): boolean {
  if (strongest.kind !== 'skew' || fault.kind !== 'skew') return strongest.kind === fault.kind;
  if (strongest.rate === undefined || fault.rate === undefined)
    return strongest.rate === fault.rate;
  return Math.abs(fault.rate - 1) <= Math.abs(strongest.rate - 1);
}

/** In such a file, `partition` stands for any absence. */
function listSubstitutes({ kind }: FaultBody, can: ChainOptions): readonly FaultKind[] {
  return kind === 'partition' ? can.absences : can.select([kind]);
}

/**
 * Writes a file's steps with other nodes, kinds and delays. n1 is any replica, and n2 and n3 are
 * minorities of the others.
 */
export function varyChain(file: Scenario, script: ChainScript): void {
  const { can, random } = script;
  const [first = 1, ...others] = random.shuffle(can.replicas);
  const size = minoritySize(can.replicas.length);
  const cast = [[first], others.slice(0, size), others.slice(-size)];
  // In a larger cluster, other nodes have all that the leader has.
  const leader = can.system.evidence.has('leader') && size === 1 ? 'leader' : aimAt(cast[2] ?? []);
  const recast = (target: Target | null) =>
    target === null || target === 'leader'
      ? leader
      : aimAt(mayHit(target, []).flatMap((node) => cast[node - 1] ?? []));
  const decks = new Map<string, FaultKind[]>();
  /** Steps of one kind get its substitutes in turn. */
  const deal = (fault: FaultBody) => {
    if (!decks.get(fault.kind)?.length)
      decks.set(fault.kind, random.shuffle(listSubstitutes(fault, can)));
    return decks.get(fault.kind)?.pop() ?? fault.kind;
  };
  writeSteps(file, script, {
    cast,
    stretch: STRETCH,
    varyFault: (fault) => can.drawFault(random, deal(fault), recast(getTarget(fault))),
  });
}

/**
 * Writes a chain about elections with its own faults. A `split` leaves the first leader of the
 * chain with the majority.
 */
export function varyElectionChain(file: Scenario, script: ChainScript): void {
  const { can, random } = script;
  const order = [
    ...random.shuffle(can.followers),
    ...can.replicas.filter((node) => node === can.leader),
  ];
  writeSteps(file, script, {
    cast: [],
    stretch: ELECTION_STRETCH,
    varyFault: (fault) => (fault.kind === 'partition' && fault.split ? { ...fault, order } : fault),
  });
}

/** How a chain differs from its file. */
interface Variation {
  /** The nodes that n1, n2 and so on stand for. */
  readonly cast: readonly (readonly NodeId[])[];
  /** The factors for its delays. */
  readonly stretch: MagnitudeRange;
  varyFault(fault: FaultBody): FaultBody;
}

function writeSteps(
  file: Scenario,
  script: ChainScript,
  { cast, stretch, varyFault }: Variation,
): void {
  const { can, random } = script;
  const ids = new Map<string, string>();
  const toMs = (ms: number) => can.toMs(ms / WRITTEN_ELECTION_MS);
  const vary = (ms: number) => toMs(ms * drawMagnitude(random, stretch));
  const waitFor = (condition: ConditionName, limitMs: number) => {
    const [node] = cast[(nodeIn(condition) ?? 0) - 1] ?? [];
    if (node === undefined) script.waitUntil(condition, limitMs);
    else script.waitForAnswer(node, limitMs);
  };
  const write = ({ waitUntil, limitMs = 0, waitMs, action }: Step): void => {
    if (waitUntil) waitFor(waitUntil, toMs(limitMs));
    if (waitMs) script.wait(vary(waitMs));
    switch (action?.type) {
      case 'clients':
        script.steer(action);
        break;
      case 'heal':
        script.heal(ids.get(action.what) ?? action.what);
        break;
      case 'repeat':
        for (let turn = 0; turn < action.times; turn++) action.steps.forEach(write);
        break;
      case 'fault': {
        const { id, fault, forMs, until } = action;
        ids.set(id, script.begin(varyFault(fault), { forMs: forMs && vary(forMs), until }));
      }
    }
  };
  file.steps.forEach(write);
}
