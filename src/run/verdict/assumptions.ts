import { nodeName } from '../../base/network.ts';
import { formatSeconds, NS_PER_MS } from '../../base/time.ts';
import { describeSharing } from '../../contract/link-sharing.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { RepeatedRequest } from '../../contract/system.ts';
import { toDriftPercent, USUAL_DRIFT_PERCENT } from '../../nemesis/faults/drift.ts';
import { explainBlindness } from '../../nemesis/scenario/conditions.ts';
import { endpointNames } from '../../nemesis/targets/links.ts';
import type { RunConfig } from '../plan/config.ts';
import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { Verdict } from '../records/verdict-parts/judgement.ts';
import type { GatheredFacts } from './gather-facts.ts';
import { listIdleFaults, type RunFacts } from './judge.ts';
import { listSuspectRepeats } from './repeated-requests.ts';
import { takesDown } from './restarts.ts';
import { listDiskAssumptions } from './uncut-files.ts';

const MAX_FILES = 3;
/**
 * A lease that began during clock drift outlasts the drift by fewer election timeouts than this.
 */
const LEASE_ELECTIONS = 3;
const CATCHING_UP = 'Nodes that serve reads must catch up with each other in that time.';
const MORE_TIME = "If yours need longer, raise 'timeouts.operation' in splitbrain.yaml.";
const NO_SIDE_CHANNEL =
  'The nodes share nothing outside of splitbrain, such as a file or a database. Faults cannot reach such shared state.';
const ANY_MAJORITY =
  "In a Raft, any majority of the nodes can serve. If yours needs more, or certain nodes, add 'quorum: other' to splitbrain.yaml.";

/** Lists the assumptions behind a verdict that its run could not test, each as a sentence. */
export function gatherAssumptions(
  records: RunRecords,
  { facts, contradiction, workload }: GatheredFacts,
  verdict: Verdict,
): readonly string[] {
  const { run, observations } = records;
  const { config } = run;
  const repeated = listSuspectRepeats(records, contradiction.answers, workload.reads);
  const sharing = findLast(observations, 'client traffic')?.linkSharing;
  const [shards] = ofType(observations, 'shard leaders');
  const uncut = findLast(observations, 'uncut files')?.nodes ?? [];
  const restsOnSilence = verdict === 'valid' && listIdleFaults(facts).length > 0;
  return listAssumptions(facts, config, repeated).concat(
    verdict === 'violation' ? describeDrift(facts, config) : describeBlindRounds(records),
    // Simulated nodes have no way to share anything.
    restsOnSilence && !getTraits(config).hasVirtualTime ? NO_SIDE_CHANNEL : [],
    sharing === undefined ? [] : describeSharing(sharing),
    shards === undefined ? [] : describeShards(shards.nodes, config),
    listDiskAssumptions(verdict === 'violation' ? [] : uncut, config.system.nodeNames),
  );
}

