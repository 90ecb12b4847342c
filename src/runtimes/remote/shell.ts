import { HarnessError, NoAnswerError } from '../../base/errors.ts';
import { type Subprocess, startSubprocess } from '../../base/subprocess.ts';

const COMMAND_TIMEOUT_MS = 20_000;

/** A script that the shell has not finished yet. */
interface Waiting {
  readonly resolve: (output: string) => void;
  readonly reject: (error: HarnessError) => void;
}

/**
 * A shell that stays open in a container, because starting one for each command takes 50 ms of CPU
 * time. It runs one command after the other, and exits together with this process.
 */
export class RemoteShell {
  readonly #container: string;
  readonly #process: Subprocess;
  readonly #waiting: Waiting[] = [];
  #output = '';
  #lastError = '';
  #end: HarnessError | null = null;

  /** @param command starts `sh` in the container, and connects it to its own input and output */
  constructor(container: string, command: readonly [string, ...string[]]) {
    this.#container = container;
    this.#process = startSubprocess(command);
    this.#process.stderr.on('data', (bytes: Buffer) => {
      this.#lastError = `${bytes}`.trim();
    });
    this.#process.stdout.setEncoding('utf8').on('data', (text: string) => this.#read(text));
    this.#process.stdin.on('error', () => {});
    void this.#process.then(() => this.#finish());
  }

  /**
   * @returns what the commands printed
   * @throws HarnessError if one fails, or the container is gone
   */
  run(commands: string): Promise<string> {
    return new Promise((resolve, reject) => {
      if (this.#end !== null) return reject(this.#end);
      const timer = setTimeout(() => this.#giveUp(), COMMAND_TIMEOUT_MS);
      const done =
        <T>(settle: (result: T) => void) =>
        (result: T): void => {
          clearTimeout(timer);
          settle(result);
        };
      this.#waiting.push({ resolve: done(resolve), reject: done(reject) });
      this.#process.stdin.write(`{ ${commands}\n} 2>&1; printf '\\n%s\\0' $?\n`);
    });
  }

  close(): void {
    this.#process.kill('SIGKILL');
  }

  #giveUp(): void {
    const seconds = COMMAND_TIMEOUT_MS / 1000;
    this.#end = new NoAnswerError(`${this.#container} did not answer within ${seconds} s`);
    this.close();
  }

  #read(text: string): void {
    const answers = (this.#output + text).split('\0');
    this.#output = answers.pop() ?? '';
    for (const answer of answers) {
      const end = answer.lastIndexOf('\n');
      const output = answer.slice(0, end);
      const waiting = this.#waiting.shift();
      if (answer.slice(end + 1) === '0') waiting?.resolve(output);
      else waiting?.reject(new HarnessError(`a command in ${this.#container} failed: ${output}`));
    }
  }

  #finish(): void {
    const reason = this.#lastError === '' ? '' : `: ${this.#lastError}`;
    this.#end ??= new HarnessError(
      `the container ${this.#container}, which splitbrain needs, has stopped${reason}`,
    );
    for (const { reject } of this.#waiting.splice(0)) reject(this.#end);
  }
}
