import type { Scheduler } from '../../../base/clock.ts';
import { HarnessError } from '../../../base/errors.ts';
import type { ExitFacts } from '../../../base/exits/judge-exit.ts';
import { findExitHarm } from '../../../base/exits/judge-exit.ts';
import { RestartError } from '../../../base/failed-restart.ts';
import type { NodeId } from '../../../base/network.ts';
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';
import { formatSeconds, NS_PER_MS } from '../../../base/time.ts';
import { maskUncaught } from '../../../base/uncaught.ts';
import { type Message, type MessageBody, parseMessages } from '../../common/maelstrom-messages.ts';
import type { MachineEvents, NodeMachine, ProgramExit } from '../machine.ts';
import { describeStrayAnswer, NO_OUTPUT, shortenLine } from '../maelstrom/mistakes.ts';
import type { NodeLog } from './node-log.ts';

/** As long as in Maelstrom, because some languages start slowly. */
const START_TIMEOUT_MS = 10_000;
/** A later start may take so many times as long as the first one, if that is longer. */
const RESTART_FACTOR = 5;
const SETUP_TIMEOUT_MS = 1000;
/** The client that starts the nodes, and asks them who leads. No fault touches its messages. */
const CONTROL = 'c0';

/** What one node that runs a program needs from its cluster. */
export interface ProgramNodeOptions {
  readonly id: NodeId;
  readonly name: string;
  /** Of all nodes of the cluster. */
  readonly names: readonly string[];
  /** What the program is told after each start, before clients use it. */
  readonly setup: readonly MessageBody[];
  readonly clock: Scheduler;
  readonly log: NodeLog;
  /** Called with each message to somebody else, and when it leaves. */
  readonly onMessage: (message: Message, atNs: number) => void;
  /** Called with each reply to a question of `ask`, also if it was another node's. */
  readonly onReply: (reply: MessageBody) => void;
  /** A number that no node of the cluster has had in a question. */
  readonly nextQuestion: () => number;
  /** Called when a fault stops the program. */
  readonly onKill: (how: 'crash' | 'power cut' | 'shutdown') => void;
  /** Called just before each start of the program. */
  readonly onStart: (hasLostPower: boolean) => void;
  /** Called if the program prints what is no message. */
  readonly onMistake: (problem: string) => void;
  /**
   * Called if the program ends although nobody stopped it.
   *
   * @param servedMs how long ago it confirmed its start; null if it has not
   */
  readonly onEnded: (exit: ProgramExit, servedMs: number | null) => void;
  makeMachine(events: MachineEvents): NodeMachine;
}

/** One node: a machine, and what the protocol says about its program. */
export class ProgramNode {
  readonly id: NodeId;
  readonly name: string;
  readonly machine: NodeMachine;
  readonly #options: ProgramNodeOptions;
  readonly #waiting = new Map<number, (reply: MessageBody | null) => void>();
  /**
   * The difference between the machine's wall clock and the cluster's clock, before anybody skewed
   * it.
   */
  readonly #epochMs: number;
  #starts = 0;
  #startTimeoutMs = START_TIMEOUT_MS;
  /** When the program confirmed that it started; null if it is down or still starting. */
  #servingNs: number | null = null;
  #isPaused = false;
  #hasLostPower = false;
  #hasPrinted = false;
  /** Its last line that looks like an answer, although no question waits for it. */
  #strayAnswer: string | null = null;

  constructor(options: ProgramNodeOptions) {
    this.id = options.id;
    this.name = options.name;
    this.#options = options;
    this.machine = options.makeMachine({
      line: (line, atNs) => this.#receive(line, atNs),
      log: (bytes, virtualNs) => options.log.write(bytes, virtualNs),
      ended: ({ uncaught, ...exit }) =>
        this.#onEnded({ ...exit, ...(uncaught && { uncaught: maskUncaught(uncaught) }) }),
      stopped: (exit) => {
        if (findExitHarm(this.readExit(exit)) !== 'stall') this.#onEnded(exit);
      },
    });
    this.#epochMs = (this.machine.clock?.wallMs ?? 0) - options.clock.nowNs() / NS_PER_MS;
  }

