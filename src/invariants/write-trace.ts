import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { HarnessError, messageOf } from '../base/errors.ts';
import type { NodeId } from '../base/network.ts';
import type { TraceLine, TraceRecord } from './events.ts';
import { type NodeTrace, noEvents } from './read-trace.ts';

const MAX_BUFFER_LENGTH = 256 * 1024;

/**
 * Writes the nodes' traces, one file per node. Buffers them, because small writes would slow the
 * simulator down.
 */
export class TraceFiles {
  readonly #folder: string;
  readonly #buffers = new Map<NodeId, string>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  write(node: NodeId, timeNs: number, record: TraceRecord): void {
    const line = JSON.stringify({ time: timeNs, node, ...record });
    const buffer = `${this.#buffers.get(node) ?? ''}${line}\n`;
    this.#buffers.set(node, buffer);
    if (buffer.length > MAX_BUFFER_LENGTH) this.#flush(node, buffer);
  }

  flush(): void {
    for (const [node, buffer] of this.#buffers) this.#flush(node, buffer);
  }

  #flush(node: NodeId, buffer: string): void {
    const file = join(this.#folder, `${node}.jsonl`);
    try {
      appendFileSync(file, buffer);
    } catch (error) {
      throw new HarnessError(`cannot write ${file}: ${messageOf(error)}`);
    }
    this.#buffers.set(node, '');
  }
}

/** The nodes' traces, kept in memory instead of files. */
export class TraceMemory {
  readonly #lines = new Map<NodeId, TraceLine[]>();

  write(node: NodeId, timeNs: number, record: TraceRecord): void {
    const line = { time: timeNs, node, ...record };
    const lines = this.#lines.get(node);
    if (lines === undefined) this.#lines.set(node, [line]);
    else lines.push(line);
  }

  flush(): void {}

  /** The traces of these nodes, as `tracesIn` reads them from files. */
  of(nodes: readonly NodeId[]): readonly NodeTrace[] {
    return nodes.map((node) => {
      const lines = this.#lines.get(node) ?? [];
      return { node, lines, unread: lines.length === 0 ? noEvents(`nodes/${node}.jsonl`) : null };
    });
  }
}
