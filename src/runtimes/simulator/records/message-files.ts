import { join } from 'node:path';
import { maskMessage } from '../../../base/secrets/known-secrets.ts';
import { MESSAGES_BYTES, NODE_FILES, type ProcessEvent } from '../../../contract/node-files.ts';
import type { CopyWatcher } from '../network.ts';
import { BoundedFile } from './bounded-file.ts';

/** What the files of one cluster share. */
interface Files {
  readonly messages: BoundedFile;
  readonly arrivals: BoundedFile;
  readonly nowNs: () => number;
}

/**
 * Writes the messages between nodes, their fates, the answers to clients, and when processes start
 * and end.
 */
export class MessageFiles {
  readonly #files: Files;
  readonly #answers: BoundedFile;
  readonly #processes: BoundedFile;

  /** @param nowNs the clock of the run's traces */
  constructor(nodesFolder: string, nowNs: () => number) {
    const open = (name: string) =>
      new BoundedFile(join(nodesFolder, name), MESSAGES_BYTES, { delaysWrites: true });
    this.#files = {
      messages: open(NODE_FILES.messages),
      arrivals: open(NODE_FILES.arrivals),
      nowNs,
    };
    this.#answers = open(NODE_FILES.answers);
    this.#processes = open(NODE_FILES.processes);
  }

  /**
   * A message between nodes leaves now.
   *
   * @param id counts the messages of the cluster from 1
   * @param sent its body, as JSON
   */
  addMessage(id: number, from: string, to: string, sent: string): RecordedMessage {
    const body = maskMessage(sent);
    const route = `"from":"${from}","to":"${to}"`;
    const { messages, nowNs } = this.#files;
    messages.write(`{"time":${nowNs()},${route},"id":${id},"body":${body}}\n`);
    return new RecordedMessage(this.#files, id, route, body);
  }

  /**
   * An answer reaches its client now.
   *
   * @param id of its request; null if nothing refers to it
   */
  addAnswer(id: number | null, from: string, sentNs: number): void {
    const number = id === null ? '' : `"id":${id},`;
    const nowNs = this.#files.nowNs();
    this.#answers.write(`{"time":${sentNs},"from":"${from}",${number}"received":${nowNs}}\n`);
  }

  addProcessEvent(node: string, event: ProcessEvent): void {
    this.#processes.write(`{"time":${this.#files.nowNs()},"node":"${node}","event":"${event}"}\n`);
  }

  close(): void {
    const { messages, arrivals } = this.#files;
    for (const file of [messages, arrivals, this.#answers, this.#processes]) file.close();
  }
}

/** A message on its way. It is recorded as lost only when its last copy is gone. */
export class RecordedMessage implements CopyWatcher {
  readonly #files: Files;
  readonly #id: number;
  readonly #route: string;
  readonly #body: string;
  /** Those that have arrived, and those that still may. */
  #copies = 1;
  #deliveries = 0;

  constructor(files: Files, id: number, route: string, body: string) {
    this.#files = files;
    this.#id = id;
    this.#route = route;
    this.#body = body;
  }

  duplicated(): void {
    this.#copies += 1;
  }

  dropped(): void {
    if (--this.#copies === 0) this.#writeFate(',"lost":true');
  }

  /** @param isUp whether the receiver's process runs, paused or not. Otherwise the copy is lost */
  delivered(isUp: boolean): void {
    if (++this.#deliveries > 1) {
      const { messages, nowNs } = this.#files;
      messages.write(`{"time":${nowNs()},${this.#route},"repeated":true,"body":${this.#body}}\n`);
    }
    if (isUp) this.#writeFate('');
    else this.dropped();
  }

  #writeFate(fields: string): void {
    const { arrivals, nowNs } = this.#files;
    arrivals.write(`{"time":${nowNs()},"id":${this.#id}${fields}}\n`);
  }
}