  /** How far the machine's wall clock is off; null if nobody knows. */
  get wallOffsetMs(): number | null {
    const { clock } = this.machine;
    return clock === undefined
      ? null
      : clock.wallMs - this.#epochMs - this.#options.clock.nowNs() / NS_PER_MS;
  }

  /** How often its program has started. */
  get starts(): number {
    return this.#starts;
  }

  /** Whether the program has confirmed that it started. */
  get isServing(): boolean {
    return this.#servingNs !== null;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** @returns why it did not start, as the end of a sentence; null if it did */
  async start(): Promise<string | null> {
    const { names, setup, clock, log } = this.#options;
    this.#starts += 1;
    const start = this.#starts;
    const startNs = clock.nowNs();
    log.forget();
    this.#options.onStart(this.#hasLostPower);
    this.#hasLostPower = false;
    this.machine.start();
    const init = { type: 'init', node_id: this.name, node_ids: names };
    const reply = await this.ask(init, this.#startTimeoutMs);
    if (reply?.type === 'init_ok') {
      for (const request of setup) await this.ask(request, SETUP_TIMEOUT_MS);
    }
    // Another fault may have stopped it meanwhile, and somebody else started it again.
    if (start !== this.#starts) return null;
    if (!this.machine.isUp) return 'ended before it answered init';
    if (reply?.type === 'init_ok') {
      this.#servingNs = clock.nowNs();
      this.#strayAnswer = null;
      const slowMs = (RESTART_FACTOR * (this.#servingNs - startNs)) / NS_PER_MS;
      if (start === 1) this.#startTimeoutMs = Math.max(START_TIMEOUT_MS, Math.ceil(slowMs));
      return null;
    }
    if (reply !== null)
      return `answered init with ${maskKnownSecrets(JSON.stringify(reply))}, not with {"type":"init_ok"}`;
    const silence = `did not answer init within ${formatSeconds(this.#startTimeoutMs * NS_PER_MS, 0)}`;
    // A program that has answered before knows the protocol.
    const cause = start === 1 ? this.explainSilence() : null;
    return cause === null ? silence : `${silence}. It ${cause}`;
  }

  /** Asks the program on a path that no fault touches. Null if it does not answer in time. */
  async ask(body: MessageBody, timeoutMs: number): Promise<MessageBody | null> {
    const { clock } = this.#options;
    const id = this.#options.nextQuestion();
    return await clock.wait<MessageBody | null>((done) => {
      const end = (reply: MessageBody | null) => {
        timer.cancel();
        this.#waiting.delete(id);
        done(reply);
      };
      const timer = clock.after(timeoutMs * NS_PER_MS, () => end(null));
      this.#waiting.set(id, end);
      this.deliver(CONTROL, JSON.stringify({ ...body, msg_id: id }));
    });
  }

  /** Ends the question that this replies to, if it was this node's. */
  complete(reply: MessageBody): void {
    this.#waiting.get(reply.in_reply_to ?? 0)?.(reply);
  }

  /**
   * Gives the program a message.
   *
   * @param body as JSON
   */
  deliver(src: string, body: string): void {
    this.machine.write(`{"src":"${src}","dest":"${this.name}","body":${body}}`);
  }

  async kill(): Promise<void> {
    if (this.machine.isUp) this.#options.onKill('crash');
    const killed = this.machine.kill();
    this.#reset();
    await killed;
  }

  async shutDown(): Promise<'exited' | 'killed'> {
    const wasUp = this.machine.isUp;
    const end = await this.machine.shutDown?.();
    if (wasUp) this.#options.onKill('shutdown');
    this.#reset();
    return end ?? 'killed';
  }

  async powerCut(): Promise<void> {
    this.#hasLostPower = true;
    this.#options.onKill('power cut');
    const cut = this.machine.powerCut?.();
    this.#reset();
    await cut;
  }

  pause(): void {
    this.#isPaused = this.machine.isUp;
    this.machine.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.machine.resume();
  }

  async close(): Promise<void> {
    await this.machine.close();
    this.#options.log.close();
  }

  /** @param problem the rest of a sentence that begins with the name of the node */
  describe(problem: string): string {
    return `${this.name} ${problem}. ${this.describeLog()}`;
  }

  /** @param problem as for `describe` */
  makeRestartError(problem: string, hasExited = false): Error {
    const [what, output] = [`${this.name} ${problem}`, this.#options.log.listLastLines()];
    const log = output.length === 0 ? [this.describeLog()] : ['Its log ends with:', ...output];
    const message = `${what}. ${log.join('\n')}`;
    if (this.#hasFullRealDisk) return new HarnessError(message);
    return new RestartError(this.id, message, { what, hasExited, output });
  }

  /** What its log and its machine know about an exit. */
  readExit(exit: ProgramExit): ExitFacts {
    const { log } = this.#options;
    return {
      code: exit.code ?? 1,
      log: log.lines,
      uncaught: log.findUncaught(exit),
      isStoppedFromOutside: exit.mayBeMachine,
      hasSimulatedDisk: this.machine.setDiskProblem !== undefined,
    };
  }

  /** How the program ended, in one line. */
  describeEnd(exit: ProgramExit): string {
    return `it ${exit.what}${this.#options.log.findLastWords(exit)}`;
  }

  describeLog(): string {
    return this.#options.log.describe();
  }

  /** Why the program may have fallen silent, in a sentence; null if its log has no exception. */
  describeException(): string | null {
    const { exception } = this.#options.log;
    return exception === '' ? null : `${this.name} still runs, but its log has:\n${exception}`;
  }

  /**
   * The mistake in the protocol that may have kept its answers from us, and its fix.
   *
   * @returns the rest of a sentence that begins with the name of the node; null if none shows
   */
  explainSilence(): string | null {
    if (this.#strayAnswer !== null) return describeStrayAnswer(this.#strayAnswer);
    return this.#hasPrinted || this.#options.log.exception !== '' ? null : NO_OUTPUT;
  }

  get #hasFullRealDisk(): boolean {
    return this.machine.setDiskProblem === undefined && this.#options.log.hasFullDisk;
  }

  #reset(): void {
    this.#servingNs = null;
    this.#isPaused = false;
    for (const end of [...this.#waiting.values()]) end(null);
  }

  #receive(line: string, atNs: number): void {
    const messages = parseMessages(line);
    this.#hasPrinted = true;
    if (messages === null) {
      this.#options.onMistake(
        `printed '${shortenLine(line)}', which is no message as JSON. Print logs to standard error`,
      );
      return;
    }
    this.#options.log.noteMessage();
    for (const message of messages) {
      if (this.#isStray(message)) this.#strayAnswer = line;
      if (message.dest === CONTROL) this.#options.onReply(message.body);
      else this.#options.onMessage(message, atNs);
    }
  }

  /** Other answers than `init_ok` may just be late, or be meant for another node's question. */
  #isStray({ dest, body }: Message): boolean {
    if (body.type !== 'init_ok') return dest === CONTROL && typeof body.in_reply_to !== 'number';
    return dest !== CONTROL || !this.#waiting.has(body.in_reply_to ?? 0);
  }

  #onEnded(exit: ProgramExit): void {
    const nowNs = this.#options.clock.nowNs();
    const servedMs = this.#servingNs === null ? null : (nowNs - this.#servingNs) / NS_PER_MS;
    this.#reset();
    this.#options.onEnded(exit, servedMs);
  }
}
