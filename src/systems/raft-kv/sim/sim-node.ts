import type { Random } from '../../../base/random.ts';
import type { ProcessEvent } from '../../../contract/node-files.ts';
import { SimClock } from '../../../runtimes/simulator/sim-clock.ts';
import type { SimDisk } from '../../../runtimes/simulator/sim-disk.ts';
import type { VirtualTime } from '../../../runtimes/simulator/virtual-time.ts';
import type { Disk, Host, Timer } from '../../../store/server/host.ts';
import { isReply, type PeerMessage } from '../../../store/server/peer-messages.ts';
import type {
  AdminOrder,
  AdminReply,
  ClientReply,
  ClientRequest,
  NodeId,
  ServerConfig,
  Status,
} from '../../../store/server/protocol.ts';
import { Server, type ServerRules } from '../../../store/server/server.ts';
import type { TraceRecord } from '../../../store/server/trace.ts';

/** What a simulated node needs from its environment. */
export interface SimEnvironment {
  readonly virtualTime: VirtualTime;
  makeDisk(random: Random, later: (delayNs: number, action: () => void) => void): SimDisk;
  /** Sends a message over the network. */
  send(from: NodeId, to: NodeId, isReply: boolean, message: PeerMessage): void;
  trace(node: NodeId, record: TraceRecord): void;
  /** Called when its process starts or ends, and when its disk fails. */
  record?(node: NodeId, event: ProcessEvent): void;
  /** Called when the node ended itself. */
  died(node: NodeId, reason: string): void;
  /** Default: the rules of the paper. */
  readonly rules?: ServerRules;
}

/**
 * One simulated machine. Its clocks and disk are permanent, its server process can die and restart.
 * Callbacks for a dead process are dropped. Events for a paused process wait.
 */
export class SimNode {
  readonly id: NodeId;
  readonly clock: SimClock;
  readonly disk: SimDisk;
  readonly #config: ServerConfig;
  readonly #random: Random;
  readonly #environment: SimEnvironment;
  #server: Server | null = null;
  /** Number of the current process. Callbacks of earlier ones are dropped. */
  #process = 0;
  /** Whether the process has read its disk. Before that it accepts no clients. */
  #isServing = false;
  #isPaused = false;
  /** Whether it handles what it missed during a pause. */
  #isCatchingUp = false;
  #postponed = new PostponedEvents();
  /** Called with the result of the start in progress. */
  #onStarted: (error: Error | null) => void = () => {};

