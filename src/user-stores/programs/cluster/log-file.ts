import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { linkLog } from '../../../base/link-log.ts';
import { type NodeId, nameLogFile } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { LOG_BYTES } from '../../../contract/node-files.ts';
import { BoundedFile } from '../../../runtimes/simulator/records/bounded-file.ts';

/** The time that `formatVirtualTime` puts before a line. */
const VIRTUAL_TIME = /(?<=^|\n)(\S{23})(\d{6})Z/g;

/** The last one or two MB of what a program printed, under its node's number and its name. */
export class LogFile {
  readonly #path: string;
  readonly #file: BoundedFile;
  #startNs = 0;

  constructor(nodesFolder: string, node: NodeId, name: string) {
    this.#path = join(nodesFolder, `${node}.log`);
    const named = join(nodesFolder, nameLogFile(node, name));
    this.#file = new BoundedFile(this.#path, LOG_BYTES, {
      onOpen: () => {
        if (named === this.#path) return;
        // A hard link would stay with the older half.
        rmSync(named, { force: true });
        linkLog(this.#path, name);
      },
    });
  }

  /**
   * Puts the time before the line, as Docker does.
   *
   * @param virtualNs when a simulated program printed it. Default: now, on this machine
   */
  write(line: string, virtualNs?: number): void {
    const time =
      virtualNs === undefined
        ? new Date().toISOString()
        : formatVirtualTime(virtualNs - this.#startNs);
    this.#file.write(`${time} ${line}\n`);
  }

  /**
   * Counts virtual times from the start of the run, as a report does; also those of earlier lines.
   */
  countFrom(startNs: number): void {
    const shiftNs = this.#startNs - startNs;
    this.#startNs = startNs;
    this.#file.close();
    if (!existsSync(this.#path)) return;
    const text = readFileSync(this.#path, 'utf8').replace(VIRTUAL_TIME, (_, date, ns) =>
      formatVirtualTime(Date.parse(`${date}Z`) * NS_PER_MS + Number(ns) + shiftNs),
    );
    writeFileSync(this.#path, text);
  }

  close(): void {
    this.#file.close();
  }
}

/** With nine digits after the second, so that lines and messages can be put in order. */
function formatVirtualTime(timeNs: number): string {
  const wholeNs = Math.round(timeNs);
  const timeMs = Math.floor(wholeNs / NS_PER_MS);
  const rest = String(wholeNs - timeMs * NS_PER_MS).padStart(6, '0');
  return `${new Date(timeMs).toISOString().slice(0, -1)}${rest}Z`;
}
