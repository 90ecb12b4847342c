import type { Disk } from './disk.ts';
import type { AppendEntries, InstallSnapshot, Request, Snapshot } from './messages.ts';
import type { Outbox } from './outbox.ts';
import { ENTRIES_PER_SNAPSHOT, REQUEST_TIMEOUT_MS, readClockMs } from './settings.ts';
import { Store } from './store.ts';

/** A client's request that has no answer yet. */
interface WaitingRequest extends Request {
  arrivalMs: number;
  /** A read is answered once this entry is applied. */
  readIndex?: number;
}

/** One copy of the data: it takes entries and snapshots, applies them, and answers its clients. */
export class Replica {
  commitIndex = 0;
  readonly #disk: Disk;
  readonly #outbox: Outbox;
  readonly #store = new Store();
  /** The latest request of each client that waits for this node. */
  readonly #waiting = new Map<string, WaitingRequest>();
  #download = { name: '', data: '' };

  constructor(disk: Disk, outbox: Outbox) {
    this.#disk = disk;
    this.#outbox = outbox;
    this.#restore(disk.snapshot);
  }

  // Entries: section 5.3.

  append(request: AppendEntries): { success: boolean; matchIndex: number } {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const disk = this.#disk;
    const { lastIncludedIndex } = disk.snapshot;
    // Entries in the snapshot are committed, so the leader has the same.
    const has = (index: number, term: number) =>
      index < lastIncludedIndex || disk.termAt(index) === term;
    if (prevLogIndex > disk.lastIndex) return { success: false, matchIndex: disk.lastIndex };
    if (!has(prevLogIndex, prevLogTerm)) return { success: false, matchIndex: this.commitIndex };
    const firstNew = entries.findIndex(({ term }, i) => !has(prevLogIndex + 1 + i, term));
    if (firstNew >= 0) disk.setLog(prevLogIndex + 1 + firstNew, entries.slice(firstNew));
    const matchIndex = prevLogIndex + entries.length;
    this.commit(Math.min(leaderCommit, matchIndex));
    return { success: true, matchIndex };
  }

  commit(index: number): void {
    while (this.commitIndex < index) {
      const request = this.#disk.entryAt(++this.commitIndex)?.request;
      const answer = request && this.#store.executeOnce(request);
      if (answer) this.answer(request, answer);
    }
    this.#serveReads();
  }

  // Snapshots: section 7.

  compactIfDue(): void {
    if (this.commitIndex < this.#disk.snapshot.lastIncludedIndex + ENTRIES_PER_SNAPSHOT) return;
    this.#disk.setSnapshot({
      lastIncludedIndex: this.commitIndex,
      lastIncludedTerm: this.#disk.termAt(this.commitIndex),
      data: this.#store.serialize(),
    });
  }

  /** Returns whether the snapshot is complete. If a chunk is lost, the leader sends all again. */
  receiveChunk(chunk: InstallSnapshot): boolean {
    const { term, lastIncludedIndex, lastIncludedTerm, offset, data, done } = chunk;
    const name = `${term} ${lastIncludedIndex}`;
    if (offset === 0 || name !== this.#download.name) this.#download = { name, data: '' };
    if (offset !== this.#download.data.length) return false;
    this.#download.data += data;
    if (done) this.#install({ lastIncludedIndex, lastIncludedTerm, data: this.#download.data });
    return done;
  }

  #install(snapshot: Snapshot): void {
    if (snapshot.lastIncludedIndex <= this.commitIndex) return;
    this.#disk.setSnapshot(snapshot);
    this.#restore(snapshot);
  }

  #restore({ lastIncludedIndex, data }: Snapshot): void {
    this.#store.restore(data);
    this.commitIndex = lastIncludedIndex;
  }

  // Clients: section 8.

  addWaiting(request: Request): void {
    this.#waiting.set(request.client, { ...request, arrivalMs: readClockMs() });
  }

  listWaiting(): Request[] {
    for (const { client, arrivalMs } of this.#waiting.values()) {
      if (readClockMs() - arrivalMs > REQUEST_TIMEOUT_MS) this.#waiting.delete(client);
    }
    return [...this.#waiting.values()].map(({ client, id, command }) => ({ client, id, command }));
  }

  setReadIndex(client: string, id: number, readIndex: number): void {
    const request = this.#waiting.get(client);
    if (request?.id === id) request.readIndex ??= readIndex;
    this.#serveReads();
  }

  /** Does nothing unless the request waits at this node. */
  answer({ client, id }: Request, answer: object): void {
    if (this.#waiting.get(client)?.id !== id) return;
    this.#waiting.delete(client);
    this.#outbox.send(client, { ...answer, in_reply_to: id });
  }

  #serveReads(): void {
    for (const request of this.#waiting.values()) {
      if (request.readIndex === undefined || request.readIndex > this.commitIndex) continue;
      this.answer(request, this.#store.execute(request.command));
    }
  }
}
