import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { UsageError } from '../../../../base/errors.ts';
import { killGroup } from '../../../../base/process-groups.ts';
import { type Body, parseLine } from '../../../maelstrom/messages.ts';

const STDERR_KEPT = 2000;

interface Waiting {
  readonly resolve: (reply: Body) => void;
  readonly reject: (error: Error) => void;
}

export class CommandProcess {
  readonly #command: string;
  readonly #child: ChildProcessByStdio<Writable, Readable, Readable>;
  readonly #waiting = new Map<number, Waiting>();
  #lastId = 0;
  #stderr = '';
  #failure: Error | null = null;

  constructor(command: string, cwd: string, env: Readonly<Record<string, string>>) {
    this.#command = command;
    // In its own process group, Ctrl-C in a terminal does not reach it, and `kill` also ends its children.
    this.#child = spawn(command, {
      cwd,
      shell: true,
      detached: true,
      env: { ...process.env, ...env },
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    this.#child.on('error', (error) => this.#fail(error));
    this.#child.on('close', (code, signal) => this.#onExit(code ?? signal));
    // The command may exit before it has read everything.
    this.#child.stdin.on('error', () => {});
    this.#child.stderr.on('data', (chunk: Buffer) => {
      this.#stderr = `${this.#stderr}${chunk}`.slice(-STDERR_KEPT);
    });
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.#receive(line));
  }

  get isIdle(): boolean {
    return this.#failure === null && this.#waiting.size === 0;
  }

  /** @throws UsageError if the process prints something else */
  request(dest: string, body: Body): Promise<Body> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== null) {
        reject(this.#failure);
        return;
      }
      const id = ++this.#lastId;
      this.#waiting.set(id, { resolve, reject });
      const message = { src: 'c1', dest, body: { ...body, msg_id: id } };
      this.#child.stdin.write(`${JSON.stringify(message)}\n`);
    });
  }

  kill(): void {
    this.#fail(new Error('the client was stopped'));
    killGroup(this.#child);
  }

  #receive(line: string): void {
    const reply = parseLine(line);
    const waiting = this.#waiting.get(reply?.in_reply_to ?? 0);
    if (reply !== null && waiting !== undefined) {
      this.#waiting.delete(reply.in_reply_to ?? 0);
      waiting.resolve(reply);
      return;
    }
    const problem =
      reply === null
        ? 'which is not a message as JSON. Print logs to standard error.'
        : 'which answers no request. Copy the msg_id of the request to in_reply_to.';
    this.#fail(new UsageError(`'${this.#command}' printed '${line.slice(0, 100)}', ${problem}`));
  }

  #onExit(status: number | string | null): void {
    const lastWords = this.#stderr.trim().split('\n').at(-1);
    this.#fail(new Error(`'${this.#command}' ended with ${status}: ${lastWords || 'no message'}`));
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    for (const { reject } of this.#waiting.values()) reject(this.#failure);
    this.#waiting.clear();
  }
}
