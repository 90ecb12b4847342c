import { join } from 'node:path';
import { readLines } from '../../base/read-lines.ts';
import type { ClusterConfig } from '../../contract/system.ts';
import { ObservedEvents } from '../../invariants/observed-events.ts';
import { readLogEvents } from '../../invariants/sources/log-source.ts';
import type { UserClient } from './client/index.ts';

/**
 * Finds the events of Raft in the logs of one run, with the client's `raftEvent`. That function
 * gets the lines as the nodes printed them. The saved logs are masked, so the lines that had a
 * secret stay in memory until the run ends.
 */
export class LogEvents {
  /** The configuration to give to the cluster, so that it reports the lines that it masks. */
  readonly config: ClusterConfig;
  readonly #raftEvent: UserClient['raftEvent'];
  readonly #nodes: readonly string[];
  /** By the saved line, which its timestamp makes unique. */
  readonly #printedLines = new Map<string, string>();
  #isSaved = false;

  constructor(
    { raftEvent }: Pick<UserClient, 'raftEvent'>,
    nodes: readonly string[],
    config: ClusterConfig,
  ) {
    this.#raftEvent = raftEvent;
    this.#nodes = nodes;
    const onMaskedLine = (saved: string, printed: string) => {
      // `readLines` drops a carriage return, too.
      this.#printedLines.set(saved.replace(/\r$/, ''), printed.replace(/\r$/, ''));
    };
    this.config = raftEvent === undefined ? config : { ...config, onMaskedLine };
  }

  /**
   * Saves the events, which hold no text of the logs. Call it after the cluster has stopped.
   * Further calls do nothing.
   *
   * @throws UsageError if `raftEvent` throws or returns something wrong
   */
  save(): void {
    if (this.#raftEvent === undefined || this.#isSaved) return;
    this.#isSaved = true;
    const logs = new Map(this.#nodes.map((_, i) => [i + 1, this.#readLog(i + 1)]));
    const events = new ObservedEvents(this.config.nodesFolder);
    for (const line of readLogEvents(logs, this.#raftEvent, this.#nodes)) events.add(line);
    events.flush();
  }

  *#readLog(node: number): Generator<string> {
    for (const line of readLines(join(this.config.nodesFolder, `${node}.log`))) {
      yield this.#printedLines.get(line) ?? line;
    }
  }
}
