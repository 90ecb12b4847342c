/** Chains whose order chance would hardly find. Each is a scenario file, which the seed varies. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../base/package-folder.ts';
import { minoritySize } from '../changes/roster.ts';
import type { Body, FaultKind } from '../faults/list.ts';
import type { ConditionName } from '../scenario/conditions.ts';
import { nodeIn } from '../scenario/conditions.ts';
import { readScenario } from '../scenario/read-scenario.ts';
import type { Scenario, Step } from '../scenario/scenario.ts';
import { faultActions } from '../scenario/scenario.ts';
import { mayHit } from '../targets/clock-profiles.ts';
import { getTarget } from '../targets/fault-aim.ts';
import type { Target } from '../targets/target.ts';
import { aimAt } from '../targets/target.ts';
import type { Range } from './repertoire.ts';
import { drawMagnitude, type Repertoire } from './repertoire.ts';
import type { Script } from './script.ts';

/** The files are written for this election timeout. */
const WRITTEN_ELECTION_MS = 1000;
const STRETCH: Range = [0.5, 2];

let files: readonly Scenario[] | undefined;

/** Those for which a run has the nodes and the kinds of fault. */
export function listWrittenChains(can: Repertoire): readonly Scenario[] {
  const folder = join(packageFolder(), 'scenarios/chains');
  files ??= readdirSync(folder)
    .sort()
    .map((name) => readScenario(join(folder, name)).scenario);
  return files.filter(
    (file) =>
      can.replicas.length >= (file.run?.nodes ?? 1) &&
      faultActions(file).every(({ fault }) => listSubstitutes(fault, can).length > 0),
  );
}

/** In such a file, `partition` stands for any absence. */
function listSubstitutes({ kind }: Body, can: Repertoire): readonly FaultKind[] {
  return kind === 'partition' ? can.absences : can.select([kind]);
}

/** Writes a file's steps with other nodes, kinds and delays. n1 is any replica, and n2 and n3 are minorities of the others. */
export function varyChain(file: Scenario, script: Script): void {
  const { can, random } = script;
  const [first = 1, ...others] = random.shuffle(can.replicas);
  const size = minoritySize(can.replicas.length);
  const cast = [[first], others.slice(0, size), others.slice(-size)];
  const ids = new Map<string, string>();
  const toMs = (ms: number) => can.toMs(ms / WRITTEN_ELECTION_MS);
  const vary = (ms: number) => toMs(ms * drawMagnitude(random, STRETCH));
  // In a larger cluster, other nodes have all that the leader has.
  const leader = can.system.evidence.has('leader') && size === 1 ? 'leader' : aimAt(cast[2] ?? []);
  const recast = (target: Target | null) =>
    target === null || target === 'leader'
      ? leader
      : aimAt(mayHit(target, []).flatMap((node) => cast[node - 1] ?? []));
  const waitFor = (condition: ConditionName, limitMs: number) => {
    const [node] = cast[(nodeIn(condition) ?? 0) - 1] ?? [];
    if (node === undefined) script.waitUntil(condition, limitMs);
    else script.waitForAnswer(node, limitMs);
  };
  const decks = new Map<string, FaultKind[]>();
  /** Steps of one kind get its substitutes in turn. */
  const deal = (fault: Body) => {
    if (!decks.get(fault.kind)?.length)
      decks.set(fault.kind, random.shuffle(listSubstitutes(fault, can)));
    return decks.get(fault.kind)?.pop() ?? fault.kind;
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
      case 'fault': {
        const { id, fault, forMs, until } = action;
        const kind = deal(fault);
        const varied = can.drawFault(random, kind, recast(getTarget(fault)));
        ids.set(id, script.begin(varied, { forMs: forMs && vary(forMs), until }));
      }
    }
  };
  file.steps.forEach(write);
}
