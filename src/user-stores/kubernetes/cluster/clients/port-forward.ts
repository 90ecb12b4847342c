import { connect, type Socket } from 'node:net';
import { HarnessError } from '../../../../base/errors.ts';
import { type Kubectl, type KubectlStream, lastLine } from '../api/kubectl.ts';

/** A forward that has not opened, or has carried no answer, for this long is replaced. */
const SILENCE_MS = 10_000;
/** A forward that was open for this long has worked. */
const STEADY_MS = 5000;
/**
 * Together with `SILENCE_MS`, less than the 30 s after which a run blames an outage on the store.
 */
const BROKEN_MS = 15_000;
const RETRY_MS = 200;
const REFUSAL = /connection refused/i;
/** kubectl also ends if the store refuses or resets a connection inside the pod. */
const STORE_ERROR =
  /(127\.0\.0\.1|\[::1\]|localhost).*(connection refused|reset by peer|broken pipe)/i;

/** The port of a pod to forward to this machine. */
export interface PortForwardOptions {
  readonly kubectl: Pick<Kubectl, 'follow'>;
  readonly pod: string;
  readonly port: number;
  /** Called if no forward has worked for a long time. */
  fail(error: Error): void;
}

/** Connects to a port of one pod through `kubectl port-forward`, which it restarts when needed. */
export class PortForward {
  /** Whether a connection was refused inside the pod, and no answer has come since. */
  isRefused = false;
  readonly #options: PortForwardOptions;
  #stream: KubectlStream | null = null;
  /** The port on this machine; null if the forward did not open. */
  #opening: Promise<number | null> | null = null;
  #unansweredSinceMs: number | null = null;
  #brokenSinceMs: number | null = null;
  #isClosed = false;

  constructor(options: PortForwardOptions) {
    this.#options = options;
  }

  /** Null if the forward is broken now. */
  async connect(): Promise<Socket | null> {
    if (this.#isClosed) return null;
    this.#unansweredSinceMs ??= performance.now();
    // A new forward shows whether the store is silent, or the way to it.
    if (performance.now() - this.#unansweredSinceMs > SILENCE_MS) this.#stream?.stop();
    this.#opening ??= this.#open();
    const port = await this.#opening;
    if (port === null) return null;
    return connect({ host: '127.0.0.1', port, noDelay: true }).on('data', () => {
      this.#unansweredSinceMs = null;
      this.isRefused = false;
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#stream?.stop();
  }

  #open(): Promise<number | null> {
    const { kubectl, pod, port } = this.#options;
    const args = ['port-forward', '--address', '127.0.0.1', `pod/${pod}`, `:${port}`];
    const startMs = performance.now();
    let openMs: number | null = null;
    return new Promise((resolve) => {
      this.#stream = kubectl.follow(args, (line) => {
        const local = /^Forwarding from 127\.0\.0\.1:(\d+)/.exec(line)?.[1];
        if (local === undefined) return;
        openMs = performance.now();
        resolve(Number(local));
      });
      void this.#stream.ended.then((errors) => {
        resolve(null);
        if (STORE_ERROR.test(errors)) this.isRefused = REFUSAL.test(errors);
        const hasWorked = openMs !== null && performance.now() - openMs > STEADY_MS;
        if (hasWorked || (openMs !== null && STORE_ERROR.test(errors))) this.#brokenSinceMs = null;
        else this.#noteBroken(startMs, errors);
        this.#unansweredSinceMs = null;
        this.#opening = Promise.resolve(null);
        setTimeout(() => {
          this.#opening = null;
        }, RETRY_MS).unref();
      });
    });
  }

  #noteBroken(sinceMs: number, errors: string): void {
    const { pod, port, fail } = this.#options;
    this.#brokenSinceMs ??= sinceMs;
    if (this.#isClosed || performance.now() - this.#brokenSinceMs < BROKEN_MS) return;
    const what = `kubectl port-forward to port ${port} of ${pod} has not worked for ${BROKEN_MS / 1000} s`;
    fail(new HarnessError(`${what}, which says nothing about the store: ${lastLine(errors)}`));
  }
}
