import type { Clock } from '../../../base/clock.ts';
import { blameExit, blameSparedExit } from '../../../base/exits/exit-errors.ts';
import { Hindrances, type Quorum } from '../../../base/exits/hindrances.ts';
import { findExitHarm, judgeExit } from '../../../base/exits/judge-exit.ts';
import { LifeEvents } from '../../../base/exits/life-events.ts';
import { describeStartMoment } from '../../../base/failed-restart.ts';
import type { NodeId } from '../../../base/network.ts';
import { listReplicas } from '../../../base/roles.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { findUncaught, readLastWords } from '../../../base/uncaught.ts';
import type { KubernetesStore } from './kubernetes-store.ts';
import type { PodChange, PodNode } from './pod-node.ts';

/** How a store may answer the SIGTERM of a kubelet, of which nothing else tells us. */
const TERMINATED_CODES = [0, 143];

/** What is needed to judge the exits of pods. */
interface PodExitsOptions {
  readonly clock: Pick<Clock, 'nowNs'>;
  readonly store: KubernetesStore;
  /** A run without faults of its own may watch those of another tool. */
  readonly hasFaults: boolean;
  fail(error: Error): void;
}

/**
 * Records the starts and exits of the store's containers, and judges the exits. The kubelet starts
 * them again. Others may stop them too, so only an exit that the store is to blame for ends the
 * run.
 */
export class PodExits {
  readonly events: LifeEvents = new LifeEvents();
  readonly hindrances: Hindrances;
  /** Exits are judged only from the start of the cluster to its stop. */
  isJudging = false;
  readonly #options: PodExitsOptions;
  readonly #quorum: Quorum;
  /** The last container of each node that began after the cluster. */
  readonly #restarts = new Map<NodeId, { readonly startNs: number; servedNs?: number }>();
  #judging: Promise<unknown> = Promise.resolve();

  constructor(options: PodExitsOptions) {
    const { clock, store } = options;
    const nodes = store.nodes.map((_, i) => i + 1);
    this.#options = options;
    this.#quorum = {
      voters: listReplicas(store, nodes),
      servesWithMajority: store.servesWithMajority,
    };
    this.hindrances = new Hindrances(clock, nodes, store.electionTimeoutMs);
  }

  note(node: NodeId, pod: PodNode, change: PodChange): void {
    if (!this.isJudging) return;
    const { event } = change;
    const atNs = this.#options.clock.nowNs();
    this.hindrances.begin(node, 'away');
    if (event === 'start') this.#restarts.set(node, { startNs: atNs });
    const { exitCode = 0 } = change.termination ?? {};
    if (event !== 'exit' && TERMINATED_CODES.includes(exitCode))
      this.events.add({ node, event, atNs, logMs: Date.now() });
    else {
      const judging = this.#judge(node, pod, change).catch(this.#options.fail);
      this.#judging = Promise.all([this.#judging, judging]);
    }
  }

  /** Must be called whenever a node is seen to accept connections. */
  noteServing(node: NodeId): void {
    const restart = this.#restarts.get(node);
    if (restart !== undefined) restart.servedNs ??= this.#options.clock.nowNs();
    this.hindrances.end(node, 'away');
  }

  /** Resolves when all exits so far are judged. */
  async close(): Promise<void> {
    this.isJudging = false;
    await this.#judging;
  }

  async #judge(node: NodeId, pod: PodNode, { event, termination }: PodChange): Promise<void> {
    const { clock, store, hasFaults, fail } = this.#options;
    const { exitCode: code = 0, reason, startedAt = '', finishedAt = '' } = termination ?? {};
    const restart = this.#restarts.get(node);
    const { startNs = 0, servedNs } = restart ?? {};
    const heardNs = clock.nowNs();
    const exitMs = Date.parse(finishedAt) || Date.now();
    const exitNs = Math.max(startNs, heardNs - Math.max(0, Date.now() - exitMs) * NS_PER_MS);
    const servedMs = servedNs === undefined ? null : Math.max(0, exitNs - servedNs) / NS_PER_MS;
    const when = restart === undefined ? null : describeStartMoment(servedMs);
    const quorum = when === null ? this.#quorum : undefined;
    const { isKeptFromPeers, mayNeedEachPeer } = this.hindrances.find(
      node,
      { startNs, exitNs, heardNs },
      quorum,
    );
    const [{ lines: log, lastMs }, probe] = await Promise.all([
      pod.log.readLife(Date.parse(startedAt) || 0, exitMs),
      pod.findFailedProbe(),
    ]);
    const facts = {
      code,
      log,
      uncaught: findUncaught(log, code),
      isStarting: when !== null,
      isRetried: restart !== undefined && servedNs === undefined,
      isOutOfMemory: reason === 'OOMKilled',
      isStoppedFromOutside:
        reason !== 'Error' || probe !== undefined || TERMINATED_CODES.includes(code),
      isKeptFromPeers,
      mayNeedEachPeer,
      mayHaveUnseenFaults: !hasFaults,
      allowedExits: store.allowedExits,
    };
    if (event === 'shutdown' && findExitHarm(facts) === 'stall')
      return this.events.add({ node, event, atNs: exitNs, logMs: Math.max(exitMs, lastMs) });
    const judgement = judgeExit(facts);
    const lastWords = readLastWords(log, code);
    const who = { node, name: pod.name };
    const allowed = blameSparedExit(who, facts, when);
    this.events.add({
      node,
      event: 'exit',
      atNs: exitNs,
      logMs: Math.max(exitMs, lastMs),
      code,
      judgement,
      lastWords,
      ...(allowed && { allowed }),
    });
    if (judgement.kind === 'finding') fail(blameExit(who, facts, judgement, when));
  }
}