/** The assumptions behind a violation that a correct store may not meet, each as a sentence. */
function listAssumptions(
  {
    check,
    invariants,
    faults,
    stuckMajorities = [],
    serviceProblems = [],
    convergence,
  }: Pick<RunFacts, 'check' | 'invariants' | 'faults' | 'stuckMajorities'> &
    Partial<Pick<RunFacts, 'serviceProblems' | 'convergence'>>,
  { system }: RunConfig,
  repeated: readonly RepeatedRequest[],
): readonly string[] {
  const [counterexample] = check?.counterexamples ?? [];
  const [broken] = invariants?.rules === undefined ? [] : invariants.findings;
  const atNs = broken?.atNs ?? counterexample?.atNs;
  if (atNs === undefined && broken === undefined) {
    if (convergence?.disagreement)
      return [system.canSetTimeouts ? `${CATCHING_UP} ${MORE_TIME}` : CATCHING_UP];
    // A store that does not serve with all its nodes has an outage, whatever its quorum is.
    const restsOnMajority = stuckMajorities.length > 0 && serviceProblems.length === 0;
    return restsOnMajority && system.evidence.includes('raft') ? [ANY_MAJORITY] : [];
  }
  const isBefore = (timeNs: number | null) => timeNs !== null && timeNs <= (atNs ?? timeNs);
  const assumptions: string[] = [];
  if (broken !== undefined && counterexample === undefined) {
    assumptions.push(
      `No client noticed it. The rule assumes the Raft of Figure 2: one group, with all nodes as fixed voters. If yours differs, add 'raft: off' to splitbrain.yaml.`,
    );
  }
  const keys = [counterexample?.key, counterexample?.key?.replace(/^[a-z]+/, '')];
  const repeat = repeated.findLast(
    (request) => keys.includes(request.key) && isBefore(request.atNs),
  );
  if (repeat !== undefined) {
    const [from, to] = [repeat.from, repeat.to].map((node) => nodeName(node, system.nodeNames));
    assumptions.push(
      `A request must take effect once, even if it arrives twice. At ${formatSeconds(repeat.atNs, 3)}, 'lossy' delivered this message about key ${keys[0]} from ${from} to ${to} again: ${repeat.text}`,
    );
  }
  const files = system.durableFiles?.slice(0, MAX_FILES).join(', ');
  if (files && faults.some((fault) => takesDown(fault) && isBefore(fault.startNs))) {
    assumptions.push(
      `The nodes must survive crashes, because they wrote ${files} to their disks. If they keep their data only in memory, choose other faults: --faults partition`,
    );
  }
  return assumptions;
}

/** Names the strongest drift of a clock at the time of a violation, if there was any. */
function describeDrift(
  { faults, check, invariants, uncaught = [], watches }: RunFacts,
  { system, electionTimeoutMs }: RunConfig,
): readonly string[] {
  const atNs =
    invariants?.findings[0]?.atNs ??
    check?.counterexamples[0]?.atNs ??
    watches?.result.wrong?.event.time ??
    uncaught[0]?.atNs;
  if (atNs === undefined) return [];
  const sinceNs = atNs - LEASE_ELECTIONS * electionTimeoutMs * NS_PER_MS;
  const [drift] = faults
    .flatMap(({ clockRate, what, startNs, endNs }) =>
      clockRate && startNs !== null && startNs <= atNs && (endNs ?? atNs) >= sinceNs
        ? { percent: toDriftPercent(clockRate), what, startNs }
        : [],
    )
    .sort((a, b) => b.percent - a.percent);
  if (drift === undefined) return [];
  const { percent, what, startNs } = drift;
  const fact = `The store must tolerate clocks that drift by ${percent}%. From ${formatSeconds(startNs, 3)}, 'skew' ${what}.`;
  const bound = system.maxClockDriftPercent;
  if (percent > (bound ?? USUAL_DRIFT_PERCENT))
    return [`${fact} The scenario sets this rate, whatever the store's 'maxClockDrift' is.`];
  return [
    bound === undefined
      ? `${fact} If yours tolerates less, set 'maxClockDrift' in splitbrain.yaml.`
      : fact,
  ];
}

/** Says why a run of one classic has not seen its situation in some rounds. */
function describeBlindRounds({ observations }: RunRecords): readonly string[] {
  const unseen = ofType(observations, 'round').flatMap(
    (round) => (!round.isOfTour && round.unseen) || [],
  );
  return [...new Set(unseen)].map(
    (condition) =>
      `The blind rounds may have missed the situation of the classic, because ${explainBlindness(condition)}.`,
  );
}

/** Explains that the run assumed shards, because it saw several leaders before its first fault. */
function describeShards(leaders: readonly number[], { system }: RunConfig): string {
  const names = endpointNames(leaders, system.nodeNames);
  return `The store has shards, because ${names} all led at the start. So no fault had to be followed by a new leader.`;
}
