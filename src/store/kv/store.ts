import type { Command, KvResult, Value } from './command.ts';
import { KV_RULES, type KvRules } from './rules.ts';
import { type Session, Sessions } from './sessions.ts';
import { Capture, parseSnapshotLine, SnapshotError, type SnapshotLine } from './snapshot.ts';
import { canonical, HashedMap, hashText, SetHash, type TextHash } from './state-hash.ts';

/** A command in the log, with its session if it has one. */
export interface SessionCommand {
  readonly session?: number;
  readonly seq?: number;
  readonly command: Command;
  /**
   * The leader's time when it received the command, in ms since 1970. The latest one is the
   * replicated time.
   */
  readonly at?: number;
  /**
   * With `open`: the session expires if it is not used for this long. Default: it never expires.
   */
  readonly timeoutMs?: number;
}

/** Restores a store from the lines of a snapshot, one at a time. */
export interface Restoration {
  /** @throws SnapshotError if this is not a line of a snapshot */
  add(line: string): void;
  /** @throws SnapshotError if the restored state does not match the header */
  finish(): KvStore;
}

/**
 * The replicated state machine: string keys with JSON values, and client sessions. It is
 * deterministic: the same commands in the same order give the same results, state and hash on every
 * server. So it has no clock and no random numbers. The time comes with the commands.
 */
export class KvStore {
  readonly #hash = new SetHash();
  readonly #values = new HashedMap<string, Value>(this.#hash, hashOfValue);
  readonly #sessions: Sessions;
  readonly #rules: KvRules;

  constructor(rules: KvRules = KV_RULES) {
    this.#sessions = new Sessions(this.#hash, rules);
    this.#rules = rules;
  }

  /**
   * A hash of all keys, values and sessions and of the replicated time. Equal states have equal
   * hashes.
   */
  get stateHash(): string {
    return this.#hash.toString(hashText(`t ${this.#sessions.timeMs}`));
  }

  /** What `stateHash` covers, part by part. */
  get stateParts(): Readonly<Record<string, number>> {
    const { checksum, timeMs } = this.#sessions;
    return { valuesHash: this.#values.checksum, sessionsHash: checksum, timeMs };
  }

  /** The value of `key`; null if it has none. */
  get(key: string): Value {
    return this.#values.get(key) ?? null;
  }

  /**
   * Applies the command at `index` of the log. A command without a session is always applied.
   *
   * @param onFirstApply called if the command has a session and was not applied before
   */
  apply(index: number, request: SessionCommand, onFirstApply: () => void = () => {}): KvResult {
    const { command, session, seq, at } = request;
    if (at !== undefined) this.#sessions.advanceTime(at);
    if (command.op === 'open') {
      this.#sessions.open(this.#rules.sessionKey(index), request.timeoutMs ?? null);
      return { ok: true, value: index };
    }
    if (session === undefined || seq === undefined) return this.#run(command);
    return this.#sessions.applyOnce(this.#rules.sessionKey(session), seq, () => {
      onFirstApply();
      return this.#run(command);
    });
  }

  /**
   * Captures the current state, so that it can be read while further commands are applied. This
   * takes constant time.
   *
   * @throws Error if another capture is in progress
   */
  capture(): Capture {
    const { timeMs } = this.#sessions;
    const header = { format: 3, stateHash: this.stateHash, timeMs } as const;
    const lines = linesOf(header, this.#values.capture(), this.#sessions.capture());
    const release = () => {
      this.#values.release();
      this.#sessions.release();
    };
    if (!this.#rules.snapshotsOneMoment) release();
    return new Capture(lines, release);
  }

  /**
   * Restores a store from a snapshot.
   *
   * @throws SnapshotError if a line is invalid or the state does not match the header
   */
  static restore(lines: Iterable<string>): KvStore {
    const restoration = KvStore.restoration();
    for (const text of lines) restoration.add(text);
    return restoration.finish();
  }

  /**
   * Starts to restore a store line by line, so that a large one need not be restored all at once.
   */
  static restoration(rules: KvRules = KV_RULES): Restoration {
    const store = new KvStore(rules);
    let number = 0;
    let stateHash: string | null = null;
    return {
      add: (text) => {
        number += 1;
        const line = parseSnapshotLine(text, number);
        if ('format' in line) {
          stateHash = line.stateHash;
          store.#sessions.restoreTime(line.timeMs);
        } else if ('key' in line) store.#set(line.key, line.value);
        else store.#sessions.restore(line.session, line);
      },
      finish: () => {
        if (stateHash === store.stateHash) return store;
        const found = `its ${number} lines have state hash ${store.stateHash}`;
        throw new SnapshotError(
          `the snapshot is incomplete or damaged: ${found}, its header says ${stateHash}`,
        );
      },
    };
  }

  #run(command: Exclude<Command, { readonly op: 'open' }>): KvResult {
    switch (command.op) {
      case 'get':
        return { ok: true, value: this.get(command.key) };
      case 'put':
        this.#set(command.key, command.value);
        return { ok: true, value: null };
      case 'cas':
        if (canonical(this.get(command.key)) !== canonical(command.from)) {
          return { ok: false, error: 'mismatch' };
        }
        this.#set(command.key, command.to);
        return { ok: true, value: null };
      case 'delete':
        this.#set(command.key, null);
        return { ok: true, value: null };
      case 'append': {
        const current = this.get(command.key);
        if (current !== null && !Array.isArray(current)) return { ok: false, error: 'bad_request' };
        const list = [...(current ?? []), command.value];
        this.#set(command.key, list);
        return { ok: true, value: null };
      }
    }
  }

  /** Writing no value deletes the key. */
  #set(key: string, value: Value): void {
    if (this.#rules.isAbsent(value)) this.#values.delete(key);
    else this.#values.set(key, value);
  }
}

/** Contains the length of the key, so that different pairs never have the same text. */
function hashOfValue(key: string, value: Value): TextHash {
  const head = `k ${key.length} ${key} `;
  return typeof value === 'string' ? hashText(`${head}"`, value) : hashText(head, canonical(value));
}

function* linesOf(
  header: SnapshotLine,
  values: Iterable<[string, Value]>,
  sessions: Iterable<[number, Session]>,
): Generator<SnapshotLine> {
  yield header;
  for (const [key, value] of values) yield { key, value };
  for (const [session, rest] of sessions) yield { session, ...rest };
}
