import { Toxiproxy } from 'toxiproxy-node-client';
import { bypassProxy } from '../../../base/bypass-proxy.ts';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';

/** A call that takes longer counts as failed. */
const CALL_TIMEOUT_MS = 5_000;

/** The attributes of a `latency` toxic, in ms. */
export interface Delay {
  readonly latency: number;
  readonly jitter: number;
}

/** Toxiproxy's list of its proxies, by name. */
export type ListedProxies = Readonly<
  Record<string, { readonly toxics: readonly { name: string; attributes: Partial<Delay> }[] }>
>;

/** Calls Toxiproxy's HTTP API. Each method throws a HarnessError if it fails or takes too long. */
export class ToxiproxyApi {
  readonly #client: Toxiproxy;

  constructor(url: string) {
    bypassProxy();
    this.#client = new Toxiproxy(url);
  }

  version(): Promise<string> {
    return inTime(this.#client.getVersion());
  }

  async list(): Promise<ListedProxies> {
    return (await inTime(this.#client.getApi().get<ListedProxies>(this.#locate('')))).data;
  }

  /** @param path below `/proxies`, as in all methods */
  async post(path: string, body: object): Promise<void> {
    await inTime(this.#client.getApi().post(this.#locate(path), body));
  }

  async delete(path: string): Promise<void> {
    await inTime(this.#client.getApi().delete(this.#locate(path)));
  }

  /** Changes a delay, also for the data that is already waiting. This hangs on a clogged stream. */
  async interruptDelay(path: string, attributes: Delay): Promise<void> {
    await this.post(path, { attributes });
  }

  /**
   * Changes a delay for all further data, and never waits for a connection. Toxiproxy 2.12 decodes a
   * request straight into the running toxic. If another field is invalid, it returns before it
   * interrupts the connections. No document promises that, so the caller must check `list`.
   */
  async setDelay(path: string, attributes: Delay): Promise<void> {
    const body = JSON.stringify({ attributes, toxicity: 'unchanged' });
    await inTime(
      fetch(this.#locate(path), { method: 'PATCH', body }).then((answer) => answer.text()),
    );
  }

  #locate(path: string): string {
    return `${this.#client.host}/proxies${path}`;
  }
}

async function inTime<T>(call: Promise<T>): Promise<T> {
  try {
    return await within(call, CALL_TIMEOUT_MS);
  } catch (error) {
    throw new HarnessError(`Toxiproxy failed: ${messageOf(error)}`, { cause: error });
  }
}
