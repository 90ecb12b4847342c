import { Agent, type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { type Latency, type Toxic, Toxiproxy } from 'toxiproxy-node-client';
import { HttpClient, type HttpResponse } from 'toxiproxy-node-client/dist/HttpClient.js';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';

/** A call that takes longer counts as failed. */
const CALL_TIMEOUT_MS = 5_000;
const BAD_REQUEST = 400;

/** The toxics of all proxies, by the name of the proxy. */
type ListedToxics = Readonly<
  Record<string, { readonly toxics: readonly { name: string; attributes: Partial<Latency> }[] }>
>;

/**
 * A client whose calls, and those of its proxies and toxics, throw a HarnessError if they fail or
 * take too long.
 */
export function connectToxiproxy(url: string): Toxiproxy {
  const client = new Toxiproxy(url);
  client.api = new Transport();
  return client;
}

/** The library cannot list toxics: `getAll` drops them from this answer. */
export async function listToxics(client: Toxiproxy): Promise<ListedToxics> {
  return (await client.getApi().get<ListedToxics>(`${client.host}/proxies`)).data;
}

/** Changes a delay, also for the data that is already waiting. This hangs on a clogged stream. */
export async function interruptDelay(toxic: Toxic<Latency>, attributes: Latency): Promise<void> {
  await toxic.update({ ...toxic.toJson(), attributes });
}

/**
 * Changes a delay for all further data, and never waits for a connection. Toxiproxy 2.12 decodes a
 * request straight into the running toxic. If another field is invalid, it refuses the request
 * before it interrupts the connections. No document promises that, so the caller must check
 * `listToxics`.
 */
export async function setDelay(toxic: Toxic<Latency>, attributes: Latency): Promise<void> {
  try {
    await toxic.update({ ...toxic.toJson(), attributes, toxicity: 'invalid' as never });
  } catch (error) {
    if (!(error instanceof Refusal && error.status === BAD_REQUEST)) throw error;
  }
}

/** An error with which Toxiproxy has answered. */
class Refusal extends HarnessError {
  readonly status: number;

  constructor(status: number, reason: string) {
    super(`Toxiproxy failed: ${reason}`);
    this.status = status;
  }
}

/**
 * Carries the library's requests. Its own transport has no time limit, discards Toxiproxy's reason
 * for an error, and may use the HTTP proxy that the environment names.
 */
class Transport extends HttpClient {
  /**
   * Unlike the global agent, it never uses a proxy. It closes idle connections before Toxiproxy
   * does.
   */
  readonly #agent = new Agent({ keepAlive: true, timeout: CALL_TIMEOUT_MS });

  override async get<T>(url: string): Promise<HttpResponse<T>> {
    return { data: await inTime(this.#send('GET', url).then(JSON.parse)) };
  }

  override async post<T>(url: string, body?: unknown): Promise<HttpResponse<T>> {
    return { data: await inTime(this.#send('POST', url, body).then(JSON.parse)) };
  }

  override async delete(url: string): Promise<void> {
    await inTime(this.#send('DELETE', url));
  }

  override getText(url: string): Promise<string> {
    return inTime(this.#send('GET', url));
  }

  async #send(method: string, url: string, body?: unknown): Promise<string> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(url, { method, agent: this.#agent }, resolve)
        .on('error', reject)
        .end(JSON.stringify(body));
    });
    const answer = await text(response);
    const status = Number(response.statusCode);
    if (status >= BAD_REQUEST) throw new Refusal(status, answer.trim());
    return answer;
  }
}

async function inTime<T>(call: Promise<T>): Promise<T> {
  try {
    return await within(call, CALL_TIMEOUT_MS);
  } catch (error) {
    if (error instanceof Refusal) throw error;
    throw new HarnessError(`Toxiproxy failed: ${messageOf(error)}`, { cause: error });
  }
}
