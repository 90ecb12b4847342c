/** What makes a node run its rare code, and how a chain brings each such occasion about. */

import type { NodeId } from '../../base/network.ts';
import { type FaultKind, toKind } from '../faults/list.ts';
import { type ChainOptions, MAX_CHAIN_RATE } from './chain-options.ts';
import { type ChainScript, MIN_FAULT_MS, PATIENCE } from './script.ts';
import { WRITING } from './single-faults.ts';

/** A tenth more than the limits for a snapshot in stock configurations. */
export const USUAL_SNAPSHOT_WRITES = [1100, 5500, 11_000] as const;
/** A node that has missed this many writes gets them from a log, without a snapshot. */
export const FEW_WRITES = 20;
/** Configurations for tests often keep a shorter log than this. */
const SOME_WRITES = 300;
const LOW_RATE = 50;
/** How long it takes to set a trap in the background. */
export const ARMING_MS = 200;

/** One time that an occasion is brought about. */
export interface OccasionVisit {
  readonly script: ChainScript;
  readonly node: NodeId;
  readonly writes: number;
  /**
   * Whether clients only read once the node returns, so that nothing overwrites a lost write or
   * makes the node sync.
   */
  readonly isQuiet: boolean;
}

/** An occasion is prepared, and then caused. A trap is set in between. */
export interface Occasion {
  readonly name: string;
  /** The numbers of writes that it may need, ascending. */
  readonly writes: readonly number[];
  /** The simpler occasions that may come with it. Their calls are tried there. */
  readonly includes: readonly string[];
  /** Writes the steps that lead up to it. */
  prepare(visit: OccasionVisit): {
    /** The nodes that will make its disk calls. */
    readonly nodes: readonly NodeId[];
    cause(isInBackground: boolean): void;
    /** Default: it is over with its cause. */
    awaitEnd?(limitMs: number): void;
  };
}

/** Writes alone make a node save a snapshot, begin a new log, or merge files. */
export const SNAPSHOT = 'snapshot';
export const CATCH_UP = 'catch-up';
export const REPLACEMENT = 'replacement';
export const START = 'start';

/** The occasions that a run can cause with its kinds of fault. */
export function listOccasions(chainOptions: ChainOptions): readonly Occasion[] {
  const { snapshotWrites, ownFaults = [] } = chainOptions.system;
  const [least] = USUAL_SNAPSHOT_WRITES;
  const many =
    snapshotWrites === undefined
      ? USUAL_SNAPSHOT_WRITES
      : [...new Set([Math.min(least, snapshotWrites), snapshotWrites])];
  const [absence] = chainOptions.replicas.length > 1 ? chainOptions.absences : [];
  const [kill] = chainOptions.select(['crash', 'power-cut']);
  return [
    makeSnapshot(many),
    kill
      ? {
          name: START,
          writes: [0],
          includes: [],
          prepare: (visit: OccasionVisit) => keepAway(visit, kill),
        }
      : [],
    absence ? makeCatchUp(many, absence) : [],
    absence && chainOptions.causes.includes('new leader') ? makeElection(absence) : [],
    chainOptions
      .select(['replace-node'])
      .map((kind) => makeRequest(REPLACEMENT, kind, [SNAPSHOT, START, CATCH_UP])),
    chainOptions
      .select(ownFaults.map(toKind))
      .map((kind) => makeRequest(`fault ${kind}`, kind, [SNAPSHOT])),
  ].flat();
}

function makeSnapshot(many: readonly number[]): Occasion {
  return {
    name: SNAPSHOT,
    writes: [...[SOME_WRITES].filter((writes) => writes < Math.min(...many)), ...many],
    includes: [],
    prepare: ({ script, node, writes }) => {
      script.steer({ writers: 100, rate: MAX_CHAIN_RATE, deletes: 0 });
      return { nodes: [node], cause: () => {}, awaitEnd: () => script.waitForWrites(writes) };
    },
  };
}

function makeCatchUp(many: readonly number[], absence: FaultKind): Occasion {
  const lengths = [FEW_WRITES, SOME_WRITES].filter((writes) => writes < Math.min(...many));
  return {
    name: CATCH_UP,
    writes: [...lengths, ...many],
    includes: [START],
    prepare: (visit) => keepAway(visit, absence),
  };
}

function keepAway(
  { script, node, writes, isQuiet }: OccasionVisit,
  kind: FaultKind,
): ReturnType<Occasion['prepare']> {
  const { chainOptions, random } = script;
  script.steer({
    writers: 100,
    rate: writes > FEW_WRITES ? MAX_CHAIN_RATE : LOW_RATE,
    deletes: 0,
    avoid: { node },
  });
  const id = script.begin(chainOptions.drawFault(random, kind, { node }));
  const missed =
    node === chainOptions.leader && chainOptions.hasFailedOver
      ? Math.max(writes, FEW_WRITES)
      : writes;
  if (missed > 0) script.waitForWrites(missed);
  script.wait(MIN_FAULT_MS);
  script.steer(isQuiet ? { readers: 100, rate: WRITING.rate } : WRITING);
  return {
    nodes: [node],
    cause: (isInBackground) => script.heal(id, isInBackground),
    awaitEnd: (limitMs) => script.waitForAnswer(node, limitMs),
  };
}

function makeElection(kind: FaultKind): Occasion {
  return {
    name: 'new leader',
    writes: [0],
    includes: [SNAPSHOT, START],
    prepare: ({ script }) => {
      const { chainOptions, random } = script;
      script.steer(WRITING);
      return {
        // In a replay, other nodes may follow.
        nodes: chainOptions.replicas,
        cause: () =>
          script.begin(chainOptions.drawFault(random, kind, 'leader'), {
            forMs: chainOptions.toMs(PATIENCE),
            until: 'reaction',
          }),
        awaitEnd: (limitMs) => script.waitUntil('another node leads', limitMs),
      };
    },
  };
}

function makeRequest(name: string, kind: FaultKind, includes: readonly string[]): Occasion {
  return {
    name,
    includes,
    writes: [0],
    prepare: ({ script, node }) => {
      const { chainOptions, random } = script;
      script.steer({ ...WRITING, rate: MAX_CHAIN_RATE });
      script.wait(MIN_FAULT_MS);
      return {
        nodes: [node],
        cause: (isInBackground) =>
          script.begin(chainOptions.drawFault(random, kind, { node }), {
            forMs: chainOptions.toMs(1),
            isInBackground,
          }),
      };
    },
  };
}
