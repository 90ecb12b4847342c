import type { Json } from '../../../../checker/core/history/event.ts';
import type { Scheduler } from '../../../base/clock.ts';
import type { ClientHost, NodeId } from '../../../base/network.ts';
import type { Random } from '../../../base/random.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { SimNetwork } from '../../../runtimes/simulator/network.ts';
import { OpenRequests } from '../../../runtimes/simulator/open-requests.ts';
import type { MessageFiles } from '../../../runtimes/simulator/records/message-files.ts';
import {
  type Message,
  type MessageBody,
  parseMarked,
  stringifyMarked,
} from '../../common/maelstrom-messages.ts';
import type { ProgramNode } from '../cluster/program-node.ts';
import type { ProgramAnswer } from '../cluster/program-session.ts';
import { sortNodeNames } from '../program-definition.ts';
import { MessageCounts } from './message-counts.ts';
import { describeStrayAnswer } from './mistakes.ts';
import { isService, Services } from './services.ts';

/** A message between two nodes. */
export interface RoutedMessage extends Pick<Message, 'body' | 'text'> {
  /** As in `messages.jsonl`. */
  readonly id: number;
  readonly from: ProgramNode;
  readonly to: ProgramNode;
}

/** What is needed to deliver messages between programs, clients and services. */
export interface RouterOptions {
  readonly clock: Scheduler;
  readonly random: Random;
  /** How much longer than usual each message between nodes takes. Default: 0 */
  readonly latencyMs?: number | undefined;
  /** The nodes by their names. */
  readonly nodes: ReadonlyMap<string, ProgramNode>;
  /**
   * Called with each message between nodes when it is sent, whether it will arrive or not. It may
   * return what to call each time the message arrives.
   */
  readonly onSent: (message: RoutedMessage) => (() => void) | undefined;
  /** Where messages between nodes are recorded. Default: nowhere. */
  readonly files?: MessageFiles | null;
  /** Called with each answer when its client gets it, with the number of its request. */
  readonly onAnswer?: (from: NodeId, answer: Message, id: number, sentNs: number) => void;
  /** Called if a node sends a message to nobody, or answers without naming the request. */
  readonly onMistake: (from: NodeId, problem: string) => void;
}

/**
 * How long a client takes to notice that a connection was refused or lost, and a request to reach a
 * service.
 */
const CONNECTION_NS = 1_000_000;
/** How often a client that has passed its timeout asks whether to wait on. */
const PATIENT_NS = 100_000_000;

/** Carries all messages: between nodes, from clients, and to services. */
export class Router {
  readonly network: SimNetwork;
  readonly counts: MessageCounts = new MessageCounts();
  readonly #options: RouterOptions;
  readonly #open = new OpenRequests();
  readonly #services: Services;
  /** What clients do with replies, by their names. */
  readonly #clients = new Map<string, (reply: Message, from: NodeId) => void>();
  /** The types of the requests that have got a proper answer. */
  readonly #answeredTypes = new Set<string>();
  #hasServed = false;
  #lastClient = 0;
  #lastRequest = 0;
  #lastMessage = 0;

  constructor(options: RouterOptions) {
    const { clock, random } = options;
    this.#options = options;
    this.network = new SimNetwork(clock, random.fork('network'));
    this.#services = new Services(random.fork('services'));
  }

  /** Whether any node has used a service. */
  get hasServed(): boolean {
    return this.#hasServed;
  }

  /** A name that no client has had before. */
  nextClient(): string {
    return `c${++this.#lastClient}`;
  }

