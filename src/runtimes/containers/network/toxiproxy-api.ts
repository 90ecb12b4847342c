import { Agent, type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';

/** A call that takes longer counts as failed. */
const CALL_TIMEOUT_MS = 5_000;
const BAD_REQUEST = 400;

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
  readonly #url: string;
  /** Unlike the global agent, it never uses a proxy. It closes idle connections before Toxiproxy does. */
  readonly #agent = new Agent({ keepAlive: true, timeout: CALL_TIMEOUT_MS });

  constructor(url: string) {
    this.#url = url;
  }

  version(): Promise<string> {
    return inTime(this.#call('GET', '/version'));
  }

  list(): Promise<ListedProxies> {
    return inTime(this.#call('GET', '/proxies').then(JSON.parse));
  }

  /** @param path below `/proxies`, as in all methods */
  async post(path: string, body: object): Promise<void> {
    await inTime(this.#call('POST', `/proxies${path}`, body));
  }

  async delete(path: string): Promise<void> {
    await inTime(this.#call('DELETE', `/proxies${path}`));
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
    const body = { attributes, toxicity: 'unchanged' };
    await inTime(this.#send('PATCH', `/proxies${path}`, body).then(text));
  }

  async #call(method: string, path: string, body?: object): Promise<string> {
    const response = await this.#send(method, path, body);
    const answer = await text(response);
    if (Number(response.statusCode) >= BAD_REQUEST) throw new Error(answer.trim());
    return answer;
  }

  /** A start makes hundreds of calls, and `fetch` needs much more CPU time for each. */
  #send(method: string, path: string, body?: object): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      request(this.#url + path, { method, agent: this.#agent }, resolve)
        .on('error', reject)
        .end(JSON.stringify(body));
    });
  }
}

async function inTime<T>(call: Promise<T>): Promise<T> {
  try {
    return await within(call, CALL_TIMEOUT_MS);
  } catch (error) {
    throw new HarnessError(`Toxiproxy failed: ${messageOf(error)}`, { cause: error });
  }
}
