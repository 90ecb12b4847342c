import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { HarnessError, messageOf } from '../base/errors.ts';
import { readLines } from '../base/read-lines.ts';
import type { TraceLine } from './events.ts';
import { parseLine } from './read-trace.ts';

/**
 * All nodes share one file. If the harness is killed, the events of all nodes then end at the same
 * moment, so the cause of each event is there, too.
 */
export const OBSERVED_FILE = 'raft.jsonl';

const BUFFER_LENGTH = 256 * 1024;

/** Keeps the events of a Raft that was observed from outside: in a file, or in memory. */
export class ObservedEvents {
  /** Empty if there is a file. */
  readonly lines: TraceLine[] = [];
  readonly #file: string | null;
  #buffer = '';

  constructor(nodesFolder: string | null) {
    this.#file = nodesFolder && join(nodesFolder, OBSERVED_FILE);
  }

  add(line: TraceLine): void {
    if (this.#file === null) this.lines.push(line);
    else this.#buffer += `${JSON.stringify(line)}\n`;
    if (this.#buffer.length > BUFFER_LENGTH) this.flush();
  }

  flush(): void {
    if (this.#file === null || this.#buffer === '') return;
    try {
      appendFileSync(this.#file, this.#buffer);
    } catch (error) {
      throw new HarnessError(`cannot write ${this.#file}: ${messageOf(error)}`);
    }
    this.#buffer = '';
  }
}

/** Reads the events up to the first line that is not one, such as a line that a kill cut off. */
export function readObservedEvents(nodesFolder: string): readonly TraceLine[] {
  const lines = Array.from(readLines(join(nodesFolder, OBSERVED_FILE)), parseLine);
  const end = lines.indexOf(null);
  return lines.slice(0, end < 0 ? undefined : end).filter((line) => line !== null);
}
