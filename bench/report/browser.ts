import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];
const ADDRESS = /^DevTools listening on (ws:\/\/\S+)$/;

/** The part of a `WebSocket` that is used here. Node 20 has it with `--experimental-websocket`. */
interface Socket {
  send(text: string): void;
  close(): void;
  onopen: (() => void) | null;
  onmessage: ((event: { readonly data: string }) => void) | null;
}

/** Chromium's reply to a command of the DevTools protocol. */
interface Answer {
  readonly id?: number;
  readonly result?: object;
  readonly error?: { readonly message: string };
}

/** A page in a browser without a window, controlled by the DevTools protocol. */
export class Browser {
  readonly #process: ChildProcess;
  readonly #socket: Socket;
  readonly #profile: string;
  readonly #waiting = new Map<number, (answer: Answer) => void>();
  #session: string | undefined;
  #calls = 0;

  private constructor(process: ChildProcess, socket: Socket, profile: string) {
    this.#process = process;
    this.#socket = socket;
    this.#profile = profile;
    socket.onmessage = ({ data }) => {
      const answer = JSON.parse(data) as Answer;
      if (answer.id !== undefined) this.#waiting.get(answer.id)?.(answer);
    };
  }

  /** @throws Error if no browser is installed */
  static async start(width: number, height: number): Promise<Browser> {
    const profile = mkdtempSync(join(tmpdir(), 'splitbrain-browser-'));
    const args = [
      ...['--headless', '--no-sandbox', '--hide-scrollbars', '--remote-debugging-port=0'],
      ...[`--user-data-dir=${profile}`, `--window-size=${width},${height}`, 'about:blank'],
    ];
    for (const name of NAMES) {
      const process = spawn(name, args, { stdio: ['ignore', 'ignore', 'pipe'] });
      const address = await addressOf(process);
      if (address === null) continue;
      const { WebSocket } = globalThis as unknown as { WebSocket: new (url: string) => Socket };
      const socket = new WebSocket(address);
      await new Promise<void>((resolve) => {
        socket.onopen = () => resolve();
      });
      const browser = new Browser(process, socket, profile);
      await browser.#openPage();
      return browser;
    }
    throw new Error(`none of these browsers is installed: ${NAMES.join(', ')}`);
  }

  async #openPage(): Promise<void> {
    const { targetId } = await this.#call<{ targetId: string }>('Target.createTarget', {
      url: 'about:blank',
    });
    const { sessionId } = await this.#call<{ sessionId: string }>('Target.attachToTarget', {
      targetId,
      flatten: true,
    });
    this.#session = sessionId;
  }

  async open(url: string): Promise<void> {
    await this.#call('Page.navigate', { url });
  }

  /** The value of an expression in the page, which may be a promise. */
  async evaluate<T>(expression: string): Promise<T> {
    const options = { expression, awaitPromise: true, returnByValue: true };
    const { result, exceptionDetails } = await this.#call<{
      result: { value: T };
      exceptionDetails?: { text: string };
    }>('Runtime.evaluate', options);
    if (exceptionDetails !== undefined) throw new Error(exceptionDetails.text);
    return result.value;
  }

  /** A picture of an element, larger than on the screen. */
  async picture(selector: string): Promise<Buffer> {
    const clip = await this.evaluate<object>(`(() => {
      const { x, y, width, height } = document.querySelector('${selector}').getBoundingClientRect();
      return { x: x + scrollX, y: y + scrollY, width, height, scale: 1.5 };
    })()`);
    const options = { format: 'png', captureBeyondViewport: true, clip };
    const { data } = await this.#call<{ data: string }>('Page.captureScreenshot', options);
    return Buffer.from(data, 'base64');
  }

  async close(): Promise<void> {
    const ended = new Promise((resolve) => this.#process.once('exit', resolve));
    this.#socket.close();
    this.#process.kill();
    await ended;
    rmSync(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }

  async #call<T>(method: string, params: object): Promise<T> {
    const id = ++this.#calls;
    const session = this.#session === undefined ? {} : { sessionId: this.#session };
    const answered = new Promise<Answer>((resolve) => this.#waiting.set(id, resolve));
    this.#socket.send(JSON.stringify({ id, method, params, ...session }));
    const { result, error } = await answered;
    this.#waiting.delete(id);
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result as T;
  }
}

/** Null if the program cannot be started. */
async function addressOf(process: ChildProcess): Promise<string | null> {
  const failed = new Promise<null>((resolve) => process.once('error', () => resolve(null)));
  const read = async () => {
    if (process.stderr === null) return null;
    for await (const line of createInterface({ input: process.stderr })) {
      const address = ADDRESS.exec(line)?.[1];
      if (address !== undefined) return address;
    }
    return null;
  };
  return await Promise.race([failed, read()]);
}
