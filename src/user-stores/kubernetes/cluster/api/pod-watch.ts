import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError, messageOf } from '../../../../base/errors.ts';
import type { Kubectl, KubectlStream } from './kubectl.ts';
import type { Pod } from './resources.ts';

/**
 * The server ends each watch after this time. One that lasts much longer has lost its connection.
 */
const WATCH_S = 20;
const OVERDUE_MS = 5000;
/** How long the API server may be unreachable. */
const OUTAGE_MS = 15_000;
const RETRY_MS = 500;

/** The API's answer to a request for pods. */
interface PodList {
  readonly metadata: { readonly resourceVersion: string };
  readonly items: readonly Pod[];
}

/** Knows the current pod of each name in the namespace. */
export class PodWatch {
  readonly #kubectl: Kubectl;
  readonly #onChange: () => void;
  #pods = new Map<string, Pod>();
  #stream: KubectlStream | null = null;
  #isStopped = false;

  constructor(kubectl: Kubectl, onChange: () => void) {
    this.#kubectl = kubectl;
    this.#onChange = onChange;
  }

  /** Null if no pod has this name now. */
  get(name: string): Pod | null {
    return this.#pods.get(name) ?? null;
  }

  /** Resolves when it is stopped. Rejects with a HarnessError if it loses the API server. */
  async run(): Promise<void> {
    let seenMs = performance.now();
    while (!this.#isStopped) {
      try {
        await this.#follow(await this.#list());
        seenMs = performance.now();
      } catch (error) {
        if (performance.now() - seenMs > OUTAGE_MS) {
          throw new HarnessError(`cannot watch the pods any more: ${messageOf(error)}`);
        }
        await sleep(RETRY_MS);
      }
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#stream?.stop();
  }

  /** @returns the version from which on changes are not in the list */
  async #list(): Promise<string> {
    const list = await this.#kubectl.request<PodList>('get', this.#kubectl.path('pods'));
    this.#pods = new Map(list.items.map((pod) => [pod.metadata.name, pod]));
    if (!this.#isStopped) this.#onChange();
    return list.metadata.resourceVersion;
  }

  async #follow(version: string): Promise<void> {
    if (this.#isStopped) return;
    const query = `pods?watch=true&resourceVersion=${version}&timeoutSeconds=${WATCH_S}`;
    const stream = this.#kubectl.follow(['get', '--raw', this.#kubectl.path(query)], (line) =>
      this.#handle(JSON.parse(line)),
    );
    this.#stream = stream;
    const timer = setTimeout(stream.stop, WATCH_S * 1000 + OVERDUE_MS);
    const errors = await stream.ended;
    clearTimeout(timer);
    if (/^error/im.test(errors)) throw new HarnessError(errors);
  }

  /** After an event of the type `ERROR`, the server ends the watch. */
  #handle({ type, object }: { readonly type: string; readonly object: Pod }): void {
    if (type === 'ERROR' || this.#isStopped) return;
    if (type === 'DELETED') this.#pods.delete(object.metadata.name);
    else this.#pods.set(object.metadata.name, object);
    this.#onChange();
  }
}