  constructor(config: ServerConfig, random: Random, environment: SimEnvironment) {
    this.id = config.id;
    this.#config = config;
    this.#random = random.fork('host');
    this.#environment = environment;
    this.clock = new SimClock(environment.virtualTime);
    const later = (delayNs: number, action: () => void) => {
      environment.virtualTime.after(delayNs, this.#forThisProcess('disk', action));
    };
    this.disk = environment.makeDisk(random.fork('disk'), later);
    this.disk.onFailure = (call) => environment.record?.(this.id, `failed ${call}`);
  }

  get isUp(): boolean {
    return this.#server !== null;
  }

  get isServing(): boolean {
    return this.#isServing;
  }

  /** Null if the node is down, paused or still reading its disk. */
  status(hasTraffic?: boolean): Status | null {
    return this.#isPaused ? null : (this.#server?.status(hasTraffic) ?? null);
  }

  /** Executes an operator's order; null if the node does not answer. */
  order(order: AdminOrder): AdminReply | null {
    if (this.#isPaused || !this.#isServing) return null;
    const reply = this.#server?.order(order) ?? null;
    this.#server?.flush();
    return reply;
  }

  start(done: (error: Error | null) => void): void {
    this.#environment.record?.(this.id, 'start');
    this.#process += 1;
    this.#onStarted = (error) => {
      this.#onStarted = () => {};
      done(error);
    };
    this.#server = new Server(this.#host(), this.#config, this.#environment.rules);
    this.#server.start((error) => {
      this.#isServing = error === null;
      this.#onStarted(error);
      // Calls that it has left to its disk would block those of the next process.
      if (error !== null) this.kill('exit');
    });
  }

  /** SIGKILL. */
  kill(why: 'crash' | 'exit' = 'crash'): void {
    if (this.#server === null) return;
    this.#environment.record?.(this.id, why);
    this.#end();
    this.disk.kill();
    this.#onStarted(null);
  }

  powerCut(): void {
    this.#environment.record?.(this.id, 'power cut');
    if (this.#server !== null) this.#end();
    this.disk.cutPower();
    this.#onStarted(null);
  }

  pause(): void {
    // A node that is down has no process to pause.
    this.#isPaused = this.#server !== null;
  }

  resume(): void {
    this.#isPaused = false;
    for (const events of this.#postponed.takeAll(this.#random)) {
      // A process handles all that it reads from a connection at once before it sends anything.
      this.#isCatchingUp = true;
      for (const event of events) event();
      this.#isCatchingUp = false;
      this.#flush();
    }
  }

  receive(from: NodeId, message: PeerMessage): void {
    if (this.#isPaused) {
      return this.#postpone(`node ${from}`, () => this.receive(from, message));
    }
    this.#server?.onPeerMessage(from, message);
    this.#flush();
  }

  /** `reply` is called at most once, and never if the process dies first. */
  request(clientHost: string, request: ClientRequest, reply: (reply: ClientReply) => void): void {
    if (this.#isPaused) {
      return this.#postpone(clientHost, () => this.request(clientHost, request, reply));
    }
    this.#server?.onClientRequest(clientHost, request, reply);
    this.#flush();
  }

  #flush(): void {
    if (!this.#isCatchingUp) this.#server?.flush();
  }

  #end(): void {
    this.#server?.stop();
    this.#server = null;
    this.#process += 1;
    this.#isServing = false;
    this.#isPaused = false;
    this.#postponed = new PostponedEvents();
  }

  /**
   * Wraps an action for the current process: it waits while the process is paused, and is dropped
   * if the process is dead.
   *
   * @param source where the event comes from; see `PostponedEvents`
   */
  #forThisProcess(source: string, action: () => void): () => void {
    const process = this.#process;
    const run = () => {
      if (process !== this.#process) return;
      if (this.#isPaused) this.#postpone(source, run);
      else action();
    };
    return run;
  }

  /** Keeps an event until the process continues. If it dies before, the event is lost with it. */
  #postpone(source: string, event: () => void): void {
    this.#postponed.add(source, event);
  }

  #host(): Host {
    const { id, clock } = this;
    const disk: Disk = this.disk;
    return {
      id,
      disk,
      monotonicMs: () => clock.monotonicMs(),
      wallMs: () => clock.wallMs(),
      setTimer: (delayMs, callback): Timer =>
        clock.setTimer(delayMs, this.#forThisProcess('timers', callback)),
      randomInt: (limit) => this.#random.int(limit),
      send: (to, message) => this.#environment.send(id, to, isReply(message), message),
      trace: (record) => this.#environment.trace(id, record),
      fatal: (reason) => {
        this.#onStarted(new Error(reason));
        this.kill('exit');
        this.#environment.died(id, reason);
      },
    };
  }
}

/**
 * Events that a paused process has not seen yet. When it continues, it reads everything that has
 * arrived on one connection, then on the next, in no certain order. So it may answer a client
 * before it reads an older message from its successor.
 */
export class PostponedEvents {
  #bySource = new Map<string, (() => void)[]>();

  /** @param source the connection, the disk or the timers: their own events stay in order */
  add(source: string, event: () => void): void {
    const events = this.#bySource.get(source);
    if (events === undefined) this.#bySource.set(source, [event]);
    else events.push(event);
  }

  /** Removes and returns all events, those of each source in a list of their own. */
  takeAll(random: Random): readonly (readonly (() => void)[])[] {
    const sources = [...this.#bySource.values()];
    this.#bySource = new Map();
    return random.shuffle(sources);
  }
}
