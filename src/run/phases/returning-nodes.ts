import { poll } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import { askNode, findPlainRead, makeServiceCheck } from '../clients/probe.ts';
import { ofType } from '../records/records.ts';
import type { LiveRun } from './live-run.ts';

/** A node that is only slow must not end the faults, so it gets several full waits. */
const WAITS = 3;
const PAUSE_MS = 250;

/**
 * Ends a chain only when each node that has served clients answers again, because the next chain
 * might restart a hung node and so hide the hang. This class reports no findings: the final reads
 * judge a node that stays silent.
 */
export class ReturningNodes {
  readonly #run: LiveRun;
  readonly #servers = new Set<NodeId>();
  #notedNs: number;
  /** Used instead of a probe if the workload has no side-effect-free read. */
  readonly #isServing: ReturnType<typeof makeServiceCheck>;

  /** Create it after the warm-up. */
  constructor(run: LiveRun) {
    this.#run = run;
    this.#notedNs = run.schedule.startNs;
    this.#isServing = makeServiceCheck(run.clientPool.context, run.schedule.startNs);
  }

  /**
   * @param sinceNs the end of the chain's last step, on the cluster's clock
   * @returns false if a node has stayed silent for all of the wait
   */
  async wait(sinceNs: number, isOver: () => boolean): Promise<boolean> {
    const run = this.#run;
    const { catchUps, cluster, recovery } = run;
    for (const node of run.measureService(this.#notedNs).servers) this.#servers.add(node);
    this.#notedNs = sinceNs;
    const silent = new Set(this.#servers);
    const haveAnswered = async () => {
      const { servers } = run.measureService(sinceNs);
      const ask = async (node: NodeId) => {
        if (
          servers.includes(node) ||
          this.#mayBeUnavailable(node) ||
          (await this.#answers(node, sinceNs))
        )
          silent.delete(node);
      };
      await Promise.all([...silent].map(ask));
      return silent.size === 0;
    };
    if (isOver() || (await haveAnswered())) return true;
    catchUps.begin();
    const areBack = await poll(haveAnswered, {
      goal: 'each node to answer again',
      time: cluster.clock,
      limitMs: WAITS * recovery.patienceMs,
      progress: catchUps,
      pauseMs: PAUSE_MS,
      isOver,
    });
    if (areBack) catchUps.end();
    return areBack || isOver();
  }

  /**
   * Some stores serve only at their leader, so a refusal counts as an answer, unless the node has
   * served in its current role before.
   */
  async #answers(node: NodeId, sinceNs: number): Promise<boolean> {
    const { context } = this.#run.clientPool;
    const read = findPlainRead(context);
    if (read === undefined) return (await this.#isServing?.(node, sinceNs)) ?? true;
    const { type, isRefused } = await askNode(context, node, read);
    return type === 'ok' || (isRefused === true && !this.#run.owesService(node, 'refuses'));
  }

  /**
   * Whether a fault may still keep a node from answering. A node that is down is left to the rules
   * for exits.
   */
  #mayBeUnavailable(node: NodeId): boolean {
    const { faultsInForce, recorder } = this.#run;
    const life = ofType(recorder.observations, 'life').findLast((life) => life.node === node);
    const isHarmed = ofType(recorder.observations, 'fault').some(
      ({ fault }) =>
        fault.nodes.includes(node) &&
        (fault.damage || fault.isUnfinished || fault.kind === 'membership'),
    );
    return faultsInForce.size > 0 || isHarmed || (life !== undefined && life.event !== 'start');
  }
}