  /**
   * Sends a message of a node.
   *
   * @returns its number if it goes to a node, otherwise null
   */
  send(from: ProgramNode, message: Message): number | null {
    const { src, dest, body, text } = message;
    const { clock, nodes, onSent, files, latencyMs = 0 } = this.#options;
    const client = this.#clients.get(dest);
    const node = nodes.get(dest);
    if (client !== undefined) {
      client(message, from.id);
    } else if (node !== undefined) {
      const carries = body.in_reply_to === undefined ? 'requests' : 'replies';
      const connection = String(body.connection ?? '');
      const id = ++this.#lastMessage;
      const recorded = files?.addMessage(id, from.name, node.name, text);
      const onArrival = onSent({ from, to: node, body, text, id });
      const carry = () => {
        this.counts.offered(from.id, node.id, carries);
        const arrive = () => {
          this.counts.received(from.id, node.id, carries);
          recorded?.delivered(node.machine.isUp);
          onArrival?.();
          node.deliver(this.#isKnown(src) ? src : from.name, text);
        };
        this.network.sendInOrder(
          from.id,
          node.id,
          carries,
          connection,
          arrive,
          body.type,
          recorded,
        );
      };
      if (latencyMs === 0) carry();
      else clock.after(latencyMs * NS_PER_MS, carry);
      return id;
    } else if (isService(dest)) {
      this.#hasServed = true;
      clock.after(CONNECTION_NS, () => {
        const reply = this.#services.reply(dest, from.name, parseMarked(text) as MessageBody);
        clock.after(CONNECTION_NS, () => from.deliver(dest, stringifyMarked(reply)));
      });
    } else if (!isClient(dest)) {
      const known = sortNodeNames(nodes.keys()).join(', ');
      const problem = `sent a message to '${dest}', which does not exist. The nodes are ${known}`;
      this.#options.onMistake(from.id, problem);
    }
    return null;
  }

  /** Sends a client's request. */
  request(
    client: string,
    host: ClientHost,
    node: ProgramNode,
    body: MessageBody,
    timeoutMs: number,
    keepsWaiting?: () => boolean,
  ): Promise<ProgramAnswer> {
    const { clock } = this.#options;
    const id = ++this.#lastRequest;
    return clock.wait<ProgramAnswer>((done) => {
      if (!node.isServing) {
        clock.after(CONNECTION_NS, () => done({ error: 'no connection', isSent: false }));
        return;
      }
      let isOpen = true;
      const end = (answer: ProgramAnswer) => {
        isOpen = false;
        timeout.cancel();
        this.#open.delete(node.id, onBroken);
        this.#clients.delete(client);
        done(answer);
      };
      let stray: { readonly from: NodeId; readonly text: string } | undefined;
      const giveUp = () => {
        if (stray !== undefined && !this.#answeredTypes.has(body.type))
          this.#options.onMistake(stray.from, describeStrayAnswer(stray.text));
        if (keepsWaiting?.()) timeout = clock.after(PATIENT_NS, giveUp);
        else end({ error: 'timeout', isSent: true });
      };
      let timeout = clock.after(timeoutMs * NS_PER_MS, giveUp);
      const onBroken = () => {
        clock.after(CONNECTION_NS, () => end({ error: 'connection lost', isSent: true }));
      };
      this.#open.add(node.id, onBroken);
      this.#clients.set(client, (answer, from) => {
        const sentNs = clock.nowNs();
        const { type, in_reply_to: repliedId } = answer.body;
        if (type === `${body.type}_ok`) {
          if (typeof repliedId === 'number') this.#answeredTypes.add(body.type);
          else stray = { from, text: answer.text };
        }
        // The client is connected only to the node that it asked, even if another one answers.
        this.network.send(node.id, host, 'replies', () => {
          const { body: reply, text } = answer;
          if (reply.in_reply_to !== id) return;
          if (isOpen) this.#options.onAnswer?.(from, answer, id, sentNs);
          end({ reply, text });
        });
      });
      this.counts.offered(host, node.id, 'requests');
      this.network.send(host, node.id, 'requests', () => {
        this.counts.received(host, node.id, 'requests');
        node.deliver(client, JSON.stringify({ ...body, msg_id: id }));
      });
    });
  }

  /** Breaks all connections of clients to a node that died. */
  breakConnections(node: NodeId): void {
    this.#open.breakAll(node);
  }

  /**
   * Nodes may forward a client's request in its name, so that another one replies to the client.
   */
  #isKnown(src: Json | undefined): src is string {
    return typeof src === 'string' && (isClient(src) || this.#options.nodes.has(src));
  }
}

function isClient(name: string): boolean {
  return /^c\d+$/.test(name);
}
