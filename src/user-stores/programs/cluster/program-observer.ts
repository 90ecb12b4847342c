import { LeaderTerms } from '../../../base/leader-terms.ts';
import type { NodeId } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { NodeStatus, Observation } from '../../../contract/system.ts';
import type { MessageCounts } from '../maelstrom/message-counts.ts';
import type { ProgramNode } from './program-node.ts';
import type { ProgramWatch } from './raft-watch.ts';

const ANSWER_TIMEOUT_MS = 1000;
/** How long the answer of a simulated node is reused. A leader can step down without a message. */
const REUSE_MS = { leader: 200, follower: 1000 };

/** Scouts observe all nodes every 4 ms, and assignments take far less time than spreads. */
type Draft<T> = { -readonly [Key in keyof T]: T[Key] };

/** What the messages that pass say about a node. */
interface MessageFacts
  extends Required<Pick<ProgramWatch, 'showsLeader' | 'findLeads' | 'isSendingSnapshot'>> {
  /** Its real term. Without it, changes of the leader are counted as terms. */
  findTerm(node: NodeId): number | undefined;
  findShown(node: NodeId): NonNullable<Observation['shown']>;
}

/** Finds out what the nodes do: from their answers, and from the messages that pass. */
export class ProgramObserver {
  readonly #programs: readonly ProgramNode[];
  readonly #counts: MessageCounts;
  readonly #tellsLeader: boolean;
  readonly #knowsLeader: boolean;
  readonly #messages: MessageFacts;
  readonly #terms = new LeaderTerms();
  readonly #answers = new Map<NodeId, { leads: boolean; start: number; untilNs: number }>();

  /** @param tellsLeader whether the programs answer `leads` */
  constructor(
    programs: ReadonlyMap<NodeId, ProgramNode>,
    counts: MessageCounts,
    tellsLeader: boolean,
    messages: MessageFacts,
  ) {
    this.#messages = messages;
    this.#programs = [...programs.values()];
    this.#counts = counts;
    this.#tellsLeader = tellsLeader;
    this.#knowsLeader = tellsLeader || messages.showsLeader;
  }

  async observe(nowNs: () => number, hasTraffic: boolean): Promise<readonly Observation[]> {
    const leads = new Map<NodeId, boolean | null>();
    await Promise.all(
      this.#programs.map(async (program) =>
        leads.set(program.id, await this.#leads(program, nowNs())),
      ),
    );
    const terms = this.#terms.update(leads);
    return this.#programs.map((program) => {
      const { id } = program;
      const isAnswering = program.isServing && !program.isPaused;
      const observation: Draft<Observation> = {
        node: id,
        atNs: nowNs(),
        status: isAnswering
          ? this.#describeStatus(program, leads.get(id) ?? null, terms.get(id) ?? 0, hasTraffic)
          : null,
        shown: this.#messages.findShown(id),
        wallOffsetMs: isAnswering ? program.wallOffsetMs : null,
        offeredByClients: this.#counts.fromClients(id, 'offered'),
      };
      const { affectedDiskCalls } = program.machine;
      if (affectedDiskCalls !== undefined) observation.affectedDiskCalls = affectedDiskCalls;
      if (hasTraffic && program.isPaused)
        observation.silent = { incarnation: program.starts, links: this.#countLinks(id) };
      return observation;
    });
  }

  /** The node's role may have changed, so it must be asked again. */
  forget(node: NodeId): void {
    this.#answers.delete(node);
  }

  /** Null if unknown. A node that is down does not lead. */
  async #leads(program: ProgramNode, nowNs: number): Promise<boolean | null> {
    if (!program.machine.isUp) return false;
    if (!this.#knowsLeader || !program.isServing || program.isPaused) return null;
    const { id, starts: start } = program;
    if (!this.#tellsLeader) return this.#messages.findLeads(id);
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

  #countLinks(node: NodeId): NonNullable<NodeStatus['links']> {
    const nodes = this.#programs.map(({ id }) => id);
    return this.#counts.links(node, nodes);
  }

  #describeStatus(
    { id, starts, machine }: ProgramNode,
    leads: boolean | null,
    countedTerm: number,
    hasTraffic: boolean,
  ): NodeStatus {
    const status: Draft<NodeStatus> = { node: id, incarnation: starts };
    if (leads !== null && this.#knowsLeader) {
      status.role = leads ? 'leader' : 'follower';
      status.term = this.#messages.findTerm(id) ?? (leads ? countedTerm : this.#terms.latest);
    } else if (this.#knowsLeader) status.role = 'unknown';
    if (this.#messages.isSendingSnapshot(id)) status.isSendingSnapshot = true;
    const { clock } = machine;
    if (clock !== undefined) status.clock = clock;
    if (hasTraffic) {
      status.links = this.#countLinks(id);
      status.clients = this.#counts.fromClients(id, 'received');
    }
    return status;
  }
}
