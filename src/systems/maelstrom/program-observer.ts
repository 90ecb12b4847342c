import { LeaderTerms } from '../../base/leader-terms.ts';
import type { NodeId } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { NodeStatus, Observation } from '../../contract/system.ts';
import type { MessageCounts } from './message-counts.ts';
import type { ProgramNode } from './program-node.ts';

const ANSWER_TIMEOUT_MS = 1000;
/** How long the answer of a simulated node is reused. A leader can step down without a message. */
const REUSE_MS = { leader: 200, follower: 1000 };

/** Finds out what the nodes do: from their answers, and from the messages that pass. */
export class ProgramObserver {
  readonly #programs: ReadonlyMap<NodeId, ProgramNode>;
  readonly #counts: MessageCounts;
  readonly #tellsLeader: boolean;
  readonly #findTerm: (node: NodeId) => number | undefined;
  readonly #terms = new LeaderTerms();
  readonly #answers = new Map<NodeId, { leads: boolean; start: number; untilNs: number }>();

  /**
   * @param tellsLeader whether the programs answer `leads`
   * @param findTerm a node's real term. Without it, changes of the leader are counted as terms
   */
  constructor(
    programs: ReadonlyMap<NodeId, ProgramNode>,
    counts: MessageCounts,
    tellsLeader: boolean,
    findTerm: (node: NodeId) => number | undefined,
  ) {
    this.#findTerm = findTerm;
    this.#programs = programs;
    this.#counts = counts;
    this.#tellsLeader = tellsLeader;
  }

  async observe(nowNs: () => number, hasTraffic: boolean): Promise<readonly Observation[]> {
    const leads = new Map<NodeId, boolean | null>();
    await Promise.all(
      [...this.#programs].map(async ([id, program]) =>
        leads.set(id, await this.#leads(program, nowNs())),
      ),
    );
    const terms = this.#terms.update(leads);
    return [...this.#programs].map(([id, program]) => {
      const { clock, affectedDiskCalls } = program.machine;
      const isAnswering = program.isServing && !program.isPaused;
      const status: NodeStatus = {
        node: id,
        incarnation: program.starts,
        ...(this.#tellsLeader && this.#describeRole(id, leads.get(id) ?? null, terms.get(id))),
        ...(clock && { clock }),
        ...(hasTraffic && {
          links: this.#counts.links(id, [...this.#programs.keys()]),
          clients: this.#counts.fromClients(id, 'received'),
        }),
      };
      return {
        node: id,
        atNs: nowNs(),
        status: isAnswering ? status : null,
        wallOffsetMs: isAnswering ? program.wallOffsetMs : null,
        offeredByClients: this.#counts.fromClients(id, 'offered'),
        ...(affectedDiskCalls !== undefined && { affectedDiskCalls }),
      };
    });
  }

  /** The node's role may have changed, so it must be asked again. */
  forget(node: NodeId): void {
    this.#answers.delete(node);
  }

  /** Null if unknown. A node that is down does not lead. */
  async #leads(program: ProgramNode, nowNs: number): Promise<boolean | null> {
    if (!program.machine.isUp) return false;
    if (!this.#tellsLeader || !program.isServing || program.isPaused) return null;
    const { id, starts: start } = program;
    const known = this.#answers.get(id);
    if (known?.start === start && nowNs < known.untilNs) return known.leads;
    const answer = { leads: false, start, untilNs: 0 };
    if (program.machine.clock !== undefined) this.#answers.set(id, answer);
    const reply = await program.ask({ type: 'leads' }, ANSWER_TIMEOUT_MS);
    if (typeof reply?.value !== 'boolean') return null;
    answer.leads = reply.value;
    answer.untilNs = nowNs + REUSE_MS[reply.value ? 'leader' : 'follower'] * NS_PER_MS;
    return reply.value;
  }

  #describeRole(
    node: NodeId,
    leads: boolean | null,
    countedTerm = 0,
  ): Pick<NodeStatus, 'role' | 'term'> {
    if (leads === null) return { role: 'unknown' };
    const term = this.#findTerm(node) ?? (leads ? countedTerm : this.#terms.latest);
    return { role: leads ? 'leader' : 'follower', term };
  }
}
