import type { SessionOptions } from '../../../../workloads/workload.ts';
import type { Random } from '../../../base/random.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { errorAnswer, okAnswer, type StoreAnswer } from './answer.ts';
import { NO_SESSION_ID, WRONG_ANSWER } from './impossible-errors.ts';
import { type EmptyReply, NodeChooser } from './route.ts';
import type { StoreClient, StoreCommand, StoreReply, StoreRequest } from './store-client.ts';

/** What a process can ask for. `StoreSession` opens sessions by itself. */
export type SessionCommand = Exclude<StoreCommand, { readonly op: 'open' }>;

/** Refusals that no retry can turn into an answer. */
const FINAL_ERRORS: ReadonlySet<string> = new Set([
  'bad_request',
  'too_large',
  'stale_sequence',
  NO_SESSION_ID,
]);

/**
 * Executes the operations of one process. It opens a session before the first write. All attempts
 * of a write carry the same session and sequence number, so the store applies it only once. Reads
 * change nothing and need no session.
 */
export class StoreSession {
  readonly #options: RetryOptions;
  #id: number | null = null;
  #lastSeq = 0;
  #state: 'idle' | 'busy' | 'retired' = 'idle';

  constructor(client: StoreClient, { pinnedTo, home, ...others }: SessionOptions) {
    const route = new NodeChooser({ nodes: client.nodes, pinnedTo, home });
    this.#options = { ...others, client, route };
  }

  /**
   * Executes one operation, with as many attempts as fit into its time.
   *
   * @throws Error if the previous operation is still running, or ended with `info` and so may still
   *   take effect: a process has only one operation at a time
   */
  async execute(command: SessionCommand): Promise<StoreAnswer> {
    if (this.#state !== 'idle')
      throw new Error(`a ${this.#state} process cannot start an operation`);
    this.#state = 'busy';
    const isRead = command.op === 'get';
    const retry = new Retry(this.#options, isRead);
    const answer = await (isRead ? this.#read(command, retry) : this.#write(command, retry));
    this.#state = answer.type === 'info' ? 'retired' : 'idle';
    return answer;
  }

  /** A read has no effect. So without an answer it is `fail`, never `info`. */
  async #read(command: SessionCommand, retry: Retry): Promise<StoreAnswer> {
    let last: EmptyReply | null = null;
    while (retry.hasTime) {
      const reply = await retry.ask({ command });
      if (reply.ok) return okAnswer(reply);
      last = reply;
      if (FINAL_ERRORS.has(reply.error)) break;
      await retry.afterRefusal(reply);
    }
    return errorAnswer('fail', last);
  }

  /**
   * A write is `fail` only if every attempt certainly had no effect. An attempt with an unknown
   * outcome may still be applied later, even if all later attempts were refused.
   */
  async #write(command: SessionCommand, retry: Retry): Promise<StoreAnswer> {
    let last: EmptyReply | null = null;
    let inDoubt: EmptyReply | null = null;
    let seq: number | null = null;
    while (retry.hasTime) {
      if (this.#id === null) {
        last = await this.#open(retry);
        if (last === null) continue;
        if (FINAL_ERRORS.has(last.error)) break;
        await retry.afterRefusal(last);
        continue;
      }
      seq ??= ++this.#lastSeq;
      const reply = await retry.ask({ session: this.#id, seq, command });
      if (reply.ok) return writeAnswer(reply);
      // Final, even if the outcome of an earlier attempt is unknown: the store applies only one
      // attempt of a write, and answers all of them with its result.
      if (reply.error === 'mismatch') return errorAnswer('fail', reply);
      last = reply;
      if (!reply.definite) inDoubt = reply;
      if (FINAL_ERRORS.has(reply.error)) break;
      if (reply.error === 'unknown_session') {
        this.#id = null;
        seq = null;
        // In a new session, the store would not recognize the write, and might apply it a second
        // time.
        if (inDoubt !== null) break;
      }
      await retry.afterRefusal(reply);
    }
    return inDoubt === null ? errorAnswer('fail', last) : errorAnswer('info', inDoubt);
  }

  /**
   * Tries once to open a session. If the answer is lost, the next attempt opens another one: an
   * unused session does no harm.
   */
  async #open(retry: Retry): Promise<EmptyReply | null> {
    const reply = await retry.ask({ command: { op: 'open' } });
    if (!reply.ok) return reply;
    if (typeof reply.value !== 'number') {
      return { ok: false, error: NO_SESSION_ID, definite: true, node: reply.node };
    }
    this.#id = reply.value;
    this.#lastSeq = 0;
    return null;
  }
}

/**
 * Writes return no value. If there is one, it answers another request, so the outcome of the write
 * is unknown.
 */
function writeAnswer(reply: Extract<StoreReply, { ok: true }>): StoreAnswer {
  if (reply.value === null) return okAnswer(reply);
  const { node, logIndex, term } = reply;
  return errorAnswer('info', {
    ok: false,
    error: WRONG_ANSWER,
    definite: false,
    node,
    logIndex,
    term,
  });
}

/**
 * Each attempt gets a quarter of the operation's time, so that one silent node does not use it all
 * up.
 */
const ATTEMPTS_PER_OPERATION = 4;

/** The pause after a refusal doubles each time, up to the longest. Jitter then adds up to 100%. */
const FIRST_PAUSE_MS = 20;
const LONGEST_PAUSE_MS = 160;

/** How a client sends an operation until it has an answer. */
interface RetryOptions extends Pick<SessionOptions, 'keepsWaiting'> {
  readonly client: StoreClient;
  readonly route: NodeChooser;
  readonly random: Random;
  /** For one operation, including all its attempts. */
  readonly timeoutMs: number;
}

/**
 * The attempts of one operation: how long each may take, which node it goes to, and the pauses
 * between.
 */
class Retry {
  readonly #options: RetryOptions;
  #deadlineNs: number;
  #pauseMs = FIRST_PAUSE_MS;

  constructor(options: RetryOptions, isRead: boolean) {
    this.#options = options;
    this.#deadlineNs = options.client.clock.nowNs() + options.timeoutMs * NS_PER_MS;
    options.route.beginOperation(isRead);
  }

  /** A patient client gets the time for one more attempt, again and again. */
  get hasTime(): boolean {
    const { client, keepsWaiting } = this.#options;
    if (this.#remainingMs <= 0 && keepsWaiting?.())
      this.#deadlineNs = client.clock.nowNs() + this.#attemptMs * NS_PER_MS;
    return this.#remainingMs > 0;
  }

  ask(request: StoreRequest): Promise<StoreReply> {
    const { client, route } = this.#options;
    return client.request(route.node, request, Math.min(this.#attemptMs, this.#remainingMs));
  }

  get #attemptMs(): number {
    return Math.ceil(this.#options.timeoutMs / ATTEMPTS_PER_OPERATION);
  }

  /** Chooses the next node after a refusal. Pauses first, unless the reply named the leader. */
  async afterRefusal(reply: EmptyReply): Promise<void> {
    const { client, route, random } = this.#options;
    if (route.moveOn(reply)) return;
    const jitteredMs = this.#pauseMs + random.int(this.#pauseMs);
    this.#pauseMs = Math.min(2 * this.#pauseMs, LONGEST_PAUSE_MS);
    if (this.hasTime) await client.clock.sleep(Math.min(jitteredMs, this.#remainingMs));
  }

  /** Rounded up to whole milliseconds, so that every wait advances even a coarse clock. */
  get #remainingMs(): number {
    return Math.ceil((this.#deadlineNs - this.#options.client.clock.nowNs()) / NS_PER_MS);
  }
}
